extension NaiveRun {
  /// Each line that says who takes part, with the one that held before. In a log that is a node's own last one. In a simulation it is
  /// what the leaders have, each from the moment at which it is the newest.
  var changesOfMembers: [(at: Int, old: Event, new: Event, comesWithLeader: Bool)] {
    let said = events("membership")
    guard header["source"]["scenario"] != .null, var current = said.first else {
      return said.indices.compactMap { place in
        said[..<place].last { $0.node == said[place].node }.map { (said[place].time, $0, said[place], false) }
      }
    }
    var changes: [(at: Int, old: Event, new: Event, comesWithLeader: Bool)] = []
    var own: [String?: Event] = [:]
    var leader: (node: String?, term: Int) = (nil, 0)
    for event in events {
      if event.kind == "membership" { own[event.node] = event }
      if event.node == leader.node, event.kind == "crash" || event.kind == "state" { leader.node = nil }
      let isElected =
        event.kind == "state" && event.text("role") == "leader" && event.number("term") ?? 0 >= leader.term
      if isElected { leader = (event.node, event.number("term") ?? 0) }
      guard event.node == leader.node, isElected || event.kind == "membership", let new = own[event.node] else {
        continue
      }
      changes.append((event.time, current, new, isElected))
      current = new
    }
    return changes
  }
}
