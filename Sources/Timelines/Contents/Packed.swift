// Optionals in the size of what they hold.

/// A number from 0 on, or none: eight bytes instead of sixteen.
@usableFromInline struct OptionalNumber: Hashable, Sendable {
  @usableFromInline var raw = -1

  @inlinable init() {}

  @inlinable var value: Int? {
    get { raw < 0 ? nil : raw }
    set {
      precondition(newValue ?? 0 >= 0, "a number below zero: \(newValue ?? 0)")
      raw = newValue ?? -1
    }
  }
}

/// A label, or none: four bytes. The empty text is a text.
@usableFromInline struct OptionalLabel: Hashable, Sendable {
  @usableFromInline var raw = UInt32.max

  @inlinable init() {}
  @inlinable init(_ label: LabelID?) { raw = label?.index ?? .max }

  @inlinable var value: LabelID? {
    get { raw == .max ? nil : LabelID(Int(raw)) }
    set { raw = newValue?.index ?? .max }
  }
}

/// An index into ``Timeline/events``, or none: four bytes.
@usableFromInline struct OptionalEvent: Hashable, Sendable {
  @usableFromInline var raw = UInt32.max

  @inlinable init() {}

  @inlinable var value: Int? {
    get { raw == .max ? nil : Int(raw) }
    set { raw = newValue.map { UInt32($0) } ?? .max }
  }
}
