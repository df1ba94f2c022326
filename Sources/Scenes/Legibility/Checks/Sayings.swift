extension InspectedScene {
  /// L25. Whether every sentence speaks of what is drawn: nothing that is known only later, and not only of what was over.
  func sayings() -> LegibilityResult {
    guard let window = scene.truth.window else { return LegibilityResult(.sayings, notApplicable: "needs the run") }
    var offenders: [LegibilityResult.Offender] = []
    for saying in said {
      let reason: String? =
        if let late = saying.instants.first(where: { $0 > window.upperBound }) {
          "rests on \(late) µs, and the picture ends at \(window.upperBound) µs"
        } else if let last = saying.instants.max(), last < window.lowerBound {
          "was over by \(last) µs, and the picture begins at \(window.lowerBound) µs"
        } else {
          nil
        }
      if let reason { offenders.append(.init(tag: "saying", text: saying.text, place: Point(0, 0), reason: reason)) }
    }
    return LegibilityResult(
      .sayings, [.init("sentences", said.count)], offenders.isEmpty ? .pass : .fail,
      offenders: offenders)
  }

  /// L27. Whether sentences with words that reach beyond the end of the picture have something that proves them.
  func futures() -> LegibilityResult {
    guard scene.truth.window != nil else { return LegibilityResult(.futures, notApplicable: "needs the run") }
    let words: Set = ["never", "will", "must", "always", "forever", "ever"]
    let offenders = said.filter { saying in
      !saying.isForGood && saying.text.split { !$0.isLetter }.contains { words.contains($0.lowercased()) }
    }.map {
      LegibilityResult.Offender(tag: "saying", text: $0.text, place: Point(0, 0), reason: "nothing proves it for good")
    }
    return LegibilityResult(
      .futures, [.init("sentences", said.count)], offenders.isEmpty ? .pass : .fail,
      offenders: offenders)
  }

  /// L28. Whether everything that no log says is drawn with broken lines, and the picture says in words what those mean.
  func guesses() -> LegibilityResult {
    let guesses = scene.truth.guesses
    guard scene.truth.window != nil else { return LegibilityResult(.guesses, notApplicable: "needs the run") }
    func isBroken(_ item: Item) -> Bool {
      if case .stroke(_, let stroke) = item.shape { !stroke.dash.isEmpty } else { false }
    }
    var broken: Set<SceneTruth.Guess> = []
    for item in scene.items where isBroken(item) {
      switch item.tag.kind {
      case .arrow: item.tag.message.map { _ = broken.insert(.message($0)) }
      case .crash, .mark: item.tag.node.map { _ = broken.insert(.outage(node: $0)) }
      case .wall: broken.insert(.cut)
      default: continue
      }
    }
    // A wall of which no end is on the page has no line to break: its words say it.
    let hasEnd = scene.items.contains { $0.tag.kind == .wall && $0.tag.style == "end" }
    if !hasEnd, labels.contains(where: { $0.tag.kind == .wallText && $0.text.string.contains("inferred") }) {
      broken.insert(.cut)
    }
    let drawn = Set(arrows.map(\.message))
    var offenders = Set(guesses).subtracting(broken).filter { guess in
      // A message whose line is too short to be seen is none that could be broken.
      if case .message(let message) = guess { drawn.contains(message) } else { true }
    }.map {
      LegibilityResult.Offender(tag: "\($0)", place: Point(0, 0), reason: "is inferred, and drawn as if it were known")
    }
    let texts = labels.filter { [.legendText, .wallText].contains($0.tag.kind) }.map(\.text.string)
    if !guesses.isEmpty, !texts.contains(where: { $0.contains("inferred") || $0.contains("assumed") }) {
      offenders.append(.init(tag: "legend", place: Point(0, 0), reason: "does not say what is inferred"))
    }
    return LegibilityResult(
      .guesses, [.init("guesses", Set(guesses).count)], offenders.isEmpty ? .pass : .fail,
      offenders: offenders.sorted { $0.tag < $1.tag })
  }
}
