import Timelines

/// A hatched bar between lanes that nothing passes.
struct Wall {
  let cut: Int
  /// Lanes before it and after it, by index: it stands between them.
  let lane: Int
  /// When it stands, on the page or off it.
  private(set) var from: Instant
  private(set) var to: Instant
  /// Its part on the page, along and across the axis.
  private(set) var along: ClosedRange<Double>
  let across: ClosedRange<Double>
  let words: [String]
  let isInferred: Bool
  /// Since when it may have stood, and from when on it may have been gone; nil where that is known, or is not to be shown.
  var earliestStart: Instant?
  var latestStart: Instant?
  var earliestEnd: Instant?

  /// Reaches over another one at the same place as well.
  mutating func join(_ other: Wall) {
    if other.to > to { earliestEnd = other.earliestEnd }
    (from, to) = (min(from, other.from), max(to, other.to))
    along = min(along.lowerBound, other.along.lowerBound)...max(along.upperBound, other.along.upperBound)
  }
}
