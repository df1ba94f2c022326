import Facts
import Telling
import Timelines

/// The numbered discs of a picture whose time runs right. Each stands once: in the enlargement that shows its instant, or else in the overview.
struct Discs {
  struct Disc: Hashable {
    var first: Int
    var last: Int
    var at: Instant
    /// Of whom its remark tells.
    var node: NodeID?
    /// Whether it stands for one remark, which tells of a lost message.
    var tellsLoss = false
    /// Whether it tells that its node falls or comes back, and not of a cut that begins or heals at the same instant.
    var tellsFallOrReturn = false
    /// Whether it is a note of the author, which is of nothing else that happens at its instant.
    var isNote = false
  }

  private(set) var above: [Disc] = []
  /// By enlargement.
  private(set) var inside: [[Disc]]

  /// Discs in a row that would stand at one place, as one range.
  static func joined(_ discs: [Disc], where areClose: (Disc, Disc) -> Bool) -> [Disc] {
    discs.reduce(into: []) { joined, disc in
      if let last = joined.last, last.last + 1 == disc.first, areClose(last, disc) {
        joined[joined.count - 1].last = disc.last
      } else {
        joined.append(disc)
      }
    }
  }

  /// One for each remark, as in a picture without enlargements.
  static func each(of callouts: [Callout]) -> [Disc] {
    callouts.enumerated().map {
      Disc(
        first: $0 + 1, last: $0 + 1, at: $1.at, node: $1.node, tellsLoss: $1.tellsLoss,
        tellsFallOrReturn: $1.tellsFallOrReturn, isNote: $1.isAuthors)
    }
  }

  /// A remark on what a gist tears out of its enlargement, on a node without a lane there, or on a loss without a cross there, stands in the overview.
  init(_ callouts: [Callout], enlarged zooms: [ZoomPanel]) {
    inside = zooms.map { _ in [] }
    for disc in Self.each(of: callouts) {
      let place = zooms.firstIndex { zoom in
        zoom.shown.from <= disc.at && disc.at <= zoom.shown.to && disc.node.map(zoom.frame.order.contains) != false
          && !(zoom.part.showsKeyMessages && zoom.frame.time.isFolded(disc.at))
          && (!disc.tellsLoss || zoom.arrows.contains { $0.isLost && $0.end == disc.at })
      }
      if let place { inside[place].append(disc) } else { above.append(disc) }
    }
  }
}
