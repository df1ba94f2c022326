import Dialects
import Facts
import Telling
import Timelines

// A node that changes more often than its lane has pixels.

extension Lane {
  /// A part of a stretch without a change of term or state in it.
  private struct Piece {
    /// The place of that stretch.
    var whole: Int
    var condition: Condition
    var time: Facts.Stretch
  }

  /// Makes one stretch of every crowd of changes.
  mutating func joinCrowds(in story: DrawnRun, on time: TimeMap) {
    let most = RowCapacity.each(of: story.nodes.count)
    guard stretches.count + terms.count > most else { return }
    let crowding = Crowding(pieces, most: most, in: story.window, place: time.position, stretch: \.time)
    guard !crowding.crowds.isEmpty else { return }
    let bands = crowding.crowds.map { crowd in
      Stretch(
        condition: .crowded, from: crowd.stretch.from, to: crowd.stretch.to, provenance: .logged,
        words: words(for: crowd, story))
    }
    // A fall at the last instant takes no time, and keeps its sign.
    stretches = (joined(crowding.singles) + bands + stretches.filter { $0.from == $0.to }).sorted {
      ($0.from, $0.to) < ($1.from, $1.to)
    }
    for band in bands.reversed() { dropTerms(in: band) }
  }

  private var pieces: [Piece] {
    stretches.enumerated().filter { $1.from < $1.to }.flatMap { place, stretch in
      // The end of an outage is its only change.
      let inside = stretch.condition.isDown ? [] : terms[changes(from: stretch.from, to: stretch.to)].map(\.at)
      let edges = [stretch.from] + inside.filter { $0 > stretch.from } + [stretch.to]
      return zip(edges, edges.dropFirst()).map { from, to in
        Piece(whole: place, condition: stretch.condition, time: Facts.Stretch(from: from, to: to))
      }
    }
  }

  /// Neighbours that are parts of one stretch are that again.
  private func joined(_ pieces: [Piece]) -> [Stretch] {
    var joined: [(whole: Int, stretch: Stretch)] = []
    for piece in pieces {
      if joined.last?.whole != piece.whole || joined.last?.stretch.to != piece.time.from {
        joined.append((piece.whole, stretches[piece.whole]))
        joined[joined.count - 1].stretch.from = piece.time.from
      }
      joined[joined.count - 1].stretch.to = piece.time.to
    }
    return joined.map(\.stretch)
  }

  private func changes(from: Instant, to: Instant) -> Range<Int> {
    terms.partitioningIndex { $0.at >= from }..<terms.partitioningIndex { $0.at >= to }
  }

  /// A band names its terms itself. The last one keeps its pill, since the node goes on in it, unless another follows at once.
  private mutating func dropTerms(in band: Stretch) {
    let inside = changes(from: band.from, to: band.to)
    let changesAtEnd = terms.dropFirst(inside.upperBound).first?.at == band.to
    terms.removeSubrange(inside.dropLast(changesAtEnd ? 0 : 1))
  }

  /// "t2–t4001; leads 800 times, 20 crashes; leader 20 %, down 1 % of the time", and its shorter forms.
  private func words(for crowd: Crowding<Piece>.Crowd, _ story: DrawnRun) -> [String] {
    let (dialect, facts, span) = (story.dialect, story.facts, crowd.stretch)
    let outages = facts.outages[facts.outages.partitioningIndex { $0.stretch.from >= span.from }...]
      .prefix { $0.stretch.from <= span.to }
      .filter { $0.node == node && ($0.stretch.from < span.to || $0.stretch.to == span.to && !$0.stretch.isOpen) }
    let leads = facts.leaderships[facts.leaderships.partitioningIndex { $0.stretch.from >= span.from }...]
      .prefix { $0.stretch.from < span.to }.count { $0.node == node }
    let faults = [(Outage.Kind.crash, "crashes"), (.stop, "stops"), (.pause, "pauses")].compactMap { kind, plural in
      let count = outages.count { $0.kind == kind }
      return count == 0 ? nil : Wording.count(count, kind.rawValue, plural: plural, digits: true)
    }
    let led = "\(dialect.words[.lead].one) \(leads == 1 ? "once" : Wording.count(leads, "time", digits: true))"
    let counts = ((leads > 0 ? [led] : []) + faults).joined(separator: ", ")
    let shares = [
      (dialect.ribbon(.leader), crowd.share { $0.condition == .up(.leader) }),
      (dialect.ribbon(.candidate), crowd.share { $0.condition == .up(.candidate) }),
      ("down", crowd.share(of: \.condition.isDown)), ("paused", crowd.share { $0.condition == .paused }),
    ].compactMap { word, share in share.map { "\(word) \($0)" } }.joined(separator: ", ")
    let range = words(for: terms[changes(from: span.from, to: span.to)], dialect)
    let timed = shares.isEmpty ? "" : shares + " of the time"
    return [[range, counts, timed], [range, counts], [counts], [shares], [range]]
      .map { $0.filter { !$0.isEmpty }.joined(separator: "; ") }.filter { !$0.isEmpty }
  }

  /// "t2–t4001". States have no order, and are counted.
  private func words(for changes: ArraySlice<Change>, _ dialect: Dialect) -> String {
    guard let first = changes.first, let last = changes.last, changes.count > 1 else {
      return changes.first?.words(in: dialect) ?? ""
    }
    if first.word.isEmpty { return "\(first.words(in: dialect))–\(last.words(in: dialect))" }
    return Wording.count(changes.count { !$0.isBefore }, "change", digits: true) + " of state"
  }
}
