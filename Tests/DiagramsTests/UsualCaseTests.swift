import Diagrams
import Facts
import Foundation
import Imports
import Scenarios
import Scenes
import Simulator
import Telling
import Testing
import Timelines

/// Space-time pictures of runs that are not the default: more nodes, more messages, long silence, many votes, the author's words.
struct UsualCaseTests: SpaceTimeCases {
  @Test(arguments: [("raft-overwritten-entry", "is overwritten"), ("raft-read-index", "refuses to read")])
  func `a strip enlarges what its headline is about`(name: String, deed: String) throws {
    var enlarged = 0
    for seed in 0..<12 as Range<UInt64> {
      let run = try run(name, seed: seed)
      let (scene, caption) = (try scene(run), Caption(of: RunFacts(of: run, in: library)))
      let panels = scene.items.filter { $0.tag.style == "enlarged" }
      let notes = words(in: scene) { $0.kind == .note }.joined().filter { !$0.isWhitespace }
      let said = caption.callouts.filter { notes.contains($0.text.plain.filter { !$0.isWhitespace }) }
      guard caption.headline.contains(deed), case .fill(let path, _)? = panels.first?.shape,
        let number = said.firstIndex(where: { $0.text.plain.contains(deed) })
      else { continue }
      enlarged += 1
      let discs = texts(in: scene) { $0.kind == .calloutDigit }.filter {
        path.bounds?.contains($0.text.position) ?? false
      }
      // A disc stands for one remark, or for several: "6–7".
      let ranges = discs.map { $0.text.string.split(separator: "–").compactMap { Int($0) } }
      // Those of one instant may share a number.
      let numbers = Set(said[...number].map(\.at)).count...(number + 1)
      #expect(ranges.contains { ($0[0]...$0[$0.count - 1]).overlaps(numbers) }, "\(name) --seed \(seed)")
    }
    #expect(enlarged > 3)
  }

  @Test(arguments: ["3n-leader-kill", "3n-leader-partition"])
  func `an enlargement of a log is no finer than its stamps`(name: String) throws {
    let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../examples/etcd/\(name)")
    let files = try ["n1.log", "n2.log", "n3.log"].map {
      ImportFile(name: $0, bytes: Array(try Data(contentsOf: folder.appending(path: $0))))
    }
    let run = try Importer.import(files: files).timeline
    let caption = try #require(words(in: try scene(run)) { $0.kind == .note }.first { $0.hasPrefix("enlarged") })
    let factor = try #require(Int64(caption.prefix { $0 != ";" }.filter(\.isNumber)))
    // The panel is as wide as the overview, and the stamps are milliseconds.
    #expect(run.header.end.microseconds / factor >= 5_000, "\(caption)")
  }

  // MARK: Stories

  @Test func `the median message of a long story falls at 15 to 25 degrees, and its fan-outs have words`() throws {
    var stories = 0
    for seed in 0..<30 as Range<UInt64> {
      let name = ["raft-failover", "paxos-duelling", "raft-replication"][Int(seed % 3)]
      let scene = try scene(run(name, seed: seed)) { $0.gist = false }
      guard runsDown(scene), scene.messages.drawn >= 25 else { continue }
      stories += 1
      var tilts: [Int: Double] = [:]
      for item in scene.items where item.tag.kind == .arrow {
        guard case .stroke(let path, _) = item.shape, let box = path.bounds, box.width > 8 else { continue }
        tilts[item.tag.message ?? 0] = atan(box.height / box.width) * 180 / .pi
      }
      let median = tilts.values.sorted()[tilts.count / 2]
      #expect((14.5...26).contains(median), "\(name) --seed \(seed): \(median)°")
      let share = scene.lint().results.first { $0.check == .labelShare }?.measure("fan-outs %") ?? 0
      #expect(share >= 70, "\(name) --seed \(seed)")
    }
    #expect(stories >= 15)
  }

