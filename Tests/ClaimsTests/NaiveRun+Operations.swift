extension NaiveRun {
  struct Operation {
    var number: Int?
    var function: String?
    var key: String?
    var value: String?
    var invoked: Int
    /// Nil unless it is known to be done.
    var done: Int?
    var hasFailed: Bool
  }

  /// As clients tell them, or else as nodes do.
  var operations: [Operation] {
    let steps = events("operation")
    let (begins, ends) =
      steps.isEmpty
      ? (events("request"), events("response"))
      : (steps.filter { $0.text("phase") == "invoke" }, steps.filter { $0.text("phase") != "invoke" })
    return begins.map { begin in
      let end = ends.first { $0.number("number") == begin.number("number") }
      let tries = begins.filter { $0.number("number") == begin.number("number") }
      let isDone = end?.text("phase") == "ok" || end?.fields["succeeded"].flag == true
      return Operation(
        number: begin.number("number"), function: begin.text("function"), key: begin.text("key"),
        value: begin.text("value") ?? (isDone ? end?.text("value") : nil),
        invoked: tries.map(\.arrival).min() ?? begin.time,
        done: isDone ? end?.time : nil,
        hasFailed: end?.text("phase") == "fail")
    }
  }

  /// Reads before which a write was done that began after all writes of what they saw were done.
  var staleReads: [Operation] {
    let all = operations.filter { !$0.hasFailed }
    return all.filter { read in
      let writes = all.filter { $0.function == "write" && $0.key == read.key }
      let sources = writes.filter { $0.value == read.value }
      // What an increment leaves, no write tells.
      let isChanged = all.contains {
        !["read", "write"].contains($0.function) && $0.key == read.key && $0.invoked <= read.done ?? 0
      }
      return !isChanged && read.function == "read" && read.done != nil && (read.value == nil || !sources.isEmpty)
        && writes.contains { write in
          write.done ?? .max < read.invoked && sources.allSatisfy { $0.done ?? .max < write.invoked }
        }
    }
  }

  /// Requests with an answer, and none that says yes.
  var refusedRequests: Int {
    Dictionary(grouping: events("response")) { $0.number("number") }.values.count {
      !$0.contains { $0.fields["succeeded"].flag }
    }
  }
}

extension NaiveRun.Event {
  /// Of what may have lain at its node.
  var arrival: Int { time - (number("waited") ?? 0) }
}
