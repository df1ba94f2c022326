import Dialects
import Facts
import Scenes
import Telling
import Timelines

extension DrawnRun {
  /// That of an ``Abdication`` that needs no enlargement, or else that of the headline.
  func lease(inOverviewOn time: TimeMap) -> Lease? {
    if showsGist, let abdication = Abdication(in: self), abdication.isSeenWell(in: self, on: time) {
      return abdication.lease
    }
    return leaseOfHeadline?.lease
  }

  /// In a gist without cuts: that under which the read is answered that the headline is about, and who holds it.
  var leaseOfHeadline: (node: NodeID, lease: Lease)? {
    guard showsGist, facts.cuts.isEmpty, let focus = caption.focus,
      let read = facts.requests.first(where: { $0.at == focus && $0.answered?.at == focus && $0.succeeded }),
      facts.isRead(read), let node = read.answered?.node
    else { return nil }
    return facts.lease(of: node, at: focus).map { (node, $0) }
  }
}

extension Lease {
  /// Draws it as a row from `y` on; returns the y below it.
  func draw(on time: TimeMap, from y: Double, on canvas: inout Canvas) -> Double {
    let (theme, block) = (canvas.theme, time.block(from, to, below: y + 3))
    canvas.text(
      "lease", size: Metrics.smallSize, color: theme.muted, at: Point(time.start - 8, block.center.y + 4), anchor: .end,
      Tag(.tick))
    canvas.fill(.roundedRect(block, radius: 2), theme.appendFill, Tag(.panel, style: "lease"), in: .band)
    // An empty row would say that there is no lease before.
    let before = time.unfolded(
      Rect(minX: time.start, minY: block.minY, maxX: max(block.minX, time.start), maxY: block.maxY))
    if case let note = "only this one is drawn:", canvas.width(note, size: Metrics.smallSize) + 12 < before.width {
      canvas.text(
        note, size: Metrics.smallSize, color: theme.muted, at: Point(before.maxX - 6, block.center.y + 4), anchor: .end,
        Tag(.label))
    }
    let room = time.unfolded(block)
    let whole = [
      "\(length) from the last round that a majority has answered", "\(length) from the last answered round",
      "\(length)",
    ]
    // Cut off by the edge, it would seem to end there.
    let until = "until \(to - Instant.zero)"
    let words = (time.isFolded(to) ? whole.map { "\($0), \(until)" } + [until] : whole).first {
      canvas.width($0, size: Metrics.labelSize, weight: .semibold) < room.width - 8
    }
    if let words {
      canvas.text(
        words, size: Metrics.labelSize, weight: .semibold, color: theme.ink, at: room.center + Point(0, 4),
        anchor: .middle, Tag(.stripText, style: "lease"))
    }
    return block.maxY + 8
  }
}

extension Panel {
  /// "leader, with a lease until 240 ms", in the ribbon of a story beside the band of that lease, whose end the picture may not reach; nil
  /// where there is no room.
  func wordsOfLease(
    in ribbon: ClosedRange<Double>, of node: NodeID, without blocked: [ClosedRange<Double>], _ canvas: Canvas
  ) -> (words: String, width: Double, along: Double)? {
    guard let band = leaseBand?.rect, let (holder, lease) = story.leaseOfHeadline, holder == node,
      ribbon.overlaps(band.minY...band.maxY),
      let room = Intervals.longestGap(in: ribbon.clamped(to: band.minY...band.maxY), without: blocked)
    else { return nil }
    let words = "\(story.dialect.ribbon(.leader)), with a lease until \(lease.to - Instant.zero)"
    let width = canvas.width(words, size: Metrics.roleSize, weight: .semibold)
    return width + 8 <= room.upperBound - room.lowerBound
      ? (words, width, (room.lowerBound + room.upperBound) / 2) : nil
  }
}
