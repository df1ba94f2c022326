import Dialects
import Testing
import Timelines

/// What the author of a dialect is told about it.
struct DialectReportTests {
  @Test func `the report has a line for each part`() throws {
    let dialect = try Samples.dialect(
      """
      dialect: a
      words: {era: {one: ballot, short: b, prose: word}}
      roles: {leader: chief}
      capabilities: {election: false, records: false, accusation: false, decree: {proposes: [Accept, Again]}}
      machine: {states: [{state: "no {era}"}, {role: leader}]}
      figures: [x, y]
      """)
    let roles = Role.known.map { "\($0.word): \($0 == .leader ? "chief" : $0.word)" }.joined(separator: ", ")
    let expected = """
      eras                   ballot, ballots: b2 in pictures, ballot 2 in sentences
      roles                  \(roles)
      log                    appends Accept, Again; heartbeats *heartbeat*; where a run shows it
      decree                 answers *vote*; proposes Accept, Again
      rumors                 where a run shows it
      quorum of election     majority
      quorum of commit       majority
      quorum of transaction  all
      strip                  chief
      machine                no ballot, chief
      figures                x, y

      """
    #expect(dialect.report == expected)
  }

  @Test func `a name of one's own that no message has is a stranger`() throws {
    let dialect = try Samples.dialect("dialect: a\ncapabilities: {decree: {proposes: [Accept, Acept]}}")
    var run = Timeline(nodes: ["A", "B"])
    _ = run.intern("Acept")
    _ = run.recordSend(at: .zero, from: NodeID(0), to: NodeID(1), type: "Accept", class: .append)
    #expect(dialect.strangers(in: run).map { "\($0.name): \($0.use)" } == ["Acept: decree proposes"])
  }

  @Test func `a wrong dialect among several of a header is called by its number`() {
    var header = Header()
    header.dialects = [.named("a"), Header.Dialect.tree(of: #"{"title":"A"}"#)].compactMap { $0 }
    let error = #expect(throws: DialectError.self) { try DialectLibrary.plain.dialects(carriedBy: header, file: "r") }
    #expect(error?.description.hasPrefix("r, dialect 2 of the header:1:1: found no dialect") == true)
  }

  @Test func `of two dialects of one name the first is spoken`() throws {
    let both = try Samples.library("dialect: a\ntitle: First") + Samples.library("dialect: a\ntitle: Second")
    var header = Header()
    header.system = "a 2"
    #expect(both.dialect(of: header).title(of: header) == "First 2")
  }

  @Test func `what is wrong in JSON of several lines is told with its line and column`() {
    let error = #expect(throws: DialectError.self) { try DialectSource(json: "{\n\n \"é\" 1}", file: "h") }
    #expect(error?.description.hasPrefix("h:3:6: ") == true)
  }
}
