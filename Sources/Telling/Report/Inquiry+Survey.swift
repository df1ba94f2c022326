import Facts
package import Timelines

/// Of a run with many interruptions: a line for each, and the time around the longest, which is told step by step.
package struct Survey: Sendable {
  package struct Line: Sendable {
    package let callout: Callout
    /// The interruptions that it tells of; none for what else lies outside the enlarged time, such as damage.
    package let spans: [ClosedRange<Instant>]
  }

  /// In order of time.
  package var lines: [Line]
  package let enlarged: ClosedRange<Instant>
}

extension Inquiry {
  private static let mostLines = 10

  /// The longest of several interruptions with a margin; nil where all can be told on one axis, or that would gain little.
  var timeToEnlarge: ClosedRange<Instant>? {
    let count = interruptions.count { !isNegligible($0) }
    guard let gap = longest?.stretch, count > (isFew ? 2 : 1), gap.length > facts.tolerance * 100 else { return nil }
    let (from, to) = (gap.begins?.lowerBound ?? gap.from, gap.ends?.upperBound ?? gap.to)
    /// Short of the `neighbour`, unless that leaves no room for the signs at the edge.
    func margin(before neighbour: Elapsed?) -> Elapsed {
      let (usual, free) = ((to - from).microseconds / 6, (neighbour?.microseconds ?? .max) / 10 * 9)
      return Elapsed(microseconds: free > usual / 3 ? min(free, usual) : usual * 2 / 3)
    }
    let others = interruptions.map(\.stretch).filter { $0 != gap }
    let part = Stretch(
      from: max(from - margin(before: others.last { $0.to <= from }.map { from - $0.to }), facts.begin),
      to: min(to + margin(before: others.first { $0.from >= to }.map { $0.from - to }), facts.end))
    return part.length * 5 < (facts.end - facts.begin) * (count > 2 ? 3 : 2) ? part.from...part.to : nil
  }

  /// One for each of the longer interruptions, and one for all others.
  var linesOfInterruptions: [(draft: Draft, gaps: [Interruption])] {
    let ranked = interruptions.filter { !isNegligible($0) }.sorted { $0.stretch.length > $1.stretch.length }
    let count = ranked.count > Self.mostLines ? Self.mostLines - 1 : ranked.count
    let rest = ranked.dropFirst(count).sorted { $0.stretch.from < $1.stretch.from }
    func line(_ sentence: any Remark, _ gaps: [Interruption]) -> (Draft, [Interruption]) {
      (Draft(sentence, at: gaps[0].stretch.from, Weight.Step.otherInterruption), gaps)
    }
    return ranked.prefix(count).map {
      line(SurveysGap(onset: onset(of: $0), stop: $0.trigger.fallen.flatMap(stop(after:))), [$0])
    }
      + (rest.isEmpty ? [] : [line(MoreInterruptions(interruptions: rest), rest)])
  }
}

extension Draft {
  var isOfFault: Bool {
    switch sentence {
    case is GoesDown, is GoesAndComesBack, is GoDownTogether, is NetworkCut, is LeaderCut, is IsBrieflyCutOff: true
    default: false
    }
  }
}
