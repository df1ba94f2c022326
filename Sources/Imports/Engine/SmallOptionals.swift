// Optionals that take less room than they would.

/// A number from 0 to 2³² − 2, or none: four bytes instead of sixteen. Any other number that it is given is none.
@propertyWrapper struct Narrow {
  private var raw = UInt32.max

  init() {}

  var wrappedValue: Int? {
    get { raw == .max ? nil : Int(raw) }
    set { raw = newValue.flatMap { UInt32(exactly: $0) } ?? .max }
  }
}

/// A large value that is seldom there: it lies on the heap, and takes eight bytes where it is not.
@propertyWrapper struct Apart<Value> {
  private final class Box {
    let value: Value

    init(_ value: Value) { self.value = value }
  }

  private var box: Box?

  init() {}

  var wrappedValue: Value? {
    get { box?.value }
    set { box = newValue.map(Box.init) }
  }
}
