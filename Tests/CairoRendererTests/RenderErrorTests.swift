import Scenes
import Testing

@testable import CairoRenderer

/// What cannot be drawn, and what is said about it.
struct RenderErrorTests {
  let renderer: Renderer

  init() throws { renderer = Renderer(try PangoTextMeasurer()) }

  private static func page(_ width: Double = 20, _ height: Double = 20, _ shapes: [Shape] = []) -> Scene {
    var scene = Scene(width: width, height: height, background: Color(0x123456))
    scene.items = shapes.map { Item($0, Tag(.panel)) }
    return scene
  }

  /// The coordinate that is complained of.
  static func beyond(_ reach: Double, _ shape: Shape) -> Double? {
    do { try requireDrawable(page(20, 20, [shape]), reach: reach) } catch {
      if case .tooFarOff(_, let coordinate) = error { return coordinate }
    }
    return nil
  }

  @Test(arguments: [(0.0, 9.0), (9, 0), (-1, 9), (9, -1), (.infinity, 9), (9, .infinity)])
  func `a page needs a finite area`(width: Double, height: Double) {
    let (scene, error) = (Self.page(width, height), RenderError.emptyPage(width: width, height: height))
    #expect(throws: error) { try renderer.marginInk(scene) }
    #expect(throws: error) { try renderer.render(scene, as: .svg) }
  }

  @Test(arguments: [(0.5, 0.5, 1), (1, 3, 3), (3, 1, 3), (12.9, 12.9, 144), (20, 30, 456), (16_000, 1, 16_000)])
  func `the margin of a black page is all its whole pixels but the inner ones`(
    width: Double, height: Double, count: Int
  ) throws {
    let black = Shape.fill(.rect(Rect(minX: 0, minY: 0, maxX: 16_000, maxY: 40)), Color(0))
    #expect(try renderer.marginInk(Self.page(width, height, [black])) == count)
    #expect(try renderer.marginInk(Self.page(width, height)) == 0)
  }

  @Test func `the margin of a page that is too large for an image is not counted`() {
    #expect(throws: RenderError.imageTooLarge(width: 16_001, height: 1, scale: 1, limit: 16_000)) {
      try renderer.marginInk(Self.page(16_001, 1))
    }
  }

  @Test func `every point of a path has to be within reach`() {
    let (near, far) = (Point(1, 1), Point(3, -50))
    let elements: [Path.Element] = [
      .move(far), .line(Point(-50, 3)), .curve(far, near, to: near), .curve(near, far, to: near),
      .curve(near, near, to: far), .arc(center: Point(40, 0), radius: 10, from: 0, to: 1),
    ]
    for element in elements {
      let shape = Shape.fill(Path([.move(near), element, .line(near), .close]), Color(0))
      #expect(Self.beyond(49, shape) == 50 && Self.beyond(50, shape) == nil, "\(element)")
    }
    let origin = Point(0, 0)
    let dot = Path([.move(origin), .curve(origin, origin, to: origin), .close])
    #expect(Self.beyond(0, .stroke(dot, Stroke(Color(0), width: 0, dash: [0]))) == nil)
  }

  @Test func `a large scale shortens the reach`() throws {
    let scene = Self.page(2, 2, [.fill(.line(Point(0, 0), Point(600_000, 0)), Color(0))])
    for format in [PictureFormat.svg, .pdf, .png(scale: 13)] { _ = try renderer.render(scene, as: format) }
    #expect(throws: RenderError.tooFarOff(item: "\(Tag(.panel))", coordinate: 600_000)) {
      try renderer.render(scene, as: .png(scale: 14))
    }
    #expect([PictureFormat.svg, .pdf, .png(scale: 3)].map(\.unitsPerPixel) == [1, 0.75, 3])
  }

  static let mistakes: [Shape] = {
    let (line, ink) = (Path.line(Point(0, 0), Point(1, 1)), Color(0))
    func text(size: Double = 9, angle: Double = 0, halo: Double = 1) -> Shape {
      .text(
        Text(
          [], size: size, at: Point(0, 0), angle: angle, halo: Text.Halo(color: ink, width: halo),
          extent: TextExtent(width: 0, ascent: 0, descent: 0)))
    }
    return [
      .hatch(line, Hatch(ink, width: .nan, gap: 1)), .hatch(line, Hatch(ink, width: 1, gap: 0)),
      .hatch(line, Hatch(ink, width: 1, gap: .infinity)), .hatch(line, Hatch(ink, width: 1, gap: 1, angle: .nan)),
      .stroke(line, Stroke(ink, width: -1)), .stroke(line, Stroke(ink, width: .infinity)),
      .stroke(line, Stroke(ink, width: 1, dash: [-1])), .stroke(line, Stroke(ink, width: 1, dash: [.infinity])),
      text(size: 0), text(size: .infinity), text(angle: .nan), text(halo: .nan),
      .fill(.line(Point(0, 0), Point(1, .nan)), ink),
    ]
  }()

  @Test(arguments: mistakes.indices)
  func `a size or a coordinate that makes no sense stops the program`(index: Int) async {
    await #expect(processExitsWith: .failure) { [index = index as Int] in
      _ = RenderErrorTests.beyond(9, RenderErrorTests.mistakes[index])
    }
  }

  @Test func `an image that is too large is told the largest scale, if there is one from 1 up`() {
    func words(_ height: Double) -> String {
      RenderError.imageTooLarge(width: 10, height: height, scale: 4, limit: 100).description
    }
    #expect(
      words(60) == "a page of 10.0 x 60.0 at scale 4.0 passes the limit of 100 pixels a side: "
        + "use a scale of at most 1.6, or draw less time or fewer nodes")
    #expect(words(100).contains("at most 1.0,"))
    #expect(words(101).hasSuffix("a side: draw less time or fewer nodes, or write SVG or PDF"))
  }
}
