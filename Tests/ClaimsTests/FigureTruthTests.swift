import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What stands beside the figures that show one side of a run, held against its file.
struct FigureTruthTests {
  private static let seeds: Range<UInt64> = 0..<40

  /// With the facts that `describe` lists of the same run.
  private typealias Said = (run: NaiveRun, claims: [NaiveClaim], lists: [NaiveClaim], command: String)

  /// The sentences of all such figures that fit the run, each with the lines that it may know of.
  private func said(of name: String, seed: UInt64) throws -> [Said] {
    let whole = try Told("\(name)-swarm", seed: seed)
    let part = try Told("\(name)-swarm", seed: seed, isPart: true)
    var said: [Said] = []
    func add(_ sentences: [any Sentence], _ told: Told, _ figure: String, _ run: NaiveRun? = nil) throws {
      let claims = NaiveClaim.all(in: try JSON.reading(told.facts.json(claimedBy: sentences).utf8))
      said.append((run ?? told.run, claims, told.lists, "\(told.command) --figure \(figure)"))
    }
    let timeline = whole.facts.timeline
    for told in [whole, part] {
      let window = Stretch(from: told.facts.begin, to: told.facts.end)
      let quorums = Quorums(of: timeline, in: told.facts.dialect, window: window)
      for rows in [quorums.all, Quorums.gathered(quorums.all), [quorums.pending].compactMap(\.self)] where !rows.isEmpty
      {
        try add(QuorumTelling(rows, untold: quorums.untold, told.facts).sentences, told, "quorums")
      }
      try add(CommandsTelling(Episodes(of: told.facts).commandFates(), told.facts).sentences, told, "commands")
      if let store = told.facts.contentsOfReplicas() {
        try add(ConvergenceTelling(store, of: told.facts, Caption(of: told.facts)).sentences, told, "convergence")
        for apart in store.divergences.suffix(1).map(\.stretch) {
          let words = ConvergenceTelling(
            store, of: told.facts, Caption(of: told.facts), enlarging: apart.from...apart.to)
          try add(words.sentences, told, "convergence")
        }
      }
    }
    let logs = whole.facts.logs(at: part.facts.end)
    if !logs.isEmpty {
      let until = Int(logs.at.microseconds)
      try add(
        LogGridTelling(logs, of: timeline.nodeIDs, whole.facts).sentences, whole, "log-grid --at \(until)us",
        NaiveRun(file: timeline.written(), to: until))
    }
    for exchange in whole.facts.replication?.exchanges ?? [] where exchange.comparison == .merkle {
      try add(MerkleTelling(exchange, whole.facts).sentences, whole, "merkle")
    }
    return said
  }

  @Test(arguments: TruthTests.protocols)
  func `what stands beside a figure is true, and false numbers and names are found out`(name: String) throws {
    var judged: [String: Int] = [:]
    var (tried, missed): ([String: Int], [String: Int]) = ([:], [:])
    for seed in Self.seeds {
      for (run, claims, lists, command) in try said(of: name, seed: seed) {
        for claim in claims {
          judged[claim.kind, default: 0] += 1
          guard let check = NaiveChecks.byKind[claim.kind], check(run, claim) else {
            Issue.record("\(command): \(claim)")
            continue
          }
          if judged[claim.kind, default: 0] > 40 { continue }
          for key in claim.arguments.keys where !NaiveChecks.unjudged.contains("\(claim.kind).\(key)") {
            for altered in claim.alterations(of: key, nodes: run.nodes) where altered[key] != claim[key] {
              // Two nodes may crash at one instant.
              if lists.contains(where: { $0.kind == claim.kind && $0.arguments == altered.arguments }) { continue }
              // Of two rows with the same members, either shares as little with a third.
              let rows = claim["quorums"].list.map(\.texts)
              let members = [claim, altered].map { rows.dropFirst(max(($0[key].number ?? 0) - 1, 0)).first }
              if claim.kind == "quorums overlap", key == "first", members[0] == members[1] { continue }
              tried["\(claim.kind).\(key)", default: 0] += 1
              if check(run, altered) { missed["\(claim.kind).\(key)", default: 0] += 1 }
            }
          }
        }
      }
    }
    let expected = [
      "raft": [
        "is followed", "follows", "is committed up to", "decides with a quorum", "quorums overlap", "is asked for",
      ],
      "multi-paxos": ["is followed", "decides with a quorum", "is asked for"], "paxos": ["decides with a quorum"],
      "store": ["is compared", "costs", "is asked for"],
      "quorum-store": ["answers with a quorum", "reads meet writes", "copies differ", "copy is missed"],
      "two-phase-commit": ["decides with a quorum"], "three-phase-commit": ["ends a round"],
      "paxos-commit": ["ends a round"],
    ]
    for kind in expected[name] ?? [] { #expect(judged[kind, default: 0] > 10, "\(kind)") }
    for (argument, count) in missed.sorted(by: { $0.key < $1.key }) {
      #expect(count * 10 <= tried[argument] ?? 0, "\(argument): \(count) of \(tried[argument] ?? 0)")
    }
  }
}
