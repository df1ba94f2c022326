extension NaiveRun {
  /// The first line of every block; those that most nodes hold in the end; those that any does; and of these, unless they are kept, all from
  /// the lowest at which two nodes differ.
  var blocks: (all: [Event], kept: [String?], alive: Set<String?>, open: Set<String?>) {
    var held: [String?: [String?]] = [:]
    var all: [Event] = []
    for event in events("append") {
      held[event.node] = held[event.node, default: []].prefix((event.number("index") ?? 1) - 1) + [event.text("value")]
      if !all.contains(where: { $0.text("value") == event.text("value") }) { all.append(event) }
    }
    let running = nodes.filter { !isDown($0, before: events.count) }
    let longest = running.map { held[$0]?.count ?? 0 }.max() ?? 0
    let chains = nodes.filter { running.contains($0) || held[$0]?.count ?? 0 >= longest }.compactMap { held[$0] }
    let voters = running.isEmpty ? nodes : running
    let kept = all.map { $0.text("value") }.filter { block in
      2 * voters.count { held[$0]?.contains(block) == true } > voters.count
    }
    let open = chains.flatMap { chain in
      let fork = chain.indices.first { height in
        !kept.contains(chain[height]) && chains.contains { $0.count > height && $0[height] != chain[height] }
      }
      return chain[(fork ?? chain.count)...]
    }
    return (all, kept, Set(chains.joined()), Set(open))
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