  @Test func `a story that is too long for one column goes on in a second one, and loses no message`() throws {
    let asks = (1...7).map { "{at: \(200 + 31 * $0)ms, propose: x=\($0), to: leader}" }.joined(separator: ", ")
    var pages = 0
    for seed in 0..<12 as Range<UInt64> {
      let text = "protocol: raft\nnodes: 3\nduration: 470ms\nsettings: {firstTimeouts: {A: 100ms}}\nevents: [\(asks)]"
      let run = try run(written: text, seed: seed)
      let scene = try scene(run)
      guard words(in: scene, where: { $0.kind == .laneName }) == ["A", "B", "C", "A", "B", "C"], runsDown(scene) else {
        continue
      }
      pages += 1
      #expect(scene.messages.drawn + scene.messages.folded >= run.messages.count - 2)
      expectTruth(of: scene, "seed \(seed)")
    }
    #expect(pages > 0)
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `a leader's message says which entry it carries, or what its receiver commits by it`(seed: UInt64) throws {
    let run = try run("raft-replication", seed: seed)
    let labels = texts(in: try scene(run) { $0.orientation = .down }) { $0.kind == .label && $0.message != nil }
    #expect(
      labels.contains { $0.text.string.hasSuffix("x=1") } && labels.contains { $0.text.string.hasPrefix("commit ") })
    for (tag, text) in labels {
      let id = MessageID(tag.message ?? 0)
      if text.string.contains("=") { #expect(text.string.hasSuffix(run.text(run.message(id).detail))) }
      guard text.string.hasPrefix("commit "), let index = Int(text.string.dropFirst(7)) else { continue }
      let receipt = try #require(run.events.first { $0.kind == .receive && $0.message == id })
      #expect(
        run.events.contains {
          $0.kind == .commit && $0.node == receipt.node && $0.time == receipt.time
            && run.entries[$0.entry].index == index
        })
    }
  }

  // MARK: Long runs

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `of a long run the incidents are to scale, and the folds say what they hide`(seed: UInt64) throws {
    var stream = Prng(seed: seed)
    let starts = (0...seed % 3).map { 20 + 50 * Int($0) + stream.draw(below: 20) }
    let events = starts.flatMap { ["{at: \($0)s, crash: leader}", "{at: \($0 + 1)s, restart: stopped}"] }
    let run = try run(
      written: "protocol: raft\nnodes: \(3 + seed % 4)\nduration: 170s\nevents: [\(events.joined(separator: ", "))]",
      seed: seed)
    let scene = try scene(run) { $0.enlargements = false }
    func places(of kind: Scenes.Tag.Kind) -> [Double] {
      Set(boxes(in: scene) { $0.kind == kind }.map(\.center.x)).sorted()
    }
    let outages = zip(places(of: .crash), places(of: .restart)).map { $1 - $0 }
    // Untorn, a second has four pixels.
    #expect(outages.count == starts.count && outages.allSatisfy { $0 > 30 }, "\(outages)")
    let hidden = words(in: scene) { $0.kind == .foldText }.compactMap { words in
      words.split(separator: ": ").last?.split(separator: " ").first.flatMap { Int($0.filter(\.isNumber)) }
    }
    // The bars at the edges of a fold are left out with it.
    #expect(
      abs(hidden.reduce(0, +) - scene.messages.folded) < run.messages.count / 40
        && scene.messages.folded + scene.messages.outside > run.messages.count * 3 / 4)
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `a run whose incidents fill it is not torn`() throws {
    let scene = try scene(ScenarioCatalog.scenario(named: "raft-twenty-seconds").run()) { $0.enlargements = false }
    #expect(!scene.items.contains { $0.tag.kind == .fold })
    #expect(words(in: scene) { $0.style == "happening" }.contains { $0.hasSuffix("crashes") })
  }

  // MARK: Votes and requests

