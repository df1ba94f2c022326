import Facts
import Telling
import Timelines

/// The numbered discs of a picture whose time runs right: those of an enlargement stand in it, and as one range for each of its parts in the
/// overview, so that both rows read in order.
struct Discs {
  struct Disc: Hashable {
    var first: Int
    var last: Int
    var at: Instant
    /// Whether it stands for one remark, which tells of a lost message.
    var tellsLoss = false
  }

  let above: [Disc]
  /// By enlargement.
  let inside: [[Disc]]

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

  /// - Parameter zooms: of each enlargement its parts, by time.
  init(_ callouts: [Callout], enlarged zooms: [[(from: Instant, to: Instant)]]) {
    let parts = zooms.enumerated().flatMap { zoom, parts in parts.map { (zoom: zoom, from: $0.from, to: $0.to) } }
    var above: [Disc] = []
    var inside: [[Disc]] = zooms.map { _ in [] }
    var before: Int?
    for (index, callout) in callouts.enumerated() {
      let disc = Disc(first: index + 1, last: index + 1, at: callout.at, tellsLoss: callout.tellsLoss)
      let place = parts.firstIndex { $0.from <= callout.at && callout.at <= $0.to }
      if let place, place == before {
        above[above.count - 1].last = disc.last
        above[above.count - 1].at = Instant(
          microseconds: (parts[place].from.microseconds + parts[place].to.microseconds) / 2)
      } else {
        above.append(disc)
      }
      if let place { inside[parts[place].zoom].append(disc) }
      before = place
    }
    self.above = above
    self.inside = inside
  }
}
