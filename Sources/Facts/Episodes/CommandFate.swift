package import Timelines

/// What became of something that a client asked for.
package struct CommandFate: Hashable, Sendable {
  package var request: ClientRequest
  /// When its entry was first known to be committed; nil when that is not known.
  package var committed: Instant?

  /// Whether a paused node has taken it as it woke, and nothing tells since when it had lain there.
  package var isTakenOnWaking = false

  /// Whether a steady client has asked for it so shortly before the end that no answer is due yet.
  package var isUnderWay = false

  /// Since when the client waited.
  package var begun: Instant { request.begun }
  /// Until when it waited; nil when it was never told that it is done.
  package var done: Instant? { request.confirmed }
  /// When the wait was over, either way; nil where it goes on.
  package var over: Instant? {
    if let wait = request.wait { return wait.until ?? wait.givenUp }
    return request.succeeded || request.isRefused ? request.answered?.at : nil
  }
  /// Whether it is not done, and should be by now.
  package var isAmiss: Bool { done == nil && !isUnderWay }
  /// Whether the client was told no for good. One that asks again, or gives up in doubt, was not.
  package var isRefused: Bool { request.isRefused && request.wait?.hasFailed ?? true }
}

extension Episodes {
  /// One for each request, in the order in which clients began to wait.
  package func commandFates() -> [CommandFate] {
    let commits = Dictionary(commands.map { ($0.request, $0.commitment.at) }, uniquingKeysWith: min)
    let wakings = Dictionary(
      grouping: facts.outages.filter { $0.kind == .pause && !$0.stretch.isOpen }, by: \.stretch.to)
    let due = facts.lastDue
    let fates = (facts.requests + facts.unheardRequests).map { request in
      let wakes = wakings[request.at]?.contains { $0.node == request.attempts.first?.node } ?? false
      var fate = CommandFate(
        request: request, committed: commits[request], isTakenOnWaking: wakes && request.begun == request.at)
      fate.isUnderWay = fate.over == nil && fate.begun > due
      return fate
    }
    return fates.enumerated().sorted { ($0.element.begun, $0.offset) < ($1.element.begun, $1.offset) }.map(\.element)
  }
}

extension CommandFate: Claimable {
  package var claims: [Claim] {
    request.claims + (committed.map { [Claim("is committed at", [.init("at", .time($0))])] } ?? [])
  }
}
