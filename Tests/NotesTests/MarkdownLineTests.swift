import Testing

@testable import Notes

/// What single lines begin, by CommonMark 0.31.
struct MarkdownLineTests {
  private func line(_ text: String) -> MarkdownLine { MarkdownLine(Array(text.utf8), 0..<text.utf8.count) }

  /// The indentation and the text, as "2:a".
  private func shape(_ line: MarkdownLine?) -> String? {
    line.map { "\($0.indent):" + String(decoding: $0.text, as: UTF8.self) }
  }

  @Test func `a tab reaches to the next multiple of four, and blanks at the end are dropped (2.2)`() {
    let cases: [String: String] = [
      "a": "0:a", "   a": "3:a", "\ta": "4:a", "   \ta": "4:a", "    \ta": "8:a", "\t\t a": "9:a", "a b \t ": "0:a b",
      "": "0:", " \t": "4:",
    ]
    for (text, expected) in cases { #expect(shape(line(text)) == expected, "\(text)") }
  }

  @Test func `the mark of a quote takes one blank with it and may be indented by three (5.1)`() {
    let cases: [(String, String?)] = [
      (">a", "0:a"), ("> a", "0:a"), (">  a", "1:a"), ("   > a", "0:a"), (">", "0:"), ("> > a", "0:> a"),
      ("    > a", nil), ("a > b", nil), ("", nil),
    ]
    for (text, expected) in cases { #expect(shape(line(text).quoted) == expected, "\(text)") }
  }

  @Test func `the text of an item begins behind its mark and up to four blanks (5.2)`() {
    let cases: [(String, Int?)] = [
      ("- a", 2), ("* a", 2), ("+ a", 2), ("0. a", 3), ("19) a", 4), ("   - a", 5), ("-    a", 5), ("-     a", 2),
      ("-", 2), ("1.", 3), ("-\ta", 4), (" 1.\ta", 4), ("123456789. a", 11), ("1234567890. a", nil), ("    - a", nil),
      ("-a", nil), ("1.a", nil), ("1", nil), ("1: a", nil), ("a. b", nil), ("= a", nil), ("", nil),
    ]
    for (text, expected) in cases { #expect(line(text).itemColumn == expected, "\(text)") }
  }

  @Test func `fences, quotes, items, blocks of HTML and headings interrupt a paragraph`() {
    for text in ["```", "~~~", "> a", "- a", "1. a", "<div>", "<!-- a -->", "# a"] {
      #expect(line(text).beginsSomething, "\(text)")
      #expect(line("   " + text).beginsSomething, "\(text)")
      #expect(!line("    " + text).beginsSomething, "\(text)")
    }
    for text in ["a", "``", "<b>", "a # b"] { #expect(!line(text).beginsSomething, "\(text)") }
  }

  @Test func `marks of containers are taken off until text or indented code begins`() {
    let cases: [String: String] = [
      "> - 1. a": "1:a", "- > a": "0:a", "   - a": "1:a", "    - a": "4:- a", "    > a": "4:> a", "> -": "0:",
    ]
    for (text, expected) in cases { #expect(shape(line(text).withoutMarks) == expected, "\(text)") }
    #expect(shape(line("     a").dropping(columns: 2)) == "3:a")
    #expect(shape(line("  - a").dropping(columns: 2)) == "0:- a")
    #expect(shape(line(" a").dropping(columns: 2)) == "1:a")
  }

  @Test func `a fence has three marks or more and is closed by as many (4.5)`() {
    let fence = Fence(mark: 0x60, length: 4, isWorldline: true)
    for text in ["````worldline", "   ```` \tworldline\tx", "````worldline,x", "````worldline x"] {
      #expect(line(text).fence == fence, "\(text)")
    }
    #expect(line("~~~ a`b").fence == Fence(mark: 0x7E, length: 3, isWorldline: false))
    for text in ["``", "~~", "    ```", "``` a`b", "---"] { #expect(line(text).fence == nil, "\(text)") }
    for text in ["````", "`````", "   ```` "] { #expect(line(text).closes(fence), "\(text)") }
    for text in ["```", "~~~~", "    ````", "```` a"] { #expect(!line(text).closes(fence), "\(text)") }
  }

  @Test func `how a block of HTML begins says how it ends (4.6)`() {
    let verbatim = HTMLBlock.until(["</pre>", "</script>", "</style>", "</textarea>"])
    let cases: [(String, HTMLBlock?)] = [
      ("<!-- a", .until(["-->"])), ("<?php", .until(["?>"])), ("<![CDATA[", .until(["]]>"])),
      ("<!DOCTYPE", .until([">"])), ("<PRE>", verbatim), ("<textarea a", verbatim), ("<div>a", .untilBlank),
      ("</div>a", .untilBlank), ("<H1>a", .untilBlank), ("   <div>", .untilBlank), ("    <div>", nil),
      ("a <div>", nil), ("<b>a</b>", nil), ("<b", nil), ("<>", nil), ("<!-- worldline: a -->", nil),
    ]
    for (text, expected) in cases {
      #expect(line(text).html(afterParagraph: false) == expected, "\(text)")
      #expect(line(text).html(afterParagraph: true) == expected, "\(text)")
    }
    for text in ["<b>", "</b>", "</pre>"] {
      #expect(line(text).html(afterParagraph: false) == .untilBlank, "\(text)")
      #expect(line(text).html(afterParagraph: true) == nil, "\(text)")
    }
    #expect(verbatim.ends(in: line("a </Style> b")))
    #expect(!verbatim.ends(in: line("")))
  }
}
