import Foundation
import Testing

/// What the options about logs do to the timeline, and what is said of wrong ones.
struct ImportOptionTests {
  private static let log = """
    raft2026/11/23 10:00:00 INFO: 69613aab7e17b22b became follower at term 1
    raft2026/11/23 10:00:01 INFO: 69613aab7e17b22b became candidate at term 2
    raft2026/11/23 10:00:02 INFO: 69613aab7e17b22b became leader at term 2

    """

  private func imported(_ options: [String]) throws -> Program.Outcome {
    let folder = try Scratch()
    try folder.write(Self.log, to: "a1.log")
    return try Program.run(["import", "etcd", "a1.log"] + options, in: folder.url)
  }

  @Test func `the timeline has the title that it is given`() throws {
    #expect(try imported(["--title", "Monday morning"]).output.contains(#""title":"Monday morning""#))
  }

  @Test(arguments: [
    ("Z", "10:00"), ("UTC", "10:00"), ("+02:00", "08:00"), ("-0530", "15:30"), ("+00:59", "09:01"), ("-14:00", "00:00"),
  ])
  func `a time without a zone is one of the zone that is named`(zone: String, inGreenwich: String) throws {
    let outcome = try imported(["--timezone=\(zone)"])
    #expect(outcome.output.contains("T\(inGreenwich):00"), "\(outcome)")
  }

  @Test(arguments: ["02:00", "x02:00", "+2", "+02:000", "+ab:cd", "+15:00", "+02:60"])
  func `a zone has a sign, hours up to 14 and minutes`(zone: String) throws {
    let outcome = try imported(["--timezone=\(zone)"])
    #expect(outcome.status == 64)
    #expect(outcome.errors == "error: --timezone \(zone): expected an offset such as +02:00, -05:30 or Z\n")
  }

  @Test(arguments: ["2026-11", "2026-02-30", "2026-13-01", "2026-11-23-1", "today"])
  func `a date is a day of the calendar`(date: String) throws {
    let outcome = try imported(["--date", date])
    #expect(outcome.status == 64)
    #expect(outcome.errors == "error: --date \(date): expected a day such as 2026-11-23\n")
  }

  @Test(arguments: ["a1", "a1=", "a1=soon", "a1=+-1s"])
  func `an offset names a node and a time`(offset: String) throws {
    let outcome = try imported(["--offset", offset])
    #expect(outcome.status == 64)
    #expect(outcome.errors == "error: --offset \(offset): expected a node and a time, such as n3=+1h or n2=-250ms\n")
  }

  @Test(arguments: [
    "--timezone=Z", "--group=-g", "--date=2026-11-23", "--offset=A=1s", "--no-align-clocks", "--no-infer-crashes",
    "--no-infer-pauses", "--no-infer-partitions",
  ])
  func `an option for logs is refused for what is none`(option: String) throws {
    let outcome = try Program.run(["describe", "raft-election", option])
    let name = option.prefix { $0 != "=" }
    #expect(outcome.status == 64)
    #expect(
      outcome.errors == "error: \(name) is for logs, and raft-election is none: give it where they are imported\n")
  }

  @Test func `a log and a timeline are known by what they hold, whatever they are called`() throws {
    let folder = try Scratch()
    try folder.write(Self.log, to: "a1.out")
    let fromLog = try Program.run(["describe", "a1.out"], in: folder.url)
    #expect(fromLog.status == 0, "\(fromLog.errors)")
    for name in ["run.wl", "run.jsonl"] {
      _ = try Program.run(["import", "etcd", "a1.out", "-o", name], in: folder.url)
      for other in [name + ".old", name + ".log"] {
        try FileManager.default.copyItem(at: folder.file(name), to: folder.file(other))
        #expect(try Program.run(["describe", other], in: folder.url).output == fromLog.output, "\(other)")
      }
    }
  }
}
