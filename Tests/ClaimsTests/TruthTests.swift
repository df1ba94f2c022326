import Foundation
import Protocols
import Testing

@testable import Telling

/// What is said of drawn runs, held against their files by somebody who shares no code with those who say it.
struct TruthTests {
  static let protocols = ProtocolCatalog.entries.map(\.name)
  /// Of each protocol; a soak takes 1,500, since this reader is slow on purpose.
  private static let seeds: Range<UInt64> = {
    let text = ProcessInfo.processInfo.environment["WORLDLINE_SEEDS"] ?? ""
    return 0..<(UInt64(text).map { min($0, 1_500) } ?? 32)
  }()

  @Test func `a leader stays stale where one cut takes the place of another`() throws {
    let told = try Told("raft-service-storm", seed: 73, isPart: false)
    for claim in told.lists where claim.kind == "leads" {
      #expect(NaiveChecks.byKind["leads"]?(told.run, claim) == true)
    }
  }

  @Test func `a paused proposer leads nobody, also where no strip is drawn`() throws {
    let told = try Told("flexible-paxos-storm", seed: 116)
    for claim in told.lists where claim.kind == "nobody leads" {
      #expect(NaiveChecks.byKind["nobody leads"]?(told.run, claim) == true)
    }
  }

  @Test(arguments: protocols, ["swarm", "storm"])
  func `what is said of drawn runs and of parts of them is true`(name: String, kind: String) throws {
    var judged = 0
    for (seed, isPart) in Self.seeds.flatMap({ [($0, false), ($0, true)] }) {
      let told = try Told("\(name)-\(kind)", seed: seed, isPart: isPart)
      #expect(!Story(told.facts).headline().sentence.claims.isEmpty, "\(told.command): a headline without claims")
      for claim in told.claims + told.lists {
        guard let check = NaiveChecks.byKind[claim.kind] else {
          Issue.record("nobody checks '\(claim.kind)'")
          continue
        }
        judged += 1
        #expect(check(told.run, claim), "\(told.command): \(claim)")
      }
    }
    #expect(judged > 100)
  }

  @Test func `a claim that is made false is found out`() throws {
    var missed: [String: Int] = [:]
    var tried: [String: Int] = [:]
    for name in Self.protocols {
      for seed in 0..<4 as Range<UInt64> {
        let told = try Told("\(name)-swarm", seed: seed)
        let run = told.run
        for claim in told.claims {
          guard let check = NaiveChecks.byKind[claim.kind], check(run, claim), NaiveChecks.isCounted(claim, in: run)
          else { continue }
          for key in claim.arguments.keys where !NaiveChecks.unjudged.contains("\(claim.kind).\(key)") {
            for altered in claim.alterations(of: key, nodes: run.nodes) where altered[key] != claim[key] {
              // Two nodes may be suspected at one instant.
              if told.lists.contains(where: { $0.kind == claim.kind && $0.arguments == altered.arguments }) { continue }
              tried["\(claim.kind).\(key)", default: 0] += 1
              if check(run, altered) { missed["\(claim.kind).\(key)", default: 0] += 1 }
            }
          }
        }
      }
    }
    #expect(tried.count > 60)
    // Another node may well have done the same.
    for (argument, count) in missed.sorted(by: { $0.key < $1.key }) {
      // All copies of a quorum store acknowledge a write with equal messages, so that another sender is seldom false.
      // Among five nodes two votes come late.
      let share = ["message.source": 7, "wins.late_voter": 4][argument] ?? 10
      #expect(count * share <= tried[argument] ?? 0, "\(argument): \(count) of \(tried[argument] ?? 0)")
    }
  }
}
