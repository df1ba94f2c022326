import Facts
import Telling
import Timelines

// The remarks by which key messages are chosen, and the words for whose view these give.

extension DrawnRun {
  /// The remarks by which messages are chosen, whether a picture prints them or not.
  var told: [Callout] {
    caption.callouts.filter {
      contains($0.at) && !$0.setsScene && !$0.isRoutine && $0.node.map(nodes.contains) != false
    }
  }

  /// Whether a remark tells that it is lost.
  func isToldLost(_ arrow: Arrow) -> Bool {
    arrow.isLost && caption.callouts.contains { $0.tellsLoss && $0.at == arrow.end && $0.node == arrow.target }
  }

  /// "mainly what B hears".
  func viewpoint(of witness: NodeID) -> String {
    let name = timeline.name(witness)
    return "mainly what \(name.count <= 12 ? Wording.called(name) : "the shaded node") hears"
  }

  /// For a subtitle: that there are key messages only, and from whose place they are seen.
  func reading(from witness: NodeID?) -> String {
    witness.map { "Key messages only, \(viewpoint(of: $0)). " } ?? SpaceTimeFigure.gistReading
  }

  var toldByWeight: [Callout] { told.sorted { weight(of: $0) > weight(of: $1) } }

  /// Of a consent that reports a value from an earlier round: the message that has brought that value to its sender.
  func source(ofReport answer: Arrow) -> Arrow? {
    guard answer.messageClass == .yes, !answer.detail.isEmpty else { return nil }
    return arrows.last { arrow in
      arrow.target == answer.source && arrow.messageClass == .append && arrow.fate == .received
        && arrow.end < answer.start && arrow.detail == answer.detail
        && !arrows.contains { $0.messageClass == .no && $0.departure == arrow.arrival }
    }
  }

  /// Its own weight; that of a remark which backs the headline outweighs any other, and that of the one which it is about all together.
  func weight(of callout: Callout) -> Int {
    callout.at == caption.focus ? 100_000 : callout.weight + (callout.backsHeadline ? 100 : 0)
  }
}
