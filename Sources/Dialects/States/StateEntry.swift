public import Timelines

/// One way to tell from an event that its node enters a state. What is nil does not matter.
public struct StateEntry: Hashable, Sendable {
  /// What stands just before the event on its node, at the same instant.
  public enum Before: Hashable, Sendable {
    /// An event of this kind, whatever it says.
    case event(EventKind)
    /// The arrival of a message of one of these types.
    case hearing([NamePattern])
  }

  /// Where the node is before the event.
  public enum Origin: Hashable, Sendable {
    /// Nothing is known of the node yet.
    case nothing
    /// One of these states, by key.
    case states([String])
  }

  /// The kind of event that puts a node into the state.
  public var event = EventKind.state
  /// The roles of a `state` event, as the run writes them.
  public var roles: [String]?
  /// The types of the message that is sent, received or dropped.
  public var types: [NamePattern]?
  /// The value that is decided, the item that is learned, or the detail of the message.
  public var value: String?
  /// The reason of a `state` event; empty for none.
  public var reason: String?
  /// The codes of a `note` or a `response`, one of which it has.
  public var codes: [String]?
  /// What a `request` asks for: "read".
  public var function: String?
  /// Where the node must come from.
  public var from: Origin?
  /// Whether the node has been in the state of this key before; `hasBeen` says whether it must or must not have been.
  public var been: (key: String, hasBeen: Bool)? {
    get { beenKey.map { ($0, hasBeen) } }
    set { (beenKey, hasBeen) = (newValue?.key, newValue?.hasBeen ?? false) }
  }
  /// What must have happened to the node just before.
  public var after: Before?
  /// Whether the event's era is above the one that the node was in.
  public var isNewer: Bool?
  /// Whether the value of an `append` is one that no node has appended before.
  public var isFirst: Bool?
  /// Whether the node then holds values between which somebody has to choose.
  public var isInConflict: Bool?
  /// Why, in words; nil for the words of the reason.
  public var cause: String?
  /// The event changes nothing: it only tells what is known.
  public var stays = false

  private var beenKey: String?
  private var hasBeen = false

  /// Any `state` event, whatever its role.
  public init() {}
}
