import Scenes
import Testing

@testable import Sketches

extension Mask {
  /// From rows of signs: `#` is just half covered, everything else just not.
  fileprivate init(_ rows: String...) {
    self.init(width: rows[0].count, height: rows.count)
    values = rows.joined().map { $0 == "#" ? 128 : 127 }
  }

  fileprivate var rows: [String] {
    (0..<height).map { y in String((0..<width).map { self[$0, y] > 127 ? "#" : "." }) }
  }
}

/// Masks and rasters small enough to be worked out by hand.
struct MaskTests {
  @Test func `a pixel belongs to a mask from half covered up`() {
    let mask = Mask("....", ".##.", "..#.")
    #expect(mask.count == 3 && mask.bounds == Rect(minX: 1, minY: 1, maxX: 3, maxY: 3))
    #expect(mask.contains(1, 1.9) && !mask.contains(0.9, 1) && !mask.contains(1, 2))
    #expect([mask[-1, 1], mask[4, 1], mask[0, -1], mask[0, 3], mask[0, 0]] == [0, 0, 0, 0, 127])
    #expect(Mask("..").bounds == nil && Mask("#.").bounds == Rect(minX: 0, minY: 0, maxX: 1, maxY: 1))
  }

  @Test func `masks unite, intersect and subtract`() {
    var (one, other) = (Mask("##.."), Mask("#.#."))
    #expect(one.intersection(other).rows == ["#..."] && one.subtracting(other).values == [0, 128, 0, 127])
    other.formUnion(one)
    one.formUnion(other)
    #expect(one.rows == ["###."] && one == other)
  }

  @Test func `a triangle fills the pixels whose middles it holds`() {
    var mask = Mask(width: 4, height: 4)
    mask.fill(Point(0, 0), Point(4.2, 0), Point(0, 4.2))
    #expect(mask.rows == ["####", "###.", "##..", "#..."] && Set(mask.values) == [0, 255])
    mask.fill(Point(-9, -9), Point(40, -9), Point(-9, 40))
    #expect(mask.count == 16)
  }

  @Test func `a straight step counts 3 and a diagonal one 4`() {
    #expect(Mask("....", ".#..", "....").distanceOutside() == [4, 3, 4, 7, 3, 0, 3, 6, 4, 3, 4, 7])
    #expect(Mask("####", "####", "###.").distanceInside() == [3, 3, 3, 3, 3, 6, 4, 3, 3, 3, 3, 0])
  }

  @Test func `smoothing follows the majority of nine, and closing only adds`() {
    let mask = Mask(".......", ".###...", ".#.###.", ".###...", ".......")
    #expect(mask.smoothed().rows == [".......", "..#....", ".####..", "..#....", "......."])
    #expect(mask.closed().rows == [".......", ".###...", ".#####.", ".###...", "......."])
  }

  @Test func `scraps are pieces under a size, joined by sides and not by corners`() {
    let mask = Mask("..#.#.#.", "###..#..", ".#...##.")
    #expect(mask.withoutScraps(under: 3.0 / 64).rows == ["..#.....", "###..#..", ".#...##."])
    #expect(mask.withoutScraps(under: 5.0 / 64).rows == ["..#.....", "###.....", ".#......"])
  }

  @Test func `the outline of a barely covered shape is that of a fully covered one`() {
    let faint = Mask(
      "...####...", "..######..", ".########.", "####..####", "####..####", ".########.", "..######..", "...##.#...",
      ".....#.#..")
    var full = faint
    full.values = faint.values.map { $0 == 128 ? 255 : 0 }
    #expect(faint.outlines(tolerance: 0.01, least: 8) == full.outlines(tolerance: 0.01, least: 8))
    // The border of the hole is 8 long.
    #expect(full.outlines(tolerance: 0.01, least: 8).count == 2 && full.outlines(tolerance: 0.01, least: 9).count == 1)
  }

  @Test func `a simplified line keeps its ends and what lies farther off than the tolerance`() {
    let line = [Point(0, 0), Point(1, 2), Point(2, 0), Point(3, 0), Point(4, 0)]
    #expect(Polyline.simplified(line, tolerance: 2) == [line[0], line[4]])
    #expect(Polyline.simplified(line, tolerance: 1.9) == [line[0], line[1], line[4]])
    #expect(Polyline.simplified(line, tolerance: 0.1) == [line[0], line[1], line[2], line[4]])
    #expect(Polyline.simplified([line[0], line[2], line[4]], tolerance: 0.1) == [line[0], line[4]])
  }

  @Test func `corners are cut at a quarter of each side`() {
    let line = [Point(0, 0), Point(4, 0), Point(4, 4)]
    let cuts = [Point(1, 0), Point(3, 0), Point(4, 1), Point(4, 3)]
    #expect(Polyline.smoothed(line, times: 1, closed: false) == [line[0]] + cuts + [line[2]])
    #expect(Polyline.smoothed(line, times: 1, closed: true) == cuts + [Point(3, 3), Point(1, 1)])
    #expect(Polyline.smoothed(cuts.suffix(2), times: 1, closed: false) == cuts.suffix(2))
  }

  @Test func `a line is resampled round its corners, and its end counts unless it is very near`() {
    let steps = [Point(0, 0), Point(3, 0), Point(4, 2)]
    #expect(Polyline.resampled([Point(0, 0), Point(4, 0), Point(4, 4)], step: 3) == steps + [Point(4, 4)])
    #expect(Polyline.resampled([Point(0, 0), Point(4, 0)], step: 3.5) == [Point(0, 0), Point(3.5, 0)])
    #expect(Polyline.length(steps.prefix(2) + [Point(6, 4)]) == 8)
  }

  @Test func `a shape inks each pixel by the part that it covers, and ink adds up`() {
    let shape = [Point(0.5, 0.5), Point(2, 0.5), Point(2, 2), Point(0.5, 2)]
    let once = InkRaster(InkLayer(shapes: [shape]), width: 3, height: 2)
    #expect(once.mask.values == [64, 128, 0, 128, 255, 0])
    #expect(
      InkRaster(InkLayer(shapes: [shape, shape]), width: 3, height: 2).mask.values == [112, 192, 0, 192, 255, 0])
    #expect(once.coverage { x, y in x > 0.4 && y > 0.4 } == 0.5 && once.coverage { _, _ in false } == nil)
  }

  @Test(arguments: [4, 7.9, 8.1, 8.5, 9, 50])
  func `lightness and grey agree on both sides of the knee at L* 8`(value: Double) {
    #expect((Lightness.ofGrey(Lightness.grey(value)) - value).magnitude < 1e-9)
  }
}
