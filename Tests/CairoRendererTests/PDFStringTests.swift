import Testing

@testable import CairoRenderer

/// Strings and names as ISO 32000, 7.3.4 and 7.3.5, has them.
struct PDFStringTests {
  @Test(arguments: [
    ("()", ""), (" \t\r\n(a b)", "a b"), ("(a(b(c))d)", "a(b(c))d"), (#"(\(\\\n\r\t)"#, "(\\\n\r\t"),
    (#"(\101\60\7)"#, "A0\u{7}"), (#"(\0601\177)"#, "01\u{7F}"), (#"(\618\61/\8)"#, "181/8"), (#"(\303\274)"#, "ü"),
    ("<41 6a>", "Aj"), ("<414>", "A@"), ("<FEFF00412013>", "A–"), ("<FEFFD83CDF89>", "🎉"), ("<FEFF004100>", "A"),
  ])
  func `a string is read up to its end`(source: String, string: String) {
    var rest = Array((source + "/Next").utf8)[...]
    #expect(PDFString.take(from: &rest) == string)
    #expect(Array(rest) == Array("/Next".utf8))
  }

  @Test(arguments: ["", "a", "(a", "(a(b)", #"(a\"#, "<41", "\u{8}(a)", "\u{E}(a)"])
  func `what does not begin or does not end is no string`(source: String) {
    var rest = Array(source.utf8)[...]
    #expect(PDFString.take(from: &rest) == nil)
  }

  @Test(arguments: ["", " x", "(x)", "<41>"])
  func `a name ends at a space or a string`(after: String) {
    var rest = Array(" /Title\(after)".utf8)[...]
    #expect(PDFString.takeName(from: &rest) == "Title")
    #expect(Array(rest) == Array(after.utf8))
    #expect(PDFString.takeName(from: &rest) == nil)
  }
}
