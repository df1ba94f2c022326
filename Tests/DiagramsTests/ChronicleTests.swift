import Diagrams
import Dialects
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// A long run with a few faults is told and drawn fault by fault. Each property is held against the events of random runs.
struct ChronicleTests: SpaceTimeCases {
  private typealias Picture = (run: Timeline, facts: RunFacts, scene: Scene, call: String)

  /// Of four protocols and five to nine nodes, with two faults and more.
  private static let pictures = Result { () throws -> [Picture] in
    let cases = ChronicleTests()
    return try (0..<48).map { index in
      let (system, seconds) = (["raft", "multi-paxos", "viewstamped", "raft"][index % 4], [12, 20, 40][index % 3])
      let seed = RandomRunLegibilityTests.seed(index) % 100_000
      let faults = "{crashes: 1..2, partitions: 1..2, pauses: 0..1, between: 1s..\(seconds - 5)s, mend: 1s..4s}"
      let text = "protocol: \(system)\nnodes: \(5 + index % 5)\nduration: \(seconds)s\nfaults: \(faults)\n"
      let run = try cases.run(written: text, seed: seed)
      return (run, RunFacts(of: run, in: library), try cases.scene(run), "\(text)seed: \(seed)")
    }
  }

  /// Not those in which something else has to be told, such as a cluster that does not recover.
  private func chronicles() throws -> [Picture] {
    let chronicles = try Self.pictures.get().filter {
      $0.scene.title.contains(/(crash|cut|fault|pause)e?s?: |stays \w+ through|lasts through/)
    }
    #expect(chronicles.count >= 42)
    return chronicles
  }

  private func lanes(of scene: Scene) -> [(name: String, y: Double)] {
    texts(in: overview(of: scene)) { $0.kind == .laneName }.map {
      ($0.text.string, OrientedBox($0.text).bounds.center.y)
    }
  }

