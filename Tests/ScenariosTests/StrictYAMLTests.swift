import StrictYAML
import Testing

/// The YAML that all files are written in: plain data, and errors with their places.
struct StrictYAMLTests {
  private struct Problem: PlacedError {
    let text: String

    static func placed(file: String, line: Int, column: Int, found: String, expected: String) -> Problem {
      Problem(text: "\(line):\(column) \(found)")
    }
  }

  private typealias Map = YAMLMap<Problem>

  private func root(_ yaml: String) throws(Problem) -> Node { try Map.root(of: yaml, file: "f", expected: "a table") }

  private func problem(_ yaml: String) -> String? {
    do {
      _ = try root(yaml)
      return nil
    } catch {
      return error.text
    }
  }

  @Test func `a byte order mark is no part of the text`() throws {
    #expect(try root("\u{FEFF}a: 1\nb: 2").table?.map(\.key.text) == ["a", "b"])
  }

  static let wrong: [(yaml: String, told: String)] = [
    ("", "1:1 an empty file"), ("a: 1\n\n\n  \tb: 2", "4:3 a tab"), ("\ta: 1", "1:1 a tab"),
    ("a: 1\n---\nb: 2", "2:1 a second document"), ("a: 1\nb: 2\na: 3", "3:1 the key \"a\" a second time"),
    ("a: &x 1", "1:4 an anchor"), ("a: &x [1]", "1:4 an anchor"), ("a: &x {b: 1}", "1:4 an anchor"),
    ("a: & b", "1:4 an anchor"), ("a: *x", "1:4 an alias"), ("a: * b", "1:4 an alias"), ("a: !x 1", "1:4 a tag"),
    ("a: !x [1]", "1:4 a tag"), ("a: !x {b: 1}", "1:4 a tag"), ("a: !x!y 1", "1:4 a tag"), ("a: !<x 1", "1:4 a tag"),
    ("a: b: c", "1:5 a colon that begins a value here"), ("a: @b", "1:4 a character that begins no value"),
    ("a: [1, 2\nb: 3", "1:4 a list that is not closed"), ("a: {b: 1\nc: 3", "1:4 a table that is not closed"),
    ("a: 'b\n\n", "1:4 a quote that is not closed"), ("a: 1\nb: 2\n- c", "3:1 something that is no key here"),
    ("- a\n- b\nc: 1", "3:1 something that is no item here"),
  ]

  @Test(arguments: wrong)
  func `what is no plain data is told with its place`(yaml: String, told: String) {
    #expect(problem(yaml) == told)
  }

  @Test func `a tab may stand inside a line`() throws {
    #expect(try root("a: 'b\tc'").table?.first?.value.text == "b\tc")
  }

  @Test(arguments: [("[", "]"), ("{a: ", "}")])
  func `values may lie a hundred deep in each other`(open: String, close: String) {
    func nested(_ depth: Int) -> String {
      String(repeating: open, count: depth) + "x" + String(repeating: close, count: depth)
    }
    #expect(problem(nested(100)) == nil)
    #expect(problem(nested(101)) == "1:\(100 * open.count + 1) values 100 deep in each other")
  }

  @Test func `a value knows its place and whether it is in quotes`() throws {
    let items = try #require(try root("- a\n-  'b'\n- \"c\"\n- [d]\n- {e: f}").list)
    #expect(items.map(\.isQuoted) == [false, true, true, false, false])
    #expect(items.map(\.line) == [1, 2, 3, 4, 5])
    #expect(items.map(\.column) == [3, 4, 3, 3, 3])
  }

  @Test func `errors quote 120 letters of a text at most`() throws {
    let most = String(repeating: "x", count: 120)
    #expect(Map.describe(try root(most)) == "\"\(most)\"")
    #expect(Map.describe(try root(most + "y")) == "\"\(most)…\"")
    #expect(try ["''", "[]", "{}"].map { Map.describe(try root($0)) } == ["nothing", "a list", "a table"])
  }

  @Test func `a flag is true or false, and false where it is missing`() throws {
    let map = try Map(try root("{a: true, b: false, c: yes}"), file: "f", expected: "a table")
    #expect(try ["a", "b", "d"].map { try map.flag($0) } == [true, false, false])
    let error = #expect(throws: Problem.self) { try map.flag("c") }
    #expect(error?.text == "1:24 \"yes\"")
  }
}
