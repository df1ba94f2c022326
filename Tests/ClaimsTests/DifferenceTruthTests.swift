import Facts
import Testing
import Timelines

/// When replicas differ beside one that stays down, held against the lines of the run.
struct DifferenceTruthTests {
  @Test func `replicas differ exactly while two that have not fallen for good hold different versions`() throws {
    var parted = 0
    for seed in 0..<200 as Range<UInt64> {
      let told = try Told("store-swarm", seed: seed)
      let (run, facts) = (told.run, told.facts)
      let falls = run.nodes.compactMap { node in
        run.events(on: node).last { ["crash", "stop", "restart"].contains($0.kind) }.flatMap {
          $0.kind == "restart" ? nil : $0
        }
      }
      guard !falls.isEmpty, run.nodes.count - falls.count > 1, facts.diskFaults.isEmpty else { continue }
      for history in KeyHistory.all(in: facts) where history.apart.last?.isOpen == true {
        let differences = facts.differences(in: history)
        if differences.count > history.apart.count { parted += 1 }
        let learned = run.events("learn").filter { $0.text("item") == facts.text(history.key) }
        for time in (learned + falls).map(\.time) {
          let counted = run.nodes.filter { node in !falls.contains { $0.node == node && $0.time <= time } }
          let held = counted.map { node in learned.last { $0.node == node && $0.time <= time }?.number("version") }
          let instant = Instant.zero + Elapsed(microseconds: Int64(time))
          #expect(differences.contains { $0.holds(at: instant) } == (Set(held).count > 1), "\(told.command) at \(time)")
        }
      }
    }
    #expect(parted > 0)
  }
}