  @Test func `every fault has a remark at its instant, which is printed unless the lane says the same`() throws {
    for (run, facts, scene, call) in try chronicles() {
      let callouts = Caption(of: facts).callouts
      for event in run.events where [.crash, .pause, .partition].contains(event.kind) {
        #expect(callouts.contains { $0.at == event.time }, "\(call): nothing of the \(event.kind) at \(event.time)")
      }
      for callout in callouts where !scene.saysWhole(callout.text.plain) {
        let length = try #require(
          callout.text.plain.firstMatch(of: /, and (?:is back|wakes) after ([\d.]+ m?s)\./),
          "\(call): \(callout.text.plain)")
        let own = words(in: scene) { $0.style == "outage" && $0.node == callout.node.map(run.name) }
        #expect(own.contains { $0.hasSuffix(length.1) }, "\(call): \(callout.text.plain)")
      }
    }
  }

  @Test func `the words in the line of an outage say how long that is`() throws {
    var seen = 0
    for (run, _, scene, call) in try chronicles() {
      for (tag, text) in texts(in: scene, where: { $0.style == "outage" }) {
        let turns = run.events.filter {
          [.crash, .restart, .pause, .resume].contains($0.kind) && run.name($0.node) == tag.node
        }
        let allowed = zip(turns, turns.dropFirst()).filter { $0.0.kind == .crash || $0.0.kind == .pause }.flatMap {
          begin, end in
          let (state, length) = (begin.kind == .crash ? "down" : "paused", end.time - begin.time)
          return ["\(state) for \(length)", "\(state) \(length)", "\(length)"]
        }
        #expect(allowed.contains(text.string), "\(call): \(text.string)")
        seen += 1
      }
    }
    #expect(seen > 40)
  }

  @Test func `faults in a tenth of a run get most of the axis, and the legend says what is left out`() throws {
    let events =
      "[{at: 20s, crash: leader}, {at: 22s, restart: stopped}, {at: 23s, crash: leader}, {at: 25s, restart: stopped}]"
    let scene = try scene(run(written: "protocol: raft\nnodes: 5\nduration: 50s\nevents: \(events)\n"))
    let signs = boxes(in: overview(of: scene)) { $0.kind == .crash || $0.kind == .restart }.map(\.center.x)
    #expect(try #require(signs.max()) - #require(signs.min()) > 450)
    #expect(
      words(in: scene) { $0.kind == .legendText }.contains { $0.contains(/the first 19[.\d]* s, the last 24[.\d]* s/) })
  }

  @Test func `lines, bars and what the legend leaves out are all messages`() throws {
    var seen = 0
    for (run, _, scene, call) in try chronicles() where !scene.items.contains(where: { $0.tag.kind == .fold }) {
      let counts = words(in: scene) { $0.kind == .legendText }.compactMap { entry in
        entry.firstMatch(of: /([\d,]+) (?:messages|replies)/).flatMap { Int($0.1.filter(\.isNumber)) }
      }
      #expect(counts.reduce(drawn(in: scene).count, +) == run.messages.count, "\(call): \(counts)")
      seen += 1
    }
    #expect(seen > 15)
  }

  @Test func `where leaders come and go that stretch is enlarged, with the cuts of its own time alone`() throws {
    let events = """
      [{at: 1s, partition: [[E], [others]], oneWay: true}, {at: 2s, heal: all}, {at: 5s, crash: leader}, {at: 5.4s, restart: stopped},
        {at: 5.5s, crash: leader}, {at: 5.9s, crash: leader}, {at: 9s, restart: stopped}]
      """.replacing("\n", with: "")
    for nodes in 5...9 {
      let run = try run(written: "protocol: raft\nnodes: \(nodes)\nduration: 12s\nevents: \(events)\n")
      let scene = try scene(run)
      let enlargement = try #require(boxes(in: scene) { $0.style == "enlarged" }.first, "\(nodes) nodes")
      let cuts = boxes(in: scene) { $0.style == "enclosure" }
      #expect(!cuts.isEmpty && cuts.allSatisfy { $0.maxY < enlargement.minY }, "\(nodes) nodes")
      #expect(scene.lintFailures == [], "\(nodes) nodes")
      #expect(try !self.scene(run) { $0.enlargements = false }.items.contains { $0.tag.style == "enlarged" })
    }
  }

  @Test func `it passes the lint, and its overview has no pill`() throws {
    for (_, _, scene, call) in try Self.pictures.get() { expectTruth(of: scene, call) }
    for (_, _, scene, call) in try chronicles() {
      #expect(scene.lintFailures == [], "\(call)")
      #expect(!overview(of: scene).items.contains { $0.tag.kind == .pill }, "\(call)")
    }
  }

  @Test func `the enlargement of a takeover has the consents of a majority, and no later one`() throws {
    var seen = 0
    for (run, facts, scene, call) in try chronicles() {
      let notes = words(in: scene) { $0.kind == .note }
      guard let name = notes.lazy.compactMap({ $0.firstMatch(of: /(\w) takes over:/)?.1 }).first else { continue }
      let consents = run.events.filter {
        $0.kind == .receive && drawn(in: scene).contains(Int($0.message.index))
          && run.message($0.message).messageClass == .yes
      }
      let lead = try #require(facts.leaderships.first { $0.stretch.from == consents.last?.time }, "\(call)")
      #expect(run.name(lead.node) == name && consents.allSatisfy { $0.node == lead.node }, "\(call)")
      #expect(Set(consents.map { run.message($0.message).source }).count >= run.nodes.count / 2, "\(call)")
      seen += 1
    }
    #expect(seen > 20)
  }

  @Test func `a headline about writes has all the time in which none can commit`() throws {
    var seen = 0
    for (_, facts, scene, call) in try chronicles() where facts.dialect.capabilities.hasVotes {
      let writable = facts.writable.reduce(Elapsed.zero) { $0 + $1.stretch.length }
      let lost = facts.end - (try #require(facts.writable.first).stretch.from) - writable
      #expect(
        scene.title.replacing("about ", with: "").contains(lost == .zero ? "through" : "for \(lost)"),
        "\(call): \(scene.title), \(lost)")
      seen += 1
    }
    #expect(seen > 25)
  }

  @Test func `a cut of one direction is a box round the lanes of one of its sides`() throws {
    var seen = 0
    for (run, facts, scene, call) in try chronicles() {
      let boxes = Set(boxes(in: overview(of: scene)) { $0.style == "enclosure" })
      let enclosed = Dictionary(grouping: boxes, by: \.minX).values.map { boxes in
        Set(lanes(of: scene).filter { lane in boxes.contains { $0.minY < lane.y && lane.y < $0.maxY } }.map(\.name))
      }
      let sides = facts.cuts.map { $0.sides.map { Set($0.map(run.name)) } }
      #expect(enclosed.allSatisfy(sides.joined().contains), "\(call): \(enclosed)")
      for (cut, sides) in zip(facts.cuts, sides) where cut.oneWay {
        #expect(sides.contains(where: enclosed.contains), "\(call): \(sides)")
        seen += 1
      }
    }
    #expect(seen > 8)
  }

  @Test func `a leader that is cut from its majority for a second has a hollow ribbon, and no other has`() throws {
    var seen = 0
    for (run, facts, scene, call) in try chronicles() where facts.outages.allSatisfy({ $0.kind != .pause }) {
      func isWeak(_ lead: Leadership, at instant: Instant) -> Bool {
        lead.stretch.holds(at: instant) && 2 * facts.reach(of: lead.node, at: instant).count <= run.nodes.count
      }
      let ribbons = overview(of: scene).items.filter { $0.tag.kind == .ribbon && $0.tag.style == "leader" }
      let hollow = Set(
        ribbons.compactMap { if case .stroke = $0.shape { $0.tag.node } else { nil } })
      let begins = facts.cuts.map(\.stretch.from) + facts.outages.map(\.stretch.from)
      for lead in facts.leaderships {
        let steps = (0...10).map { Elapsed.milliseconds(100 * $0) }
        guard begins.contains(where: { begin in steps.allSatisfy { isWeak(lead, at: begin + $0) } }) else { continue }
        #expect(hollow.contains(run.name(lead.node)), "\(call): \(run.name(lead.node))")
        seen += 1
      }
      let instants = begins + facts.leaderships.map(\.stretch.from)
      let doubtful = facts.leaderships.filter { lead in
        lead.stretch.to < facts.end || instants.contains { isWeak(lead, at: $0) }
      }
      #expect(hollow.isSubset(of: doubtful.map { run.name($0.node) }), "\(call)")
    }
    #expect(seen > 4)
  }

  @Test func `what has waited for a paused node does not flatten the bars`() throws {
    var seen = 0
    for (_, facts, scene, call) in try Self.pictures.get() where facts.outages.contains(where: { $0.kind == .pause }) {
      let heights = boxes(in: scene) { $0.kind == .bar && $0.style == "received" }.map(\.height).sorted()
      #expect(heights.isEmpty || heights[heights.count / 2] >= 4, "\(call)")
      seen += heights.isEmpty ? 0 : 1
    }
    #expect(seen > 8)
  }

  /// A node or two hear nothing for three seconds of thirty, and depose one leader after the other.
  private func deafened() throws -> [Picture] {
    try (0..<10).map { index in
      let events =
        "[{at: 2s, crash: B}, {at: 4s, restart: B}, {at: 9s, partition: [[others], [follower 1]], oneWay: true}, {at: 12s, heal: all},"
        + " {at: 14s, crash: C}, {at: 17s, restart: C}, {at: 20s, crash: D}, {at: 23s, restart: D}]"
      let text =
        "protocol: \(["raft", "multi-paxos"][index % 2])\nnodes: \(5 + index / 2)\nduration: 30s\nevents: \(events)\n"
      let run = try run(written: text, seed: UInt64(index))
      return (run, RunFacts(of: run, in: library), try scene(run), "\(text)seed: \(index)")
    }
  }

  @Test func `an enlargement has a line for every leader that the deaf depose, and a box stands for it above`() throws {
    var seen = 0
    for (run, facts, scene, call) in try deafened() {
      guard let box = boxes(in: scene, where: { $0.style == "churn" }).first else { continue }
      let deposing = facts.leaderships.compactMap { lead -> Int? in
        guard case .steppedDown(_, let message?) = lead.ending, facts.cuts[0].stretch.holds(at: lead.stretch.to) else {
          return nil
        }
        return facts.cuts[0].sides[1].contains(run.message(message).source) ? Int(message.index) : nil
      }
      #expect(deposing.count > 1 && drawn(in: scene).isSuperset(of: deposing), "\(call)")
      #expect(!boxes(in: scene) { $0.kind == .bar }.contains { box.inset(by: 6).contains($0.center) }, "\(call)")
      #expect(scene.lintFailures == [], "\(call)")
      seen += 1
    }
    #expect(seen > 5)
  }

  @Test func `the lengths at the row above the lanes add up to those of all standstills`() throws {
    var whole = 0
    let pictures = try (chronicles() + deafened()).filter { $0.scene.title.contains("writes stop") }
    for (_, facts, scene, call) in pictures {
      let end = lanes(of: scene)[0].y
      let said = texts(in: scene) { $0.kind == .stripText }.filter { $0.text.position.y < end }.compactMap {
        $0.text.string.firstMatch(of: /([\d.]+)\s(m?s)/).flatMap { match in
          Double(match.1).map { $0 * (match.2 == "s" ? 1e6 : 1e3) }
        }
      }.reduce(0, +)
      let all = Double(facts.unwritable.filter { !$0.isStartUp }.reduce(0) { $0 + $1.length.microseconds })
      #expect(said < 1.01 * all, "\(call)")
      whole += said > 0.99 * all ? 1 : 0
    }
    #expect(whole * 10 >= pictures.count * 8, "\(whole) of \(pictures.count)")
  }

  @Test func `replies that do not get out are lost inside the box`() throws {
    for nodes in 5...9 {
      let events = "[{at: 2s, partition: [[follower 1], [others]], oneWay: true}, {at: 5s, heal: all}]"
      let scene = try scene(run(written: "protocol: raft\nnodes: \(nodes)\nduration: 10s\nevents: \(events)\n"))
      let box = try #require(boxes(in: scene) { $0.style == "enclosure" }.first)
      let lost = boxes(in: scene) { $0.kind == .bar && $0.style == "lost" }
      #expect(!lost.isEmpty && lost.allSatisfy { box.minY < $0.minY && $0.maxY < box.maxY }, "\(nodes) nodes")
    }
  }

  @Test func `bars are as long as two rounds, also where two lead for much of the time`() throws {
    let faults = "{crashes: 1..2, partitions: 0..1, pauses: 0..1, between: 1s..6s, mend: 1s..4s}"
    let run = try run(written: "protocol: raft\nnodes: 9\nduration: 10s\nfaults: \(faults)\n", seed: 592)
    #expect(!RunFacts(of: run, in: library).overlaps.isEmpty)
    #expect(try scene(run).saysWhole("received per 100 ms"))
  }

  @Test func `the requests of an election are one line through the lanes at which they arrive`() throws {
    let events =
      "[{at: 2s, crash: leader}, {at: 4s, restart: stopped}, {at: 6s, crash: follower 1}, {at: 8s, restart: stopped}]"
    let scene = try scene(run(written: "protocol: raft\nnodes: 5\nduration: 10s\nevents: \(events)\n"))
    let lines = boxes(in: overview(of: scene)) { $0.kind == .arrow }
    let heads = boxes(in: overview(of: scene)) { $0.kind == .arrowHead }.map(\.center.y)
    let (top, bottom) = (try #require(lines.map(\.minY).min()), try #require(lines.map(\.maxY).max()))
    let passed = lanes(of: scene).map(\.y).filter { y in top < y && y < bottom && heads.contains { abs($0 - y) < 10 } }
    #expect(!passed.isEmpty && passed.allSatisfy { y in lines.contains { $0.minY < y - 2 && y + 2 < $0.maxY } })
  }

  @Test func `no candidacy is a speck`() throws {
    for (_, _, scene, call) in try chronicles() {
      #expect(!overview(of: scene).items.contains { $0.tag.kind == .lane && $0.tag.style == "candidate" }, "\(call)")
      let ribbons = overview(of: scene).items.filter { $0.tag.kind == .ribbon && $0.tag.style == "candidate" }
      for (node, own) in Dictionary(grouping: ribbons, by: \.tag.node) {
        // Behind each of two cuts, and perhaps parted by an outage.
        #expect(own.count <= 5, "\(call): \(node ?? "")")
      }
    }
  }
}
