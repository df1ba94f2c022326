import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What is said of long runs with a few faults, held against their files.
struct ChronicleTruthTests {
  private func run(_ system: String, seed: UInt64) throws -> Timeline {
    let faults = "{crashes: 1..3, partitions: 1..2, pauses: 0..1, between: 1s..6s, mend: 500ms..3s}"
    let text = "protocol: \(system)\nnodes: \(3 + seed % 5)\nduration: 12s\nfaults: \(faults)\n"
    return try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `every claim is true`(system: String) throws {
    var chronicles = 0
    for seed in 0..<12 as Range<UInt64> {
      let told = try Told(run(system, seed: seed))
      if Caption(of: told.facts).callouts.contains(where: {
        $0.text.plain.contains(/; .* later,? |, and is back after/)
      }) {
        chronicles += 1
      }
      for claim in told.claims {
        #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) == true, "\(system), seed \(seed): \(claim)")
      }
    }
    #expect(chronicles >= 8)
  }

  @Test(arguments: ["raft", "multi-paxos"])
  func `the term that deposes a leader was raised by a node that was cut from a majority`(system: String) throws {
    var seen = 0
    for seed in 0..<30 as Range<UInt64> {
      let timeline = try run(system, seed: seed)
      let facts = RunFacts(of: timeline, in: ProtocolCatalog.dialects)
      for callout in Caption(of: facts).callouts where callout.text.plain.contains("from behind the cut deposes") {
        let states = timeline.events.filter { $0.kind == .state }
        let term = try #require(states.last { $0.node == callout.node && $0.time == callout.at }).term
        let raiser = try #require(states.first { $0.term == term }).node
        let cut = try #require(facts.cuts.filter { $0.stretch.to <= callout.at }.max { $0.stretch.to < $1.stretch.to })
        let side = try #require(cut.sides.first { $0.contains(raiser) })
        #expect(2 * side.count <= timeline.nodes.count, "\(system), seed \(seed)")
        #expect(try !side.contains(#require(callout.node)), "\(system), seed \(seed)")
        seen += 1
      }
    }
    // A proposer of Multi-Paxos mostly steps down on a refusal, in its own ballot.
    #expect(seen > (system == "raft" ? 3 : 0))
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `no victory is told twice, and a heal leaves no new cut in its place`(system: String) throws {
    let replaced =
      "{at: 2s, partition: [[A, B], [C, D], [E]]}, {at: 4s, heal: all}, {at: 4s, partition: [[E], [others]]}, {at: 6s, heal: all}"
    var captions = [try caption(system, replaced)]
    #expect(
      !captions[0].callouts.contains { $0.at == .zero + .milliseconds(4000) && $0.text.plain.hasPrefix("Healed") })
    for seed in 0..<60 as Range<UInt64> {
      captions.append(Caption(of: RunFacts(of: try run(system, seed: seed), in: ProtocolCatalog.dialects)))
    }
    var seen = 0
    for caption in captions {
      let remarks = caption.callouts.map(\.text.plain)
      for victory in remarks.compactMap({ $0.firstMatch(of: /Healed\. Then (.*\.)/)?.1 }) {
        #expect(remarks.count { $0.contains(victory) } == 1, "\(remarks)")
        seen += 1
      }
    }
    #expect(seen > 0)
  }

  @Test func `the node that makes a majority again is named, and so is what a harmless crash leaves`() throws {
    let crashes = (1...3).map { "{at: \($0 + 1)s, crash: follower 1}, " }.joined()
    let timeline = try Scenario(
      reading: "protocol: raft\nnodes: 5\nduration: 10s\nevents: [\(crashes){at: 9s, restart: stopped}]",
      file: "s.yaml", name: "s"
    ).run(seed: 7)
    let first = try timeline.name(#require(timeline.events.first { $0.kind == .crash }).node)
    let told = try caption("raft", crashes + "{at: 6s, restart: \(first)}")
    #expect(count("With \(first) back, there is a majority again.", in: told) == 1)
    #expect(count("No node reaches a majority for 2 s", in: told) == 1)
    let harmless = try caption(
      "raft", "{at: 2s, crash: follower 1}, {at: 3s, crash: follower 1}, {at: 5s, restart: stopped}")
    #expect(
      count("four of five, a majority", in: harmless) == 1 && count("three of five, a majority", in: harmless) == 1)
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `a second without any majority is told where it begins, and no vote in it is called split`(system: String) throws
  {
    var seen = 0
    for seed in 0..<60 as Range<UInt64> {
      let facts = RunFacts(of: try run(system, seed: seed), in: ProtocolCatalog.dialects)
      let caption = Caption(of: facts)
      func hasMajority(at instant: Instant) -> Bool {
        facts.nodeIDs.contains { 2 * facts.reach(of: $0, at: instant).count > facts.nodes.count }
      }
      for start in facts.faults.map(\.from) where caption.isChronicle && hasMajority(at: start - .microseconds(1)) {
        guard !(0...100).contains(where: { hasMajority(at: start + .milliseconds(10 * $0)) }) else { continue }
        let told = caption.callouts.filter { $0.at == start }.map(\.text.plain).joined()
        #expect(
          told.contains(/[Nn]o node reaches a majority|No (write can commit|primary) for/),
          "\(system), \(seed): \(told)")
        #expect(!told.contains("split vote"), "\(system), \(seed): \(told)")
        seen += 1
      }
    }
    #expect(seen > 8)
  }

  @Test func `candidates that could not have won alone have no split vote`() throws {
    let events =
      "{at: 300ms, crash: follower 1}, {at: 310ms, crash: follower 1}, {at: 400ms, crash: leader}, {at: 1400ms, restart: stopped}"
    var failed = 0
    for seed in 0..<20 as Range<UInt64> {
      let text = "protocol: raft\nnodes: 5\nduration: 2s\nevents: [\(events)]\n"
      let facts = RunFacts(
        of: try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed), in: ProtocolCatalog.dialects)
      let splits = facts.elections.filter { $0.outcome == .split }
      let possible = splits.count { $0.candidacies.contains { $0.start >= .zero + .milliseconds(1400) } }
      for fall in Episodes(of: facts).falls { #expect(fall.split <= possible, "seed \(seed)") }
      failed += splits.count - possible
      if splits.count > possible { #expect(!Caption(of: facts).alt.contains(/(is|are) split/), "seed \(seed)") }
      #expect(facts.report.matches(of: /\s\ssplit\s/).count <= possible, "seed \(seed)")
    }
    #expect(failed > 0)
  }

  @Test(arguments: [3, 5, 7], [40, 70, 100])
  func `a vote is split only where some candidate has not lost touch with a majority`(nodes: Int, loss: Int) throws {
    for seed in 0..<8 as Range<UInt64> {
      let scenario = try Scenario(reading: "protocol: raft\nnodes: \(nodes)\nduration: 2s", file: "s.yaml", name: "s")
      let run = try scenario.run(seed: seed, overrides: [Override("loss", "\(loss)%")])
      let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
      let lost = run.events.filter { $0.kind == .drop }.map { run.message($0.message) }
      for election in facts.elections.filter(Episodes(of: facts).isSplit) {
        let unasked = election.candidates.map { node in
          lost.count { $0.source == node && $0.term == election.term && $0.messageClass == .ask }
        }
        #expect(unasked.contains { $0 <= nodes / 2 }, "seed \(seed)")
      }
    }
  }

  @Test func `the leader that a cut brings is named, and so is who refuses one at a heal`() throws {
    let unheard = "{at: 2s, partition: [[leader], [others]], oneWay: true}, {at: 5s, heal: all}"
    #expect(try caption("raft", unheard).callouts.contains { $0.text.plain.contains(/\. Then \w leads t\d+\./) })
    let isolated = "{at: 2s, partition: [[follower 1], [others]]}, {at: 5s, heal: all}"
    let told = try (0..<12 as Range<UInt64>).flatMap { seed in
      let text = "protocol: multi-paxos\nnodes: 5\nduration: 10s\nevents: [\(isolated)]\n"
      let run = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
      let facts = RunFacts(of: run, in: ProtocolCatalog.dialects)
      let alone = facts.cuts[0].sides.filter { $0.count == 1 }.joined().map(run.name)
      return Caption(of: facts).callouts.compactMap {
        $0.text.plain.firstMatch(of: /(\w) refuses \w, which steps down/)
      }
      .map { alone == [String($0.1)] }
    }
    #expect(!told.isEmpty && !told.contains(false))
  }

  // MARK: What is not put down to a fault

  private func caption(_ system: String = "raft", _ events: String, more: String = "") throws -> Caption {
    let text = "protocol: \(system)\nnodes: 5\nduration: 10s\nevents: [\(events)]\n\(more)\n"
    let timeline = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: 7)
    return Caption(of: RunFacts(of: timeline, in: ProtocolCatalog.dialects))
  }

  private func count(_ words: String, in caption: Caption) -> Int {
    caption.callouts.count { $0.text.plain.contains(words) }
  }

  @Test func `a standstill is told with one fault`() throws {
    let cutOff = "{at: 2s, partition: [[follower 1], [others]]}, {at: 5s, heal: all}"
    #expect(try count("No write can", in: caption("raft", cutOff + ", {at: 2s, partition: [[leader], [others]]}")) == 1)
    #expect(try count("No write can", in: caption("raft", cutOff + ", {at: 2s, crash: leader}")) == 0)
    let three = (1...3).map { _ in "{at: 2s, crash: follower 1}, " }.joined() + "{at: 5s, restart: stopped}"
    #expect(try count("No node reaches a majority", in: caption("raft", three)) == 1)
  }

  @Test func `a node that two cuts make deaf deposes a leader once`() throws {
    let events =
      "{at: 2s, partition: [[A, B, C, D], [E]], oneWay: true}, {at: 2s, partition: [[A, B, C, D], [E]], oneWay: true}, "
      + "{at: 4s, heal: all}, {at: 6s, crash: A}"
    #expect(try count("Deaf to", in: caption("raft", events)) == 1)
  }

  @Test func `what lost messages bring about is no cost of a fault`() throws {
    let cut = "{at: 1s, partition: [[follower 1], [others]]}, {at: 9s, heal: all}"
    #expect(try caption("raft", cut).isChronicle)
    #expect(try !caption("raft", cut, more: "network: {loss: 25%}").isChronicle)
  }

  @Test(arguments: [("first", "earlier"), ("2nd", "later")])
  func `a heal beside a cut that lasts says which one ends`(which: String, word: String) throws {
    let cuts = "{at: 2s, partition: [[leader], [others]]}, {at: 3s, partition: [[leader], [others]]}"
    let told = try caption("raft", "\(cuts), {at: 5s, heal: \(which)}, {at: 8s, heal: all}")
    let early = told.callouts.filter { $0.at < .zero + .milliseconds(8000) }.map(\.text.plain)
    #expect(
      early.contains { $0.hasPrefix("The \(word) cut heals.") } && !early.contains { $0.contains("Healed") }, "\(early)"
    )
  }

