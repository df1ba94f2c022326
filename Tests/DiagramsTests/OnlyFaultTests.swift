import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Who writes one fault into a protocol without votes finds it in the headline, and the picture spends its room on what comes of it.
struct OnlyFaultTests: SpaceTimeCases {
  private static let request = "at: 10ms, propose: x=1, to: etcd-1"
  private static let seeds: Range<UInt64> = 0..<10

  private func cut(_ side: String, from: Int, to: Int? = nil) -> [String] {
    ["at: \(from)ms, partition: [[\(side)], [others]]"] + (to.map { ["at: \($0)ms, heal: all"] } ?? [])
  }

  private func isEnlarged(_ scene: Scene) -> Bool { scene.items.contains { $0.tag.style == "funnel" } }

  /// The messages of `run` that a cut stops and that are lines.
  private func stopped(in scene: Scene, of run: Timeline) -> Set<Int> {
    drawn(in: scene).intersection(
      run.events.filter { $0.kind == .drop && $0.cause == .partition }.map { Int($0.message.index) })
  }

  // MARK: Headlines

  @Test(arguments: ["fast-paxos", "caspaxos"])
  func `a request that waits for a heal says for how long`(system: String) throws {
    for seed in Self.seeds {
      let run = try ownRun(of: system, seed: seed, seconds: 2, [Self.request] + cut("etcd-1", from: 5, to: 700))
      let request = try #require(RunFacts(of: run, in: library).requests.first)
      let wait = try #require(request.answered).at - request.at
      #expect(
        try scene(run).title == "etcd-1 is cut off; a request waits \(wait), until after the heal", "seed \(seed)")
    }
  }

  @Test func `a short cut is not blamed for a long wait`() throws {
    for seed in Self.seeds {
      let run = try ownRun(of: "caspaxos", seed: seed, seconds: 2, [Self.request] + cut("etcd-1", from: 5, to: 40))
      #expect(try !scene(run).title.contains("until after"), "seed \(seed)")
    }
  }

  @Test(arguments: ["reliable-broadcast", "swim", "chang-roberts", "ben-or"])
  func `the headline names the node that falls at the start`(system: String) throws {
    for seed in Self.seeds {
      let asks = system == "reliable-broadcast"
      let run = try ownRun(
        of: system, seed: seed, seconds: 2, (asks ? [Self.request] : []) + ["at: 1ms, crash: etcd-4"])
      let title = try scene(run).title
      #expect(title.hasPrefix("etcd-4 crashes; ") || title.hasSuffix("etcd-4 is down"), "seed \(seed): \(title)")
    }
  }

  @Test func `a fault that comes when all is over is not in the headline`() throws {
    for system in ["reliable-broadcast", "fast-paxos", "caspaxos"] {
      let run = try ownRun(of: system, seed: 1, seconds: 1, [Self.request, "at: 500ms, crash: etcd-4"])
      #expect(try !scene(run).title.contains("etcd-4"), "\(system)")
    }
  }

  @Test(arguments: ["chang-roberts", "ben-or", "reliable-broadcast", "paxos"])
  func `a late fault is not blamed for what losses have done`(system: String) throws {
    for seed in Self.seeds {
      let run = try ownRun(of: system, seed: seed, seconds: 1, loss: 60, [Self.request, "at: 950ms, crash: etcd-4"])
      #expect(try !scene(run).title.hasPrefix("etcd-4 crashes"), "seed \(seed)")
    }
  }

  @Test func `neither a bystander beside a wrong clock nor a late start is in the headline`() throws {
    for seed in Self.seeds {
      let events = ["at: 300ms, clockRate: 1000%, of: etcd-2", "at: 200ms, crash: etcd-3"]
      let lock = try scene(ownRun(of: "lease-lock", seed: seed, nodes: 4, seconds: 2, events))
      #expect(!lock.title.contains(/^etcd-3 crashes; .* at once/), "seed \(seed)")
      let start = ["at: 0ms, crash: etcd-3", "at: 20ms, restart: etcd-3", "at: 500ms, propose: x, to: etcd-3"]
      #expect(
        try scene(ownRun(of: "paxos", seed: seed, seconds: 1, start)).title.hasPrefix("One ballot"), "seed \(seed)")
    }
  }

  @Test func `a member that falls before its first turn is no listener`() throws {
    let text = "{protocol: swim, nodes: [A, B, C, D, E], duration: 200ms, events: [{at: 5ms, crash: D}]}"
    for seed in Self.seeds { #expect(try !scene(run(written: text, seed: seed)).title.contains("listens")) }
  }

  @Test func `a name keeps its spelling behind the fault, and a word loses its capital`() throws {
    let text =
      "protocol: bully\nnodes: [Ann, Bo, Cy, Di, Ed]\nduration: 1s\nevents: [{at: 300ms, partition: [[Ed], [others]]}]"
    #expect(try scene(run(written: text)).title.hasPrefix("Ed is cut off; Ed and Di coordinate at once"))
    let run = try ownRun(of: "reliable-broadcast", seed: 0, seconds: 1, [Self.request] + cut("etcd-1", from: 11))
    #expect(try scene(run).title == "etcd-1 is cut off; no node delivers by the end")
  }

  @Test func `a refused write that is read is the lesson, and no other is taken for one`() throws {
    var found = 0
    for seed in 0..<30 as Range<UInt64> {
      let events = [Self.request, "at: 200ms, propose: x=2, to: etcd-2", "at: 800ms, propose: get x, to: etcd-1"]
      let run = try ownRun(of: "quorum-store", seed: seed, seconds: 1, events + cut("etcd-2", from: 150, to: 700))
      let facts = RunFacts(of: run, in: library)
      let isRead = facts.requests[1].isRefused && facts.text(facts.requests[2].answer) == "2"
      found += isRead ? 1 : 0
      #expect(try (scene(run).title == "etcd-2 refuses x=2, yet a read at etcd-1 finds it") == isRead, "seed \(seed)")
    }
    #expect((1..<30).contains(found))
  }

  @Test func `a lock says whether a cut has cost it`() throws {
    for seed in Self.seeds {
      let events = cut("leader", from: 500, to: 1500)
      let lost = try scene(ownRun(of: "lease-lock", seed: seed, nodes: 4, seconds: 2, events))
      #expect(lost.title.hasPrefix("Cut off, "), "seed \(seed): \(lost.title)")
      let calm = try RunFacts(of: ownRun(of: "lease-lock", seed: seed, nodes: 4, seconds: 2, []), in: library)
      let other = calm.leaderships[0].node == NodeID(0) ? "etcd-2" : "etcd-1"
      let kept = try scene(ownRun(of: "lease-lock", seed: seed, nodes: 4, seconds: 2, cut(other, from: 500)))
      #expect(
        kept.title.hasPrefix("\(other) is cut off; ") && kept.title.hasSuffix("is still the holder"), "seed \(seed)")
    }
  }

  @Test func `a detector is neither blamed for a listener nor excused for a lasting cut`() throws {
    for seed in Self.seeds {
      let listener = try ownRun(of: "failure-detector", seed: seed, seconds: 2, ["at: 200ms, crash: etcd-3"])
      if RunFacts(of: listener, in: library).detections.isEmpty {
        #expect(try scene(listener).title == "etcd-3 crashes unnoticed: it only listens", "seed \(seed)")
      }
      let parted = try scene(ownRun(of: "failure-detector", seed: seed, seconds: 1, cut("etcd-1", from: 200)))
      #expect(parted.title.hasSuffix("wrongly suspects etcd-1 to the end"), "seed \(seed): \(parted.title)")
    }
  }

  @Test func `one that is outbid as soon as it leads is not named as the successor`() throws {
    var outbid = 0
    for seed in 0..<120 as Range<UInt64> {
      let run = try ownRun(of: "multi-paxos", seed: seed, seconds: 2, ["at: 700ms, crash: leader"])
      let facts = RunFacts(of: run, in: library)
      guard let next = facts.leaderships.first(where: { $0.stretch.from > .zero + .milliseconds(700) }),
        !next.stretch.isOpen, next.stretch.length < .milliseconds(10)
      else { continue }
      outbid += 1
      #expect(try !scene(run).title.contains("\(run.name(next.node)) leads"), "seed \(seed)")
    }
    #expect(outbid > 0)
  }

  // MARK: Pictures

  @Test(arguments: ["reliable-broadcast", "ben-or"])
  func `a heal after which nothing happens is left to the legend`(system: String) throws {
    for seed in Self.seeds {
      let events = (system == "ben-or" ? [] : [Self.request]) + cut("etcd-4", from: 12, to: 2900)
      let scene = try scene(ownRun(of: system, seed: seed, seconds: 3, events))
      #expect(text(.legendText, in: scene).contains("the heal at 2.9 s"), "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a heal after which something happens is drawn`() throws {
    let run = try ownRun(of: "caspaxos", seed: 1, seconds: 2, [Self.request] + cut("etcd-1", from: 5, to: 700))
    #expect(try !text(.legendText, in: scene(run)).contains("the heal"))
  }

  @Test func `the ballots of a node behind a cut run into the wall, above few lanes`() throws {
    for seed in Self.seeds {
      let events = [Self.request] + cut("etcd-1", from: 5, to: 700)
      let run = try ownRun(of: "caspaxos", seed: seed, nodes: 7 + Int(seed % 3), seconds: 2, events)
      let scene = try scene(run)
      guard isEnlarged(scene) else { continue }
      let above = overview(of: scene)
      #expect(!stopped(in: above, of: run).isEmpty && !text(.legendText, in: scene).contains(" lost"), "seed \(seed)")
      #expect(words(in: above) { $0.kind == .laneName }.count <= 5 && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `a broadcast that dies at a wall is no broom above empty lanes`() throws {
    for seed in Self.seeds {
      let events = [Self.request] + cut("etcd-1", from: 5)
      let run = try ownRun(of: "reliable-broadcast", seed: seed, nodes: 9, seconds: 1, events)
      let scene = try scene(run)
      #expect((1...3).contains(stopped(in: scene, of: run).count), "seed \(seed)")
      #expect(text(.note, in: scene).contains("nothing reaches them"), "seed \(seed)")
    }
  }

  @Test func `a ballot that a cut outlasts has no overview, unless a client comes later`() throws {
    let events = ["at: 10ms, propose: x, to: etcd-1"] + cut("etcd-2", from: 14, to: 400)
    var alone = 0
    for seed in Self.seeds {
      let once = try scene(ownRun(of: "paxos", seed: seed, seconds: 1, events))
      alone += isEnlarged(once) ? 0 : 1
      let twice = try scene(ownRun(of: "paxos", seed: seed, seconds: 1, events + ["at: 300ms, propose: y, to: etcd-3"]))
      #expect(isEnlarged(twice) || runsDown(twice), "seed \(seed)")
    }
    #expect(alone > Self.seeds.count / 2)
  }

  @Test func `a commit waits for a heal only if it does not come without one`() throws {
    var found = 0
    for (seed, side) in zip(0..<60 as Range<UInt64>, repeatElement(["D, E", "C", "C, D"], count: 20).joined()) {
      let events = "{at: 10ms, propose: t, to: A}, {at: \(15 + seed % 20)ms, partition: [[\(side)], [others]]}"
      func facts(_ heal: String) throws -> RunFacts {
        let text = "{protocol: paxos-commit, nodes: [A, B, C, D, E], duration: 1s, events: [\(events)\(heal)]}"
        return RunFacts(of: try run(written: text, seed: seed), in: library)
      }
      let healed = try facts(", {at: \(140 + 4 * seed)ms, heal: all}")
      guard Caption(of: healed).headline.contains(/s( in the leader’s place)? only after the heal/) else { continue }
      found += 1
      #expect(try facts("").decided.first?.at ?? .never > healed.decided[0].at, "seed \(seed)")
    }
    #expect(found > 5)
  }

  @Test func `a read that finds two values is the lesson, and its remark says why`() throws {
    var found = 0
    for seed in 0..<20 as Range<UInt64> {
      let events = [
        Self.request, "at: 200ms, propose: x=2, to: etcd-\(1 + seed % 4)", "at: 400ms, propose: get x, to: etcd-5",
      ]
      let facts = RunFacts(of: try ownRun(of: "quorum-store", seed: seed, seconds: 1, events), in: library)
      let (caption, areBoth) = (Caption(of: facts), facts.text(facts.requests[2].answer).contains(" and "))
      found += areBoth ? 1 : 0
      #expect(caption.headline.hasSuffix("neither write knew of the other") == areBoth, "seed \(seed)")
      #expect(caption.callouts.contains { $0.principle?.contains("to merge") == true } == areBoth, "seed \(seed)")
    }
    #expect((1..<20).contains(found))
  }

  @Test func `behind a long cut, SWIM enlarges a probe in which messages arrive`() throws {
    for seed in Self.seeds {
      let run = try ownRun(of: "swim", seed: seed, seconds: 3, cut("etcd-2", from: 200, to: 1400))
      let scene = try scene(run)
      let arrived = run.events.filter { $0.kind == .receive && isEnlarged($0.node, at: $0.time, of: run, in: scene) }
      #expect(arrived.count >= 2, "seed \(seed)")
    }
  }

  @Test func `a lock that changes hands is not torn into a dozen pieces`() throws {
    for seed in Self.seeds {
      let text = """
        {protocol: lease-lock, nodes: [A, B, etcd], duration: 40s, events: [{at: 7s, crash: leader}],
         settings: {leaseDuration: 15s, renewDeadline: 10s, retryPeriod: 2s}}
        """
      #expect(try scene(run(written: text, seed: seed)).items.count { $0.tag.kind == .foldText } <= 11, "seed \(seed)")
    }
  }

  @Test func `a second coordinator says whom it hears as it steps down`() throws {
    for seed in Self.seeds {
      let run = try ownRun(of: "bully", seed: seed, nodes: 5, seconds: 2, cut("etcd-1, etcd-2", from: 500, to: 1000))
      let remarks = Caption(of: RunFacts(of: run, in: library)).callouts.map(\.text.plain)
      #expect(!remarks.contains("etcd-2 steps down."), "seed \(seed)")
    }
  }

  @Test func `the change of view that makes a second primary is enlarged`() throws {
    for seed in Self.seeds {
      let events = cut("leader", from: 500, to: 1100) + ["at: 1060ms, propose: x=1, to: leader"]
      let run = try ownRun(of: "viewstamped", seed: seed, seconds: 2, events)
      let lead = try #require(RunFacts(of: run, in: library).leaderships.last)
      #expect(isEnlarged(lead.node, at: lead.stretch.from, of: run, in: try scene(run)), "seed \(seed)")
    }
  }
}
