import Facts
import Scenes
import Timelines

// The instant that decides is where most lines and words meet, and late answers come right after it. A pale line is worth nothing there that
// it would cost: words choose their places first, and the lines that they need go.

extension Panel {
  /// Of one late answer. It has to cross what its target sends next to the same node.
  private static let mostKnotsOfLateAnswer = 2

  /// The same without the pale lines of a gist that are in the way and can be spared. Words then keep off those that are left. As much work as placing them.
  func withClearBackdrop(on canvas: Canvas) -> Panel {
    var panel = self
    panel.clearedLines = []
    guard hasFaintBackdrop, !backdrop.isEmpty else { return panel }
    let words = boxesOfLabels(on: canvas)
    let gone = Set((restsOfRounds(inTheWayOf: words) + unheardAnswers(inTheWayOf: words)).map(\.arrow))
    panel.backdrop.removeAll { gone.contains($0.arrow) }
    panel.clearedLines = backdrop.map(\.arrow).filter(gone.contains)
    return panel
  }

  /// Where all words would stand but those of pale lines.
  private func boxesOfLabels(on canvas: Canvas) -> [OrientedBox] {
    var trial = canvas
    _ = drawLabels(on: &trial, avoiding: [])
    let ofPaleLines: [String?] = [Self.stylesOfPaleWords.vote, Self.stylesOfPaleWords.other]
    return trial.items.compactMap { item in
      guard item.tag.kind == .label, !ofPaleLines.contains(item.tag.style), case .text(let text) = item.shape else {
        return nil
      }
      return OrientedBox(text)
    }
  }

  /// Late answers with their pale requests, and all pale requests of a broadcast where one is in the way; not those without which a cell or the end of a
  /// lead would lack its cause.
  private func restsOfRounds(inTheWayOf words: [OrientedBox]) -> [ArrowLayout] {
    let dispensable = backdrop.filter { !story.deposes($0.arrow) && !bringsCell($0.arrow) && !$0.isUnheard }
    let (requests, answers) = (dispensable.filter { !$0.arrow.isAnswer }, dispensable.filter(\.arrow.isAnswer))
    let broadcasts = Set(requests.filter { isInTheWay($0, of: words) }.map(\.arrow.departure))
    let unasked = Set(requests.filter { broadcasts.contains($0.arrow.departure) }.map(\.arrow.arrival))
    let knots = Knots(on: axes.lanes, of: story)
    let late = answers.filter {
      unasked.contains($0.arrow.departure) || isInTheWay($0, of: words)
        || knots.count(of: [$0.arrow], beside: arrows.map(\.arrow)) > Self.mostKnotsOfLateAnswer
    }
    // Who is seen to be asked would seem to stay silent.
    let silent = unasked.union(late.map(\.arrow.departure))
    return late + requests.filter { silent.contains($0.arrow.arrival) }
  }

  /// The answers that find their target down all say the same: the shortest will do, and those that cross nothing.
  private func unheardAnswers(inTheWayOf words: [OrientedBox]) -> [ArrowLayout] {
    let answers = backdrop.filter(\.isUnheard).sorted { $0.visible.length < $1.visible.length }
    let knots = Knots(on: axes.lanes, of: story)
    var kept = (arrows + answers.prefix(1)).map(\.arrow)
    return answers.dropFirst().filter { line in
      let isClear = knots.count(of: [line.arrow], beside: kept) == 0 && !isInTheWay(line, of: words)
      if isClear { kept.append(line.arrow) }
      return !isClear
    }
  }

  private func isInTheWay(_ line: ArrowLayout, of words: [OrientedBox]) -> Bool {
    misleads(line) || liesOnSign(line) || words.contains { line.pieces.contains(where: $0.grown(by: 1.2).isTouched) }
  }

  /// One that runs into a tear has no head, and one behind a pill seems to be passed on there.
  private func misleads(_ line: ArrowLayout) -> Bool {
    let passed = pills.filter { $0.node != line.arrow.source && $0.node != line.arrow.target }.compactMap(\.rect)
    return line.cross == nil && (!line.reachesTarget || axes.time.isFolded(line.arrow.landing))
      || passed.contains { line.visible.length(inside: $0) > 0 }
  }

  /// On the arrow of a client, or with its head on that of a key message.
  private func liesOnSign(_ line: ArrowLayout) -> Bool {
    let clients = marks.flatMap { mark in mark.outside.map { [$0, mark.point.toward($0, by: 0.5)] } ?? [] }
    return clients.contains { line.visible.distance(to: $0) < 5 }
      || arrows.contains { $0.reachesTarget && ($0.visible.end - line.visible.end).length < 6 }
  }
}

extension ArrowLayout {
  fileprivate var isUnheard: Bool { arrow.isAnswer && arrow.isLost }
}

extension Panel {
  /// Whether a node is seen to be asked, and the line of its late answer has had no room.
  var hasSilentNode: Bool {
    let asked = Set((arrows + backdrop).map(\.arrow.arrival))
    return clearedLines?.contains { $0.isAnswer && asked.contains($0.departure) } ?? false
  }
}
