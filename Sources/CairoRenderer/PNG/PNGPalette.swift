/// A few colours that stand for all of an image, which makes the file three to four times smaller.
///
/// The colours of areas and of level or upright lines stay what they are. Of the blends on other edges those are kept that lie farthest from all that are kept already,
/// until every pixel is near enough (Gonzalez 1985, clustering to minimise the maximum distance).
struct PNGPalette {
  /// 0xRRGGBB.
  private(set) var colors: [UInt32] = []
  private var places: [UInt32: UInt8] = [:]

  /// Steps of 255 that a pixel of an edge may change in each channel: as if the edge lay a tenth of a pixel farther.
  static let farthest = 24
  /// A colour stays where so many of its pixels lie in an area or a line; more where those are too many, as the hairlines of thumbnails are.
  private static let leastPlain = (usual: 32, crowded: 64)
  /// An image of more colours is no drawing.
  private static let mostColors = 20_000

  /// Nil when 256 colours are too few.
  ///
  /// - Parameter pixels: 0xRRGGBB, in rows of `width`.
  init?(of pixels: [UInt32], width: Int) {
    guard let plain = Self.plainPixels(in: pixels, width: width),
      let palette = Self(plain, keeping: Self.leastPlain.usual) ?? Self(plain, keeping: Self.leastPlain.crowded)
    else { return nil }
    self = palette
  }

  private init?(_ plain: [UInt32: Int], keeping leastPlain: Int) {
    let known = plain.sorted { $0.value != $1.value ? $0.value > $1.value : $0.key < $1.key }.map(\.key)
    let exact = plain.values.count { $0 >= leastPlain }
    var nearest = [(distance: Int, place: UInt8)](repeating: (.max, 0), count: known.count)
    while let far = nearest.indices.max(by: { nearest[$0].distance < nearest[$1].distance }),
      colors.count < exact || nearest[far].distance > Self.farthest
    {
      guard let place = UInt8(exactly: colors.count) else { return nil }
      let color = known[colors.count < exact ? colors.count : far]
      colors.append(color)
      for (index, other) in known.enumerated() {
        let distance = Self.distance(color, other)
        if distance < nearest[index].distance { nearest[index] = (distance, place) }
      }
    }
    for (color, near) in zip(known, nearest) { places[color] = near.place }
  }

  /// Every colour, with the number of its pixels that lie in an area or a line; nil where there are too many colours.
  private static func plainPixels(in pixels: [UInt32], width: Int) -> [UInt32: Int]? {
    var counts: [UInt32: Int] = [:]
    var run = (color: pixels.first ?? 0, plain: 0)
    for (index, pixel) in pixels.enumerated() {
      if pixel != run.color {
        counts[run.color, default: 0] += run.plain
        guard counts.count <= mostColors else { return nil }
        run = (pixel, 0)
      }
      func repeats(_ back: Int) -> Bool { index >= back && pixels[index - back] == pixel }
      // Along a hairline, the least change of hue is seen.
      func isInLine(_ step: Int) -> Bool { repeats(step) && repeats(7 * step) && repeats(16 * step) }
      if repeats(1) && repeats(width) && repeats(width + 1) || isInLine(1) || isInLine(width) { run.plain += 1 }
    }
    counts[run.color, default: 0] += run.plain
    return counts
  }

  private static func distance(_ one: UInt32, _ other: UInt32) -> Int {
    [16, 8, 0].reduce(0) { max($0, abs(Int(one >> $1 & 0xFF) - Int(other >> $1 & 0xFF))) }
  }

  /// The place of the colour that stands for a pixel of the image.
  func place(of pixel: UInt32) -> UInt8 { places[pixel] ?? 0 }

  /// The chunk with the colours.
  var chunk: [UInt8] {
    PNGChunks.chunk("PLTE", colors.flatMap { color in [16, 8, 0].map { UInt8(truncatingIfNeeded: color >> $0) } })
  }
}
