import Scenes
import Testing

@testable import Sketches

/// Clipping, hulls, streams and the pieces of a stroke.
struct PlaneGeometryTests {
  private let rect = Rect(minX: 2, minY: 1, maxX: 6, maxY: 5)

  @Test func `a shape is cut at all four sides, and what lies on them stays`() {
    let diamond = [Point(4, 0), Point(7, 3), Point(4, 6), Point(1, 3)]
    let cuts = [Point(3, 1), Point(5, 1), Point(6, 2), Point(6, 4), Point(5, 5), Point(3, 5), Point(2, 4), Point(2, 2)]
    #expect(Set(Clip.shape(diamond, rect)) == Set(cuts) && Clip.shape(rect.corners, rect) == rect.corners)
    #expect(Clip.shape(diamond.map { $0 + Point(9, 0) }, rect) == [])
  }

  @Test func `a line falls into the pieces that lie inside`() {
    let line = [Point(0, 2), Point(4, 2), Point(4, 10), Point(5, 8), Point(5, 0)]
    #expect(Clip.line(line, rect) == [[Point(2, 2), Point(4, 2), Point(4, 5)], [Point(5, 5), Point(5, 1)]])
    #expect(Clip.line([Point(0, 1), Point(8, 1)], rect) == [[Point(2, 1), Point(6, 1)]])
    #expect(Clip.line([Point(0, 0.5), Point(8, 0.5)], rect) == [])
    #expect(Clip.line([Point(1, 2), Point(3, 0)], rect) == [[Point(2, 1), Point(2, 1)]])
  }

  @Test func `a hull has the outermost points, and the gap between two is below 0 when they overlap`() {
    let hull = Hull.around(rect.corners + [rect.center, Point(4, 1)], sides: 8)
    #expect(hull == [Point(6, 5), Point(2, 5), Point(2, 1), Point(6, 1)])
    #expect([7, 4, 3].map { step in Hull.gap(hull, hull.map { $0 + Point(step, 0) }) } == [3, 0, -1])
    #expect(Hull.beyond(hull, [rect.center]) == -2)
  }

  @Test func `a stream is SplitMix64 with its published numbers`() {
    var stream = Stream(0)
    #expect(stream.next() == 0xE220_A839_7B1D_CDAF && stream.next() == 0x6E78_9E6A_A1B9_65F4)
    #expect(Stream.hash("foobar") == 0x8594_4171_F739_67E8)
    var (one, other) = (Stream(0), Stream(0))
    // 0xE220… is 0.88331 of 2⁶⁴.
    #expect((one.between(2, 12) - 10.8331).magnitude < 1e-4 && (other.around(5) - 3.8331).magnitude < 1e-4)
  }

  @Test func `a stroke tapers over its last 7 pixels, unless it is short or thin`() {
    func pieces(_ length: Double, _ width: Double) -> [[Double]] {
      let layer = InkLayer(strokes: [InkStroke([Point(0, 0), Point(length, 0)], width: width)])
      return layer.pieces(lift: 0.5).map { [$0.width] + $0.lines[0].map { ($0.x * 100).rounded() / 100 } }
    }
    #expect(pieces(20, 2) == [[1, 16.5, 20], [1.5, 13, 16.5], [2, 0, 13]])
    #expect(pieces(5, 0.4) == [[0.2, 4, 5], [0.3, 3, 4], [0.4, 0, 3]])
    #expect(pieces(4.9, 2) == [[2, 0, 4.9]] && pieces(20, 0.35) == [[0.35, 0, 20]])
  }

  @Test func `an outline lies half its width to either side of its line`() {
    var layer = InkLayer()
    layer.addOutline([Point(1, 1)], widths: [2])
    layer.add(InkStroke([Point(1, 1)], width: 2))
    layer.addOutline([Point(1, 1), Point(5, 1)], widths: [2, 4])
    #expect(layer == InkLayer(shapes: [[Point(1, 2), Point(5, 3), Point(5, -1), Point(1, 0)]]))
  }

  @Test func `a depth buffer shows the nearer of two surfaces, and what is hardly behind it`() {
    var camera = Camera(eye: .sitting)
    (camera.scale, camera.shift) = (1, Point(0.5, 0.375))
    func ahead(_ depth: Double) -> Vector3 { camera.position + Vector3(0, depth, 0) }
    var buffer = DepthBuffer(width: 40)
    for (surface, depth) in [4.0, 8].enumerated() {
      let rows = [-1.0, 1].map { z in [-1.0, 1].map { ahead(depth) + Vector3($0 * depth / 4, 0, z) } }
      buffer.add(Patch("wall", .paper, rows: rows), surface: surface, camera, values: [0, 1, 0, 1])
    }
    #expect(buffer.mask { $0 == 0 }.bounds == Rect(minX: 10, minY: 5, maxX: 30, maxY: 25))
    #expect(buffer.mask { $0 == 1 }.count == 0 && buffer.surface(9, 15) == nil && buffer.surface(50, 14) == nil)
    #expect((buffer.values[15 * 40 + 14] - 0.225).magnitude < 1e-6)
    #expect([4.11, 4.13].map { buffer.shows(ahead($0), surface: 0, camera) } == [true, false])
    #expect([4.04, 4.05].map { buffer.isOpen(ahead($0), camera) } == [true, false])
  }
}
