extension Staging {
  /// How many places are tried in one kind of arrangement before the next kind is tried.
  static let attempts = 900

  /// How many more are tried, when one has passed, for one that looks better or has more to teach.
  static let secondThoughts = 30

  /// An arrangement, of a fixed order of tries, that breaks no rule of composition.
  ///
  /// Tries stray farther and farther from the arrangement as meant; when none passes, the next kind of arrangement is
  /// tried, so that the result depends on the prompt alone.
  func composed() throws(SketchError) -> Composed {
    var last: CompositionFault?
    let all = Arrangement.allCases
    let models = models()
    let first = all.firstIndex(of: arrangement) ?? 0
    for turn in all.indices {
      var staging = self
      staging.arrangement = all[(first + turn) % all.count]
      var best: (wishes: Int, composed: Composed)?
      var end = Self.attempts
      for attempt in 0..<Self.attempts where attempt < end && best?.wishes != 0 {
        var life = staging.life(attempt: attempt, models)
        last = life.findFrame(under: otherLights) ?? life.placeTableEdge(under: otherLights)
        guard last == nil else { continue }
        // How it looks counts double, and is quicker to tell than what it teaches.
        let looks =
          2 * CompositionCheck(life).wishes
        guard looks < best?.wishes ?? .max else { continue }
        let lessons = ([life] + otherLights.map(life.lit)).map(Lesson.init)
        last = lessons.flatMap(\.faults).first
        let wishes = lessons.reduce(looks) { $0 + $1.wishes }
        guard last == nil, wishes < best?.wishes ?? .max else { continue }
        end = min(end, attempt + Self.secondThoughts)
        let attempts = turn * Self.attempts + attempt + 1
        best = (wishes, Composed(staging: staging, life: life, lesson: lessons[0], attempts: attempts))
      }
      if let best { return best.composed }
    }
    throw .noComposition(objects: kinds, attempts: Self.attempts * all.count, last: last)
  }
}

/// A still life that passes the rules of composition, what it teaches, and how many tries it took.
struct Composed: Sendable {
  var staging: Staging
  var life: StillLife
  var lesson: Lesson
  var attempts: Int
}

extension StillLife {
  /// Moves the table's far edge to the first of a row of depths at which it just touches nothing and cuts no shadow off,
  /// under `others` neither; the fault when there is none.
  mutating func placeTableEdge(under others: [Light] = []) -> CompositionFault? {
    var last: CompositionFault?
    let least = others.reduce(reach) { max($0, lit(by: $1).reach) } + 0.25
    let wanted = max(tableDepth, least)
    for step in [0, 1, -1, 2, -2, 3, -3, 4, 5, 6, 8, 10, 13] {
      tableDepth = wanted + Double(step) * 0.35
      guard tableDepth >= least else { continue }
      last = CompositionCheck(self).tableEdge().first
      if last == nil { return nil }
    }
    return last
  }
}
