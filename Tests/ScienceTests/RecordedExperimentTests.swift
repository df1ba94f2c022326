import Foundation
import Testing

@testable import Science

/// Seeds are fixed, so an experiment gives the same numbers everywhere. That they agree with the papers is for
/// ``ScienceTests`` to say; but agreement does not show that a row is gone, or that a tolerance has grown until anything
/// passes. So every row is recorded, of runs that are too few to prove anything else.
struct RecordedExperimentTests {
  private static let experiments: [String: @Sendable () throws -> Experiment] = [
    "wide-elections": { try Science.wideElections(runs: 200, threads: 2) },
    "late-or-wrong": { try Science.detectorTradeOff(runs: 100) },
    "disk-elections": { try Science.diskElections(runs: 40, threads: 2) },
    "split-votes": { try Science.splitVotes(runs: 20, threads: 2) },
    "raft-figure-7": { try Science.raftFigure7() },
    "raft-figure-8": { try Science.raftFigure8() },
    "paxos-messages": { try Science.paxosMessages() },
    "two-phase-commit": { Science.twoPhaseCommit() },
    "rumor-tables": { Science.rumorTables(runs: 2, threads: 2) },
    "spreading-times": { Science.spreadingTimes(runs: 3, threads: 2) },
    "gossip-laws": { Science.gossipLaws(runs: 2, threads: 2) },
    "merkle-hashes": { try Science.merkleHashes() },
    "byzantine-generals": { Science.byzantineGenerals() },
    "byzantine-messages": { try Science.byzantineMessages() },
    "coin-tosses": { try Science.coinTosses(runs: 20) },
    "stale-reads": { try Science.staleReads(runs: 5) },
    "stale-versions": { try Science.staleVersions(runs: 40) },
    "proof-of-work": { try Science.proofOfWork(runs: 30) },
    "selfish-mining": { try Science.selfishMining(runs: 20) },
    "delays": { Science.delays(runs: 50) },
    "cost-of-commands": { try Science.costOfCommands() },
    "cost-of-commits": { try Science.costOfCommits() },
    "fast-ballots": { try Science.fastBallots() },
    "cost-without-leader": { try Science.costWithoutLeader() },
    "cost-of-ranges": { try Science.costOfRanges() },
    "commit-wait": { try Science.commitWait(runs: 3) },
    "cost-of-broadcasts": { try Science.costOfBroadcasts() },
    "swim-probes": { try Science.swimProbes(runs: 40) },
    "accrual": { try Science.accrual(runs: 20) },
    "deltas": { try Science.deltas(runs: 2) },
  ]

  @Test(arguments: experiments.keys.sorted())
  func `an experiment has its recorded rows, numbers and tolerances`(name: String) throws {
    let make = try #require(Self.experiments[name])
    let found = lines(of: try make())
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/\(name).txt")
    let recorded = ((try? String(contentsOf: file, encoding: .utf8)) ?? "").split(separator: "\n").map(String.init)
    if found == recorded { return }
    if ProcessInfo.processInfo.environment["RECORD"] == "1" {
      try found.map { $0 + "\n" }.joined().write(to: file, atomically: true, encoding: .utf8)
    }
    let change = zip(found + ["nothing"], recorded + ["nothing"]).first { $0 != $1 } ?? ("", "")
    Issue.record("found \(change.0), recorded is \(change.1); RECORD=1 make test rewrites it")
  }

  private func lines(of experiment: Experiment) -> [String] {
    var lines = [experiment.title]
    for row in experiment.comparisons {
      let chance = row.chance == 0 ? "" : ", by chance ±\(text(row.chance))"
      lines.append(
        "\(row.what) [\(row.unit)]: published \(text(row.published)), found \(text(row.reproduced)) "
          + "±\(text(row.tolerance)) (\(row.rule))\(chance), runs \(row.runs)")
    }
    if let picture = experiment.picture {
      lines += [picture.title, picture.subtitle, "\(picture.measure) by \(picture.parameter)"]
      lines += picture.rows.map { "\($0.label): \($0.values.count) runs, \($0.values.reduce(0, +)) µs in all" }
    }
    if let curves = experiment.curves {
      lines += [curves.title, curves.subtitle, "\(curves.errors) by \(curves.time)"]
      for (name, points) in curves.curves {
        lines += points.map { "\(name), \($0.label): \($0.time) µs, \($0.errors) errors in \($0.trials)" }
      }
    }
    return lines
  }

  /// Fewer digits than those in which the mathematical libraries of two systems differ.
  private func text(_ value: Double) -> String { String(format: "%.8g", abs(value) < 1e-12 ? 0 : value) }
}
