/// Bytes that are put together from many short pieces, in room that is used again and again.
///
/// `Array.append(contentsOf:)` asks so many questions that a short piece takes three times as long with it.
@usableFromInline package struct ByteBuffer: Sendable {
  @usableFromInline var room: [UInt8] = []
  @usableFromInline var used = 0

  package init() {}

  /// The whole room, of which what lies beyond ``end`` means nothing. To keep it while the buffer changes has it copied.
  @inlinable package var bytes: [UInt8] { _read { yield room } }
  @inlinable package var end: Int { used }

  /// Gives up what lies from `place` on.
  @inlinable package mutating func cut(at place: Int) { used = min(used, place) }

  /// Adds what `write` makes of the bytes so far, and tells where that lies. `write` has `count` new bytes, and tells how many it has used.
  @inlinable @inline(__always) @discardableResult package mutating func append(
    atMost count: Int, _ write: (_ old: UnsafeBufferPointer<UInt8>, _ new: UnsafeMutableBufferPointer<UInt8>) -> Int
  ) -> Range<Int> {
    let start = used
    if room.count < start + count { grow(to: start + count) }
    used += room.withUnsafeMutableBufferPointer { room in
      write(UnsafeBufferPointer(room), UnsafeMutableBufferPointer(rebasing: room[start..<start + count]))
    }
    return start..<used
  }

  @inlinable @inline(__always) @discardableResult
  package mutating func append(_ source: UnsafeBufferPointer<UInt8>) -> Range<Int> {
    append(atMost: source.count) { _, new in Self.copy(source, to: new) }
  }

  /// Nothing checks that the range lies within `source`.
  @inlinable @discardableResult package mutating func append(_ source: [UInt8], _ range: Range<Int>) -> Range<Int> {
    source.withUnsafeBufferPointer { append(UnsafeBufferPointer(rebasing: $0[range])) }
  }

  @inlinable @discardableResult package mutating func append(_ source: [UInt8]) -> Range<Int> {
    append(source, source.indices)
  }

  @discardableResult package mutating func append(_ text: String) -> Range<Int> {
    var text = text
    return text.withUTF8 { append($0) }
  }

  /// Puts the bytes of `range` at `place`, and gives up all else that lay from there on.
  @inlinable package mutating func move(_ range: Range<Int>, to place: Int) {
    cut(at: place)
    append(atMost: range.count) { old, new in Self.copy(UnsafeBufferPointer(rebasing: old[range]), to: new) }
  }

  /// The text, with the replacement character where the bytes are not UTF-8.
  @inlinable package func text(_ range: Range<Int>) -> String {
    room.withUnsafeBufferPointer { String(decoding: UnsafeBufferPointer(rebasing: $0[range]), as: UTF8.self) }
  }

  /// The two may overlap.
  @inlinable @inline(__always)
  static func copy(_ source: UnsafeBufferPointer<UInt8>, to target: UnsafeMutableBufferPointer<UInt8>) -> Int {
    UnsafeMutableRawBufferPointer(target).copyMemory(from: UnsafeRawBufferPointer(source))
    return source.count
  }

  @usableFromInline @inline(never) mutating func grow(to count: Int) {
    room += repeatElement(0, count: 2 * count - room.count)
  }
}
