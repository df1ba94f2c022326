import Testing

@testable import Timelines

/// The least and the most that a file may say.
@Suite struct FileLimitTests {
  static let places: [(String, Bool)] = [
    (#"{"file":"a.log","line":1}"#, true), (#"{"file":"a.log","line":0}"#, false),
    (#"{"file":"b.log","line":2147483647}"#, true), (#"{"file":"b.log","line":2147483648}"#, false),
    (#"{"file":"c.log","line":1}"#, false), (#""1:1""#, true), (#""2:1""#, false), (#""-1:1""#, false),
    (#""0:0""#, false), (#""0:1:1""#, false),
  ]

  @Test(arguments: places)
  func `lines of a log count from 1, and its files from 0`(place: String, isRead: Bool) {
    let header = #"{"worldline":2,"nodes":["A"],"source":{"importer":"x","files":["a.log","b.log"]}}"#
    let event = #"{"t":0,"node":"A","event":"crash","at":\#(place)}"#
    let error = TimelineFileErrorTests.error(file: "\(header)\n\(event)\n")
    #expect((error == nil) == isRead, "\(error ?? "no error")")
  }

  static let times: [(String, String, String?)] = [
    ("us", "9007199254740992", nil), ("us", "9007199254740993", "beyond 2^53"),
    ("us", "9007199254740992.5", "fractions of a microsecond"), ("us", "9007199254740993.5", "beyond 2^53"),
    ("ms", "9007199254740.992", nil), ("ms", "9007199254740.993", "beyond 2^53"),
    ("s", "0.000001", nil), ("s", "0.0000001", "fractions of a microsecond"), ("ns", "1", nil),
    ("ms", "-0", nil), ("ms", "-1", "a negative time"),
  ]

  @Test(arguments: times)
  func `times are whole microseconds from 0 to 2 to the 53`(unit: String, time: String, fault: String?) {
    let header = #"{"worldline":2,"unit":"\#(unit)","nodes":["A"]}"#
    let error = TimelineFileErrorTests.error(file: header + "\n" + #"{"t":\#(time),"node":"A","event":"crash"}"# + "\n")
    #expect(fault.map { error?.contains($0) == true } ?? (error == nil), "\(error ?? "no error")")
  }

  @Test(arguments: ["function", "key", "value"])
  func `a binary file gives an event only those parts of a command that its line could have`(part: String) {
    func isRead(_ record: (inout Timeline) -> Void) -> Bool {
      var timeline = Timeline(nodes: ["A"])
      record(&timeline)
      var subject = EventSubject()
      let label = timeline.intern("x")
      switch part {
      case "function": subject.function.value = label
      case "key": subject.key.value = label
      default: subject.value.value = label
      }
      timeline.details.subjects.set(subject, ofEvent: 0)
      return TimelineFileErrorTests.error(bytes: timeline.written(as: .binary)) == nil
    }
    let node = NodeID(0)
    let request = isRead { $0.recordRequest("x=1", number: 1, at: .zero, node: node) }
    let response = isRead { $0.recordResponse("ok", number: 1, succeeded: true, at: .zero, node: node) }
    let note = isRead { $0.recordNote("so", at: .zero, node: node) }
    let learn = isRead { $0.recordLearn($0.intern("item"), at: .zero, node: node) }
    #expect([request, response, note, learn] == [true, part != "function", part == "key", part == "value"])
  }

  static let origins: [(String, Int64?)] = [
    ("1970-01-01T00:00:00Z", 0), ("1970-01-02T01:01:01.5Z", 90_061_500_000), ("1969-12-31T23:59:59Z", -1_000_000),
    ("1970-01-01T00:00:0Z", nil), ("1970-01-01T00:00:00.0", nil), ("1970-00-01T00:00:00Z", nil),
    ("1970-13-01T00:00:00Z", nil), ("1970-01-00T00:00:00Z", nil), ("1970-01-32T00:00:00Z", nil),
  ]

  @Test(arguments: origins)
  func `an origin is a whole date and time in UTC, with or without fractions`(text: String, microseconds: Int64?) {
    var header = Header()
    header.origin = text
    #expect(WallClock(of: header)?.origin == microseconds)
  }
}
