import Dialects
import Testing
import Timelines

@testable import Facts
@testable import Telling

/// Where numbers, lists and names change their form.
struct WordingBoundsTests {
  private func nodes(_ range: Range<Int>) -> [NodeID] { range.map { NodeID($0) } }

  private func letters(_ letter: String, _ count: Int) -> String { String(repeating: letter, count: count) }

  @Test func `numbers are spelled below 100, and grouped by thousands`() {
    #expect(
      [12, 13, 19, 20, 21, 90, 99, 100].map(Wording.spelled) == [
        "twelve", "thirteen", "nineteen", "twenty", "twenty-one", "ninety", "ninety-nine", "100",
      ])
    #expect([0, -1, 999, 1_000, -123_456].map(Wording.digits) == ["0", "−1", "999", "1,000", "−123,456"])
    #expect([1, 2, 3].map { Wording.all($0, "node") } == ["the only node", "both nodes", "all three nodes"])
  }

  @Test func `a share of some is never rounded to none or all`() {
    let cases: [(part: Int, whole: Int, told: String)] = [
      (1, 0, "0 %"), (0, 5, "0 %"), (1, 1, "100 %"), (1, 2_001, "under 0.1 %"), (1, 2_000, "0.1 %"),
      (20, 1_000, "2 %"), (99, 1_000, "9.9 %"), (101, 1_000, "10 %"), (104, 1_000, "10 %"), (105, 1_000, "11 %"),
      (994, 1_000, "99 %"), (995, 1_000, "99.5 %"), (999, 1_000, "99.9 %"), (1_999, 2_000, "over 99.9 %"),
    ]
    for (part, whole, told) in cases { #expect(Wording.percent(part, of: whole) == told) }
  }

  @Test func `a ratio has two decimals, and a half is rounded up`() {
    let cases: [(part: Int, whole: Int, told: String)] = [
      (1, 0, "0.00"), (3, 1, "3.00"), (1, 200, "0.01"), (1, 201, "0.00"), (109, 100, "1.09"), (11, 10, "1.10"),
    ]
    for (part, whole, told) in cases { #expect(Wording.decimal(part, by: whole) == told) }
  }

  @Test func `a span is told in seconds within a percent of them, up to two minutes`() {
    let even: [(Int64, String)] = [(1_000, "one second"), (1_010, "one second"), (1_981, "two seconds")]
    for (length, told) in even + [(120_000, "120 seconds")] { #expect(Wording.span(.milliseconds(length)) == told) }
    for length in [0, 990, 1_011, 121_000] as [Int64] {
      #expect(Wording.span(.milliseconds(length)) == Elapsed.milliseconds(length).description)
    }
  }

  @Test func `up to three nodes are named, in up to 40 letters`() {
    let words = Wording(["A", "B", "C", "D"], .plain)
    #expect((0...4).map { words.list(nodes(0..<$0)) } == ["no node", "A", "A and B", "A, B and C", "four nodes"])
    #expect(words.list(nodes(0..<3), "or") == "A, B or C")
    #expect(words.opening(nodes(0..<4)) == "Four nodes")
    #expect(Wording([letters("a", 17), letters("b", 18)], .plain).list(nodes(0..<2)).count == 40)
    #expect(Wording([letters("a", 18), letters("b", 18)], .plain).list(nodes(0..<2)) == "two nodes")
  }

  @Test func `names that are numbers get a noun`() {
    let words = Wording(["20", "30", "I", "x"], .plain)
    #expect(words.names(nodes(0..<1)) == "node 20")
    #expect(words.opening(nodes(0..<3)) == "Nodes 20, 30 and I")
    #expect(words.names(nodes(2..<4)) == "node I and x")
    #expect(words.opened("node 20 leads. nodes 30 and I follow.") == "Node 20 leads. Nodes 30 and I follow.")
    #expect(words.opened("node 20 leads.", continuing: true) == "node 20 leads.")
  }

  @Test func `a side of a cut is written out up to five nodes`() {
    let words = Wording(["A", "B", "C", "D", "E", "F", "G"], .plain)
    #expect(words.sides([nodes(0..<2), nodes(2..<7)]) == "{A, B} | {C, D, E, F, G}")
    #expect(words.sides([nodes(0..<1), nodes(1..<7)]) == "{A} | {the other six}")
    #expect(words.sides([nodes(0..<6), nodes(6..<7)]) == "{six nodes} | {G}")
    #expect(words.sides((0..<3).map { [NodeID($0)] }) == "{A} | {B} | {C}")
    #expect(words.sides((0..<4).map { [NodeID($0)] }) == "into four sides")
  }

  @Test func `more than three terms are told by their ends`() {
    let words = Wording(RunFacts(of: Stories.splitVote(), in: library))
    let cases: [[Int]] = [[2, 3, 4], [2, 3, 4, 5], [2, 3, 4, 6]]
    #expect(cases.map { words.terms($0.map { Term($0) }) } == ["t2, t3 and t4", "t2 to t5", "between t2 and t6"])
  }

  @Test func `prose is clipped to whole sentences, and keeps its point`() {
    #expect(say("", "One", ". Two.").clipped(to: 1).marked == "**One**.")
    let prose = say("One. ", "Two", ". Three.")
    #expect(
      [1, 15, 16].map { prose.clipped(to: $0).marked } == [
        "One. **Two**.", "One. **Two**.", "One. **Two**. Three.",
      ])
  }

  @Test func `long names lose the whole words that they share, if that is more than three letters`() {
    let short = ShortNames(["etcd-west-1a-0", "etcd-west-1b-0"])
    #expect(short?.names == ["1a", "1b"])
    #expect(short?.shared == SharedName(prefix: "etcd-west-", suffix: "-0"))
    #expect(ShortNames(["abc-defghij", "abc-x"])?.names == ["defghij", "x"])
    #expect(ShortNames(["abc-defghi", "abc-x"]) == nil)
    #expect(ShortNames(["ab-cdefghij", "ab-x"]) == nil)
    #expect(ShortNames(["abc-defghij", "abc-"]) == nil)
  }

  @Test func `names are cut at the end that does not tell them apart`() {
    #expect(NameCut.keepsEnd(["abcdefgh1", "abcdefgh2"]))
    #expect(!NameCut.keepsEnd(["abcdefg1", "abcdefg2"]))
    #expect(NameCut.fitting(["abcdefgh", "zyxwvutsr"], to: 8) == ["abcdefgh", "zyxwvut…"])
    #expect(NameCut.fitting(["abcdefgh1", "abcdefgh2"], to: 8) == ["…cdefgh1", "…cdefgh2"])
    #expect(NameCut.fitting(["abcde-ghij", "abcd-fghij"], to: 8) == ["abcde…", "abcd-fg…"])
    #expect(NameCut.fitting(["abcdefg1abcdefg", "abcdefg2abcdefg"], to: 8) == ["…1…", "…2…"])
    #expect(NameCut.fitting(["abcdefgXabcdefg", "abcdefgYabcdefg"], to: 8) == ["abcd… #1", "abcd… #2"])
  }
}
