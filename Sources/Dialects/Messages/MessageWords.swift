public import Timelines

/// What a dialect calls the messages of some types.
public struct MessageWords: Hashable, Sendable {
  /// The types that are meant; of several rows that fit a type the first one with a word counts.
  public var name: NamePattern
  /// What stands for the type in pictures and sentences; nil for the type as the run writes it.
  public var word: String?
  /// The shortest word that still says what a message of this class is for, such as "vote?" for an ask.
  public var short: [MessageClass: String] = [:]
  /// What a node is called that sends such messages, such as "commander"; it stands under the node's name.
  public var sender: String?
  /// The same for a node that is sent such messages.
  public var receiver: String?
  /// The same for the node to which the first of all such messages is sent; it counts before `receiver`.
  public var firstReceiver: String?
  /// What an honest node does by sending one, without its name, and after a colon why: "asks others to ping for it: its own ping has no
  /// answer". It has to hold of every such message. A run of which little else is told has a remark in these words.
  public var deed: String?

  /// Gives the types no word yet, so that they are called as the run writes them.
  public init(name: NamePattern) { self.name = name }
}
