import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Names that differ in several places, none of them at an end, as those of pods in several regions do.
struct LongNamesTests: SpaceTimeCases {
  private static let families = [
    ["eu-west-1", "us-east-1", "eu-west-2"].flatMap { region in
      (0..<3).map { "etcd-\($0).etcd.prod-\(region).svc.local" }
    },
    ["東京", "大阪", "札幌"].flatMap { city in ["一", "二", "三"].map { "\(city)データセンター第\($0)号機サーバー" } },
    ["a", "b", "c"].flatMap { first in ["x", "y", "z"].map { "node\(first)withoutanywords\($0)inallofitsname" } },
  ]

  private func facts(of system: String, _ names: some Sequence<String>, _ rest: String, seed: UInt64) throws -> RunFacts
  {
    let text = "protocol: \(system)\nnodes: [\(names.joined(separator: ", "))]\n\(rest)"
    return RunFacts(of: try run(written: text, seed: seed), in: library)
  }

  @Test(
    arguments: [
      ("raft", "space-time", "duration: 700ms\nevents: [{at: 400ms, crash: leader}]"),
      (
        "raft", "space-time",
        "duration: 2s\nevents: [{at: 600ms, partition: [[leader], [others]]}, {at: 1.2s, heal: all}]"
      ),
      ("raft", "post-mortem", "duration: 2s\nevents: [{at: 600ms, crash: leader}]"),
      ("raft", "log-grid", "duration: 1s\nevents: [{at: 600ms, propose: x=1, to: leader}]"),
      ("multi-raft", "groups", "duration: 1s"),
    ], families)
  func `no two lanes have one name, and a key has every name that is cut`(
    picture: (system: String, figure: String, rest: String), family: [String]
  ) throws {
    for count in 5...9 {
      let facts = try facts(of: picture.system, family.prefix(count), picture.rest, seed: UInt64(count))
      let scene = try Figure.named(picture.figure).scene(facts, FigureOptions(), FixedTextMeasurer())
      let lanes = texts(in: scene) { $0.kind == .laneName && $0.node != nil }
      #expect(lanes.count > 1)
      // Sentences cut a name as its lane does.
      let sentences = texts(in: scene) { $0.kind == .title || $0.kind == .note }.map(\.text.string)
      let labels = lanes.map(\.text.string).sorted { $0.count > $1.count }
      if Set(lanes.map(\.tag.node)).count == count, lanes.allSatisfy({ $0.text.string != $0.tag.node }) {
        let others = sentences.filter { labels.reduce($0) { $0.replacing($1, with: "") }.dropLast().contains("…") }
        #expect(others == [], "\(count) nodes")
      }
      for (shown, alike) in Dictionary(grouping: lanes, by: \.text.string) {
        let names = Set(alike.compactMap(\.tag.node))
        #expect(names.count == 1, "\(count) nodes: \(shown)")
        #expect(names.allSatisfy(scene.saysWhole), "\(count) nodes: \(shown)")
      }
    }
  }

  @Test(arguments: families.prefix(2), 10...24)
  func `what is left of a name is found in no other`(family: [String], limit: Int) {
    let cut = NameCut.fitting(family, to: limit)
    #expect(Set(cut).count == family.count)
    for (short, name) in zip(cut, family) {
      let owners = family.filter { other in
        var rest = other[...]
        return short.split(separator: "…").allSatisfy { piece in
          guard let found = rest.firstRange(of: piece) else { return false }
          rest = rest[found.upperBound...]
          return true
        }
      }
      #expect(short.count <= limit && owners.contains(name), "\(short)")
      // A digit alone is also found within other words.
      #expect(owners.count == 1 || limit < 16, "\(short)")
    }
  }

  @Test func `the ellipsis of a name that runs right to left is isolated with it`() throws {
    let names = (1...4).map { "الخادم-الرئيسي-في-مدينة-القاهرة\($0)" }
    let facts = try facts(of: "multi-raft", names + ["E"], "duration: 1s", seed: 1)
    let scene = try Figure.named("groups").scene(facts, FigureOptions(), FixedTextMeasurer())
    let cut = texts(in: scene) { $0.kind == .laneName }.map(\.text.string).prefix(4) + NameCut.fitting(names, to: 16)
    #expect(cut.allSatisfy { $0.hasPrefix("\u{2067}…") && $0.hasSuffix("\u{2069}") }, "\(cut)")
  }

  @Test func `without a subtitle a picture still says what all names share`() throws {
    var options = FigureOptions()
    options.subtitle = ""
    let facts = try facts(of: "raft", Self.families[0].prefix(3), "duration: 500ms", seed: 1)
    for figure in ["space-time", "state-machine"] {
      #expect(try Figure.named(figure).scene(facts, options, FixedTextMeasurer()).saysWhole(".svc.local"))
    }
  }

  @Test func `names of very many words are numbered, and not compared word by word`() {
    let side = String(repeating: "東京データ", count: 10)
    let cut = NameCut.fitting((0..<40).map { "\(side)\($0)\(side)" }, to: 24)
    #expect(cut.enumerated().allSatisfy { $1.hasSuffix("#\($0 + 1)") })
  }

  @Test func `the blocks of a miner with a long name keep their numbers`() throws {
    let facts = try facts(of: "nakamoto", Self.families[0].prefix(7), "duration: 3s", seed: 1)
    let (tree, short) = (try #require(facts.blockTree), facts.withShortNames())
    let labels = tree.blocks.map(ChainTelling(tree, short).label)
    #expect(labels.count > 10 && Set(labels).count == labels.count)
  }

  @Test func `a page says whom it means by a part of a name`() throws {
    let names = Self.families[0].prefix(7)
    let facts = try facts(of: "raft", names, "duration: 2s\nevents: [{at: 600ms, crash: leader}]", seed: 1)
    let page = IncidentPage(of: facts) { _ in nil }.text()
    #expect(names.allSatisfy { page.contains($0) })
  }
}
