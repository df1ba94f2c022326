#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Tells how large text will be, so that layout needs no drawing library.
public protocol TextMeasurer {
  /// The extent of `runs` set on one line at `size` pixels.
  func extent(of runs: [TextRun], size: Double, tabular: Bool) -> TextExtent

  /// A text without blanks in the pieces between which a line may end: the words of Thai, ideographs with the
  /// punctuation behind them. Joined, they are the text. The default is the text in one piece.
  func segments(of text: String) -> [String]
}

extension TextMeasurer {
  public func segments(of text: String) -> [String] { [text] }
}

/// A measurer whose letters all have simple fixed widths: for tests that must not depend on installed fonts.
public struct FixedTextMeasurer: TextMeasurer {
  /// Letters are 0.55 of the size wide in regular weight, 0.58 in the others, whatever the letter.
  public init() {}

  public func extent(of runs: [TextRun], size: Double, tabular: Bool) -> TextExtent {
    let letters = runs.reduce(0.0) { $0 + Double($1.string.count) * ($1.weight == .regular ? 0.55 : 0.58) }
    return TextExtent(width: letters * size, ascent: 0.97 * size, descent: 0.24 * size)
  }
}

func sineAndCosine(degrees: Double) -> (sine: Double, cosine: Double) {
  let radians = degrees * .pi / 180
  return (sin(radians), cos(radians))
}
