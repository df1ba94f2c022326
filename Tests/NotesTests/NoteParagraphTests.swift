import Testing

@testable import Notes

/// Where paragraphs and items end, which decides whether an indented line is text or code.
struct NoteParagraphTests {
  /// "§" stands for a number.
  private func note(_ text: String) throws -> Note {
    try Note(reading: Array(text.replacing("§", with: "<!-- worldline: a of b -->7<!-- / -->").utf8), file: "n.md")
  }

  @Test(arguments: ["a", "#tag", "> a", "- a\nlazy", "- a\n", "- a\nlazy\n"])
  func `an indented line goes on with a paragraph or an item`(before: String) throws {
    #expect(try note(before + "\n    x §").numbers.count == 1)
  }

  @Test(arguments: [
    "a\n", "a\n```\n```", "a\n<!-- c -->", "> a\n> ```\n> ```", "> a\n> <!-- c -->", "> a\n>", "- a\n\nb\n",
    "- a\n# b\n", "- a\n> b\n", "- a\n<!-- c -->", "- a\n```\n```", "# a", "a\n##",
  ])
  func `an indented line is code where paragraphs and items have ended`(before: String) throws {
    #expect(try note(before + "\n    x §").numbers.isEmpty)
  }

  @Test(arguments: [
    "> ```\n\n> x §", "> ```\nb\n> x §", "- ```\n- x §", "- ```\n  ```\n  x §", "> <!--\n> -->\n> x §", "<div>§",
    "> <div>§", "> <div>\n> §", "- <div>\n\n  x §",
  ])
  func `a number counts within tags and behind the end of what would hide it`(text: String) throws {
    #expect(try note(text).numbers.count == 1)
  }

  @Test(arguments: ["- ```\n\n  x §", "- <!--\n\n  x §", "- <div>\n\n  ```\n  x §", "<pre>§", "> <pre>§"])
  func `code and comments hide a number, in an item also beyond a blank line`(text: String) throws {
    #expect(try note(text).numbers.isEmpty)
  }

  @Test func `a backslash escapes one character, and a code span ends with as many backticks as it began`() throws {
    let cases: [String: Int] = [
      #"x \*§"#: 1, #"x \\§"#: 1, #"x \§"#: 0, "x `a`§": 1, "x ``§`": 1, "x `§``": 1, "x ``a`§``": 0, "x §§": 2,
      "x <!-- a -->§": 1, "x <!---->§": 1, "x <!-- worldline: picture -->": 0, "x <!-- worldline:caption-->": 0,
    ]
    for (text, count) in cases { #expect(try note(text).numbers.count == count, "\(text)") }
  }

  @Test func `a remark names the line of the number that stands first in it`() throws {
    #expect(try note("§\nb\n\n> §").remarks.map(\.line) == [1, 4])
  }

  @Test func `a head is closed by dashes or dots and does not begin with a blank line`() {
    let cases: [String: Int] = [
      "": 0, "---": 0, "---\n": 0, "---\n---": 2, "--- \na: b\n...\t\nc": 3, "---\na: b": 0, "---\n \t\n---": 0,
      "a\nb\n---": 0, "\u{FEFF}---\r\na: b\r\n---": 3,
    ]
    for (text, first) in cases {
      let bytes = Array(text.utf8)
      #expect(NoteLines(bytes).firstAfterHead(in: bytes) == first, "\(text)")
    }
  }

  @Test func `every line knows how it ends`() {
    let bytes = Array("a\r\nb\rc\n\nd\r".utf8)
    let lines = NoteLines(bytes)
    #expect((0..<lines.count).map { lines[$0] } == [0..<1, 3..<4, 5..<6, 7..<7, 8..<9])
    #expect((0..<lines.count).map { lines.newline(after: $0, in: bytes) } == ["\r\n", "\r", "\n", "\n", "\r"])
  }

  @Test func `a link has two capital digits for each byte that would be misread (RFC 3986, 2.1)`() {
    #expect(Embed.link("a/B-9_é.png") == "a/B-9_é.png")
    #expect(Embed.link("[a]\t(?)\u{A0}\u{7F}") == "%5Ba%5D%09%28%3F%29%C2%A0%7F")
  }
}
