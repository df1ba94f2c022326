import Dialects
import Testing

struct QuorumTests {
  private func size(
    _ text: String, nodes: Int, faulty: Int? = nil, _ settings: [(key: String, value: String)] = []
  ) throws -> Int {
    try QuorumExpression(text).size(nodes: nodes, faulty: faulty, settings: settings)
  }

  @Test(arguments: [
    ("majority", 5, 3), ("majority", 4, 3), ("majority", 1, 1), ("all", 7, 7), ("n", 4, 4), ("2f + 1", 7, 5),
    ("n - f", 7, 5), ("(n + f) / 2 + 1", 4, 3), ("max(R, W)", 5, 4), ("min(R,W)", 5, 2), ("R", 5, 2),
    ("2(f+1)-1", 7, 5),
    ("n / 2 * 2", 5, 4), ("n - 1 - 1", 5, 3), ("W", 5, 4),
  ])
  func `an expression is counted in whole numbers, from left to right`(text: String, nodes: Int, expected: Int) throws {
    let faulty = (nodes - 1) / 3
    #expect(try size(text, nodes: nodes, faulty: faulty, [("R", "2"), ("W", "4")]) == expected, "\(text)")
  }

  @Test func `f is a setting where the dialect does not say how many may be faulty`() throws {
    #expect(try size("2f + 1", nodes: 7, [("f", "2")]) == 5)
    #expect(throws: QuorumError.unknownName("f", known: ["n", "majority", "all", "loss"])) {
      try size("2f + 1", nodes: 7, [("loss", "1%")])
    }
  }

  @Test func `the setting that was given last is in force`() throws {
    #expect(try size("R", nodes: 5, [("R", "1"), ("R", "3")]) == 3)
  }

  @Test(arguments: [("", 4), ("half", 3), ("votesTwice,half", 3), ("halfway", 4)])
  func `a choice asks whether a setting lists a word`(flaws: String, expected: Int) throws {
    #expect(try size("if(flaws=half, n / 2, majority)", nodes: 6, [("flaws", flaws)]) == expected)
  }

  @Test func `a choice does without its setting, and counts only the number that it takes`() throws {
    #expect(try size("1 + if(flaws=half, R, 2)", nodes: 6) == 3)
  }

  @Test func `a setting that is 0, or that the run lacks, may stand for the usual number`() throws {
    let expression = "if(faulty=0, (n - 1) / 3, faulty)"
    #expect(try size(expression, nodes: 7) == 2)
    #expect(try size(expression, nodes: 7, [("faulty", "0")]) == 2)
    #expect(try size(expression, nodes: 7, [("faulty", "1")]) == 1)
  }

  @Test(arguments: ["if(flaws, 1, 2)", "if(flaws=, 1, 2)", "if(flaws=half, 1)", "if(flaws=half, 1, 2", "n = 3"])
  func `a choice with a part missing is refused`(text: String) {
    #expect(throws: QuorumError.self) { try QuorumExpression(text) }
  }

  @Test func `what no group can be is refused`() {
    #expect(throws: QuorumError.outOfRange(0, nodes: 3)) { try size("n - 3", nodes: 3) }
    #expect(throws: QuorumError.outOfRange(4, nodes: 3)) { try size("n + 1", nodes: 3) }
    #expect(throws: QuorumError.divisionByZero) { try size("n / (n - n)", nodes: 3) }
    #expect(throws: QuorumError.overflow) {
      try size("1000000000 * 1000000000 * 1000000000", nodes: 3)
    }
    #expect(throws: QuorumError.notANumber(name: "R", value: "two")) { try size("R", nodes: 3, [("R", "two")]) }
  }

  @Test func `a dialect that is silent wants a majority`() throws {
    #expect(try Dialect.plain.quorum(.read, nodes: 5) == 3)
    #expect(try Dialect.plain.quorum(.transaction, nodes: 5) == 5)
  }

  @Test func `a quorum asks how many may be faulty`() throws {
    let dialect = try Samples.dialect(Samples.ring)
    #expect(try dialect.quorum(.election, nodes: 7) == 5)
    #expect(try dialect.quorum(.commit, nodes: 7, settings: [("R", "6")]) == 6)
  }

  @Test func `brackets may not be nested without end`() {
    #expect(throws: QuorumError.self) { try QuorumExpression(String(repeating: "(", count: 10_000)) }
  }
}
