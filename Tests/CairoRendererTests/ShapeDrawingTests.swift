import CairoRenderer
import Scenes
import Testing

/// Black shapes on a white page of 40 by 40 pixels, read back pixel by pixel.
struct ShapeDrawingTests {
  private let black = Color(0)

  private func image(_ shapes: Shape...) throws -> PixelImage {
    var scene = Scene(width: 40, height: 40, background: Color(0xFFFFFF))
    scene.items = shapes.map { Item($0, Tag(.decoration)) }
    return try #require(PixelImage(Renderer(PangoTextMeasurer()).render(scene, as: .png(scale: 1))))
  }

  private func inked(_ image: PixelImage, row: Int) -> [Int] { (0..<40).filter { image.pixel($0, row) != 0xFFFFFF } }

  private func inked(_ image: PixelImage, column: Int) -> [Int] {
    (0..<40).filter { image.pixel(column, $0) != 0xFFFFFF }
  }

  private func box(_ left: Double, _ top: Double, _ right: Double, _ bottom: Double) -> Path {
    .rect(Rect(minX: left, minY: top, maxX: right, maxY: bottom))
  }

  private func text(_ string: String, angle: Double = 0, anchor: Text.Anchor = .start, halo: Double? = nil) throws
    -> Text
  {
    let runs = [TextRun(string, color: black)]
    return Text(
      runs, size: 12, at: Point(20, 20), anchor: anchor, angle: angle,
      halo: halo.map { Text.Halo(color: Color(0xFF0000), width: $0) },
      extent: try PangoTextMeasurer().extent(of: runs, size: 12, tabular: false))
  }

  @Test func `a line ends at its points, or half its width later with round caps`() throws {
    let line = Path.line(Point(10, 20), Point(30, 20))
    let butt = try image(.stroke(line, Stroke(black, width: 6)))
    #expect(inked(butt, row: 20) == Array(10..<30) && inked(butt, column: 20) == Array(17..<23))
    #expect(inked(try image(.stroke(line, Stroke(black, width: 6, roundCaps: true))), row: 20) == Array(7..<33))
  }

  @Test func `the corner of a line is round`() throws {
    let image = try image(.stroke(.polyline([Point(0, 20), Point(20, 20), Point(20, 0)]), Stroke(black, width: 20)))
    // A mitre would reach (30, 30), a bevel only (25, 25).
    #expect(image.pixel(28, 28) == 0xFFFFFF && image.pixel(25, 25) == 0)
  }

  @Test func `dashes begin with ink and belong to their own line, and dashes of no length are none`() throws {
    func line(_ y: Double, _ dash: [Double]) -> Shape {
      .stroke(.line(Point(0, y), Point(12, y)), Stroke(black, width: 2, dash: dash))
    }
    let image = try image(line(5, [3, 2]), line(10, []), line(15, [0, 0]), line(20, [1]))
    #expect(inked(image, row: 5) == [0, 1, 2, 5, 6, 7, 10, 11])
    #expect(inked(image, row: 10) == Array(0..<12) && inked(image, row: 15) == Array(0..<12))
    #expect(inked(image, row: 20) == [0, 2, 4, 6, 8, 10])
  }

  @Test func `a closed path has its last side, and an arc after it is not joined to it`() throws {
    var path = box(4, 4, 12, 12)
    path.elements += [.arc(center: Point(30, 30), radius: 5, from: 0, to: .pi)]
    let image = try image(.stroke(path, Stroke(black, width: 2)))
    #expect(inked(image, row: 8) == [3, 4, 11, 12] && inked(image, row: 20) == [])
    #expect(inked(image, column: 30).contains(35) && !inked(image, column: 30).contains(25))
  }

  @Test func `a curve passes three quarters of the way to its handles`() throws {
    let curve = Path([.move(Point(4, 4)), .curve(Point(4, 36), Point(36, 36), to: Point(36, 4))])
    #expect(inked(try image(.fill(curve, black)), column: 20) == Array(4..<28))
  }

  @Test func `the lines of a hatch lie at multiples of its gap and end with its path`() throws {
    let level = try image(.hatch(box(5, 9, 35, 31), Hatch(black, width: 4, gap: 10, angle: 0)))
    #expect(inked(level, column: 20) == [9, 10, 11, 18, 19, 20, 21, 28, 29, 30])
    #expect(inked(level, row: 20) == Array(5..<35) && inked(level, row: 15) == [] && level.pixel(5, 20) == 0)
    let upright = try image(.hatch(box(11, 5, 29, 35), Hatch(black, width: 4, gap: 10, angle: 90)))
    #expect(inked(upright, row: 20) == [11, 18, 19, 20, 21, 28] && inked(upright, column: 20) == Array(5..<35))
  }

  @Test func `a hatch has its own colour and leaves later shapes uncut`() throws {
    let hatch = Hatch(Color(0x2361D0), width: 6, gap: 10 * 2.0.squareRoot(), angle: 45)
    let image = try image(.hatch(box(0, 0, 30, 30), hatch), .fill(box(34, 34, 38, 38), black))
    #expect([image.pixel(15, 15), image.pixel(25, 5), image.pixel(5, 25)] == [0x2361D0, 0x2361D0, 0x2361D0])
    #expect(image.pixel(20, 10) == 0xFFFFFF && image.pixel(35, 35) == 0)
  }

  @Test func `a colour that is not opaque lets the paper through`() throws {
    let image = try image(
      .fill(box(0, 0, 9, 9), Color(0x00FF00, alpha: 0.2)), .fill(box(10, 0, 19, 9), Color(0, alpha: 0)))
    #expect(image.pixel(4, 4) == 0xCCFFCC && image.pixel(14, 4) == 0xFFFFFF)
  }

  /// Letters without descenders lie right of their start and above their baseline, until they are turned clockwise.
  @Test(arguments: [(0.0, 1, 0), (90, 1, 1), (180, 0, 1), (-90, 0, 0)])
  func `a text turns about its position`(angle: Double, right: Int, below: Int) throws {
    let image = try image(.text(text("HH", angle: angle)))
    let quarters = (0..<40).flatMap { row in inked(image, row: row).map { [$0 / 20, row / 20] } }
    #expect(quarters.count > 30 && Set(quarters) == [[right, below]])
  }

  @Test func `a halo reaches its width beyond the letters, in its own colour`() throws {
    let bare = try #require(image(.text(text("H"))).inkedColumns(background: 0xFFFFFF))
    let image = try image(.text(text("H", halo: 5)))
    let wide = try #require(image.inkedColumns(background: 0xFFFFFF))
    #expect((9...11).contains(wide.count - bare.count) && image.pixel(bare.lowerBound - 2, 16) == 0xFF0000)
  }

  @Test func `a halo fills a space from the baseline to half the size`() throws {
    let image = try image(.text(text("l     l", anchor: .middle, halo: 1)))
    #expect(inked(image, column: 20) == Array(13..<21) && image.pixel(20, 17) == 0xFF0000)
  }

  @Test func `a turned text leaves later shapes where they are`() throws {
    let image = try image(.text(text("H", angle: 30, halo: 1)), .fill(box(1, 1, 4, 4), black))
    #expect(inked(image, row: 2) == [1, 2, 3])
  }
}
