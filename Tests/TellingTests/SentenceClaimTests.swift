import Dialects
import Facts
import Testing
import Timelines

@testable import Telling

/// What a sentence says, it has claimed.
struct SentenceClaimTests {
  /// Every sentence that is made of a run.
  private func sentences(of facts: RunFacts) -> [any Sentence] {
    let story = Story(facts)
    let quorums = Quorums(of: facts.timeline, in: facts.dialect)
    let logs = ReplicatedLogs(of: facts.timeline, at: facts.end)
    return [story.headline().sentence, story.summary()]
      + story.remarks(under: story.headline().lesson).map(\.sentence) + story.account()
      + (quorums.all.isEmpty ? [] : QuorumTelling(quorums.all, untold: quorums.untold, facts).sentences)
      + (logs.isEmpty ? [] : LogGridTelling(logs, of: facts.nodeIDs, facts).sentences)
      + CommandsTelling(Episodes(of: facts).commandFates(), facts).sentences
      + (facts.replication?.exchanges.flatMap { MerkleTelling($0, facts).sentences } ?? [])
  }

  /// The stored properties of a sentence that claim nothing and are more than a choice between two wordings.
  private func unclaimed(_ sentence: any Sentence) -> [String] {
    Mirror(reflecting: sentence).children.compactMap { child in
      if child.value is Bool || child.value is any Claimable { return nil }
      return "\(type(of: sentence)).\(child.label ?? "")"
    }
  }

  @Test(arguments: 0..<300 as Range<UInt64>)
  func `a sentence holds nothing but claims`(seed: UInt64) {
    let facts = RunFacts(of: RandomTimeline.make(seed: seed, withLogs: true), in: library)
    for sentence in sentences(of: facts) { #expect(unclaimed(sentence) == [], "seed \(seed)") }
  }

  @Test func `a sentence that hides a name is found`() {
    struct Hides: Sentence { let name = "A" }
    #expect(unclaimed(Hides()) == ["Hides.name"])
  }

  @Test(arguments: 0..<100 as Range<UInt64>)
  func `every sentence has a claim`(seed: UInt64) {
    let facts = RunFacts(of: RandomTimeline.make(seed: seed, withLogs: true), in: library)
    for sentence in sentences(of: facts) { #expect(!sentence.claims.isEmpty, "seed \(seed): \(sentence)") }
  }
}
