/// A node of a run: its index in ``Timeline/nodes``.
public struct NodeID: Hashable, Comparable, Sendable {
  /// From 0 in the order of the lanes; the largest number stands for ``network``.
  public var index: UInt32

  /// The node at this place of ``Timeline/nodes``; whether there is one is not checked.
  @inlinable public init(_ index: Int) { self.index = UInt32(truncatingIfNeeded: index) }

  /// The network itself: the place of partitions, heals and violations that belong to no single node.
  @inlinable public static var network: NodeID { NodeID(Int(UInt32.max)) }

  @inlinable public static func < (left: NodeID, right: NodeID) -> Bool { left.index < right.index }
}

/// A message of a run: its index in ``Timeline/messages``, in the order of first appearance.
public struct MessageID: Hashable, Comparable, Sendable {
  /// From 0: a message that an earlier event mentions has a smaller number.
  public var index: UInt32

  /// The message at this place of ``Timeline/messages``; whether there is one is not checked.
  @inlinable public init(_ index: Int) { self.index = UInt32(truncatingIfNeeded: index) }

  @inlinable public static func < (left: MessageID, right: MessageID) -> Bool { left.index < right.index }
}

/// An interned text of a run: its index in ``Timeline/labels``. Events stay plain numbers; text is looked up when
/// drawing.
public struct LabelID: Hashable, Sendable {
  /// From 0, the empty text; the same text may have another number in another run.
  public var index: UInt32

  /// For going through ``Timeline/labels``; a text gets its label from ``Timeline/intern(_:)``.
  @inlinable public init(_ index: Int) { self.index = UInt32(truncatingIfNeeded: index) }

  /// The empty text, present in every run.
  @inlinable public static var empty: LabelID { LabelID(0) }
}

/// A term, ballot or epoch. ``Term/unknown`` stands where a log does not say.
public struct Term: Hashable, Comparable, Sendable {
  /// Rises with every new leader or ballot; 0 before the first. The largest number stands for ``unknown``.
  public var number: UInt32

  /// `number` lies between 0 and 4,294,967,294.
  @inlinable public init(_ number: Int) { self.number = UInt32(truncatingIfNeeded: number) }

  /// Later than every known term when compared, so ask ``isKnown`` first.
  @inlinable public static var unknown: Term { Term(Int(UInt32.max)) }
  /// False for ``unknown`` alone.
  @inlinable public var isKnown: Bool { number != UInt32.max }

  @inlinable public static func < (left: Term, right: Term) -> Bool { left.number < right.number }
}

extension Term: CustomStringConvertible {
  /// "t2", the form in which pictures and sentences name a term.
  public var description: String { isKnown ? "t\(number)" : "t?" }
}
