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

  /// One for each remark, as in a picture without enlargements.
  static func each(of callouts: [Callout]) -> [Disc] {
    callouts.enumerated().map { Disc(first: $0 + 1, last: $0 + 1, at: $1.at, tellsLoss: $1.tellsLoss) }
  }

  /// A remark on what a gist tears out of its enlargement stands in the overview alone.
  init(_ callouts: [Callout], enlarged zooms: [ZoomPanel], under time: TimeMap) {
    let parts = zooms.enumerated().flatMap { index, zoom in
      zoom.parts(under: time).map { (zoom: index, from: $0.from, to: $0.to) }
    }
    var above: [Disc] = []
    var inside: [[Disc]] = zooms.map { _ in [] }
    var before: Int?
    for (disc, callout) in zip(Self.each(of: callouts), callouts) {
      let place = parts.firstIndex {
        $0.from <= callout.at && callout.at <= $0.to
          && !(zooms[$0.zoom].part.showsGist && zooms[$0.zoom].frame.time.isFolded(callout.at))
      }
      if let place, place == before {
        above[above.count - 1].last = disc.last
        // It stands at that of its remarks which is nearest to the middle.
        let middle = parts[place].from + Elapsed(microseconds: (parts[place].to - parts[place].from).microseconds / 2)
        let last = above[above.count - 1].at
        if callout.at - middle < middle - last { above[above.count - 1].at = callout.at }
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
