import Dialects
import Facts
import Timelines

// Where nobody keeps a log, no standstill tells what faults cost: the requests that they leave waiting do.

extension Story {
  /// Of a whole simulated run: the requests that running nodes leave without any answer, beside the faults that they have met.
  func leftWaiting() -> LeftWaiting? {
    guard run.isWhole, facts.shown == nil, !facts.isImported, !facts.keepsLog, !isSnapshotComplete
    else { return nil }
    // Who hands in an item of news waits for nothing.
    if facts.dialect.learnsNews, !facts.spreads.isEmpty { return nil }
    // Where one thing is to be decided and has been, that is the greater news.
    if !facts.decided.isEmpty, !facts.dialect.capabilities.has(.registers) { return nil }
    let waiting = facts.requests.filter(isLeftWaiting)
    guard let first = waiting.first, waiting.contains(where: isTakenUp) else { return nil }
    let outages = facts.outages.filter { $0.stretch.to > first.at }
    let cuts = facts.cuts.filter { $0.stretch.to > first.at }
    return outages.isEmpty && cuts.isEmpty
      ? nil : LeftWaiting(requests: waiting, outages: outages, cuts: cuts, run: run)
  }

  /// At the end, so that a picture goes as far as the wait does.
  func remarks(onWaitOf headline: any Sentence) -> [Draft] {
    guard let first = (headline as? LeftWaiting)?.requests.first, let node = first.attempts.last?.node else {
      return []
    }
    return [Draft(StillWaits(request: first, run: run), at: facts.end, node: node, Weight.waits)]
  }

  /// A node that falls takes the request with it, which is another lesson; and a young request is not late yet.
  private func isLeftWaiting(_ request: ClientRequest) -> Bool {
    guard request.answered == nil, request.wait?.givenUp == nil, let node = request.attempts.last?.node,
      !facts.outages.contains(where: { $0.node == node && $0.stretch.to > request.at })
    else { return false }
    return facts.header.isQuiet || (facts.end - request.at) * 4 > run.length
  }

  /// Whether its node sends anything for it: some protocols have no use for requests.
  private func isTakenUp(_ request: ClientRequest) -> Bool {
    request.attempts.contains { attempt in
      facts.events(from: attempt.at, to: attempt.at).contains { $0.kind == .send && $0.node == attempt.node }
    }
  }

  /// Who asks for a snapshot gets no answer: the step that adds it up is one.
  private var isSnapshotComplete: Bool { facts.dialect.milestones.contains(where: \.isJoined) && milestone() != nil }
}
