import Facts
import Timelines

/// One spread as JSON: lists of nodes stand in the order of hearing, lists beside them run parallel.
struct JSONSpread {
  @Boxed private(set) var facts: RunFacts
  let spread: Spread

  /// What is told of decisions too, and besides who told whom, when, at what cost.
  var value: JSONValue {
    let misled = facts.misled(about: spread)
    let unreached = facts.unreached(by: spread).filter { node in !misled.contains { $0.node == node } }
    let down = facts.nodesDownAtEnd
    return .object(
      JSONValue.arguments(of: spread.claim, in: facts) + [
        ("heard_us", .array(spread.hearings.map(JSONValue.time))),
        ("told_by", .array(spread.tellings.map { $0.map { name(facts.message($0).source) } ?? .null })),
        ("last", spread.nodes.count > spread.sources.count ? spread.nodes.last.map(name) ?? .null : .null),
        ("unreached", .array(unreached.map(name))),
        ("unreached_and_down", .array(unreached.filter(down.contains).map(name))),
        ("told_otherwise", .array(misled.map { .object(JSONValue.arguments(of: $0.claim, in: facts)) })),
        ("messages", .object(traffic(spread.traffic))),
        ("rounds", .array(rounds)),
      ])
  }

  private var rounds: [JSONValue] {
    let coverage = spread.coverage
    guard !coverage.isEmpty else { return [] }
    return (0..<max(coverage.count, spread.rounds.count + 1)).map { round in
      let known = coverage[min(round, coverage.count - 1)]
      let counts = round > 0 && round <= spread.rounds.count ? spread.rounds[round - 1] : SpreadTraffic()
      return .object([("round", number(round)), ("know", number(known))] + traffic(counts))
    }
  }

  private func traffic(_ traffic: SpreadTraffic) -> [(key: String, value: JSONValue)] {
    let lost = DropCause.allCases.filter { traffic.lost[Int($0.rawValue)] > 0 }
    return [
      ("sent", number(traffic.sent)), ("told_new", number(traffic.useful)), ("newer_version", number(traffic.updates)),
      ("already_knew", number(traffic.repeated)), ("did_not_take_it", number(traffic.unheeded)),
      ("lost", .object(lost.map { ($0.word, number(traffic.lost[Int($0.rawValue)])) })),
      ("asks", number(traffic.asks)),
    ]
  }

  private func number(_ count: Int) -> JSONValue { .integer(Int64(count)) }
  private func name(_ node: NodeID) -> JSONValue { .string(facts.name(node)) }
}