  @Test func `a restart long after a heal is not told as the heal`() throws {
    let events = "{at: 2s, partition: [[A], [others]]}, {at: 3s, crash: A}, {at: 4s, heal: all}, {at: 6.5s, restart: A}"
    let told = try caption("raft", events)
    #expect(count("Healed", in: told) == 0 && count("steps down", in: told) == 1)
  }

  @Test func `a primary without a majority is not said to be well, nor is a harmless cut blamed for it`() throws {
    let crashes = try caption("viewstamped", "{at: 2s, crash: B}, {at: 3s, crash: C}, {at: 4s, crash: D}")
    #expect(
      crashes.headline == "Three crashes: no primary has a majority for 6 s, and counting"
        && count("stays primary", in: crashes) == 0
    )
    let pauses = "{at: 1.9s, pause: B}, {at: 1.9s, pause: C}, {at: 2.1s, resume: stopped}"
    let cut = "{at: 2s, partition: [[E], [others]]}, {at: 8s, heal: all}"
    #expect(try !caption("viewstamped", "\(pauses), \(cut)").headline.contains("has a majority"))
    let deaf = "{at: 2s, partition: [[C, D, E], [A, B]], oneWay: true}, {at: 8s, heal: all}"
    #expect(try caption("viewstamped", deaf).headline == "One cut: no primary has a majority for 6 s")
  }
}
