extension Raft {
  /// What the log is for: a machine that reaches the same state on every node by applying the same commands in order.
  ///
  /// `x=1` sets x; `x+=1` adds to it, so that a command that took effect twice would show; `get x` reads it; any other command has no
  /// effect and is its own answer.
  public struct StateMachine: Hashable, Sendable {
    var registers = Registers()
    /// The requests whose answers are kept, the oldest first; only where sessions expire.
    var sessions: [Int] = []
    /// No request up to this number is executed any more unless its answer is kept: it may have been before.
    var expired = 0

    /// The value of `name`; nil before it is set.
    public func value(of name: String) -> Int? { registers.value(of: name) }

    /// The answer to request `number`; nil before it is executed.
    func answer(to number: Int) -> String? { registers.answer(to: number) }

    /// Executes the entry's command unless its request has been executed already. Returns the answer.
    mutating func apply(_ entry: Entry) -> String { registers.apply(entry.command, number: entry.request) }
  }
}
