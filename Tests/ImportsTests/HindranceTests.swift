import Facts
import Imports
import Testing
import Timelines

/// What nodes complain of, in the sentences of etcd.
@Suite struct Hindrances {
  /// An alarm that the room is used up stops all writes until it is disarmed; the lines are those of etcd 3.4.23.
  @Test func `nobody can commit a write while an alarm lasts`() throws {
    let alarm = #""alarm":"NOSPACE","from":"a1""#
    let bodies = (0..<3).map { node in
      (node == 0 ? [zap(1_000, "a1 became leader at term 2")] : [])
        + [
          zap(3_000 + node, "alarm raised", alarm), zap(8_000 + node, "alarm disarmed", alarm),
          zap(10_000, "another line"),
        ]
    }
    let facts = RunFacts(of: try Inference.run(bodies).timeline)
    #expect(facts.hindrances.map(\.kind) == [.refusesWrites, .refusesWrites, .refusesWrites])
    let lead = facts.writable.map { [$0.stretch.from, $0.stretch.to] }
    #expect(lead == [[.seconds(1), .seconds(3)], [.seconds(8), .seconds(10)]])
  }

  private static let complaints: [(String, String, Hindrance.Kind)] = [
    ("slow fdatasync", #""took":"1.2s","expected-duration":"1s""#, .slowDisk),
    ("apply request took too long", #""took":"111.479086ms","expected-duration":"100ms""#, .slowCommands),
    ("waiting for ReadIndex response took too long, retrying", #""retry-timeout":"500ms""#, .slowReads),
    (
      "dropped internal Raft message since sending buffer is full (overloaded network)",
      #""message-type":"MsgHeartbeat","remote-peer-id":"b2""#, .fullBuffers
    ),
    // As they were said before there were fields.
    ("sync duration of 1.2s, expected less than 1s", "", .slowDisk),
    ("request with result size:4 took too long (111.4ms) to execute", "", .slowCommands),
    ("apply entries took too long [12.5ms for 1 entries]", "", .slowCommands),
    ("timed out waiting for read index response", "", .slowReads),
    (
      "dropped internal raft message to b2 since streamMsg's sending buffer is full (bad/overloaded network)", "",
      .fullBuffers
    ),
  ]

  @Test(arguments: complaints)
  func `complaints that follow each other are one`(sentence: String, fields: String, kind: Hindrance.Kind) throws {
    let lines = [1_000, 2_000, 6_500, 20_000].map { zap($0, sentence, fields) }
    let facts = RunFacts(of: try Inference.run([lines]).timeline)
    #expect(facts.hindrances.map(\.kind) == [kind, kind])
    #expect(facts.hindrances.map(\.count) == [3, 1])
    #expect(facts.hindrances.first?.stretch.to == .milliseconds(6_500))
  }
}
