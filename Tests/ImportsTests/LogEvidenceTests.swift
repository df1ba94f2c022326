import Imports
import Testing
import Timelines

/// Which lines count as evidence for what, in logs of a small system of our own.
@Suite struct LogEvidence {
  private static let mapping = #"""
    name: mine
    framings: [{name: text, regex: '^(?<time>\S+) (?<node>\w+) (?<message>.*)$'}]
    rules:
      - {name: work, match: '^works', emit: {note: {text: works}}}
      - {name: start, text: starts, emit: start}
      - {name: stop, text: stops, emit: stop}
      - {name: stand, match: '^stands', emit: {role: {role: candidate}}}
      - name: view
        match: '^(?<change>lost|elected) (?<who>\w+)'
        emit: {leader: {change: '{change}', leader: '{who}'}}
      - {name: link, match: '^(?<state>up|down) (?<who>\w+)', emit: {link: {state: '{state}', peer: '{who}'}}}
      - {name: ask, match: '^asks (?<who>\w+)', emit: {send: {type: vote, to: '{who}'}}}
      - {name: hear, match: '^hears (?<who>\w+)', emit: {receive: {type: vote, from: '{who}', merge: next}}}
      - name: obey
        match: '^obeys (?<who>\w+)'
        emit: [{receive: {type: vote, from: '{who}'}}, {decide: {value: x, because: true}}]
    """#

  /// Every line begins with its second; a, b and c are at work at second 0.
  private func run(_ lines: [(Int, String)], more: String = "", group: String? = nil) throws -> ImportResult {
    let all = ([(0, "a works"), (0, "b works"), (0, "c works")] + lines).map {
      "2026-11-23T03:00:\(10 + $0.0).000Z \($0.1)"
    }
    var options = ImportOptions()
    options.group = group
    return try Importer.import(
      files: [log("all.log", all)], mappingFile: log("mine.yaml", [Self.mapping, more]), options: options)
  }

  /// Between which seconds the events of a kind happened.
  private func bounds(of kind: EventKind, _ lines: [(Int, String)]) throws -> [[Int64]] {
    let timeline = try run(lines).timeline
    return timeline.events.indices.filter { timeline.events[$0].kind == kind }.map { index in
      let bounds = timeline.bounds(ofEvent: index)
      return [bounds?.lowerBound, bounds?.upperBound].compactMap { $0 }.map { $0.microseconds / 1_000_000 }
    }
  }

  @Test(arguments: [("lost a", 4), ("lost c", 9), ("elected a", 9), ("works", 9)] as [(String, Int64)])
  func `a candidacy bounds the crash of a node only if it was missed as the leader`(line: String, end: Int64) throws {
    let lines = [(1, "a works"), (4, "c stands"), (5, "b " + line), (9, "a starts"), (9, "b works"), (9, "c works")]
    #expect(try bounds(of: .crash, lines) == [[1, end]])
  }

  @Test(arguments: [("hears a", true), ("elected a", true), ("up a", true), ("lost a", false), ("down a", false)])
  func `a node that has stopped is back when another hears, follows or reaches it`(line: String, isBack: Bool) throws {
    let lines = [(0, "b starts"), (1, "a stops"), (5, "b " + line), (6, "b works"), (6, "c works")]
    #expect(try bounds(of: .restart, lines) == (isBack ? [[1, 5]] : []))
  }

  @Test func `a partition began after the last contact across it, whatever happened on one side`() throws {
    let lines = [
      (1, "a up c"), (2, "a up b"), (3, "a down c"), (3, "b down c"), (4, "c down a"), (4, "c down b"),
      (9, "a up c"), (9, "b up c"), (10, "a works"), (10, "b works"), (10, "c works"),
    ]
    #expect(try bounds(of: .partition, lines) == [[1, 3]])
    #expect(try bounds(of: .heal, lines) == [[3, 9]])
  }

  @Test func `what follows from the second line about a receipt follows from its message`() throws {
    let timeline = try run([(1, "a asks b"), (2, "b hears a"), (3, "b obeys a")]).timeline
    let causes = timeline.events.indices.compactMap { timeline.because(ofEvent: $0) }
    #expect(causes.count == 1)
    #expect(causes == timeline.events(.receive).map(\.message))
  }

  @Test func `of several groups the one with most changes of role is told, unless another is asked for`() throws {
    let lines = [(1, "a works in 7"), (2, "a works in 7"), (3, "a stands in 12"), (4, "a idles in 10")]
    let pattern = #"group: 'in (?<group>\d+)'"#
    let note = "the logs tell of 3 groups, of which 12 was read; --group takes another: 12, 7, 10"
    #expect(try run(lines, more: pattern).report.findings.map(\.text).contains(note))
    #expect(try run(lines, more: pattern, group: "7").timeline.header.remarks.contains("group 7, one of 3"))
    let error = ImportError.badLine(
      file: "all.log", line: 1, found: "no group 8 in these logs", expected: "one of 12, 7, 10")
    #expect(throws: error) { try run(lines, more: pattern, group: "8") }
  }

  @Test func `a receipt that is merged to the time of its send takes along what its host tells next`() throws {
    func host(_ node: String, _ events: String...) -> ImportFile {
      log(node + ".jsonl", [#"{"worldline":2,"nodes":["\#(node)"],"origin":"2026-11-23T04:41:44Z"}"#] + events)
    }
    let merged = try TimelineMerger.merge([
      host("a", #"{"t":5000,"node":"a","event":"send","message":"m","to":"b"}"#),
      host(
        "b", #"{"t":4000,"node":"b","event":"receive","message":"m"}"#, #"{"t":4500,"node":"b","event":"crash"}"#,
        #"{"t":6000,"node":"b","event":"restart"}"#),
    ])
    #expect(merged.events.map(\.kind) == [.send, .receive, .crash, .restart])
    #expect(merged.events.map(\.time.microseconds) == [5_000, 5_000, 5_000, 6_000])
  }
}
