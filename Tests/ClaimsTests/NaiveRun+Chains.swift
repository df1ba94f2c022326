extension NaiveRun {
  /// The first line of every block; those on the chain that most nodes have; and those on any chain that is at least as high.
  var blocks: (all: [Event], kept: [String?], alive: Set<String?>) {
    var held: [String?: [String?]] = [:]
    var all: [Event] = []
    var chains: [[String?]] = []
    for event in events("append") {
      let chain = held[event.node, default: []].prefix((event.number("index") ?? 1) - 1) + [event.text("value")]
      held[event.node] = Array(chain)
      if all.contains(where: { $0.text("value") == event.text("value") }) { continue }
      all.append(event)
      chains.append(Array(chain))
    }
    func rank(_ chain: [String?]) -> (Int, Int) { (held.values.count { $0 == chain }, chain.count) }
    let best = chains.max { rank($0) < rank($1) } ?? []
    let kept = best.filter { block in chains.allSatisfy { rank($0) != rank(best) || $0.contains(block) } }
    return (all, kept, Set(chains.filter { $0.count >= best.count }.joined()))
  }

  /// Every time a node drops blocks: how many, the lowest of them, and who found the one that it takes next.
  var reorganisations: [(node: String?, time: Int, depth: Int, block: String?, winner: String?)] {
    events.indices.filter { events[$0].kind == "truncate" }.compactMap { place in
      let (event, before) = (events[place], logs(before: place)[events[place].node ?? ""] ?? [:])
      guard let index = event.number("index"), let lowest = before[index] else { return nil }
      let next = events[(place + 1)...].first { $0.node == event.node }
      let taken = next?.kind == "append" && next?.time == event.time ? next?.text("value") : nil
      let winner = events("append").first { $0.text("value") == taken }?.node
      return (event.node, event.time, before.keys.count { $0 >= index }, lowest.value, winner)
    }
  }
}
