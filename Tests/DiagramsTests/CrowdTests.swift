import Diagrams
import Facts
import Scenes
import Simulator
import Testing
import Timelines

/// Runs with more events of some kinds than a picture has pixels.
struct CrowdTests {
  /// A run of three to nine nodes, of which the first leads at the start: bursts of steps of one kind, and single ones between them.
  private struct CrowdedRun {
    enum Step: CaseIterable { case crash, pause, leader, candidate, cut, members, decision, suspicion, note, violation }

    private(set) var lines: [String] = []
    private let nodes: [String]
    private var (time, term, cuts) = (0, 1, 0)
    private var leader = 0

    /// The bursts of a seed are equally long whatever `density` is, and have so many times as many steps.
    init(seed: UInt64, density: Int) {
      var random = Prng(seed: seed)
      nodes = ["A", "B", "C", "D", "E", "F", "G", "H", "I"].prefix(3 + random.draw(below: 7)).map(\.self)
      lines = [#"{"worldline":2,"system":"raft","nodes":\#(nodes)}"#]
      for node in nodes.indices { add(node, #""state","role":"\#(node == 0 ? "leader" : "follower")","term":1"#) }
      for _ in 0..<2 + random.draw(below: 6) {
        let step = Step.allCases[random.draw(below: Step.allCases.count)]
        let count = random.draw(below: 3) == 0 ? 1 : 400 * density
        var turns = Prng(seed: random.next())
        time += 1_000_000 * random.draw(below: 8)
        for _ in 0..<count {
          take(step, on: turns.draw(below: nodes.count), lasting: count == 1 ? 900_000 : 4_000 / density)
        }
      }
      time += 1_000_000
      add(0, #""timer","phase":"fired""#)
    }

    private mutating func add(_ node: Int?, _ event: String) {
      let lane = node.map { #""node":"\#(nodes[$0])","# } ?? ""
      lines.append(#"{"t":\#(time),\#(lane)"event":\#(event)}"#)
    }

    private mutating func take(_ step: Step, on node: Int, lasting length: Int) {
      let others = nodes.filter { $0 != nodes[node] }
      var end: (node: Int?, event: String)?
      time += length
      switch step {
      case .crash:
        add(node, #""crash""#)
        end = (node, #""restart""#)
      case .pause:
        add(node, #""pause""#)
        end = (node, #""resume""#)
      case .leader, .candidate:
        term += 1
        if step == .leader { add(leader, #""state","role":"follower","term":\#(term)"#) }
        add(node, #""state","role":"\#(step)","term":\#(term)"#)
        if step == .leader { leader = node }
      case .cut:
        add(nil, #""partition","sides":[["\#(nodes[node])"],\#(others)]"#)
        end = (nil, #""heal","partition":\#(cuts)"#)
        cuts += 1
      case .members: add(leader, #""membership","voters":\#(node == leader ? nodes : others)"#)
      case .decision: add(node, #""decide","value":"v\#(time)""#)
      case .suspicion: add(node, #""detect","suspect":"\#(others[0])""#)
      case .note: add(node, #""note","text":"note \#(time)""#)
      case .violation: add(node, #""violation","text":"a rule: broken""#)
      }
      time += length
      if let end { add(end.node, end.event) }
    }

    func facts() throws -> RunFacts {
      RunFacts(of: try Timeline(reading: Array(lines.joined(separator: "\n").utf8)), in: library)
    }
  }

  private final class CountingMeasurer: TextMeasurer {
    private(set) var count = 0

    func extent(of runs: [TextRun], size: Double, tabular: Bool) -> TextExtent {
      count += 1
      return FixedTextMeasurer().extent(of: runs, size: size, tabular: tabular)
    }
  }

  /// Of the whole run at one scale, so that nothing is drawn twice.
  private func overview(_ facts: RunFacts) throws -> Scene {
    var options = FigureOptions()
    (options.enlargements, options.orientation) = (false, .right)
    return try Figure.named("space-time").scene(facts, options, FixedTextMeasurer())
  }

  /// The number that stands right before `words`; 0 without one.
  private func number(before words: String, in text: String) -> Int {
    guard let place = text.firstRange(of: " " + words) else { return 0 }
    return Int(
      text[..<place.lowerBound].reversed().prefix { $0.isNumber || $0 == "," }.reversed().filter(\.isNumber).map(
        String.init
      ).joined()) ?? 0
  }

  @Test(arguments: ["space-time", "post-mortem", "state-machine"])
  func `eight times the events make no larger picture, and no more text is measured`(figure: String) throws {
    for seed in 0..<12 as Range<UInt64> {
      let costs = try [1, 8].map { density in
        let measurer = CountingMeasurer()
        let scene = try Figure.named(figure).scene(
          CrowdedRun(seed: seed, density: density).facts(), FigureOptions(), measurer)
        return (items: scene.items.count, texts: measurer.count)
      }
      #expect(costs[1].items < min(2 * costs[0].items + 600, 4_000), "seed \(seed): \(costs)")
      #expect(costs[1].texts < 2 * costs[0].texts + 2_000, "seed \(seed): \(costs)")
    }
  }

  @Test func `every crash, decision and suspicion has its sign or is counted, and the picture tells the truth`() throws
  {
    var (bands, signsBesideBands) = (0, 0)
    for seed in 0..<60 as Range<UInt64> {
      let facts = try CrowdedRun(seed: seed, density: 1).facts()
      let scene = try overview(facts)
      for node in facts.nodes {
        let own = scene.items.filter { $0.tag.node == node }
        let counted = own.filter { $0.tag.style == "crowd" }.reduce(0) {
          $0 + number(before: "crash", in: $1.hint ?? "")
        }
        let drawn = own.count { $0.tag.kind == .crash }
        #expect(
          drawn + counted == facts.outages.count { $0.isDown && facts.name($0.node) == node }, "seed \(seed), \(node)")
        if counted > 0 { bands += 1 }
        if drawn > 0, own.contains(where: { $0.tag.style == "crowd" }) { signsBesideBands += 1 }
      }
      let legend = scene.items.compactMap { if case .text(let text) = $0.shape { text.string } else { nil } }
      // A looking glass is one stroke.
      for (title, style, all) in [
        ("decided", "decision", facts.decided.count), ("suspects", "detection", facts.detections.count),
      ] {
        let counted = legend.first { $0.hasPrefix(title + ": ") }.map { number(before: "in all", in: $0) } ?? 0
        let drawn = scene.items.count { $0.tag.kind == .mark && $0.tag.style == style }
        #expect(drawn + counted == all, "seed \(seed), \(title)")
      }
      for result in scene.lint().results where result.check.rawValue > 15 {
        #expect(!result.hasFailed, "seed \(seed): \(result.check.id) \(result.offenders.prefix(2))")
      }
    }
    #expect(
      bands > 20 && signsBesideBands > 2, "\(bands) lanes with crowds, \(signsBesideBands) with a single crash too")
  }

  private func overview(_ header: String, _ steps: [String]) throws -> Scene {
    try overview(RunFacts(of: Timeline(reading: Array(([header] + steps).joined(separator: "\n").utf8)), in: library))
  }

  @Test func `a crash at the last instant keeps its cross beside a crowd`() throws {
    let steps = (1...601).map { #"{"t":\#($0 * 100),"node":"A","event":"\#($0 % 2 == 1 ? "crash" : "restart")"}"# }
    let scene = try overview(#"{"worldline":2,"nodes":["A"]}"#, steps)
    #expect(scene.saysWhole("300 crashes") && scene.items.count { $0.tag.kind == .crash } == 1)
  }

  @Test func `leaders that come and go are not hidden by one that lasts`() throws {
    let steps = (0...800).map { step in
      #"{"t":\#(step * 100),"node":"\#(step == 0 ? "A" : "B")","event":"state","role":"\#(step % 2 == 0 && step > 0 ? "follower" : "leader")"}"#
    }
    let scene = try overview(#"{"worldline":2,"system":"bully","nodes":["A","B"],"end":90000}"#, steps)
    #expect(scene.saysWhole("798 changes"))
    #expect(scene.lintFailures.allSatisfy { !$0.hasPrefix("L1 ") })
  }

  @Test func `a crowd may last for centuries`() throws {
    let steps = (1...99).map { #"{"t":\#($0),"event":"partition","sides":[["A"],["B"]]}"# }
    #expect(try overview(#"{"worldline":2,"nodes":["A","B"],"end":6000000000000000}"#, steps).saysWhole("99 cuts"))
  }

  @Test func `no pill names a state where a crowd of others is left out`() throws {
    let steps = (1...3_000).map {
      #"{"t":\#($0 * 100),"node":"A","event":"state","role":"\#(["idle", "busy", "done"][$0 % 3])"}"#
    }
    let scene = try overview(#"{"worldline":2,"nodes":["A"],"end":600000}"#, steps)
    #expect(scene.items.compactMap { $0.tag.kind == .pill ? $0.tag.style : nil } == ["idle"])
    #expect(scene.saysWhole("2,999 changes of state") && scene.saysWhole("changes too close to be drawn apart"))
  }
}
