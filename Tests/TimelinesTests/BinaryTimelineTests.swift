import Foundation
import Testing
import Timelines

/// The binary timeline file, `docs/binary-timeline.md`.
@Suite struct BinaryTimelineTests {
  static let fixture = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/version-1.wl")

  /// A vote that arrives and one that is lost, between a cut and its end; then a step down because of the first.
  static let votes: Timeline = {
    var timeline = Timeline(nodes: ["A", "B"])
    let (a, b) = (NodeID(0), NodeID(1))
    let vote = timeline.recordSend(at: .milliseconds(1), from: a, to: b, type: "Vote", class: .yes, term: Term(7))
    timeline.recordReceive(vote, at: .milliseconds(2), provenance: .inferred)
    timeline.recordPartition(Partition(sides: [[a], [b]]), at: .milliseconds(3))
    let lost = timeline.recordSend(at: .milliseconds(4), from: a, to: b, type: "Vote", class: .no)
    timeline.recordDrop(lost, at: .milliseconds(5), cause: .partition)
    timeline.recordHeal(0, at: .milliseconds(6))
    timeline.recordState(.follower, term: Term(7), at: .milliseconds(7), node: b, because: vote)
    return timeline
  }()

  func error(_ bytes: [UInt8]) -> String { TimelineFileErrorTests.error(bytes: bytes) ?? "no error" }

  @Test func `a binary timeline reads back equal and gives the same lines, whatever it holds`() throws {
    for seed in 0..<200 as Range<UInt64> {
      let timeline = RandomTimeline.make(seed, tellsLies: seed >= 20, saysMore: seed >= 40)
      let bytes = timeline.written(as: .binary)
      let back = try Timeline(reading: bytes, named: "seed \(seed)")
      try #require(back == timeline && back.digest == timeline.digest, "seed \(seed)")
      try #require(back.written() == timeline.written() && back.written(as: .binary) == bytes, "seed \(seed)")
    }
  }

  @Test func `what is made of a run by its groups and roles is kept, too`() throws {
    for seed in 0..<20 as Range<UInt64> {
      let timeline = RandomTimeline.make(seed, saysMore: true).withRoles { _ in .leader }.reduced(to: nil)
      #expect(try Timeline(reading: timeline.written(as: .binary)) == timeline, "seed \(seed)")
    }
  }

  @Test func `a run without events, and counted answers, are kept`() throws {
    var timeline = Timeline(nodes: ["A", "B"])
    #expect(try Timeline(reading: timeline.written(as: .binary)) == timeline)
    let quorum = CountedAnswers([NodeID(1)], of: timeline.nodeIDs)
    timeline.recordResponse("ok", number: 1, succeeded: true, quorum: quorum, at: .zero, node: NodeID(0))
    #expect(try Timeline(reading: timeline.written(as: .binary)).countedAnswers(ofEvent: 0) == quorum)
  }

  @Test(arguments: [[], [NodeID(0), NodeID(2)]])
  func `who is counted in a round is kept in both forms`(voters: [NodeID]) throws {
    var timeline = Timeline(nodes: ["A", "B", "C"])
    let quorum = CountedAnswers([NodeID(2)], of: voters)
    timeline.recordRound("commits", counting: "acks", of: quorum, at: .zero, node: NodeID(0))
    for bytes in [timeline.written(), timeline.written(as: .binary)] {
      #expect(try Timeline(reading: bytes).countedAnswers(ofEvent: 0) == quorum)
    }
  }

