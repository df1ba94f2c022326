import Facts
import Protocols
import Scenarios
import Testing
import Timelines

@testable import Telling

/// A remark stands at the instant from which its whole sentence is true.
struct ForesightTests {
  /// What a sentence says of later times by itself, and the number of a cut among all.
  private static var datesItself: Regex<Substring> {
    /from here on|, then |first of them here|by the end|at the end|never committed|throughout|is back|lands\.| for \d|The first cut|, as (?:do|is|are).* within \d/
  }

  /// Sentences that were true by then, and of which only later events make one that is worth telling.
  private static let chosenLater: [any Remark.Type] = [
    CompareTrees.self, EntryOverwritten.self, GivesUpWrite.self, PreparesBallot.self, Proposes.self, Stands.self,
    StandsCutOff.self, CommandCommitted.self, TakesEffectOnce.self, Equivocates.self, Wins.self, Outbids.self,
    RequestsLost.self, StandsBehindCut.self, StandsAsTold.self, CommandArrives.self, ReportsCommand.self,
    AllPrepared.self, ManagerDecides.self, Gathers.self, Sends.self, HonestAgree.self, VotesAfterWrite.self,
    ChosenUnawares.self, WaitBehindCut.self, StoredByMajority.self,
  ]

  /// Sentences that become true with a loss, a last answer or a last copy, whose instant they do not name.
  private static let untimed: [any Remark.Type] = [
    NoMajority.self, PreparedFirst.self, ReachesNoMajority.self, VotesLost.self, VotesSplit.self, AllPrepared.self,
    ReportsCommand.self, AreOutranked.self,
  ]

  @Test(arguments: TruthTests.protocols, ["swarm", "storm"])
  func `whoever sees a run up to a remark could say it already`(name: String, kind: String) throws {
    for seed in 0..<24 as Range<UInt64> {
      let told = try Told("\(name)-\(kind)", seed: seed)
      let story = Story(told.facts)
      for remark in story.remarks(under: story.headline().lesson)
      where !Self.chosenLater.contains(where: { $0 == type(of: remark.sentence) }) {
        let text = remark.sentence.told(in: story.words).plain
        if text.contains(Self.datesItself) { continue }
        // What begins at an instant is seen right after it, and a tally once nobody of that term stands any more.
        let until = end(of: remark.sentence) ?? remark.at + .microseconds(1)
        let then = Story(told.facts.seen(from: .zero, to: until))
        // Of many outages, losses, forks and wrong verdicts a few are told, and which ones depends on what they lead to.
        let outages = then.facts.outages.map {
          GoesDown(outage: $0, hasLeft: false, fullDisk: then.facts.fullDisk(behind: $0))
        }
        let forks: [any Remark] = (then.facts.blockTree?.forks ?? []).map { FindsRivalBlock(fork: $0) }
        let verdicts: [any Remark] = then.facts.milestones.filter(then.facts.isWrongVerdict).map {
          TakesStep(milestone: $0)
        }
        // So does the suspect whose case is followed.
        let suspect = story.followedSuspect
        let ofCase: [any Remark] =
          then.facts.milestones.filter { $0.peer ?? $0.node == suspect }.map { TakesStep(milestone: $0) }
          + then.facts.detections.filter { $0.suspect == suspect }.map { Accuses(detection: $0, messages: []) }
        let picked = outages + forks + verdicts + ofCase
        let joined =
          then.withWakingToldOnce(then.withLikesToldOnce(then.allRemarks()))
          + faultsTogether(at: remark.at, in: then)
        // Who does the same is told only while all steps of a kind have the same words.
        let sayable = ((then.allRemarks() + joined + then.lossRemarks()).map(\.sentence) + picked).flatMap {
          sentence -> [any Remark] in
          guard let step = sentence as? TakesStep else { return [sentence] }
          return [step] + ([step.milestone] + step.alike).map { TakesStep(milestone: $0) }
        }.map { $0.told(in: then.words).plain }
        // Of a cut that goes on, more can be said.
        let isSayable = sayable.contains { $0 == text || $0.hasPrefix(text.dropLast() + ",") }
        let place = "\(type(of: remark.sentence))| \(told.command), \(remark.at): \(text)"
        #expect(isSayable, "\(place)")
      }
    }
  }

  /// With the falls and returns at an instant told together, whether or not one of them is among the few that are picked.
  private func faultsTogether(at instant: Instant, in story: Story) -> [Draft] {
    let usual = story.allRemarks()
    let untold = story.facts.outages.filter { outage in !usual.contains { $0.at == instant && $0.node == outage.node } }
    let falls = untold.filter { $0.stretch.from == instant }.map {
      Draft(GoesDown(outage: $0, hasLeft: false), at: instant, node: $0.node, 0)
    }
    let returns = untold.filter { $0.stretch.to == instant }.map {
      Draft(ComesBack(outage: $0), at: instant, node: $0.node, 0)
    }
    return story.withFaultsOfOneInstantToldOnce(usual + falls + returns)
  }

  /// A remark stands at an instant that it claims, of which ``TruthTests`` see that it is the true one, or else where it first can be said.
  @Test(arguments: TruthTests.protocols, ["swarm", "storm"])
  func `no remark stands later than all that it tells of`(name: String, kind: String) throws {
    // In the last one a key of the CRDTs has merged long before all agree.
    for seed in Array(0..<24 as Range<UInt64>) + [8_492] {
      let timeline = try ScenarioCatalog.scenario(named: "\(name)-\(kind)").run(seed: seed)
      let story = Story(RunFacts(of: timeline, in: ProtocolCatalog.dialects))
      for remark in story.remarks(under: story.headline().lesson) {
        let saying = Saying(remark.sentence.told(in: story.words).plain, remark.sentence, in: story.words)
        guard remark.at > saying.instants.max() ?? .zero, !saying.text.contains("from here on") else { continue }
        let place = "\(type(of: remark.sentence))| \(name)-\(kind) \(seed), \(remark.at): \(saying.text)"
        #expect(Self.untimed.contains { $0 == type(of: remark.sentence) }, "\(place)")
        let before = Story(story.facts.seen(from: .zero, to: remark.at - .microseconds(1)))
        let wasSayable = before.allRemarks().contains { $0.sentence.told(in: before.words).plain == saying.text }
        #expect(!wasSayable, "\(place)")
      }
    }
  }

  private func end(of remark: any Remark) -> Instant? {
    let tallied = (remark as? VotesSplit)?.election ?? (remark as? NoMajority)?.election
    return tallied?.candidacies.compactMap(\.end).max()
  }
}
