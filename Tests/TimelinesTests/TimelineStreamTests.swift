import Testing
import Timelines

/// A file that is read in pieces. The tests of errors hold each of their files against it, too.
@Suite struct TimelineStreamTests {
  /// Nil when the stream needs the whole file.
  static func read(_ bytes: [UInt8], inPiecesOf size: Int) throws(TimelineFileError) -> Timeline? {
    var stream = TimelineStream(named: "f", size: bytes.count)
    for start in stride(from: 0, to: bytes.count, by: size) { try stream.add(Array(bytes[start...].prefix(size))) }
    return try stream.finish()
  }

  @Test(arguments: [1, 7, 100, 4_096])
  func `pieces may end anywhere`(size: Int) throws {
    for seed in 0..<8 as Range<UInt64> {
      let timeline = RandomTimeline.make(seed, tellsLies: true, saysMore: true)
      let file = [0xEF, 0xBB, 0xBF, 0x0A, 0x0D, 0x0A] + timeline.written().dropLast(Int(seed % 2))
      #expect(try Self.read(file, inPiecesOf: size) == timeline, "seed \(seed)")
    }
  }

  @Test func `a long file is read whatever its length was said to be`() throws {
    let timeline = LargeTimelineTests().timeline(nodes: 5)
    let file = timeline.written()
    for size in [0, file.count, 20 * file.count] {
      var stream = TimelineStream(named: "f", size: size)
      try stream.add(Array(file[..<200_000]))
      try stream.add(Array(file[200_000...]))
      #expect(try stream.finish() == timeline)
    }
  }

  @Test func `lines out of order need the whole file`() throws {
    let lines = [
      #"{"worldline":2,"nodes":["A"]}"#, #"{"t":2,"node":"A","event":"crash"}"#, #"{"t":1,"node":"A","event":"pause"}"#,
      #"{"t":3,"node":"A","event":"restart"}"#,
    ]
    #expect(try Self.read(Array(lines.joined(separator: "\n").utf8), inPiecesOf: 10) == nil)
  }
}
