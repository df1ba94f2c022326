import Telling
import Testing

@Suite struct QuotationTests {
  @Test(arguments: [
    ("1e12a748dcd57d83 became leader at term 3", "became leader at term 3"),
    (
      "ef1c739f446952c0 [term 2] starts to transfer leadership to 6b3eac5b3bae4384",
      "starts to transfer leadership to …"
    ),
    ("switched to (2132568356341898223 7593414954952667691) now", "switched to … now"),
    ("entering candidate state; @module: agent.server.raft; node: {}; term: 3", "entering candidate state … term: 3"),
    ("failed to contact; server-id: cbe07630-3c29-eddd-30eb-818b345a3d37", "failed to contact"),
    ("1e12a748dcd57d83", "1e12a748dcd57d83"), ("[never closed", "[never closed"), ("", ""),
  ])
  func `ids and empty fields are left out, unless they are all there is`(line: String, longest: String) {
    #expect(Quotation(line).forms.first == longest)
  }

  @Test func `the last field outlasts the others`() {
    #expect(
      Quotation("lost a peer; a: 1; b: 2").forms == ["lost a peer … a: 1 … b: 2", "lost a peer … b: 2", "lost a peer"])
    #expect(Quotation("request stats; a: 1; b: 2").forms.last == "request stats … b: 2")
  }
}
