import Scenes
import Testing

@testable import CairoRenderer

/// What becomes of cairo's SVG, and what is put round it.
struct SVGPartsTests {
  private func body(_ inside: String) throws -> String {
    String(decoding: try SVGBody(Array("<?xml?><svg a=\"1\">\(inside)</svg>\n".utf8)).prefixed(by: "p-"), as: UTF8.self)
  }

  private func area(_ shape: Shape, hint: String = "a<b") throws -> String {
    var scene = Scene(width: 9, height: 9, background: Color(0))
    scene.items = [Item(shape, Tag(.panel), hint: hint)]
    let file = SVGDocument(scene: scene, body: try SVGBody(Array("<svg></svg>".utf8))).bytes
    return String(decoding: file, as: UTF8.self).split(separator: "\n").dropFirst(2).dropLast(2).joined()
  }

  @Test(arguments: [
    ("7", "7"), ("1.250", "1.250"), ("1.2344", "1.234"), ("1.2345", "1.235"), ("1.23449", "1.234"), ("9.9996", "10"),
    ("9.0004", "9"), ("0.0005", "0.001"), ("-120.5000", "-120.5"), ("908.0703", "908.07"),
    ("12345678901.00001", "12345678901"), ("123456789012.00001", "123456789012.00001"),
  ])
  func `numbers are rounded to thousandths`(number: String, rounded: String) throws {
    #expect(try body("M \(number) Z") == "M \(rounded) Z")
  }

  @Test func `a matrix keeps its digits`() throws {
    #expect(try body(#"<g transform="m(0.123456)" x="0.123456">"#) == #"<g transform="m(0.123456)" x="0.123">"#)
  }

  @Test func `ids are numbered as they are defined, and symbols become groups`() throws {
    let found = try body(##"<u href="#b"/><symbol overflow="visible" id="a7"></symbol><c id="b" d="url(#a7)"/>"##)
    #expect(found == ##"<u href="#p-1"/><g id="p-0"></g><c id="p-1" d="url(#p-0)"/>"##)
  }

  @Test func `a file without a root, or with a reference to nothing, is malformed`() {
    #expect(throws: RenderError.malformed(format: "SVG", reason: "nothing has the id x")) { try body("url(#x)") }
    #expect(throws: RenderError.malformed(format: "SVG", reason: "no root element among 10 bytes")) {
      try SVGBody(Array("<svg</svg>".utf8))
    }
  }

  @Test func `the pointer meets a straight line within 3 pixels, and other shapes in their box`() throws {
    let (stroke, title) = (Stroke(Color(0), width: 2), "<title>a&lt;b</title>")
    #expect(
      try area(.stroke(.line(Point(1, 2.5), Point(3.126, 4)), stroke))
        == #"<polyline points="1,2.5 3.13,4" stroke-width="8" pointer-events="stroke">\#(title)</polyline>"#)
    let box = Path.rect(Rect(minX: 3, minY: 4, maxX: 8, maxY: 6))
    #expect(
      try area(.stroke(box, stroke)) == #"<rect x="2" y="3" width="7" height="4" pointer-events="all">\#(title)</rect>"#
    )
    #expect(
      try area(.fill(box, Color(0))) == #"<rect x="3" y="4" width="5" height="2" pointer-events="all">\#(title)</rect>"#
    )
    #expect(try area(.fill(box, Color(0)), hint: "") == "")
  }

  @Test func `the seal of an SVG is the first 24 bits of its hash`() {
    // FNV-1a's published values: cbf29ce484222325, af63dc4c8601ec8c and 85944171f73967e8.
    for (text, prefix) in [("", "wlcbf29c-"), ("a", "wlaf63dc-"), ("foobar", "wl859441-")] {
      #expect(SVGSeal.prefix(of: Array(text.utf8)) == Array(prefix.utf8))
    }
    #expect(PNGSeal.digest(of: Array("foobar".utf8)) == "85944171f73967e8")
  }

  @Test func `markup is escaped and what XML forbids is dropped`() {
    #expect(XML.escaped("<&> \t\n\u{1F}~\u{7F}\u{9F}\u{A0}\u{FFFE}\u{1FFFF}") == "&lt;&amp;&gt; \t\n~\u{A0}")
    #expect(XML.unescaped("a&lt;&gt;&quot;&apos;&amp;lt; &x") == "a<>\"'&lt; &x")
  }
}
