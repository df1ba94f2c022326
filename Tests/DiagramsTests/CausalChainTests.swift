import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// The key messages of protocols that have no gist: few enough to be followed, and enough to be true.
struct CausalChainTests: SpaceTimeCases {
  private static let tangled = [
    "bully-crash", "pbft", "pbft-primary-crash", "pbft-lying-primary", "caspaxos-collision", "fast-paxos-collision",
    "reliable-broadcast-liar", "gossip-equivocation-signed", "total-order", "chandy-lamport", "viewstamped-view-change",
  ]

  /// Of six to nine nodes.
  private func runs(of name: String) throws -> [(run: Timeline, call: String)] {
    try (6...9).map { nodes in
      let seed = RandomRunLegibilityTests.seed(nodes + name.count) % 100_000
      return (try run(name, seed: seed, ["nodes": "\(nodes)"]), "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  private func crossings(in scene: Scene) -> Double {
    scene.lint().results.first { $0.check == .crossings }?.measure("per message") ?? 0
  }

  @Test(arguments: tangled)
  func `a line has about one crossing at most`(name: String) throws {
    for (run, call) in try runs(of: name) {
      let scene = try scene(run)
      #expect(drawn(in: scene).count > 4 && crossings(in: scene) < 1.25, "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test func `with all messages it has many more`() throws {
    for (run, call) in try runs(of: "pbft") {
      #expect(try crossings(in: scene(run) { $0.gist = false }) > 2, "\(call)")
    }
  }

  @Test(arguments: ["pbft", "caspaxos-collision", "zab-leader-crash"])
  func `the quorum of the first commit or decision is drawn whole`(name: String) throws {
    for (run, call) in try runs(of: name) {
      let step = try #require(run.events.first { $0.kind == .commit || $0.kind == .decide })
      let heard = run.events.filter { $0.kind == .receive && $0.node == step.node && $0.time <= step.time }
      let last = run.message(try #require(heard.last).message)
      let quorum = heard.map(\.message).filter {
        let message = run.message($0)
        return message.type == last.type && message.term == last.term && message.source != step.node
      }
      let lines = try drawn(in: scene(run))
      #expect(quorum.count > 2 && lines.isSuperset(of: quorum.map { Int($0.index) }), "\(call)")
    }
  }

  @Test(arguments: ["gossip-equivocation-signed", "pbft-lying-primary", "reliable-broadcast-liar"])
  func `the two tales of a liar have their words`(name: String) throws {
    for (run, call) in try runs(of: name) {
      let labelled = try texts(in: scene(run)) { $0.kind == .label }.compactMap { tag, text -> String? in
        guard let message = tag.message.map({ run.message(MessageID($0)) }) else { return nil }
        return message.detail != .empty && text.string.hasSuffix(run.text(message.detail))
          ? run.text(message.detail) : nil
      }
      #expect(labelled.contains("x=1") && labelled.contains { $0 == "x=2" || $0 == "no-op" }, "\(call)")
    }
  }

  @Test(arguments: ["bully-crash", "generals-four", "gossip-equivocation-signed"])
  func `a tear says that there are no messages only where none is spared`(name: String) throws {
    for (run, call) in try runs(of: name) {
      var (flying, since, silences) = (0, Instant.zero, [Double]())
      for event in run.events where event.isMessage || event.kind == .decide {
        if flying == 0 { silences.append(Double((event.time - since).microseconds) / 1_000) }
        flying += event.kind == .send ? 1 : event.isMessage ? -1 : 0
        since = event.time
      }
      for tear in try words(in: scene(run), where: { $0.kind == .foldText }) where tear.contains("no messages") {
        let length = try #require(tear.split(whereSeparator: \.isWhitespace).compactMap { Double($0) }.first)
        #expect(silences.contains { abs($0 - length) < 0.01 * length }, "\(call): \(tear)")
      }
    }
  }

  @Test(arguments: ["pbft", "reliable-broadcast"])
  func `what a remark says is sent has a line`(name: String) throws {
    var count = 0
    for (run, call) in try runs(of: name) {
      let scene = try scene(run)
      let lines = drawn(in: scene).union(pale(in: scene)).union(meshed(in: scene))
      for remark in Caption(of: RunFacts(of: run, in: library)).callouts
      where remark.text.plain.contains(/(others|included)( \(.*\))?, and\s/) {
        let sent = run.events.filter { $0.kind == .send && $0.node == remark.node && $0.time == remark.at }
        #expect(sent.contains { lines.contains(Int($0.message.index)) }, "\(call)")
        count += 1
      }
    }
    #expect(count > 1)
  }

  @Test func `a run without messages is not torn to a sliver`() throws {
    let scene = try scene(run(written: "protocol: total-order\nnodes: 5\nduration: 4s\n"))
    #expect(boxes(in: scene) { $0.kind == .fold }.isEmpty && scene.truth.axis?.upperBound ?? 0 > 3_900_000)
  }

  @Test func `a picture without remarks has the same messages`() throws {
    for (run, call) in try runs(of: "pbft-lying-primary") {
      #expect(try drawn(in: scene(run) { $0.callouts = false }) == drawn(in: scene(run)), "\(call)")
    }
  }

  @Test func `the enlargement is of the takeover that the headline tells`() throws {
    for (run, call) in try runs(of: "kubernetes-lease") + runs(of: "bully-crash") {
      let fault = try #require(run.events.first { $0.kind == .crash || $0.kind == .partition })
      let lead = try #require(run.events.first { $0.kind == .state && $0.role == .leader && $0.time > fault.time })
      let own = run.events.filter { $0.isMessage && $0.node == lead.node && $0.time == lead.time }
      #expect(try !drawn(in: scene(run)).isDisjoint(with: own.map { Int($0.message.index) }), "\(call)")
    }
  }

  @Test func `the legend counts what is spared, and names the silence at the end`() throws {
    for (run, call) in try runs(of: "pbft") {
      let scene = try scene(run) { $0.orientation = .right }
      let spared = run.messages.count { $0.source != $0.target } - drawn(in: scene).count - pale(in: scene).count
      #expect(
        ["end", "ends"].contains { scene.saysWhole("not drawn: the silent \($0) and \(spared) messages") },
        "\(call)")
      let last = try #require(run.events.last { $0.kind != .timer }).time
      #expect(scene.truth.axis?.contains(last.microseconds) == true, "\(call)")
    }
  }
}
