import Dialects
import Facts
import Scenes
import Timelines

/// The two phases of a transaction, as bands along the axis of time: until its manager decides, and until the last node knows.
struct Phases {
  private let phases: [(from: Instant, to: Instant, words: [String])]
  private let isAborted: Bool

  /// Across the axis.
  static let breadth = 17.0

  /// Nil where the run has no transaction that its manager ends, or more steps than these two.
  init?(of story: DrawnRun) {
    guard let transaction = story.facts.transaction, let start = transaction.prepared.first?.at,
      let decision = story.facts.decided.first(where: { $0.node != transaction.refuser }),
      decision.node == transaction.manager, start < decision.at, story.hasOnlyVotes
    else { return nil }
    isAborted = story.isAborted
    let end = story.facts.decided.last?.at ?? decision.at
    let deeds = [story.dialect.words[.prepare].many, story.text(decision.value, limit: 24)]
    phases = [(start, decision.at), (decision.at, end)].enumerated().compactMap { index, phase in
      let (from, to) = (max(phase.0, story.from), min(phase.1, story.to))
      let number = index + 1
      let words = ["phase \(number): \(deeds[index])", "\(number): \(deeds[index])", "phase \(number)", "\(number)"]
      return from < to ? (from, to, words) : nil
    }
    if phases.isEmpty { return nil }
  }

  /// Draws the bands from `near` on, across the axis, and returns where they stand.
  @discardableResult
  func draw(from near: Double, _ time: TimeMap, _ way: FigureOptions.Orientation, on canvas: inout Canvas) -> [Rect] {
    let axes = Axes(orientation: way, time: time, lanes: [], positions: [])
    return zip(
      phases,
      [
        canvas.theme.askFill,
        isAborted ? canvas.theme.abortFill : canvas.theme.yesFill,
      ]
    ).map { phase, fill in
      let from = time.position(phase.from) + 0.75
      let along = from...max(time.position(phase.to) - 0.75, from + 1)
      let band = axes.rect(along: from, along.upperBound, across: near, near + Self.breadth)
      canvas.fill(.roundedRect(band, radius: 2), fill, Tag(.panel, style: "phase"), in: .band)
      guard let room = Intervals.longestGap(in: along, without: time.folds.map { ($0.start - 4)...($0.end + 4) }),
        let words = phase.words.first(where: {
          canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= room.upperBound - room.lowerBound - 4
        })
      else { return band }
      canvas.text(
        words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink,
        at: axes.point(along: (room.lowerBound + room.upperBound) / 2, across: near + Self.breadth / 2 + 4),
        anchor: .middle, angle: way == .down ? -90 : 0, Tag(.roleWord, style: "phase"))
      return band
    }
  }
}

extension DrawnRun {
  /// Whether it is of one transaction, and all who decide abort that.
  var isAborted: Bool {
    !facts.decided.isEmpty
      && facts.decided.allSatisfy {
        let value = timeline.text($0.value)
        return facts.transaction == nil ? value == RunFacts.abort : value != dialect.capabilities.goodEnd
      }
  }

  /// Whether it is of one transaction with no other steps than votes and the decision, whoever takes that.
  var hasOnlyVotes: Bool {
    facts.transaction != nil && [MessageClass.append, .ok].allSatisfy { countsByClass[Int($0.rawValue)] == 0 }
  }

  /// Whether it is of one transaction in two ``Phases``.
  var hasTwoPhases: Bool { facts.transaction != nil && Phases(of: self) != nil }
}
