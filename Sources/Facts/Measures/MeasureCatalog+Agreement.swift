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
    .waiting("time-to-decide", "when the last node decides, if all do") { facts in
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
    }.cutShort(by: .unfinished),
    .counting("lost-writes", "acknowledged writes that nobody holds at the end, though no later write knew of them") {
      $0.replication == nil ? nil : LostWrite.all(in: $0.timeline).count
    },
    .counting("aborts", "transactions that a node aborts") { facts in
      facts.decisions.contains { facts.text($0.what) == RunFacts.abort } ? 1 : 0
    }.about(.transactions),
    .counting("bytes-sent", "bytes that the replicas of a store send each other") { $0.replication?.bytes }
      .cutShort(by: .unfinished),
    .counting("hashes-compared", "hashes that replicas get to compare: of the nodes of trees, and of single keys") {
      $0.replication.map { $0.hashesCompared.adding($0.digestsCompared) }
    }.cutShort(by: .unfinished),
  ]
}
