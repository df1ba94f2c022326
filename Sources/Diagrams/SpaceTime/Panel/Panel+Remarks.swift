import Facts
import Scenes
import Telling
import Timelines

// A message is known to be lost when it would have arrived, and its cross stands on its way there. The remark belongs to the cross.

extension Panel {
  /// Whether a remark on a gist stands right beside that instant.
  func isToldInMargin(_ instant: Instant) -> Bool {
    story.showsGist && !style.quotesNotes && story.caption.callouts.contains { $0.at == instant }
  }

  /// Where along the axis a remark belongs: at the cross of the loss that it tells of, or else at its instant.
  func place(of callout: Callout) -> Double {
    (callout.tellsLoss ? cross(dueAt: callout.at).map(axes.along) : nil) ?? axes.time.position(callout.at)
  }

  /// The discs with those of losses moved to their crosses, in the order in which they then stand.
  func atCrosses(_ discs: [Discs.Disc]) -> [Discs.Disc] {
    let moved = discs.map { disc in
      var disc = disc
      if disc.tellsLoss, disc.first == disc.last, let cross = cross(dueAt: disc.at).map(axes.along) {
        // No fold tears a message, so that the way back from its end is to scale.
        let lead = Elapsed(microseconds: Int64((axes.time.position(disc.at) - cross) / axes.time.scale))
        disc.at = disc.at - lead
      }
      return disc
    }
    guard story.showsGist else { return moved.sorted { ($0.at, $0.first) < ($1.at, $1.first) } }
    // The remarks of a gist are numbered by where crosses usually stand: no disc passes another for a few pixels.
    return moved.enumerated().map { index, disc in
      guard disc.tellsLoss else { return disc }
      var disc = disc
      if index + 1 < moved.count { disc.at = min(disc.at, moved[index + 1].at) }
      if index > 0 { disc.at = max(disc.at, moved[index - 1].at) }
      return disc
    }
  }

  /// Whether it is lost by chance, and lies under a line of its broadcast that arrives.
  func isHiddenLoss(_ layout: ArrowLayout) -> Bool {
    layout.arrow.isLostByChance && layout.arrow.lie == nil
      && arrows.contains {
        $0.reachesTarget && $0.arrow.departure == layout.arrow.departure
          && $0.visible.distance(to: layout.visible.point(at: 0.5)) < 3
      }
  }

  /// "to E" at the cross of such a message, where its words have had no place.
  func drawWordsAtCrosses(of unnamed: [Int], with placer: inout LabelPlacer, on canvas: inout Canvas) {
    for layout in arrows where unnamed.contains(layout.arrow.message) && isHiddenLoss(layout) {
      guard let cross = layout.cross, case let arrow = layout.arrow else { continue }
      let (target, side) = ("to \(story.name(of: arrow.target, within: 12))", 2 * cross.radius + 5)
      let text = placer.place(
        beside: Rect(center: cross.at, width: side, height: side), ["\(arrow.short) \(target)", target],
        weight: .medium,
        color: pen(for: layout, canvas.theme).color, on: canvas)
      if let text { canvas.add(.text(legible(text, canvas.theme)), Tag(.label, style: "at its cross"), in: .text) }
    }
  }

  /// The cross of a message that would have arrived at `instant`; nil when the panel has none.
  func cross(dueAt instant: Instant) -> Point? {
    arrows.lazy.filter { $0.arrow.end == instant }.compactMap(\.cross).first?.at
  }
}

extension DrawnRun {
  /// The remarks that get a disc each. An author's words are not mixed with others.
  func numbered(_ callouts: [Callout]) -> [Callout] {
    callouts.withoutEchoes.joinedByInstant
  }
}

extension Callout {
  /// Whether their discs would point at one sign, were they of one instant: what concerns all is pinned to whoever acts then.
  fileprivate func isAtSign(of other: Callout) -> Bool { node == other.node || node == nil || other.node == nil }
}

extension [Callout] {
  /// Without the long reasons that an earlier one of them has given in the same words.
  var withoutEchoes: [Callout] {
    var reasons: Set<String> = []
    return map { callout in
      guard !callout.isAuthors, let reason = callout.text.spans.last?.text, reason.hasPrefix(": "), reason.count > 16,
        !reasons.insert(reason).inserted
      else { return callout }
      var callout = callout
      callout.text = Prose(callout.text.spans.dropLast() + [Prose.Span(".")])
      return callout
    }
  }

  /// Those of one instant as one, as far as that fills about five lines of a column: their discs would have one place.
  var joinedByInstant: [Callout] {
    reduce(into: []) { joined, callout in
      guard let last = joined.last, last.at == callout.at,
        ![last, callout].contains(where: { $0.tellsLoss || $0.isAuthors }),
        last.text.plain.count + callout.text.plain.count
          < (last.isAtSign(of: callout) ? 200 : count > 3 ? 100 : 160)
      else { return joined.append(callout) }
      joined[joined.count - 1].append(callout)
    }
  }

  /// In the order of their discs in a gist: that on a lost message stands at its cross, about half of its way before it is missed.
  func inOrderOfCrosses(in story: DrawnRun) -> [Callout] {
    func place(_ callout: Callout) -> Instant {
      guard story.showsGist, callout.tellsLoss,
        let lost = story.arrows.first(where: { $0.isLost && $0.end == callout.at })
      else { return callout.at }
      return lost.start + Elapsed(microseconds: (lost.end - lost.start).microseconds / 2)
    }
    return enumerated().sorted { (place($0.element), $0.offset) < (place($1.element), $1.offset) }.map(\.element)
  }
}
