import Dialects
import Facts
import Timelines

// Where nobody keeps a log, no standstill tells what faults cost: the requests that they leave waiting do.

extension Story {
  /// Of a whole simulated run: the first request that a running node leaves without any answer, beside the faults that it has met.
  func leftWaiting() -> LeftWaiting? {
    guard run.isWhole, facts.shown == nil, !facts.isImported, !facts.keepsLog, !isSnapshotComplete
    else { return nil }
    // Who hands in an item of news waits for nothing.
    if facts.dialect.learnsNews, !facts.spreads.isEmpty { return nil }
    // Where one thing is to be decided, whether it is has a headline of its own, unless a step on the way takes its place.
    if facts.tellsOfDecisions, !facts.dialect.capabilities.has(.registers), !facts.decided.isEmpty || milestone() == nil
    {
      return nil
    }
    let unanswered = facts.requests.filter { $0.answered == nil }
    guard let request = unanswered.first(where: { isLeftWaiting($0) && isTakenUp($0) }) else { return nil }
    // What strikes late in the wait, or stops no message and passes, is not why.
    let half = request.at + Elapsed(microseconds: (facts.end - request.at).microseconds / 2)
    let losses = facts.events(from: request.at, to: half).filter { $0.kind == .drop }
    func bears(_ fault: Stretch, as cause: DropCause) -> Bool {
      fault.from <= half && (fault.isOpen || losses.contains { $0.cause == cause && fault.covers($0.time) })
    }
    let outages = facts.outages.filter { bears($0.stretch, as: .down) }
    let cuts = facts.cuts.filter { bears($0.stretch, as: .partition) }
    return outages.isEmpty && cuts.isEmpty
      ? nil
      : LeftWaiting(
        request: request, all: unanswered, outages: outages, cuts: cuts, run: run, only: onlyFault)
  }

  /// At the end, so that a picture goes as far as the wait does.
  func remarks(onWaitOf headline: any Sentence) -> [Draft] {
    guard let first = (headline as? LeftWaiting)?.request, let node = first.attempts.last?.node else {
      return []
    }
    return [Draft(StillWaits(request: first, run: run), at: facts.end, node: node, Weight.waits)]
  }

  /// Of a simulated run in which no message is sent: the first request that its node refuses, which is why.
  func remarksOnTurningAway() -> [Draft] {
    guard facts.messages.sent == 0, facts.begin == .zero, facts.shown == nil, !facts.isImported,
      !facts.dialect.capabilities.has(.registers), !facts.requests.contains(where: \.succeeded),
      let request = facts.requests.first(where: { $0.answered != nil }), let answer = request.answered,
      // The remark on a request that comes again says whom it finds down.
      request.attempts.count == 1 || !request.foundNodeDown
    else { return [] }
    return [
      Draft(Answers(request: request, answer: answer, quorum: nil), at: answer.at, node: answer.node, Weight.operation)
    ]
  }

  /// A node that falls takes the request with it, which is another lesson; and a young request is not late yet.
  private func isLeftWaiting(_ request: ClientRequest) -> Bool {
    guard request.wait?.givenUp == nil, let node = request.attempts.last?.node,
      !facts.outages.contains(where: { $0.node == node && $0.stretch.to > request.at })
    else { return false }
    return facts.header.isQuiet || (facts.end - request.at) * 4 > run.length
  }

  /// Whether its node sends anything but heartbeats in the step that takes it: some protocols have no use for requests.
  private func isTakenUp(_ request: ClientRequest) -> Bool {
    request.attempts.contains { attempt in
      facts.events(from: attempt.at, to: attempt.at).drop { $0.kind != .request || $0.number != request.number }
        .prefix { $0.node == attempt.node && $0.kind != .timer && $0.kind != .receive }
        .contains { $0.kind == .send && facts.message($0.message).messageClass != .append }
    }
  }

  /// Who asks for a snapshot gets no answer: the step that adds it up is one.
  private var isSnapshotComplete: Bool { facts.dialect.milestones.contains(where: \.isJoined) && milestone() != nil }
}
