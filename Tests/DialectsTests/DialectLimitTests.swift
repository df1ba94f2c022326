import Dialects
import Testing

/// How long and how many things in a dialect's file may be.
struct DialectLimitTests {
  private func error(_ yaml: String) -> String? {
    do {
      _ = try Samples.dialect(yaml)
      return nil
    } catch {
      return "\(error)"
    }
  }

  /// The text stands in the place of the @.
  static let lengths: [(line: String, most: Int)] = [
    ("title: @", 64), ("answer-ending: @", 32), ("words: {vote: @}", 40), ("words: {vote: {one: @}}", 40),
    ("words: {vote: {many: @}}", 40), ("words: {vote: {one: a, many: @}}", 40), ("words: {era: {short: @}}", 8),
    ("words: {lead: {one: @}}", 40), ("words: {lead: {many: @}}", 40), ("words: {lead: {done: @}}", 40),
    ("roles: {@: {like: member}}", 64), ("roles: {leader: {ribbon: @}}", 24), ("strip: @", 80),
    ("strip: {question: @}", 80), ("strip: {nobody: @}", 20), ("settings: {a: @}", 48), ("milestones: {a: @}", 24),
    ("milestones: {a: {word: @}}", 24), ("reasons: {a: @}", 80), ("messages: {@: a}", 200), ("messages: {a: @}", 40),
    ("messages: {a: {word: @}}", 40), ("messages: {a: {ask: @}}", 22), ("capabilities: {election: {asks: @}}", 200),
    ("capabilities: {transaction: {good-end: @}}", 200), ("quorums: {read: @}", 200), ("faulty: @", 200),
  ]

  @Test(arguments: lengths)
  func `a text has from one letter to as many as its place has room for`(line: String, most: Int) {
    func file(_ count: Int) -> String {
      "dialect: a\n" + line.replacing("@", with: "'\(String(repeating: "x", count: count))'")
    }
    #expect(error(file(0)) != nil)
    #expect(error(file(1)) == nil)
    #expect(error(file(most)) == nil)
    #expect(error(file(most + 1))?.hasPrefix("sample 0.yaml:2:") == true)
  }

  @Test func `a name has at most 64 letters`() {
    #expect(error("dialect: " + String(repeating: "x", count: 64)) == nil)
    #expect(error("dialect: " + String(repeating: "x", count: 65)) != nil)
  }

  @Test func `a machine has at most 30 states`() {
    func file(_ count: Int) -> String {
      "dialect: a\nmachine:\n  states:\n" + (1...count).map { "  - {state: s\($0)}\n" }.joined()
    }
    #expect(error(file(30)) == nil)
    #expect(error(file(31))?.hasPrefix("sample 0.yaml:34:5: found more than 30 states") == true)
  }

  @Test(arguments: [("news", 2), ("ballots", 4), ("transaction", 4), ("candidacies", 2)])
  func `a tale needs the states that it counts`(tale: String, least: Int) {
    func file(_ count: Int) -> String {
      let states = (1...count).map { "  - {state: s\($0), look: trying}\n" }.joined()
      return "dialect: a\nmachine:\n  tells: \(tale)\n  states:\n" + states
    }
    #expect(error(file(least)) == nil)
    #expect(error(file(least - 1))?.hasPrefix("sample 0.yaml:3:10: found tells: \(tale)") == true)
  }

  @Test func `32 brackets may be open at once, however many were closed before`() throws {
    func nested(_ depth: Int) -> String {
      String(repeating: "(", count: depth) + "1" + String(repeating: ")", count: depth)
    }
    #expect(try QuorumExpression(nested(32) + "+" + nested(32)).number(nodes: 3) == 2)
    #expect(throws: QuorumError.self) { try QuorumExpression(nested(33)) }
    #expect(throws: QuorumError.self) { try QuorumExpression("(1)+" + nested(33)) }
  }

  @Test func `a number in a quorum is at most a thousand million`() throws {
    #expect(try QuorumExpression("1000000000").number(nodes: 3) == 1_000_000_000)
    let error = #expect(throws: QuorumError.self) { try QuorumExpression("n+1000000001") }
    #expect(error?.description == "found a number that is too large at letter 3; expected at most 1000000000")
  }
}
