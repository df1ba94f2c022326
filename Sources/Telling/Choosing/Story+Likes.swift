import Facts
import Timelines

// Remarks that would say the same thing side by side are one.

extension Story {
  /// The same remarks, with one on all nodes that are down already, one on the followers that are paused, one on cuts that heal at once, one on
  /// the attempts of a node behind a cut, and one on the messages of a type that cuts keep from several nodes. Each stands in the place of its first.
  func withLikesToldOnce(_ drafts: [Draft]) -> [Draft] {
    var groups: [[Draft]] = []
    for draft in drafts {
      if let place = groups.firstIndex(where: { $0.allSatisfy { isLike($0.sentence, draft.sentence) } }) {
        groups[place].append(draft)
      } else {
        groups.append([draft])
      }
    }
    return groups.flatMap { likes -> [Draft] in
      var draft = likes[0]
      // Heals are counted, and not each has a remark like the others.
      let areAll =
        !(draft.sentence is Healed)
        || likes.count == facts.cuts.count { !$0.stretch.isOpen && $0.stretch.to == draft.at }
      guard likes.count > 1, areAll else { return likes }
      draft.sentence = Self.joined(likes.map(\.sentence))
      return [draft]
    }
  }

  private func isLike(_ one: any Remark, _ other: any Remark) -> Bool {
    switch (one, other) {
    case (let one as GoesDown, let other as GoesDown):
      [one, other].allSatisfy { $0.outage.stretch.isEarlier && $0.lead == nil }
        && words.state(in: one.outage) == words.state(in: other.outage)
    case (let one as Healed, let other as Healed):
      one.isComplete(in: words) && other.isComplete(in: words) && one.cut.stretch.to == other.cut.stretch.to
    case (let one as StandsCutOff, let other as StandsCutOff):
      one.cut == other.cut && one.attempts.first?.node == other.attempts.first?.node && !facts.isImported
    case (let one as MessageLost, let other as MessageLost):
      [one, other].allSatisfy { $0.loss.cause == .partition } && one.message.target != other.message.target
        && (one.message.source, one.message.type) == (other.message.source, other.message.type)
    default: false
    }
  }

  private static func joined(_ likes: [any Remark]) -> any Remark {
    if let downs = likes as? [GoesDown] { return OutAlready(outages: downs.map(\.outage)) }
    if let heals = likes as? [Healed] { return HealTogether(cuts: heals.map(\.cut)) }
    if let attempts = likes as? [StandsCutOff] {
      return StandsCutOff(elections: attempts.flatMap(\.elections), cut: attempts[0].cut)
    }
    guard let losses = likes as? [MessageLost] else { return likes[0] }
    return MessageLost(message: losses[0].message, loss: losses[0].loss, likes: Array(losses.dropFirst()))
  }
}
