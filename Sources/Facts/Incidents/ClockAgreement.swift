package import Timelines

/// How far the clocks of nodes can still be apart, as the messages between them show: none arrives before it was sent.
package struct ClockAgreement {
  /// Half the time there and back between the two nodes of which least is known; nil where two have no messages both ways, not even by way
  /// of others.
  package let error: Elapsed?

  /// Compares the clocks of `nodes`, which have logs of their own. O(messages + nodes³).
  package init(of nodes: [NodeID], in facts: RunFacts) {
    let timeline = facts.timeline
    let places = Dictionary(uniqueKeysWithValues: nodes.enumerated().map { ($1, $0) })
    let unknown = Int64.max / 4
    /// The shortest time that a message took from the row's node to the column's, by the clocks of both.
    var least = nodes.map { _ in nodes.map { _ in unknown } }
    for flight in timeline.flights() {
      guard let send = flight.send.map({ timeline.events[$0] }),
        let receive = flight.receive.map({ timeline.events[$0] }),
        send.provenance == .logged, receive.provenance == .logged, let source = places[send.node],
        let target = places[receive.node]
      else { continue }
      least[source][target] = min(least[source][target], (receive.time - send.time).microseconds)
    }
    for node in nodes.indices { least[node][node] = 0 }
    for middle in nodes.indices {
      for row in nodes.indices {
        for column in nodes.indices {
          least[row][column] = min(least[row][column], least[row][middle] + least[middle][column])
        }
      }
    }
    let rounds = nodes.indices.flatMap { row in nodes.indices.map { least[row][$0] + least[$0][row] } }
    let longest = rounds.max() ?? 0
    // An import knows of lines that bound clocks and are no messages.
    let told = facts.header.setting("clocks-within-us").flatMap { UInt32($0) }.map { Int64($0) }
    error = [longest < unknown ? longest / 2 : nil, told].compactMap(\.self).min().map { Elapsed(microseconds: $0) }
  }
}
