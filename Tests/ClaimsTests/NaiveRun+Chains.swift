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
    let kept = chains.max { rank($0) < rank($1) } ?? []
    return (all, kept, Set(chains.filter { $0.count >= kept.count }.joined()))
  }
}
