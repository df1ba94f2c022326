import Facts
import Testing
import Timelines

@testable import Telling

/// What a post-mortem says of drawn runs and of parts of them, held against their files.
struct PostMortemTruthTests {
  private static let scenarios = ["raft-swarm", "raft-storm", "multi-paxos-swarm", "raft-service-swarm"]

  @Test(arguments: scenarios, [false, true])
  func `its causes are true, and it accounts for the longest interruption`(name: String, maySurvey: Bool) throws {
    var kinds: Set<String> = []
    for (seed, isPart) in (0..<40 as Range<UInt64>).flatMap({ [($0, false), ($0, true)] }) {
      let told = try Told(name, seed: seed, isPart: isPart)
      let telling = PostMortemTelling(of: told.facts, maySurvey: maySurvey)
      for claim in NaiveClaim.all(in: try JSON.reading(told.facts.json(claimedBy: telling.sentences).utf8)) {
        #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) == true, "\(told.command): \(claim)")
      }
      for (sentence, saying) in zip(telling.sentences, telling.sayings) {
        kinds.insert("\(type(of: sentence))")
        #expect(told.bearsOut(sentence), "\(told.command): \(saying.text)")
      }
      guard let gap = telling.subject, telling.stepsLeftOut == 0 else { continue }
      let instants = Set(telling.sayings.filter { $0.at != nil }.flatMap(\.instants).map(\.number))
      for event in told.run.events where gap.from.number <= event.time && event.time <= gap.to.number {
        guard ["crash", "pause", "partition"].contains(event.kind) || event.text("role") == "leader" else { continue }
        #expect(instants.contains(event.time), "\(told.command): nothing of the \(event.kind) at \(event.time)")
      }
    }
    #expect(kinds.isSuperset(of: ["CauseAndCost", "TotalCost", "TimeIsSpent", "IsSetBack", "IsElected"]), "\(kinds)")
    #expect(kinds.contains("SurveysGap") == maySurvey)
  }
}

extension Instant {
  fileprivate var number: Int { Int(microseconds) }
}

extension Told {
  /// What sentences say beyond their claims.
  fileprivate func bearsOut(_ sentence: any Sentence) -> Bool {
    switch sentence {
    case let spent as TimeIsSpent: bearsOut(spent.failover)
    case is NeverStarts: !run.events("state").contains { $0.text("role") == "leader" }
    case let brief as IsBrieflyCutOff:
      !reachesMajority(facts.name(brief.leader.node), at: brief.division.cut.stretch.from)
    case let failure as IsSetBack: bearsOut(failure.setback)
    case let failure as RivalsFail: failure.setbacks.allSatisfy(bearsOut)
    case let failure as MoreFail: failure.setbacks.allSatisfy(bearsOut)
    case let failure as PreVotesFail:
      failure.failed.candidacies.allSatisfy { asker in
        let node = facts.name(asker.node)
        let next = run.events(on: node).first { $0.time > asker.start.number && ["state", "timer"].contains($0.kind) }
        let isRefused = failure.failed.refusals.contains { $0.target == asker.node }
        return next?.text("role") != "candidate" && (isRefused || !reachesMajority(node, at: asker.start))
      }
    case let headline as CauseAndCost:
      // No fault is blamed for what later ones have drawn out.
      headline.onset.laterFaults
        >= run.cuts.count {
          headline.onset.interruption.stretch.from.number < $0.from
            && $0.from < headline.onset.interruption.stretch.to.number
        }
    default: true
    }
  }

  private func removed(at time: Int) -> [String] {
    facts.nodeIDs.filter { facts.isRemoved($0, at: Instant(microseconds: Int64(time))) }.map(facts.name)
  }

  private func reachesMajority(_ node: String, at time: Instant) -> Bool {
    run.isMajority(run.reach(of: node, at: time.number), for: node, at: time.number)
  }

  private func bearsOut(_ failover: Failover) -> Bool {
    let (gap, winner) = (failover.interruption.stretch, facts.name(failover.lead.node))
    let attempts = run.events("state").filter { event in
      event.text("role")?.hasSuffix("candidate") == true && gap.from.number <= event.time && event.time <= gap.to.number
        && (event.node == winner || !removed(at: event.time).contains(event.node ?? ""))
        && !run.cuts.contains { $0.holds(at: event.time) && $0.stops(event.node ?? "", winner) }
    }
    let stood = attempts.filter { $0.node == winner && $0.text("role") == "candidate" }.map(\.time)
    guard let first = attempts.first, run.writer(at: gap.to.number) == winner else { return false }
    let isLast = failover.lastAttempt.map { $0.number == stood.last } ?? (stood.count == 1 && first.node == winner)
    return first.time == failover.firstAttempt.number && first.node == facts.name(failover.first) && isLast
  }

  private func bearsOut(_ setback: Setback) -> Bool {
    let (node, obstacles) = (facts.name(setback.node), setback.obstacles)
    let terms = setback.elections.map { Int($0.term.number) }
    let later = run.messages.values.filter { $0.sent >= setback.start.number }
    let reason = obstacles.reason.map(facts.text) ?? ""
    let refusals = later.filter {
      $0.kind == "no" && $0.target == node && (reason.isEmpty || $0.fields["detail"].text == reason)
    }
    let own = later.filter { terms.contains($0.term ?? -1) && ($0.kind == "ask" ? $0.source : $0.target) == node }
    let starts = setback.elections.flatMap(\.candidacies).filter { $0.node == setback.node }.map(\.start.number)
    let drops = own.flatMap(\.dropped).map(\.cause)
    let lost = own.filter { $0.dropped.contains { $0.cause == "loss" } }
    let late = run.events("receive").count { event in
      guard event.node == node, let vote = run.messages[event.number("message") ?? -1], vote.kind == "yes",
        terms.contains(vote.term ?? -1)
      else { return false }
      let state = run.events(on: node).last { $0.kind == "state" && $0.time < event.time }
      return state?.text("role") != "candidate" || state?.number("term") != vote.term
    }
    return [
      setback.late <= late,
      !run.leads.contains { $0.node == node && terms.contains($0.term ?? -1) },
      setback.refusers.map(facts.name).allSatisfy { refuser in
        zip(starts, starts.dropFirst() + [.max]).allSatisfy { start, next in
          refusals.contains { $0.source == refuser && start <= $0.sent && $0.sent <= next }
        }
      },
      setback.unasked.allSatisfy { voter in lost.contains { $0.kind == "ask" && $0.target == facts.name(voter) } },
      setback.unheard.allSatisfy { voter in lost.contains { $0.kind == "yes" && $0.source == facts.name(voter) } },
      setback.unasked.count + setback.unheard.count <= lost.count,
      setback.absences.allSatisfy { outage in
        starts.allSatisfy { run.reach(of: facts.name(outage.node), at: $0).isEmpty }
      },
      !obstacles.isStopped || drops.contains("partition"),
      !obstacles.lacksMajority || !reachesMajority(node, at: setback.start),
    ].allSatisfy(\.self)
  }
}
