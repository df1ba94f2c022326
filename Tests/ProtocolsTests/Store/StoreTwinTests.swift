import Simulator
import Testing
import Timelines

@testable import Protocols

/// What the invariants of the store keep up from step to step, against a look at everything, in runs with flaws, liars and lost disks.
struct StoreTwinTests {
  /// Broken where the two ways differ.
  private struct Twins: Invariant {
    let name = "Twins"
    let conflicts: ConflictPolicy
    var unsettled = UnsettledKeys()
    var writes: [String: [Write]] = [:]
    var standing: [String: StandingWrites] = [:]

    mutating func check(_ programs: [Store], changed node: NodeID, names: [String]) -> String? {
      let (index, trace) = (Int(node.index), programs[Int(node.index)].trace)
      unsettled.update(programs, changed: node)
      if let write = trace.written { writes[write.key, default: []].append(write) }
      for key in trace.changed {
        let (clock, all) = (programs[index].stored.replica[key].clock, writes[key] ?? [])
        standing["\(index) \(key)", default: StandingWrites()].learn(clock, of: all)
        let left = standing["\(index) \(key)"]?.survivors(of: all, conflicts: conflicts)
        if left != survivors(of: all.filter { clock.covers($0.dot) }) { return "other writes to \(key) are left" }
      }
      let own = programs[index].stored.replica.records
      for other in programs.indices {
        let theirs = programs[other].stored.replica.records
        let unlike = own.keys.filter { own[$0] != theirs[$0] }.sorted()
        if unsettled.keys(of: index, unlike: other, in: programs) != unlike { return "other keys differ" }
        if unsettled.holdSame(index, other, in: programs) != (own == theirs) { return "others hold the same" }
      }
      return nil
    }

    private func survivors(of known: [Write]) -> [Dot] {
      func rank(_ write: Write) -> (Int64, Dot)? {
        write.deed.content.flatMap { Entry(dot: write.dot, content: $0).rank }
      }
      return known.filter { write in
        guard write.deed.content != nil, !known.contains(where: { $0.supersedes(write) }) else { return false }
        guard conflicts == .lastWriterWins, let own = rank(write) else { return true }
        return !known.contains { rank($0).map { own < $0 } ?? false }
      }.map(\.dot)
    }
  }

  @Test(arguments: StoreFlaws.named.map(\.word) + ["none", "lies"])
  func `what is kept up from step to step is what a look at everything finds`(flaw: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: "store"))
    var learned = 0
    for seed in 0..<30 as Range<UInt64> {
      var plan = Swarm.plan(of: entry, seed: seed)
      if seed % 3 == 0 {
        let victim = NodeReference.named("A")
        plan.directives += [(900, Action.crash(victim)), (1_000, .wipe(victim)), (1_100, .restart(victim))].map {
          Directive(.at(.milliseconds($0)), $1)
        }
      }
      if flaw == "lies" { plan.settings.append(Setting("lies", .wordsOfNodes([.init(node: "B", words: ["version"])]))) }
      var settings = Store.Settings()
      settings.initial = Replica(depth: 2, conflicts: seed % 2 == 0 ? .siblings : .lastWriterWins)
      (settings.flaws, settings.checks) = (StoreFlaws(words: [flaw]), [.rate])
      let timeline = plan.run(
        Store.self, named: "store", settings, invariants: [Twins(conflicts: settings.initial.conflicts)])
      #expect(timeline.violations == [], "seed \(seed)")
      learned += timeline.events.count { $0.kind == .learn }
    }
    #expect(learned > 300)
  }
}
