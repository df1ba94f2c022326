import Diagrams
import Facts
import Foundation
import Scenarios
import Scenes
import Telling
import Testing
import Timelines

/// Space-time pictures of four to nine nodes: what keeps them calm, and that they stay true by it.
struct ManyLanesTests: SpaceTimeCases {
  private func enlargements(in scene: Scene) -> [Rect] { boxes(in: scene) { $0.style == "enlarged" } }

  private func isolation(_ seed: UInt64, from least: UInt64 = 5) throws -> Timeline {
    try run("raft-leader-isolated", seed: seed, ["nodes": "\(least + seed % (10 - least))"])
  }

  @Test func `remarks stand beside a story of up to six nodes, and no fan says one word thrice`() throws {
    var (stories, beside) = (0, 0)
    for seed in 0..<18 as Range<UInt64> {
      let run = try run("raft-election", seed: seed, ["nodes": "\(4 + seed % 3)"])
      let scene = try scene(run)
      guard runsDown(scene) else { continue }
      stories += 1
      if !scene.items.contains(where: { $0.tag.kind == .callout }) { beside += 1 }
      let labelled = Set(scene.items.filter { $0.tag.kind == .label }.compactMap(\.tag.message))
      let sends = run.events.filter { $0.kind == .send && labelled.contains(Int($0.message.index)) }
      let fans = Dictionary(grouping: sends) { [Int64($0.node.index), $0.time.microseconds] }
      #expect(fans.values.allSatisfy { $0.count <= 2 }, "seed \(seed)")
    }
    #expect(stories >= 14 && beside * 3 >= stories * 2, "\(beside) of \(stories)")
  }