  @Test func `waits are kept in both forms, and read in the unit of their file`() throws {
    let lines = [
      #"{"worldline":2,"unit":"ms","nodes":["A","B"]}"#, #"{"t":1,"node":"A","event":"send","message":0,"to":"B"}"#,
      #"{"t":9,"node":"B","event":"receive","message":0,"waited":2.5}"#,
      #"{"t":9,"node":"B","event":"receive","message":0}"#,
      #"{"t":9,"node":"B","event":"request","number":1,"waited":4}"#,
    ]
    let timeline = try Timeline(reading: Array(lines.joined(separator: "\n").utf8))
    #expect([0, 1, 2, 3].map(timeline.wait) == [nil, .microseconds(2_500), nil, .milliseconds(4)])
    #expect(try Timeline(reading: timeline.written(as: .binary)) == timeline)
    #expect(try Timeline(reading: timeline.written()) == timeline)
    for wrong in [lines[2].replacing("2.5", with: "-1"), lines[1].replacing("}", with: #","waited":1}"#)] {
      let file = Array((lines.prefix(wrong.contains("send") ? 1 : 2) + [wrong]).joined(separator: "\n").utf8)
      #expect(throws: TimelineFileError.self) { try Timeline(reading: file) }
    }
  }

  @Test func `a file of version 1 stays readable, and is written as it was`() throws {
    let timeline = RandomTimeline.make(3, tellsLies: true, saysMore: true)
    let recorded = (try? Data(contentsOf: Self.fixture)).map { Array($0) } ?? []
    if ProcessInfo.processInfo.environment["RECORD"] != nil {
      try Data(timeline.written(as: .binary)).write(to: Self.fixture)
    }
    #expect(try Timeline(reading: recorded) == timeline)
    #expect(recorded == timeline.written(as: .binary))
  }

  @Test func `events and messages lie where the page says`() {
    let file = Self.votes.written(as: .binary)
    #expect(Array(file[..<16]) == [0x89, 0x57, 0x4C, 0x4E, 13, 10, 26, 10, 1, 0, 0, 0, 0, 0, 0, 0])
    #expect(Int(file[16]) + 256 * Int(file[17]) == file.count && file[24] == 7 && file[32] == 2)
    // The receive: 2,000 µs, node 1, message 0, no label, kind 1, no code, inferred.
    #expect(Array(file[64..<88]) == [0xD0, 7, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 0])
    // Its message: from 0 to 1, type 1, no detail, term 7, a yes, no lie.
    #expect(Array(file[208..<232]) == [0, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 7, 0, 0, 0, 1, 0, 0, 0])
  }

  @Test func `pieces joined are the whole file`() {
    var pieces: [[UInt8]] = []
    Self.votes.write(as: .binary, chunk: 50) { pieces.append($0) }
    #expect(pieces.count > 4 && Array(pieces.joined()) == Self.votes.written(as: .binary))
  }

  // MARK: Accidents

  @Test func `a file that is cut anywhere, or has any bit changed, is refused`() {
    let file = Self.votes.written(as: .binary)
    for length in 3..<file.count { #expect(error(Array(file[..<length])).contains("is it cut short?"), "\(length)") }
    for bit in 0..<file.count * 8 {
      var damaged = file
      damaged[bit / 8] ^= 1 << (bit % 8)
      #expect(error(damaged) != "no error", "bit \(bit)")
    }
    #expect(error(file + file).contains("was something appended?"))
    #expect(error(file.filter { $0 != 0x0D }).contains("was it copied as text?"))
  }

  // MARK: Attacks

  /// Events begin at byte 40 and messages at 208, 24 bytes each.
  @Test(arguments: [
    (8, 2, "byte 8: found version 2, expected 1"),
    (31, 0x80, "byte 24: found 9223372036854775815 events and 2 messages"),
    (32, 8, "byte 24: found 7 events and 8 messages"),
    (65, 0, "byte 64: found event 1, a receive, expected a time from"),
    (191, 1, "byte 184: found event 6, a state, expected a time from"),
    (72, 0, "byte 64: found event 1, a receive, expected a send at the source"),
    (76, 2, "byte 64: found event 1, a receive, expected messages numbered"),
    (84, 0, "byte 64: found event 1, a send, expected messages numbered"),
    (84, 99, "byte 84: found event 1 with unknown numbers"),
    (148, 0, "byte 136: found event 4, a drop, expected a message to arrive or to be dropped"),
    (157, 6, "byte 136: found event 4, a drop, expected a code"),
    (172, 1, "byte 160: found event 5, a heal, expected a first number"),
    (192, 2, "byte 184: found event 6, a state, expected a node"),
    (200, 2, "byte 184: found event 6, a state, expected a label"),
    (204, 8, "found grounds of event 6, a learn"),
    (208, 2, "byte 208: found message 0 with a node or a label that there is not"),
    (229, 9, "byte 228: found message 0 with unknown numbers"),
    (257, 0x5B, "byte 269: found"),
  ])
  func `a wrong number behind a right checksum is refused with its place`(at: Int, byte: UInt8, expected: String) {
    var file = Self.votes.written(as: .binary)
    file[at] = byte
    let error = error(BinaryTimeline.sealed(file))
    #expect(error.hasPrefix("f: byte ") && error.contains(expected), "\(error)")
  }

  /// `WORLDLINE_MUTANTS` tries more.
  @Test func `whatever is accepted of changed files is a timeline that lines can say`() throws {
    let count = ProcessInfo.processInfo.environment["WORLDLINE_MUTANTS"].flatMap { Int($0) } ?? 3_000
    var (random, accepted) = (SplitMix64(1), 0)
    let files = (0..<40).map {
      RandomTimeline.make($0, events: 15, tellsLies: true, saysMore: true).written(as: .binary)
    }
    for attempt in 0..<count {
      var file = random.pick(files)
      for _ in 0...random.below(2) {
        let place = random.below(file.count)
        file[place] = random.pick([0, 1, 0xFF, file[place] &+ 1, file[place] &- 1, UInt8(random.below(32))])
      }
      guard let timeline = try? Timeline(reading: BinaryTimeline.sealed(file)) else { continue }
      accepted += 1
      let lines = timeline.written()
      try #require(try Timeline(reading: lines, named: "attempt \(attempt)").written() == lines)
      _ = (Causality(timeline), timeline.digest)
    }
    #expect(accepted > count / 20 && accepted < count / 2)
  }
}
