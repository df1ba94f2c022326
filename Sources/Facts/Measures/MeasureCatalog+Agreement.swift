import Timelines

// Measures of what clients were told and of what nodes agree on.

extension MeasureCatalog {
  static let agreement: [Measure] = [
    .counting("acknowledged", "requests of clients that were answered as done") {
      $0.requests.count(where: \.succeeded)
    }.about(.clients),
    .counting("decisions", "different values that nodes decided") { $0.decisions.count }.about(.decisions),
    .counting("nodes-that-decide", "nodes that decided anything") { Set($0.decided.map(\.node)).count }.about(
      .decisions),
    .timing("time-to-decide", "when the last node decides, if all do") { facts in
      let times = Dictionary(facts.decided.map { ($0.node, $0.at) }, uniquingKeysWith: min)
      return times.count == facts.nodes.count ? times.values.max().flatMap(facts.sinceZero) : nil
    }.about(.decisions),
    .counting("detections", "nodes that hold another to be faulty, each counted once for each suspect") {
      Set($0.detections.map { [$0.node, $0.suspect] }).count
    }.about(.accusations),
    .timing("time-apart", "how long the replicas of a store held different things, in all") { facts in
      facts.replication.map { store in
        store.divergences.reduce(0) { sum, divergence in
          sum + max(0, (divergence.stretch.to - max(divergence.stretch.from, facts.zero)).microseconds)
        }
      }
    },
    .counting("lost-writes", "acknowledged writes that nobody holds at the end, though no later write knew of them") {
      $0.replication == nil ? nil : LostWrite.all(in: $0.timeline).count
    },
  ]
}
