import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// The strip of many nodes draws what its headline and its remarks speak of.
struct StripLessonTests: SpaceTimeCases {
  private struct Strip {
    let run: Timeline
    let facts: RunFacts
    let scene: Scene

    /// The receipts of the messages that have a head in it.
    var receipts: [Event] {
      let drawn = Set(scene.items.filter { $0.tag.kind == .arrowHead }.compactMap(\.tag.message))
      return run.events.filter { $0.kind == .receive && drawn.contains(Int($0.message.index)) }
    }
  }

  private func strip(_ name: String, _ seed: UInt64) throws -> Strip {
    let run = try run(name, seed: seed, ["nodes": "\(8 + seed % 2)"])
    let scene = try scene(run) { $0.orientation = .right }
    expectTruth(of: scene, "\(name), seed \(seed)")
    return Strip(run: run, facts: RunFacts(of: run, in: library), scene: scene)
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `a duel shows an acceptor that promises to both proposers and refuses one`(seed: UInt64) throws {
    let strip = try strip("paxos-duelling", seed)
    try #require(strip.facts.elections.count > 2)
    let answers = strip.receipts.map { strip.run.message($0.message) }.filter { [.yes, .no].contains($0.messageClass) }
    let refuser = try #require(answers.first { $0.messageClass == .no }).source
    #expect(Set(answers.filter { $0.source == refuser }.map(\.target)).count == 2)
    #expect(!words(in: strip.scene) { $0.kind == .pillText }.contains { $0.contains("–") })
  }

  @Test(arguments: ["paxos-duelling", "raft-split-vote"])
  func `the second of two plots has every vote of the majority that decides`(name: String) throws {
    var pages = 0
    for seed in 0..<16 as Range<UInt64> {
      let strip = try strip(name, seed)
      guard ["on in the second plot", "The ballot that decides", "ballots duel"].contains(where: strip.scene.saysWhole)
      else {
        continue
      }
      pages += 1
      let winner = try #require(strip.facts.leaderships.last).node
      let votes = strip.receipts.map { strip.run.message($0.message) }.filter {
        $0.messageClass == .yes && $0.target == winner
      }
      #expect(Set(votes.map(\.source) + [winner]).count > strip.run.nodes.count / 2, "seed \(seed)")
    }
    #expect(pages >= 2)
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `a blocked commit shows who waits, and the decision on its way to all`(seed: UInt64) throws {
    let strip = try strip("two-phase-commit-blocked", seed)
    let decisions = strip.facts.decided.dropFirst().map(\.at)
    #expect(Set(strip.receipts.map(\.time)).isSuperset(of: decisions))
    #expect(boxes(in: strip.scene) { $0.style == "prepared" }.count == strip.facts.transaction?.prepared.count)
    let lanes = boxes(in: strip.scene) { $0.kind == .lane }.map(\.center.y)
    let diamonds = strip.scene.items.filter { $0.tag.style == "decision" }
    #expect(diamonds.count == strip.run.nodes.count)
    for diamond in diamonds {
      guard case .fill(let path, let color) = diamond.shape, let place = path.bounds?.center else { continue }
      #expect(color != Theme.light.yes && lanes.contains { abs($0 - place.y) < 0.1 })
    }
  }

  @Test func `each try of a client is an arrow to the node that is asked, and a cross where that is down`() throws {
    var retried = 0
    for seed in 0..<10 as Range<UInt64> {
      let strip = try strip("raft-client-retry", seed)
      let attempts = try #require(strip.facts.requests.first).attempts
      guard (3...8).contains(attempts.count) else { continue }
      retried += 1
      func nodes(_ style: String) -> [String] {
        strip.scene.items.filter { $0.tag.kind == .mark && $0.tag.style == style }.compactMap(\.tag.node)
      }
      let missed = attempts.filter { attempt in
        strip.facts.outages.contains { $0.node == attempt.node && $0.stretch.holds(at: attempt.at) }
      }
      #expect(Set(nodes("try")) == Set(attempts.map { strip.run.name($0.node) }), "seed \(seed)")
      #expect(Set(nodes("miss")) == Set(missed.map { strip.run.name($0.node) }), "seed \(seed)")
      #expect(nodes("answer").last == attempts.last.map { strip.run.name($0.node) }, "seed \(seed)")
    }
    #expect(retried >= 5)
  }

  @Test(arguments: ["raft-client-retry", "etcd", "raft-twenty-seconds", "paxos-duelling"], 0..<3 as Range<UInt64>)
  func `a remark names the vote that elects only where that is drawn`(name: String, seed: UInt64) throws {
    let strip = try strip(name, seed)
    // A table of votes shows it as well.
    if words(in: strip.scene, where: { _ in true }).contains("itself") { return }
    let consents = strip.receipts.filter { [.yes, .ok].contains(strip.run.message($0.message).messageClass) }
    for node in strip.run.nodeIDs where !consents.contains(where: { strip.run.message($0.message).source == node }) {
      for word in ["yes", "promise", "acceptance"] {
        #expect(!strip.scene.saysWhole("\(strip.run.name(node))’s \(word) gives"))
      }
    }
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `the promise that reports a command is drawn`(seed: UInt64) throws {
    let strip = try strip("multi-paxos-leader-crash", seed)
    let voters = strip.receipts.map { strip.run.message($0.message) }.filter { $0.messageClass == .yes }.map(\.source)
    for node in strip.run.nodeIDs where strip.scene.saysWhole("\(strip.run.name(node))’s promise reports") {
      #expect(voters.contains(node))
    }
  }

  @Test func `a rival that loses is seen to ask, and to hear of the winner`() throws {
    var losers = 0
    for seed in 0..<16 as Range<UInt64> {
      let strip = try strip("raft-split-vote", seed)
      guard strip.facts.elections.count == 1, case .won(let winner, _) = strip.facts.elections[0].outcome else {
        continue
      }
      for candidacy in strip.facts.elections[0].candidacies where candidacy.node != winner {
        losers += 1
        #expect(strip.receipts.contains { $0.time == candidacy.end }, "seed \(seed)")
        #expect(strip.receipts.contains { strip.run.message($0.message).source == candidacy.node }, "seed \(seed)")
      }
    }
    #expect(losers >= 4)
  }

  @Test(arguments: ["etcd", "consul"], 0..<4 as Range<UInt64>)
  func `a leader that is asked behind a cut is enlarged until it steps down`(name: String, seed: UInt64) throws {
    let strip = try strip(name, seed)
    let lead = try #require(strip.facts.leaderships.first)
    let cut = try #require(strip.run.events.first { $0.kind == .partition })
    let measure =
      name == "etcd"
      ? "cannot commit for \(lead.stretch.to - cut.time)" : "2.5 s from the last round that a majority has answered"
    #expect(words(in: strip.scene) { $0.kind == .roleWord || $0.style == "lease" }.count { $0.hasSuffix(measure) } == 1)
    #expect(words(in: strip.scene) { $0.style == "happening" }.contains { $0.hasSuffix("steps down") })
  }

  @Test func `a leader holds a lease exactly where it reads under one`() throws {
    var leased = 0
    for length in stride(from: 1_300, through: 1_500, by: 7) {
      let run = try run("consul", seed: UInt64(length), ["nodes": "\(3 + length % 5)", "lease": "\(length)ms"])
      let facts = RunFacts(of: run, in: library)
      let asked = try #require(facts.requests.dropFirst().first?.attempts.first)
      let reads = facts.milestones.contains { $0.at == asked.at }
      leased += reads ? 1 : 0
      #expect((facts.lease(of: asked.node, at: asked.at) != nil) == reads, "\(length) ms")
    }
    #expect((5..<25).contains(leased))
  }

  @Test func `promises of a duel say which value they report where there is room, and no others do`() throws {
    var reports = 0
    for seed in 0..<12 as Range<UInt64> {
      let strip = try strip("paxos-duelling", seed)
      for (tag, text) in texts(in: strip.scene, where: { $0.kind == .label }) where text.string.contains("reports") {
        let receipt = try #require(strip.receipts.first { Int($0.message.index) == tag.message })
        reports += 1
        #expect(text.string.hasSuffix("reports \(strip.run.text(strip.run.message(receipt.message).detail))"))
      }
    }
    #expect(reports > 1)
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `every ballot of a duel up to the decision has a pill`(seed: UInt64) throws {
    let strip = try strip("paxos-duelling", seed)
    let pills = Set(words(in: strip.scene) { $0.kind == .pillText })
    let decided = try #require(strip.facts.decided.first).at
    #expect(
      pills.isSuperset(
        of: strip.facts.elections.filter { $0.start < decided }.map { strip.facts.dialect.short($0.term) }))
  }
}
