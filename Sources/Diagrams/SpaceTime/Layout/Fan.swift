import Timelines

/// What one node sends of one kind at one instant: a label on one of these messages speaks for all.
struct Fan: Hashable {
  var source: NodeID
  var start: Instant
  var messageClass: MessageClass
  /// A leader may send entries to one node and an empty heartbeat to another.
  var isLaden: Bool
  /// The only message of a fan whose words are true of no other one.
  var only: Int?
}
