import Imports
import Testing
import Timelines

/// No cluster was run for these lines: they are written in the form in which Kafka 3.5 prints, of a leader that is killed at 10:00:05.
@Suite struct Kafka {
  private static func follows(_ leader: Int, _ epoch: Int) -> String {
    "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=\(epoch), leaderId=\(leader), voters=[1, 2, 3])"
  }

  private static func stands(_ node: Int, _ epoch: Int) -> String {
    "Completed transition to CandidateState(localId=\(node), epoch=\(epoch), retries=1, electionTimeoutMs=1399)"
  }

  private static func leads(_ node: Int, _ epoch: Int, by voter: Int) -> String {
    "Completed transition to Leader(localId=\(node), epoch=\(epoch), epochStartOffset=0) from CandidateState(localId=\(node), "
      + "epoch=\(epoch), retries=1, voteStates={\(node)=GRANTED, \(voter)=GRANTED})"
  }

  private static func grants(_ candidate: Int, _ epoch: Int) -> String {
    "Vote request VoteRequestData(clusterId='x', topics=[TopicData(partitions=[PartitionData(partitionIndex=0, "
      + "candidateEpoch=\(epoch), candidateId=\(candidate), lastOffset=5)])]) with epoch \(epoch) is granted"
  }

  private static let starts = ("00,100", "Completed transition to Unattached(epoch=0, voters=[1, 2, 3])")
  private static let misses =
    "Connection to node 1 (n1/10.0.0.1:9093) could not be established. Broker may not be available."

  private static let lines: [[(String, String)]] = [
    [starts, ("01,000", stands(1, 1)), ("01,020", leads(1, 1, by: 2))],
    [
      starts, ("01,010", grants(1, 1)), ("01,030", follows(1, 1)), ("05,010", misses),
      ("07,000", "Become candidate due to fetch timeout"), ("07,001", stands(2, 2)), ("07,020", leads(2, 2, by: 3)),
      ("09,000", misses),
    ],
    [
      starts, ("01,031", follows(1, 1)), ("05,020", misses), ("07,010", grants(2, 2)), ("07,030", follows(2, 2)),
      ("09,010", misses),
    ],
  ]

  @Test func `leaders, the votes that made them and the crash are found`() throws {
    let files = Self.lines.enumerated().map { place, lines in
      let text = lines.map {
        "[2026-11-23 10:00:\($0)] INFO [RaftManager id=\(place + 1)] \($1) (org.apache.kafka.raft.QuorumState)\n"
      }
      return ImportFile(name: "n\(place + 1).log", bytes: Array(text.joined().utf8))
    }
    let result = try Importer.import(files: files)
    let timeline = result.timeline
    #expect(result.report.format == "kafka" && timeline.leaders == ["1 n1", "2 n2"])
    #expect(timeline.messages.filter { $0.messageClass == .yes }.map { timeline.name($0.source) } == ["n2", "n3"])
    #expect(timeline.events(.crash).map { "\(timeline.name($0.node)) \($0.time)" } == ["n1 4.91 s"])
  }
}