  @Test func `many votes stand in a table, with every yes that came`() throws {
    var tables = 0
    for seed in 0..<16 as Range<UInt64> {
      let run = try run("raft-leader-isolated", seed: seed, ["nodes": "\(6 + seed % 4)", "loss": "5%"])
      let scene = try scene(run) { ($0.enlargements, $0.gist) = (seed % 4 == 0, seed % 4 == 1) }
      let caption = words(in: scene) { $0.kind == .legendText }.first { $0.hasPrefix("Votes") }
      let votes = run.messages.count { [.ask, .yes].contains($0.messageClass) }
      #expect(caption != nil || votes <= 30, "seed \(seed)")
      guard caption?.contains("each candidacy") ?? false else { continue }
      tables += 1
      let cells = words(in: scene) { $0.style == "vote" }
      func count(_ kind: EventKind, _ answer: MessageClass) -> Int {
        run.events.count { $0.kind == kind && run.message($0.message).messageClass == answer }
      }
      #expect(
        cells.count { $0.wholeMatch(of: /(late )?yes( [0-9].*)?/) != nil } == count(.receive, .yes), "seed \(seed)")
      #expect(cells.count { $0 == "“yes” lost" } == count(.drop, .yes), "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
    #expect(tables >= 6)
  }

  @Test func `a burst of requests is a row of ticks, and no arrows on the lanes of the overview`() throws {
    let asks = (0..<200).map { "{at: \(400 + 5 * $0)ms, propose: x=\($0), to: leader}" }.joined(separator: ", ")
    let scene = try scene(run(written: "protocol: raft\nnodes: 5\nduration: 2s\nevents: [\(asks)]")) {
      $0.enlargements = false
    }
    #expect(!scene.items.contains { $0.tag.style == "request" || $0.tag.style == "commit" })
    #expect(scene.items.count { $0.tag.style == "served" } > 50)
  }

  // MARK: What an author wrote

  @Test(arguments: FigureOptions.Orientation.allCases)
  func `notes are drawn and described, and those that have no room are counted`(way: FigureOptions.Orientation) throws {
    let notes = (1...12).map { "{at: \(20 * $0)ms, note: 'it will be n\($0)'\($0.isMultiple(of: 2) ? ", of: B" : "")}" }
    let run = try run(written: "protocol: raft\nnodes: 3\nduration: 300ms\nevents: [\(notes.joined(separator: ", "))]")
    let scene = try scene(run) { $0.orientation = way }
    let said = words(in: scene) { $0.kind == .note }.joined(separator: " ")
    #expect((1...9).allSatisfy { said.contains("it will be n\($0)") } && said.contains("Three more notes"), "\(said)")
    #expect((1...12).allSatisfy { scene.description.contains("it will be n\($0)") }, "\(scene.description)")
    #expect(Set(scene.items.filter { $0.tag.kind == .mark && $0.tag.style == "note" }.map(\.tag.node)) == ["B"])
    expectTruth(of: scene, "\(way)")
  }

  @Test(arguments: FigureOptions.Orientation.allCases)
  func `a name that is cut at its lane stands whole in the legend`(way: FigureOptions.Orientation) throws {
    let long = "etcd-prod-eu-west-1a-0.internal.example.org"
    let scene = try scene(run(written: "protocol: raft\nnodes: [A, B, C, \(long)]\nduration: 300ms")) {
      $0.orientation = way
    }
    #expect(words(in: scene) { $0.kind == .legendText }.count { $0.hasSuffix("… is " + long) } == 1)
  }

  @Test func `a title stands above the headline, and what is empty takes no room`() throws {
    let run = try run("raft-election", seed: 7)
    let (plain, titled) = (try scene(run), try scene(run) { $0.title = "Lecture 4" })
    let title = try #require(texts(in: titled) { $0.style == "title" }.first?.text)
    #expect(
      title.string == "Lecture 4"
        && texts(in: titled) { $0.kind == .title }.allSatisfy { $0.text.position.y > title.position.y + 20 })
    let bare = try scene(run) { ($0.headline, $0.subtitle, $0.callouts) = ("", "", false) }
    let names = texts(in: bare) { $0.kind == .laneName }.map(\.text.position)
    #expect(names.allSatisfy { $0.y <= 40 } && names.last?.x ?? 0 > 600)
    #expect(texts(in: plain) { $0.kind == .laneName }.allSatisfy { $0.text.position.x < 450 })
  }
}
