/// Values under small numbers that are used again once they are free, so that the queue's keys stay plain.
@usableFromInline struct Slab<Element> {
  @usableFromInline struct Cell {
    @usableFromInline var element: Element
    /// Of a free cell: the slot that was free before it.
    @usableFromInline var nextFree = UInt32.max

    @inlinable init(_ element: Element) { self.element = element }
  }

  @usableFromInline var cells: ContiguousArray<Cell> = []
  /// The slot that was given back last; beyond all cells when none is free.
  @usableFromInline var firstFree = UInt32.max

  @inlinable init() {}

  @inlinable @inline(__always)
  mutating func insert(_ element: Element) -> UInt32 {
    let slot = firstFree
    guard Int(slot) < cells.count else { return append(element) }
    firstFree = cells[Int(slot)].nextFree
    cells[Int(slot)].element = element
    return slot
  }

  @inlinable @inline(never)
  mutating func append(_ element: Element) -> UInt32 {
    cells.append(Cell(element))
    return UInt32(truncatingIfNeeded: cells.count - 1)
  }

  @inlinable subscript(slot: UInt32) -> Element {
    @inline(__always) _read { yield cells[Int(slot)].element }
    _modify { yield &cells[Int(slot)].element }
  }

  /// Gives `slot` back. What it held stays in memory until the slot is used again.
  @inlinable mutating func release(_ slot: UInt32) {
    cells[Int(slot)].nextFree = firstFree
    firstFree = slot
  }
}
