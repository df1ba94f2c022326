import Scenes

/// What the words in plots explain, so that their legend need not.
struct SaidInPlace {
  /// Those at the signs of crashes, restarts and the like.
  private let happenings: [String]
  /// Those at marks, by the kind of the mark.
  private var labels: [MarkLayout.Kind: Set<String>] = [:]
  /// Whether a ribbon has its role in it: a bare line is then the one role that is left.
  let namesRibbons: Bool
  /// Whether a wall says what it is, and so what the crosses at it are.
  let namesWall: Bool
  /// Those in the lines of outages: "down for 2 s".
  private let lengths: [String]

  /// The panels are drawn on `canvas` already.
  init(_ panels: [Panel], on canvas: Canvas) {
    let items = canvas.items
    func words(style: String?) -> [String] {
      items.compactMap { item in
        guard item.tag.kind == .label, item.tag.message == nil, item.tag.style == style,
          case .text(let text) = item.shape
        else { return nil }
        return text.string
      }
    }
    happenings = words(style: "happening")
    namesRibbons = items.contains { $0.tag.kind == .roleWord && $0.tag.style == "leader" }
    namesWall = items.contains { $0.tag.kind == .wallText }
    lengths = panels.flatMap(\.outageLengths).map(\.words)
    let drawn = Set(words(style: nil))
    for panel in panels {
      for mark in panel.marks { labels[mark.kind, default: []].formUnion(drawn.intersection(panel.words(of: mark))) }
    }
  }

  /// Whether a mark of that kind has the word in its label: "refused: no leader", "x=1 committed".
  func says(_ word: String, of kind: MarkLayout.Kind) -> Bool { labels[kind]?.contains { $0.contains(word) } ?? false }

  /// Whether the cross of a crash has words, and the ring of a restart if there is one.
  func namesOutages(comesBack: Bool) -> Bool {
    let deeds = comesBack && !lengths.contains { $0.hasPrefix("down") } ? ["crashes", "is back"] : ["crashes"]
    return deeds.allSatisfy { deed in happenings.contains { $0.hasSuffix(deed) } }
  }

  /// Whether the line of a pause says what it is.
  var namesPause: Bool { lengths.contains { $0.hasPrefix("paused") } }
}
