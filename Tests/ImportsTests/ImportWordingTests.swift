import Testing
import Timelines

@testable import Imports

/// What reports and errors say.
@Suite struct ImportWording {
  @Test func `a report counts messages by the ends that were seen`() throws {
    let first = [Pairing.ids[0], Pairing.ask(1_000, 2), Pairing.ask(2_000, 3), Pairing.ask(3_000, 4)]
    let files = [
      log("n1.log", first), log("n2.log", [Pairing.ids[1], Pairing.cast(1_010, 2), Pairing.cast(4_000, 5)]),
    ]
    let report = try Importer.import(files: files, format: "etcd").report
    // Two requests and both votes are not seen to arrive.
    #expect([report.paired, report.unreceived, report.unsent] == [1, 4, 1])
  }

  @Test func `a report begins at zero and tells what is unused, unknown and found`() {
    var report = ImportReport()
    report.format = "mine"
    let counts = """
      lines 0: framed 0, continuation 0, unmatched 0; taken by a rule 0
      messages: both ends 0, only sent 0, only received 0
      """
    #expect(report.description == "format mine\n" + counts)
    report.confidence = 0.5
    report.hits = [.init(rule: "a", count: 0), .init(rule: "b", count: 1)]
    report.unknownIDs = ["x", "y"]
    for _ in 0..<2 { report.find(.warning, "odd") }
    let rest = "\nrules never hit: a\nunknown ids: x, y\nwarning: odd"
    #expect(report.description == "format mine (50 % of the first lines)\n" + counts + rest)
    #expect(report.text(namesUnusedRules: false).contains("\nrules never hit: 1\n"))
    for number in 0..<300 { report.find(.note, "\(number)") }
    #expect(report.findings.count == 200)
  }

  @Test func `a clock in another zone is told with the option that puts it right`() {
    let (ahead, behind) = (Elapsed(microseconds: 3_600_000_000), Elapsed(microseconds: -1_800_000_000))
    let advice = "the others; if that is its time zone, import with --offset"
    #expect(ImportError.otherZone(node: "a", ahead: ahead).description.hasSuffix("ahead of \(advice) a=+60min"))
    #expect(ImportError.otherZone(node: "a", ahead: behind).description.hasSuffix("behind \(advice) a=-30min"))
    #expect(ImportError.otherZone(node: "a", ahead: .zero).description.hasSuffix("import without --offset a"))
  }

  @Test func `a list of messages is refused at the line that names one node too many`() {
    // The logs have two nodes.
    let list = (1...NodeTable.limit).map { #"{"from":"n1","to":"host-\#($0)","type":"x","send":"1"}"# }
    #expect(throws: ImportError.tooManyNodes(file: "messages.jsonl", line: 511, limit: 512)) {
      try MessageLists.run(list)
    }
  }

  @Test func `groups of a pattern are nested up to a limit, however many stand before them`() throws {
    func nested(_ depth: Int) -> String {
      String(repeating: "(a)", count: 9) + String(repeating: "(", count: depth) + "b"
        + String(repeating: ")", count: depth)
    }
    var (shallow, deep) = (PatternParser(nested(100)), PatternParser(nested(101)))
    _ = try shallow.parse()
    let error = #expect(throws: PatternError.self) { try deep.parse() }
    #expect(error?.message == "groups are nested more than 100 deep")
  }
}
