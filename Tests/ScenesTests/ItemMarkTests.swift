import Testing

@testable import Scenes

/// Recipes in files keep these marks, so what goes into them must stay as it is.
struct ItemMarkTests {
  private let color = Color(0x010203, alpha: 0.5)

  /// FNV-1a of strings with a zero after them, of bytes, and of numbers as hundredths in eight bytes; then the last
  /// step of MurmurHash3, and of that 18 bits.
  private func bits(_ parts: Any...) -> UInt64 {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for part in parts {
      var bytes = part as? [UInt8] ?? []
      if let text = part as? String { bytes = Array(text.utf8) + [0] }
      for number in part as? [Double] ?? [] {
        let hundredths = Int64(number * 100)
        for place in 0..<8 { bytes.append(UInt8(truncatingIfNeeded: hundredths >> (8 * place))) }
      }
      for byte in bytes { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
    }
    for factor: UInt64 in [0xFF51_AFD7_ED55_8CCD, 0xC4CE_B9FE_1A85_EC53] { hash = (hash ^ hash >> 33) &* factor }
    return (hash ^ hash >> 33) & 0x3FFFF
  }

  private func bytes(_ values: UInt8...) -> [UInt8] { values }
  private func numbers(_ values: Double...) -> [Double] { values }

  private func dots(_ count: Int, _ kind: Scenes.Tag.Kind = .mark, y: Double = 0) -> [Item] {
    (0..<count).map { Item(.fill(Path([.move(Point(Double($0), y))]), color), .init(kind)) }
  }

  @Test func `the mark of a shape is made of its tag, every element of its path, and all its looks`() {
    let path = Path([
      .move(Point(1, 2)), .line(Point(3, 4)), .curve(Point(5, 6), Point(7, 8), to: Point(9, 10)),
      .arc(center: Point(11, 12), radius: 13, from: .pi / 2, to: .pi), .close,
    ])
    let place = bits(
      bytes(0), numbers(1, 2), bytes(1), numbers(3, 4), bytes(2), numbers(5, 6, 7, 8, 9, 10), bytes(3),
      numbers(11, 12, 13, 90, 180), bytes(4))
    let shapes: [(Shape, String, [Double])] = [
      (.fill(path, color), "fill", []), (.stroke(path, Stroke(color, width: 2, dash: [3, 4])), "stroke", [2, 3, 4]),
      (.stroke(path, Stroke(color, width: 2, roundCaps: true)), "round", [2]),
      (.hatch(path, Hatch(color, width: 1, gap: 5)), "hatch", [1, 5, 45]),
    ]
    for (shape, form, lengths) in shapes {
      let mark = ItemMark(all: [Item(shape, .init(.arrow, message: 3, node: "A", style: "yes"), hint: "why")])
      #expect(mark.words == bits("arrow", "A", "yes", "why"))
      #expect(mark.place == place)
      #expect(mark.looks == bits("3", form, bytes(1, 2, 3), numbers(0.5), lengths))
      #expect(ItemMark(long: mark.longText) == mark)
    }
  }

  @Test func `the mark of a text is made of its words, its place and its type`() {
    let extent = TextExtent(width: 20, ascent: 9, descent: 3)
    var text = Text([TextRun("t3", color: color)], size: 12, at: Point(1, 2), anchor: .end, angle: 30, extent: extent)
    let (head, rgb, alpha) = ("text end false", bytes(1, 2, 3), numbers(0.5))
    let mark = ItemMark(all: [Item(.text(text), .init(.note))])
    #expect(mark.words == bits("note", "", "", "", "t3"))
    #expect(mark.place == bits(numbers(1, 2, 30, 20)))
    #expect(mark.looks == bits("-1", head, numbers(12, 9, 3, 0), "2 400", rgb, alpha))
    text.halo = Text.Halo(color: color, width: 2)
    let looks = bits("-1", head, numbers(12, 9, 3, 2), "halo", rgb, alpha, "2 400", rgb, alpha)
    #expect(ItemMark(all: [Item(.text(text), .init(.note))]).looks == looks)
    #expect(ItemMark(Item(.text(text), .init(.note))).looks == looks & 0x3FF)
  }

  @Test func `a number too large to count in hundredths is hashed as its bits`() {
    let words: [(Double, UInt64)] = [(8e13, 8_000_000_000_000_000), (9e13, 9e13.bitPattern), (-0.001, 0)]
    for (number, word) in words {
      var (hash, expected) = (FNV1a(), FNV1a())
      hash.update(number)
      expected.update((0..<8).map { (place: Int) in UInt8(truncatingIfNeeded: word >> (8 * place)) })
      #expect(hash.value == expected.value)
    }
  }

  @Test func `items are compared one by one up to four million pairs`() {
    let old = SceneImprint.Group(kind: "mark", count: 250, marks: dots(250).map { ItemMark($0).text }.joined())
    #expect(ItemDifference(from: old, to: dots(16_001)).text == "16001, were 250")
  }

  @Test(arguments: [5, 6, 7])
  func `only kinds beyond the sixth are told by name alone`(count: Int) {
    var scene = Scene(width: 9, height: 9, background: color)
    let old = SceneImprint(of: scene)
    let kinds = Scenes.Tag.Kind.allCases.prefix(count)
    scene.items = kinds.flatMap { dots(1, $0) }
    var expected = kinds.prefix(6).map { "\($0.plural): there were none, now 1 (at 0,0)" }
    if count == 7 { expected.append("and also: \(Scenes.Tag.Kind.label.plural)") }
    #expect(SceneComparison(of: old, title: "", description: "", with: scene).differences == expected)
  }
}
