import Simulator
import Timelines

// Who counts. Without a configuration all nodes do; with one, see `Service/Raft+Members.swift`.

extension Raft {
  /// How many of `count` voters are a majority.
  private func majority(of count: Int) -> Int {
    settings.flaws.contains(.halfQuorum) ? max(count / 2, 1) : count / 2 + 1
  }

  /// Whether `nodes`, each once, are a majority. In a joint configuration "agreement (for elections and entry commitment) requires
  /// separate majorities from both the old and new configurations" (§6).
  func isQuorum(_ nodes: [NodeID]) -> Bool {
    guard let configuration else { return nodes.count >= majority(of: nodeCount) }
    return configuration.members.halves.allSatisfy { $0.count(where: nodes.contains) >= majority(of: $0.count) }
  }

  /// The highest number that a majority has reached, such as the index up to which it holds the log.
  func reachedByQuorum(_ number: (NodeID) -> Int) -> Int {
    let halves = configuration?.members.halves ?? [(0..<nodeCount).map { NodeID($0) }]
    return halves.map { $0.map(number).sorted(by: >)[majority(of: $0.count) - 1] }.min() ?? 0
  }

  /// Sends a question to all others whose votes count.
  func askVoters(_ message: Message, _ turn: inout Turn<Message, Timer>) {
    guard let configuration else { return turn.broadcast(message) }
    for voter in configuration.members.electors where voter != me { turn.send(message, to: voter) }
  }
}
