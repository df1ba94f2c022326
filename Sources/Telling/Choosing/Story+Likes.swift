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

  /// The same remarks, with one on all nodes that fall at one instant and one on all that come back at one, be they among the first few
  /// outages or not: a remark on two of three would seem to be on all. What has more to say, as of a leader, stays apart.
  func withFaultsOfOneInstantToldOnce(_ drafts: [Draft]) -> [Draft] {
    guard !facts.isImported else { return drafts }
    let shown = facts.outages.filter { isShown($0.node) }
    return joining(
      joining(drafts, among: shown.filter(beginsPlainly), fall: true), among: shown.filter(endsPlainly), fall: false)
  }

  /// - Parameter fall: whether the beginnings of the outages are told together, or their ends.
  private func joining(_ drafts: [Draft], among outages: [Outage], fall: Bool) -> [Draft] {
    func outage(of draft: Draft) -> Outage? {
      let fallen = (draft.sentence as? GoesDown).flatMap { $0.hasLeft ? nil : $0.outage }
      return (fall ? fallen : (draft.sentence as? ComesBack)?.outage).flatMap { outages.contains($0) ? $0 : nil }
    }
    var joined: [Outage] = []
    return drafts.compactMap { draft in
      guard let own = outage(of: draft) else { return draft }
      guard !joined.contains(own) else { return nil }
      let instant = draft.at
      func isAlike(_ other: Outage) -> Bool {
        other.kind == own.kind && isShown(other.node) && (fall ? other.stretch.from : other.stretch.to) == instant
      }
      // Of some nodes another remark may tell this, and more.
      let plain = outages.filter(isAlike).filter { other in
        drafts.contains { outage(of: $0) == other } || !drafts.contains { $0.at == draft.at && $0.node == other.node }
      }
      guard plain.count > 1 else { return draft }
      joined += plain
      let likes = drafts.filter { outage(of: $0).map(plain.contains) == true }
      var draft = draft
      let areOthers = drafts.compactMap(\.outage).contains { isAlike($0) && !plain.contains($0) }
      draft.sentence = fall ? GoDownTogether(outages: plain, areOthers: areOthers) : ComeBackTogether(outages: plain)
      (draft.weight, draft.backsHeadline) = (likes.map(\.weight).max() ?? 0, likes.contains(where: \.backsHeadline))
      return draft
    }
  }

  /// Whether there is no more to say of its beginning than that the node falls.
  private func beginsPlainly(_ outage: Outage) -> Bool {
    !outage.stretch.isEarlier && !outage.isFromStart && outage.ledTerm == nil && facts.fullDisk(behind: outage) == nil
  }

  /// Whether its node comes back, and no more is to be said.
  private func endsPlainly(_ outage: Outage) -> Bool {
    !outage.stretch.isOpen && remark(onReturnFrom: outage) is ComesBack && !facts.isCutShort(outage)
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
