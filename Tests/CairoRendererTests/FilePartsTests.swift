import Scenes
import Testing

@testable import CairoRenderer

/// Chunks, palettes and the ends of files.
struct FilePartsTests {
  @Test func `a chunk is its length, type, data and checksum, and a part of one is none`() throws {
    let end = PNGChunks.chunk("IEND", [])
    #expect(end == [0, 0, 0, 0, 0x49, 0x45, 0x4E, 0x44, 0xAE, 0x42, 0x60, 0x82])
    let file = PNGChunks.signature + PNGChunks.internationalText("Key", "a\0b") + end
    let chunks = try #require(PNGChunks.parse(file))
    #expect(chunks.map(PNGChunks.frame) == [8..<30, 30..<42] && PNGChunks.text(of: chunks[0]) == "ab")
    #expect(PNGChunks.isText("Key", chunks[0]) && !PNGChunks.isText("Ke", chunks[0]))
    #expect((0...42).filter { PNGChunks.parse(Array(file.prefix($0))) != nil } == [8, 30, 42])
    #expect(
      [7, 8, 30, 42].map { Recipe.condition(of: Array(file.prefix($0))) } == [.foreign, .truncated, .truncated, .whole])
  }

  @Test
  func `a palette has the colours of areas and lines, however like, and of edges those that are more than 24 away`()
    throws
  {
    func area(_ color: UInt32, rows: Int) -> [UInt32] { Array(repeating: color, count: 4 * rows) }
    let areas = area(1, rows: 12) + area(0, rows: 20)
    let palette = try #require(PNGPalette(of: areas + area(2, rows: 5) + [25, 0x1800, 0x18_0000, 0], width: 4))
    #expect(palette.colors == [0, 1] && [0, 1, 2, 25, 0x1800].map(palette.place) == [0, 1, 1, 1, 0])
    for far: UInt32 in [26, 0x1900, 0x19_0000] {
      #expect(PNGPalette(of: areas + area(far, rows: 1), width: 4)?.colors == [0, 1, far])
    }
    // Of three lines of one pixel, the slanted one alone gives way.
    let lines = (0..<10_000).map { (place: Int) -> UInt32 in
      place / 100 == 50 ? 7 : place % 100 == 50 ? 8 : place / 100 == place % 100 ? 9 : 0
    }
    #expect(PNGPalette(of: lines, width: 100)?.colors.sorted() == [0, 7, 8])
    #expect(PNGPalette(of: [0x123456], width: 1)?.chunk == PNGChunks.chunk("PLTE", [0x12, 0x34, 0x56]))
  }

  @Test func `a palette ends at 256 colours`() {
    let colors = (0..<257).map { (index: UInt32) -> UInt32 in
      index / 64 * 0x20_0000 + index / 8 % 8 * 0x2000 + index % 8 * 0x20
    }
    #expect(PNGPalette(of: colors.dropLast(), width: 1)?.colors.count == 256 && PNGPalette(of: colors, width: 1) == nil)
  }

  @Test func `of too many plain colours those of the shortest lines give way`() {
    func lines(of length: Int) -> [UInt32] {
      (0..<300).flatMap { (index: UInt32) in Array(repeating: index / 20 * 0x100 + index % 20, count: length) }
    }
    #expect(PNGPalette(of: lines(of: 50), width: 1) != nil && PNGPalette(of: lines(of: 80), width: 1) == nil)
  }

  @Test func `a document is known by its beginning and whole by its end`() {
    let padding = String(repeating: " ", count: 2_044)
    let cases: [(String, String?, Recipe.Condition)] = [
      ("%PDF-", "pdf", .truncated), ("%PDF-%%EOF", "pdf", .whole), ("<svg></svg>", "svg", .whole),
      (padding + "<svg", "svg", .truncated), (padding + " <svg", nil, .foreign), ("", nil, .foreign),
    ]
    for (text, ending, condition) in cases {
      #expect(Recipe.ending(of: Array(text.utf8)) == ending && Recipe.condition(of: Array(text.utf8)) == condition)
    }
  }

  @Test func `a word is found from either end of a file`() {
    let file = Array("abab".utf8)
    #expect([0, 1, 2, 3, -1].map { file.range(of: "ab", from: $0) } == [0..<2, 2..<4, 2..<4, nil, nil])
    #expect(file.range(of: "abab") == 0..<4 && file.range(of: "ababa") == nil && file.range(of: "") == nil)
    #expect(["ab", "aba", "abab", "bb", ""].map(file.lastRange) == [2..<4, 0..<3, 0..<4, nil, nil])
  }

  @Test func `a line has spaces for line ends, no other controls, and an end`() {
    #expect(sanitized("a\u{8}\t\r\u{E}\u{1F}~\u{7F}\u{85}\u{9F}\u{A0}\u{2028}\u{FEFF}\u{FFFF}") == "a  ~ \u{A0} ")
    #expect(sanitized("a\u{7F}") == "a" && sanitized("a\u{1F}") == "a")
    for letter in ["a", "ü"] {
      let longest = String(repeating: letter, count: 16_384)
      #expect(sanitized(longest) == longest && sanitized(longest + "b") == longest + "…")
    }
  }

  @Test func `lines are shaped alike when only their colours differ`() {
    func key(
      _ string: String = "a", _ weight: TextRun.Weight = .regular, color: UInt32 = 0, runs: Int = 1, size: Double = 9,
      tabular: Bool = false
    ) -> LineKey {
      let run = TextRun(string, weight: weight, color: Color(color))
      return LineKey(runs: Array(repeating: run, count: runs), size: size, tabular: tabular)
    }
    #expect(key() == key(color: 1) && key().hashValue == key(color: 1).hashValue)
    for other in [key("b"), key("a", .medium), key(runs: 2), key(size: 8), key(tabular: true)] {
      #expect(key() != other)
    }
  }
}
