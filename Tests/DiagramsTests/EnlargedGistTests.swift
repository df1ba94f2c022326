import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// Strips of five nodes and more: who has a lane in the overview and in the enlargement, and what that shows.
struct EnlargedGistTests: SpaceTimeCases {
  private func strip(_ run: Timeline) throws -> Scene { try scene(run) { $0.orientation = .right } }

  private func lanes(of scene: Scene) throws -> (above: Set<String>, enlarged: Set<String>) {
    let panel = scene.items.lazy.compactMap { item -> Rect? in
      if item.tag.style == "enlarged", case .fill(let path, _) = item.shape { path.bounds } else { nil }
    }.first
    let (edge, names) = (try #require(panel).minY, texts(in: scene) { $0.kind == .laneName }.map(\.text))
    return (
      Set(names.filter { $0.position.y < edge }.map(\.string)), Set(names.filter { $0.position.y > edge }.map(\.string))
    )
  }

  private func names(in list: Substring) -> Set<String> { Set(list.split(separator: ", ").map(String.init)) }

  private func arrows(of kind: MessageClass, in scene: Scene) -> Set<Int> {
    Set(scene.items.filter { $0.tag.kind == .arrowHead && $0.tag.style == kind.word }.compactMap(\.tag.message))
  }

  @Test(arguments: 0..<12 as Range<UInt64>)
  func
    `an overview adds only candidates to the lanes of its enlargement, and a node without one never leads and is named`(
      seed: UInt64
    )
    throws
  {
    let name = ["raft-leader-crash", "raft-leader-isolated", "raft-overwritten-entry"][Int(seed % 3)]
    let run = try run(name, seed: seed, ["nodes": seed < 6 ? "9" : "7"])
    let (scene, all) = (try strip(run), Set(run.nodeIDs.map(run.name)))
    let (lanes, row) = (try lanes(of: scene), words(in: scene) { $0.style == "bystanders" })
    let standing = run.events.filter { $0.kind == .state && $0.role == .candidate }.map { run.name($0.node) }
    #expect(lanes.above.subtracting(standing).isSubset(of: lanes.enlarged))
    let followers = row.last.map { names(in: $0.prefix { $0 != ":" }) } ?? []
    #expect(followers == all.subtracting(lanes.above) && (row.first ?? "0 more") == "\(followers.count) more")
    let start = Instant(microseconds: try #require(scene.truth.axis).lowerBound)
    let actors = run.events.filter {
      $0.time >= start && ($0.kind == .crash || $0.kind == .state && $0.role == .leader)
    }
    #expect(followers.isDisjoint(with: actors.map { run.name($0.node) }))
    let caption = words(in: scene) { $0.kind == .note }.first { $0.hasPrefix("enlarged") } ?? ""
    #expect(caption.split(separator: "without ").dropFirst().first.map(names) ?? [] == all.subtracting(lanes.enlarged))
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `a strip about a fault begins after the first election, and says so`(seed: UInt64) throws {
    let run = try run("raft-leader-isolated", seed: seed, ["nodes": "\(5 + seed % 5)"])
    let (scene, facts) = (try strip(run), RunFacts(of: run, in: library))
    let start = Instant(microseconds: try #require(scene.truth.axis).lowerBound)
    #expect(facts.leaderships[0].stretch.from < start && start < facts.cuts[0].stretch.from)
    #expect(
      words(in: scene) { $0.kind == .legendText }.contains {
        $0.hasPrefix("not in the overview: the first \(start) and ")
      })
    // The election and the end of the old leader, far apart, each with a shade of its own.
    #expect(scene.items.count { $0.tag.style == "enlarged below" } == 2)
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `the vote at whose arrival its candidate leads is the boldest, and no other says quorum`(seed: UInt64) throws {
    let run = try run("raft-failover", seed: seed, ["nodes": "\(6 + seed % 4)"])
    let (scene, facts) = (try strip(run), RunFacts(of: run, in: library))
    let labels = texts(in: scene) { $0.kind == .label }.filter { $0.text.string.hasSuffix(": quorum") }
    let lead = try #require(facts.leaderships.last)
    let arrival = run.events.first { $0.kind == .receive && $0.node == lead.node && $0.time == lead.stretch.from }
    let deciding = Int(try #require(arrival).message.index)
    #expect(labels.allSatisfy { $0.tag.message == deciding })
    let bold = scene.items.filter { item in
      guard item.tag.kind == .arrow, case .stroke(_, let stroke) = item.shape else { return false }
      return stroke.width > 2
    }
    #expect(Set(bold.compactMap(\.tag.message)) == [deciding])
  }

  @Test func `a rival that loses says so in its ribbon, and its votes are not drawn`() throws {
    let scene = try strip(run("raft-leader-isolated", seed: 4_239, ["nodes": "9"]))
    #expect(words(in: scene) { $0.kind == .roleWord }.contains { $0.hasPrefix("candidate, loses to A") })
    #expect(arrows(of: .yes, in: scene).count == 4)
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `where the enlargement tells all there is no overview`(seed: UInt64) throws {
    let run = try run(written: "protocol: raft\nnodes: 9\nduration: 700ms\n", seed: seed)
    let (scene, facts) = (try strip(run), RunFacts(of: run, in: library))
    guard facts.elections.count <= 2 else { return }
    #expect(!scene.items.contains { $0.tag.style == "enlarged" } && !arrows(of: .yes, in: scene).isEmpty)
    #expect(words(in: scene) { $0.kind == .legendText }.contains { $0.contains(/^not drawn: the first .*, the last/) })
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `a crash and the election after it are one panel, without remarks on votes that are not drawn`() throws {
    let scene = try strip(run("multi-paxos-failover", seed: 4_708, ["nodes": "9"]))
    #expect(!scene.items.contains { $0.tag.style == "enlarged" } && scene.items.contains { $0.tag.kind == .crash })
    #expect(words(in: scene) { $0.kind == .roleWord }.contains { $0.hasSuffix("loses to H") })
    #expect(!scene.saysWhole("F counts three promises"))
    expectTruth(of: scene, "failover")
  }

  @Test(arguments: [(6, 1_643), (5, 1_872)] as [(Int, UInt64)])
  func `a refusal that would lie on the line of an overwriting entry is neither drawn nor told`(
    nodes: Int, seed: UInt64
  ) throws {
    let scene = try strip(run("raft-overwritten-entry", seed: seed, ["nodes": "\(nodes)"]))
    #expect(arrows(of: .no, in: scene).isEmpty && !scene.saysWhole("steps down"))
    #expect(words(in: scene) { $0.kind == .label }.contains("x=3 committed"))
  }

  @Test(
    arguments: [("raft-client-retry", 7, 87), ("raft-client-retry", 6, 6_214), ("raft-disk-faults", 9, 41)]
      as [(String, Int, UInt64)])
  func `a commit is shown with a majority of acknowledgements, also where they answer two rounds`(
    name: String, nodes: Int, seed: UInt64
  ) throws {
    let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
    let drawn = drawn(in: try strip(run)).filter { run.messages[$0].messageClass == .ok }
    #expect(2 * (Set(drawn.map { run.messages[$0].source }).count + 1) > nodes)
  }

  @Test func `the start is not said to be missing where the picture begins with the run`() throws {
    let scene = try strip(run("raft-election", seed: 1, ["nodes": "9", "firstTimeouts": "A:1ms"]))
    #expect(words(in: scene) { $0.kind == .legendText }.contains { $0.hasPrefix("not drawn: the last ") })
  }

  @Test func `an author's note on a loser stays among the remarks`() throws {
    let plain = try run("raft-leader-isolated", seed: 4_239, ["nodes": "9"])
    let stood = try #require(RunFacts(of: plain, in: library).elections.last?.candidacies.last)
    let note = "  - {at: \(stood.start.microseconds + 5_000)us, note: too late, of: \(plain.name(stood.node))}\n"
    let text = try ScenarioCatalog.yaml(named: "raft-leader-isolated").replacing("events:\n", with: "events:\n" + note)
    let run = try run(written: text.replacing("nodes: [A, B, C, D, E]", with: "nodes: 9"), seed: 4_239)
    #expect(try strip(run).saysWhole("Note on H: too late"))
  }

  @Test func `the tally of a candidate is the votes that are drawn, and its own`() throws {
    let scene = try strip(run("raft-split-vote", seed: 4_679, ["nodes": "9"]))
    let tallies = texts(in: scene) { $0.kind == .roleWord }.compactMap { tag, text in
      text.string.firstMatch(of: /\d of 9/).map { "\(tag.node ?? "") \($0.output)" }
    }
    #expect(tallies.sorted() == ["A 4 of 9", "B 1 of 9", "C 4 of 9"])
    #expect(arrows(of: .yes, in: scene).count == 3 + 3 + 4)
  }

  @Test func `many losses in an overview are ticks, and none begins beyond the next lane`() throws {
    let run = try run("omega-paxos-storm", seed: 17_653_665_963_409_938_807)
    let scene = try scene(run)
    #expect(words(in: scene) { $0.kind == .legendText }.contains { $0.contains(/lost \(\d+\)$/) })
    expectTruth(of: scene, "with its enlargement")
    expectTruth(of: try self.scene(run) { $0.enlargements = false }, "without")
  }

  @Test(arguments: [(5, 8_781), (7, 6_456), (9, 9_393)] as [(Int, UInt64)])
  func `an overwritten entry has words, at most one tear before it, and few words on answers`(nodes: Int, seed: UInt64)
    throws
  {
    let scene = try strip(run("raft-overwritten-entry", seed: seed, ["nodes": "\(nodes)"]))
    #expect(words(in: scene) { $0.style == "happening" }.contains("x=3 overwrites x=2"))
    let tears = words(in: scene) { $0.kind == .foldText }
    #expect(tears.map { $0.contains("the cut heals") } == (nodes < 9 ? [true] : []), "\(tears)")
    // Where the old leader is refused first, that is tale enough.
    #expect(try lanes(of: scene).enlarged.count == (nodes < 9 ? 5 : 3))
    #expect(!scene.items.contains { $0.tag.style == "repeats" })
    #expect(words(in: scene) { $0.kind == .label }.count { $0 == "ok" } <= 3)
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `the tries of a client are numbered, and the first and the last are enlarged side by side`() throws {
    let scene = try strip(run("raft-client-retry", seed: 2_819, ["nodes": "9"]))
    let labels = words(in: scene) { $0.kind == .label && $0.style != "try" }
    let tries = words(in: scene) { $0.style == "try" }.filter { $0.hasPrefix("try ") }
    #expect(tries.map { $0.prefix(5) } == ["try 1", "try 2", "try 3"])
    #expect(labels.filter { $0.hasPrefix("try ") }.map { $0.prefix(5) } == ["try 1", "try 3"])
    #expect(scene.items.count { $0.tag.style == "enlarged" } == 2 && !labels.contains("yes"))
    #expect(!scene.saysWhole("asks the others"))
  }
}
