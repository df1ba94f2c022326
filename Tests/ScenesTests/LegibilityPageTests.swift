import Scenes
import Testing

/// Reports as Markdown, as JSON and as a table.
struct LegibilityPageTests {
  private func offenders(_ count: Int) -> [LegibilityResult.Offender] {
    (0..<count).map { .init(tag: "label m\($0)", place: Point(1.26, 2.34), reason: "bad") }
  }

  private func report(_ results: LegibilityResult...) -> LegibilityReport {
    LegibilityReport(embedWidth: 700, results: results)
  }

  private func lines(_ page: LegibilityPage) -> [String] { page.markdown.split(separator: "\n").map(String.init) }

  @Test func `a page counts verdicts by check and offenders by picture`() {
    var page = LegibilityPage()
    page.add(report(.init(.labelOverlap, [.init("gap", 1.2345), .init("same", 7.777)], .pass)), of: "good")
    page.add(report(.init(.labelOverlap, [.init("gap", 3)], .pass)), of: "fine")
    page.add(report(.init(.labelOverlap, [.init("gap", 9.8765)], .warn, offenders: offenders(2))), of: "odd")
    #expect(lines(page).last?.hasPrefix("| odd |") == true)
    page.add(report(.init(.linesThroughLabels, [], .fail)), of: "bad")
    let lines = lines(page)
    let rest = String(repeating: " – |", count: 26)
    #expect(page.failures == 1)
    #expect(lines[0] == "# Legibility")
    #expect(lines[3] == "failure: 3 of 4.")
    #expect(lines[6] == "| L1 | no text overlaps text | 2 | 1 | 0 | gap 1.23–9.88, same 7.78 |")
    #expect(lines[7] == "| L2 | no foreign line touches text | 0 | 0 | 1 |  |")
    let rows: [String] = ["| good | · | – |", "| fine | · | – |", "| odd | 2 | – |", "| bad | – | **1** |"]
    #expect(Array(lines.suffix(4)) == rows.map { $0 + rest })
  }

  @Test(arguments: [1, 5, 6, 8])
  func `five offenders are named and the others counted`(count: Int) {
    let report = report(.init(.margins, [.init("px", 1.2345)], .fail, offenders: offenders(count)))
    var page = LegibilityPage()
    page.add(report, of: "p")
    let named: [String] = (0..<min(count, 5)).map { "label m\($0) at 1.3,2.3: bad" }
    let rest: [String] = count > 5 ? ["and \(count - 5) more"] : []
    let findings: [String] = named.map { "- p, L9: `\($0)`" } + rest.map { "- p, L9: \($0)" }
    #expect(Array(lines(page).drop { $0 != "## What fails" }.dropFirst()) == findings)
    let below: [String] = named + rest.map { "… \($0)" }
    let head = "L9   fail  everything lies 8 px inside the page  px 1.23\n"
    #expect(report.table() == head + below.map { "             \($0)\n" }.joined())
  }

  @Test func `JSON has rounded numbers, null for the infinite, and escaped strings`() {
    let offender = LegibilityResult.Offender(
      tag: "note", text: "\"a\\ \n\u{1F}", place: Point(1.23456, 6.54321), reason: "bad")
    var report = report(.init(.reproducibility, notApplicable: "needs files"), .init(.labelOverlap, [], .pass))
    report.replace(
      with: .init(.labelOverlap, [.init("a", 0.123456), .init("b", Double.infinity)], .warn, offenders: [offender]))
    report.embedWidth = 700.12345
    let expected = #"""
      {"embedWidth":700.123,"results":[
        {"id":"L1","title":"no text overlaps text","verdict":"warn","measures":{"a":0.1235,"b":null},\#
      "offenders":[{"tag":"note","text":"\"a\\ \u000a\u001f","x":1.23,"y":6.54,"reason":"bad"}]},
        {"id":"L19","title":"two renders are the same bytes","verdict":"notApplicable","reason":"needs files",\#
      "measures":{},"offenders":[]}
      ]}

      """#
    #expect(report.json == expected)
  }
}
