package import Timelines

/// A request for a vote of which the log of its receiver says why it is not granted.
package struct Rebuff: Hashable, Claimable {
  package let request: Message
  /// The index of its receipt among the events.
  package let receipt: Int
  /// In the words of the log: "lease not expired".
  package let reason: String
  /// Whether it gets no answer at all.
  package let isIgnored: Bool

  package var claims: [Claim] { request.claims }

  /// Nil unless the `detail` of a receipt says that the message is ignored, as in "ignored: stale term".
  package static func reason(forIgnoring detail: String) -> String? {
    let opening = "ignored: "
    return detail.hasPrefix(opening) ? String(detail.dropFirst(opening.count)) : nil
  }
}

extension RunFacts {
  /// Those of a candidacy in `term`, in order of time. O(events until then).
  func rebuffs(of own: Election.Candidacy, in term: Term, until end: Instant) -> [Rebuff] {
    let during = isImported ? events(from: own.start, to: end) : []
    return during.indices.compactMap { index in
      guard during[index].kind == .receive, case let request = message(during[index].message),
        request.source == own.node, request.messageClass == .ask, request.term == term, request.detail != .empty
      else { return nil }
      let (detail, answers) = (text(request.detail), own.votes.filter { $0.voter == request.target })
      let ignored = answers.isEmpty ? Rebuff.reason(forIgnoring: detail) : nil
      guard ignored != nil || answers.contains(where: { !$0.isGrant && $0.reason == request.detail }) else {
        return nil
      }
      return Rebuff(request: request, receipt: index, reason: ignored ?? detail, isIgnored: ignored != nil)
    }
  }

  /// Why the second of two rivals stands although the first has asked for its vote before; nil where no line says so.
  package func rebuff(betweenRivalsOf election: Election) -> Rebuff? {
    guard case let rivals = election.rivals, rivals.count == 2 else { return nil }
    return rebuffs(of: rivals[0], in: election.term, until: rivals[1].start).first {
      $0.request.target == rivals[1].node && timeline.events[$0.receipt].time < rivals[1].start
    }
  }
}
