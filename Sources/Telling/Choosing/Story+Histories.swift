import Dialects
import Facts

// What clients read and wrote, where the dialect has registers.

extension Story {
  func history() -> (any Headline)? {
    guard run.isWhole, facts.shown == nil else { return nil }
    if let missed = facts.staleReads.first { return StaleRead(missed: missed) }
    if let operation = facts.unexplainedOperation { return FitsNoOrder(operation: operation) }
    return RequestsServed.of(facts)
  }
}

extension RequestsServed {
  /// Nil where nobody asks for anything, and where there are no registers.
  static func of(_ facts: RunFacts) -> RequestsServed? {
    guard facts.dialect.capabilities.has(.registers), !facts.requests.isEmpty else { return nil }
    return RequestsServed(
      done: Count("requests done", facts.requests.count(where: \.succeeded)),
      refused: Count("refused requests", facts.refusedRequests),
      stale: Count("stale reads", facts.staleReads.count))
  }
}
