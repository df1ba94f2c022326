import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Among several faults, words and discs go to the one that has done the harm.
struct BlameTests: SpaceTimeCases {
  @Test(arguments: ["raft", "multi-paxos", "viewstamped"], 0..<UInt64(6))
  func `the crash of a leader that is cut off is not why another takes over`(system: String, seed: UInt64) throws {
    let events = ["at: 700ms, partition: [[leader], [others]]", "at: 770ms, crash: leader", "at: 1300ms, heal: all"]
    let title = try scene(ownRun(of: system, seed: seed, seconds: 2, events)).title
    #expect(!title.contains("crashes;"), "\(title)")
  }

  @Test(arguments: 0..<UInt64(6))
  func `the crash that takes the majority of a new primary says so`(seed: UInt64) throws {
    let events = [
      "at: 600ms, partition: [[etcd-1, etcd-5, etcd-7], [others]]", "at: 900ms, crash: etcd-4", "at: 1200ms, heal: all",
    ]
    let remarks = try text(.note, in: scene(ownRun(of: "viewstamped", seed: seed, nodes: 7, seconds: 2, events)))
    #expect(remarks.contains("No node reaches a majority for 300 ms"), "\(remarks)")
  }

  @Test(arguments: 0..<UInt64(6))
  func `beside a note, no remark repeats the strip`(seed: UInt64) throws {
    let events = [
      "at: 600ms, partition: [[leader], [others]]", "at: 1100ms, heal: all", "at: 1300ms, note: pager",
      "at: 1600ms, crash: leader",
    ]
    let remarks = try text(.note, in: scene(ownRun(seed: seed, seconds: 3, events)))
    #expect(remarks.contains("pager") && !remarks.contains("No write can commit"), "\(remarks)")
  }

  @Test func `a term with two leaders is described as won by both`() throws {
    let file =
      "protocol: raft\nnodes: 4\nduration: 1s\nsettings: {flaws: [halfQuorum]}\nevents: [{at: 0ms, partition: [[A, B], [C, D]]}]"
    #expect(try scene(run(written: file)).description.contains(/t1 is won by \w and by \w/))
  }

  @Test(arguments: 0..<UInt64(6))
  func `the exchanges of a replica that has lost its disk have new numbers`(seed: UInt64) throws {
    let events = [
      "at: 20ms, propose: x=1, to: etcd-1", "at: 900ms, crash: etcd-2", "at: 950ms, wipe: etcd-2",
      "at: 1s, restart: etcd-2",
    ]
    let facts = RunFacts(of: try ownRun(of: "store", seed: seed, seconds: 3, events), in: library)
    for exchange in try #require(facts.replication).exchanges {
      #expect(exchange.stretch.length < .milliseconds(500), "\(exchange.number)")
    }
  }
}
