import Facts
import Telling
import Testing
import Timelines

/// What the rows of a comparison of many runs are called.
struct CasesReportTests {
  private func run(_ scenario: String, _ settings: Header.Parameter...) -> ComparedSubjects.Run {
    ComparedSubjects.Run(scenario: scenario, summary: "what it is about", settings: settings)
  }

  @Test func `cases are called by what varies`() {
    let ranges = Variation("electionTimeout", ["150ms..160ms", "150ms..300ms"])
    let report = CasesReport(of: ComparedSubjects(runs: [run("raft-failover")], variations: [ranges]))
    #expect(report.labels == ["150–160 ms", "150–300 ms"] && report.parameter == "election timeout")
  }

  @Test func `switches are named with what they switch, and cases of other scenarios by those`() {
    let switched = CasesReport(
      of: ComparedSubjects(runs: [run("raft-pre-vote")], variations: [Variation("preVote", ["off", "on"])]))
    #expect(switched.labels == ["pre-vote off", "pre-vote on"] && switched.parameter == "")
    let loss = Header.Parameter(key: "loss", value: "5%")
    let other = CasesReport(
      of: ComparedSubjects(runs: [run("raft-pre-vote", loss), run("multi-paxos-steady")], variations: []))
    #expect(other.labels == ["raft-pre-vote, 5 % loss", "multi-paxos-steady"])
  }

  @Test func `scenarios are called by their systems where each has another one`() {
    let subjects = ComparedSubjects(runs: [run("first"), run("second")], variations: [])
    #expect(CasesReport(of: subjects, systems: ["Raft", "Zab"]).labels == ["Raft", "Zab"])
    #expect(CasesReport(of: subjects, systems: ["Raft", "Raft"]).labels == ["first", "second"])
  }

  @Test func `labels that are given replace the first ones`() {
    let report = CasesReport(
      of: ComparedSubjects(runs: [run("raft-wan")], variations: [Variation("k", ["1", "2", "3"])]),
      labels: ["one", "two"])
    #expect(report.labels == ["one", "two", "3"] && report.parameter == "")
  }
}
