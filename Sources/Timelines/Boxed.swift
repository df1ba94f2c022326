/// Keeps a large value on the heap, so that the type that holds it is one word larger and not hundreds. It is a value all the same:
/// a copy that is changed gets a box of its own.
///
/// Swift lays a struct out inside the struct that holds it, and writes code that copies it field by field wherever it is passed on.
/// A picture holds panels, each its run, the run its facts and those their timeline: unboxed, that is 70 kB to copy, and most of the
/// time that the compiler takes.
@propertyWrapper
public struct Boxed<Value> {
  @usableFromInline
  final class Box {
    @usableFromInline var value: Value

    @usableFromInline
    init(_ value: Value) {
      self.value = value
    }
  }

  @usableFromInline var box: Box

  /// Moves the value to the heap: one allocation.
  @inlinable
  public init(wrappedValue: Value) {
    box = Box(wrappedValue)
  }

  /// The value, read where it lies; the first change of a copy allocates.
  @inlinable
  public var wrappedValue: Value {
    _read { yield box.value }
    _modify {
      if !isKnownUniquelyReferenced(&box) { box = Box(box.value) }
      yield &box.value
    }
  }
}

// A box that two values share is never changed.
extension Boxed: @unchecked Sendable where Value: Sendable {}

extension Boxed: Equatable where Value: Equatable {
  /// Whether the values are equal, in whatever boxes.
  public static func == (left: Self, right: Self) -> Bool {
    left.wrappedValue == right.wrappedValue
  }
}

extension Boxed: Hashable where Value: Hashable {
  /// Hashes the value, not its address.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(wrappedValue)
  }
}
