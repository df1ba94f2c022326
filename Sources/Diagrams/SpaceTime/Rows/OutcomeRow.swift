import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The row above the lanes of a run with one cut that sums up their ribbons: whether anything is decided, how the last write has
/// ended, or what is made of a suspect.
struct OutcomeRow {
  private enum Look { case open, doubtful, good, plain, broken }

  private struct Block {
    let from: Instant
    /// From the longest to the shortest.
    let words: [String]
    let look: Look
  }

  private let title: String
  /// In order; each lasts until the next.
  private let blocks: [Block]
  private let end: Instant

  /// Nil where the run shows neither outcomes nor one suspect, or has its ``Phases``.
  init?(of story: DrawnRun) {
    if let suspect = story.suspectOfRibbons, story.showsOpinions {
      (title, blocks) = ("verdict", Self.opinions(of: suspect, in: story))
    } else if story.showsOutcomes, !story.hasTwoPhases {
      (title, blocks) =
        story.showsHoldings ? ("last write", Self.writes(in: story)) : ("outcome", Self.decisions(in: story))
    } else {
      return nil
    }
    end = story.to
    if blocks.isEmpty { return nil }
  }

  private static func writes(in story: DrawnRun) -> [Block] {
    let acknowledged = story.acknowledgedWrites.enumerated().map { index, write in
      let text = story.text(write.request.text, limit: 16)
      return Block(
        from: write.at, words: ["\(text) is acknowledged", text], look: index.isMultiple(of: 2) ? .open : .good)
    }
    let all = story.facts.requests.filter { !story.facts.isRead($0) }
    // One that another has overtaken meanwhile is not the last.
    let last = all.filter { write in !all.contains { write.at < $0.at && $0.at <= write.answered?.at ?? .never } }
    let refused = last.filter(\.isRefused).compactMap { write in
      let text = story.text(write.text, limit: 16)
      return write.answered.map { Block(from: $0.at, words: ["\(text) is refused", "refused"], look: .doubtful) }
    }
    return (acknowledged + refused).sorted { $0.from < $1.from }
  }

  private static func decisions(in story: DrawnRun) -> [Block] {
    let (decided, verb) = (story.facts.decided, story.dialect.words[.decide].done)
    guard let first = decided.first, let asked = story.facts.requests.first?.at else { return [] }
    let value = story.text(first.value, limit: 16)
    let other = decided.first { $0.value != first.value }.map { other in
      let both = "\(value) and \(story.text(other.value, limit: 16))"
      return Block(from: other.at, words: ["both \(both)", both, "both"], look: .broken)
    }
    // A value that is chosen in the ballot that decides it is unknown for too short a time to tell.
    let chosen = (story.dialect.capabilities.has(.decree) ? story.facts.chosen : nil).flatMap { chosen in
      chosen.term < first.term && chosen.value == first.value && chosen.at < first.at
        ? Block(from: chosen.at, words: ["\(value) is chosen, and nobody knows it", "chosen"], look: .doubtful) : nil
    }
    return [
      Block(from: max(asked, story.from), words: ["nobody has \(verb)", "not \(verb)", "open"], look: .open), chosen,
      Block(from: first.at, words: ["\(value) is \(verb)", value], look: story.isAbort(first) ? .plain : .good), other,
    ].compactMap(\.self)
  }

  /// The gravest opinion that any node has of a suspect which runs all the time.
  private static func opinions(of suspect: NodeID, in story: DrawnRun) -> [Block] {
    let stages = story.stages.filter { $0.peers == [suspect] }
    let name = story.name(of: suspect, within: 16)
    func words(_ stage: Stage, by who: String) -> [String] { ["\(who) " + Stage.wording(stage.words[0], about: name)] }
    guard let slightest = stages.first(where: { $0.look != .ruling }) else { return [] }
    return Set([story.from] + stages.flatMap { [$0.from, $0.to] }).filter(story.contains).sorted().reduce(into: []) {
      blocks, instant in
      let held = stages.filter { $0.from <= instant && instant < $0.to }
      let block =
        if let verdict = held.first(where: { $0.look == .ruling }) {
          Block(from: instant, words: words(verdict, by: "somebody") + ["wrong verdict", "wrong"], look: .broken)
        } else if let doubt = held.first {
          Block(
            from: instant, words: words(doubt, by: "somebody") + [story.dialect.words[.suspect].done], look: .doubtful)
        } else {
          Block(
            from: instant, words: words(slightest, by: "nobody") + (blocks.isEmpty ? [] : ["cleared"]) + ["none"],
            look: .open)
        }
      if block.look != blocks.last?.look { blocks.append(block) }
    }
  }

  /// Returns the y below it.
  func draw(from y: Double, _ time: TimeMap, on canvas: inout Canvas) -> Double {
    let theme = canvas.theme
    canvas.drawTitle(title, ofRowAt: y, before: time)
    for (block, to) in zip(blocks, blocks.dropFirst().map(\.from) + [end]) where block.from < to {
      let left = time.position(block.from) + 0.75
      let rect = Rect(minX: left, minY: y, maxX: max(time.position(to) - 0.75, left + 1), maxY: y + Metrics.stripHeight)
      let fill =
        switch block.look {
        case .open: theme.appendFill
        case .doubtful: theme.askFill
        case .good: theme.yesFill
        case .plain: theme.abortFill
        case .broken: theme.failFill
        }
      canvas.fill(
        .roundedRect(rect, radius: 2), fill, Tag(.panel, style: "outcome"), in: .band)
      let words = block.words.first { canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= rect.width - 6 }
      guard let words else { continue }
      canvas.text(
        words, size: Metrics.labelSize, weight: .semibold,
        color: block.look == .broken ? theme.fail : theme.ink,
        at: Point(rect.center.x, rect.center.y + 4), anchor: .middle, Tag(.roleWord, style: "outcome"))
    }
    return y + Metrics.stripHeight + LeaderStrip.air
  }
}

extension Theme {
  /// The grey of what has ended in nothing; it is seen on the ground of an enlargement too.
  var abortFill: Color { rule.opacity(0.3).over(paper) }
}