  @Test(arguments: 0..<10 as Range<UInt64>)
  func `every message of an overview is a line, a tick, or counted in the legend`(seed: UInt64) throws {
    let (run, isEnlarged) = (try isolation(seed), seed < 5)
    let scene = try scene(run) { $0.enlargements = isEnlarged }
    // A texture has bars.
    guard !scene.items.contains(where: { $0.tag.kind == .bar }) else { return #expect(run.messages.count > 400) }
    let edge = isEnlarged ? try #require(enlargements(in: scene).first).minY : scene.height
    let lines = Set(
      scene.items.compactMap { item -> Int? in
        guard item.tag.kind == .arrow, case .stroke(let path, _) = item.shape else { return nil }
        return path.bounds?.maxY ?? edge < edge ? item.tag.message : nil
      })
    let legend = words(in: scene) { $0.kind == .legendText }
    func count(in entries: [String]) -> Int {
      entries.flatMap { $0.split { !$0.isNumber } }.compactMap { Int($0) }.reduce(0, +)
    }
    let ticks = scene.items.count { $0.tag.kind == .mark && ["round", "round lost"].contains($0.tag.style) }
    #expect(
      (ticks > 20 || lines.count > 20) && ticks == count(in: legend.filter { $0.contains(/(received|lost) \(\d+\)$/) }))
    let leftOut = legend.filter { $0.hasPrefix(isEnlarged ? "not in the overview" : "not drawn") }
    let counted = count(in: leftOut.map { $0.replacing(/the (first|last) [0-9.]+/, with: "") })
    #expect(lines.count + ticks + counted == run.messages.count)
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `a slanted message is one straight line, however many lanes it passes`(seed: UInt64) throws {
    let run = try run("paxos-basic", seed: seed, ["nodes": "\(6 + seed % 4)"])
    let scene = try scene(run) { ($0.orientation, $0.gist) = (.right, seed < 4) }
    for message in run.messages.indices {
      let slopes = boxes(in: scene) { $0.kind == .arrow && $0.message == message }.map { atan2($0.height, $0.width) }
      #expect(slopes.allSatisfy { abs($0 - slopes[0]) < 0.01 }, "message \(message)")
    }
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `a tear of an enlargement is no longer than the network was silent, undrawn replies included`() throws {
    var tears = 0
    for seed in 0..<24 as Range<UInt64> {
      let run = try run("raft-minority-partition", seed: seed)
      let (cut, sends) = (try #require(run.events.first { $0.kind == .partition }).time, run.events.filter(\.isMessage))
      let silence = zip(sends, sends.dropFirst()).filter { $0.0.time > cut }.map { $1.time - $0.time }.max() ?? .zero
      for words in words(in: try scene(run), where: { $0.kind == .foldText }) {
        guard let length = words.firstMatch(of: /no messages for ([0-9.]+) ms/).flatMap({ Double($0.1) }) else {
          continue
        }
        tears += 1
        #expect(length * 1_000 <= Double(silence.microseconds) + 500, "seed \(seed): \(words)")
      }
    }
    #expect(tears >= 5)
  }

  @Test func `the copy of a message does not speak for its fan`() throws {
    var copies = 0
    for seed in 0..<16 as Range<UInt64> {
      let run = try run("raft-leader-isolated", seed: seed, ["duplication": "30%"])
      let labels = words(in: try scene(run) { $0.gist = false }) { $0.kind == .label && $0.message != nil }
      let again = labels.filter { $0.hasSuffix(" again") }
      copies += again.count
      for label in again where label.hasPrefix("heartbeat") {
        #expect(labels.contains { $0.hasPrefix("heartbeat") && !$0.hasSuffix(" again") }, "seed \(seed)")
      }
    }
    #expect(copies > 3)
  }

  @Test(arguments: [320.0, 400, 700])
  func `a tear has a length, and no count of the legend is cut, on a page of any width`(width: Double) throws {
    let long = "[abcdefghijklmnopqrs, B, C, D]"
    let quiet = try run(
      written: "protocol: pbft\nnodes: \(long)\nduration: 380ms\nevents: [{at: 5ms, propose: x=1, to: B}]")
    for run in [quiet, try isolation(1), try isolation(5)] {
      let scene = try scene(run) { ($0.width, $0.orientation) = (width, .right) }
      #expect(!words(in: scene) { $0.kind == .foldText }.contains { $0.hasPrefix("−") })
      #expect(!words(in: scene) { $0.kind == .legendText }.contains { $0.hasPrefix("not ") && $0.hasSuffix("…") })
    }
  }

  @Test func `two enlargements stand side by side with their lanes at the same heights`() throws {
    var pairs = 0
    for seed in 0..<6 as Range<UInt64> {
      let scene = try scene(run("raft-twenty-seconds", seed: seed)) { $0.gist = false }
      let panels = enlargements(in: scene)
      guard panels.count == 2 else { continue }
      pairs += 1
      let names = texts(in: scene) { $0.kind == .laneName }.map(\.text.position.y).filter { $0 > panels[0].minY }
      #expect(panels[0].maxX < panels[1].minX && Set(names).count == 5, "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
    #expect(pairs >= 2)
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `a time without writes that is a sliver has its length above it`(seed: UInt64) throws {
    let run = try run("raft-twenty-seconds", seed: seed)
    let gaps = RunFacts(of: run, in: library).unwritable.filter { $0.from > .zero }
    let said = words(in: try scene(run)) { $0.kind == .stripText }.filter { $0.hasPrefix("nobody for") }
    #expect(!said.isEmpty && Set(said).isSubset(of: gaps.map { "nobody for \($0.length)" }))
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `an overview does not tell how a run began whose story is a later fault`(seed: UInt64) throws {
    let run = try isolation(seed)
    let facts = RunFacts(of: run, in: library)
    let (cut, callouts) = (try #require(facts.cuts.first).stretch.from, Caption(of: facts).callouts)
    #expect(callouts.allSatisfy { !$0.setsScene || $0.at < cut })
    let scene = try scene(run) { $0.gist = false }
    for callout in callouts where callout.at < cut || !callout.setsScene {
      let isSaid = words(in: scene) { $0.kind == .note }.joined().filter { !$0.isWhitespace }
        .contains(callout.text.plain.filter { !$0.isWhitespace })
      #expect(isSaid != callout.setsScene, "\(callout.text.plain)")
    }
    let calm = Caption(of: RunFacts(of: try self.run("raft-election", seed: seed), in: library))
    #expect(!calm.callouts.contains { $0.setsScene })
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `the silence after a run has done its work is torn`(seed: UInt64) throws {
    let run = try run("ben-or", seed: seed, ["nodes": "5"])
    let last = try #require(run.events.last { $0.isMessage }).time
    let scene = try scene(run) { ($0.orientation, $0.enlargements) = (.right, false) }
    let isMostlySilent = last.microseconds * 3 < run.header.end.microseconds
    #expect(!isMostlySilent || scene.items.contains { $0.tag.kind == .fold })
  }
}
