import Facts
import Scenes
import Telling
import Timelines

/// The row on top that tells when all replicas hold the same and when they do not.
struct DivergenceStrip {
  let story: DrawnRun
  let facts: Replication
  let time: TimeMap

  func draw(from y: Double, on canvas: inout Canvas) {
    canvas.text(
      "all", size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    let seen = facts.divergences.filter { $0.stretch.from < story.to && $0.stretch.to > story.from }
    let divergences = Crowding(
      seen, most: RowCapacity.alone / 2, in: story.window, place: time.position, stretch: \.stretch)
    for same in Stretch.gaps(
      between: (divergences.singles.map(\.stretch) + divergences.crowds.map(\.stretch)).sorted { $0.from < $1.from },
      from: story.from, until: story.to)
    {
      drawBlock(same.from, same.to, ["all hold the same", "the same", "same", "="], differs: false, y, on: &canvas)
    }
    for divergence in divergences.singles {
      let length = Wording.length(of: divergence.stretch)
      let words = ["differ for \(length)", "differ"]
      drawBlock(
        divergence.stretch.from, divergence.stretch.to,
        divergence.stretch.isOpen && !divergence.stretch.isLater ? ["differ to the end", "differ"] : words,
        differs: true, y, on: &canvas)
    }
    for crowd in divergences.crowds {
      let words = crowd.words(counting: "times", isTimed: true).map { "differ \($0)" }.dropLast()
      canvas.drawCrowd(time.block(crowd.stretch.from, crowd.stretch.to, below: y), words: Array(words))
    }
  }

  private func drawBlock(
    _ from: Instant, _ to: Instant, _ wordings: [String], differs: Bool, _ y: Double, on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let (from, to) = (max(from, story.from), min(to, story.to))
    guard from < to else { return }
    let rect = time.block(from, to, below: y)
    let area = Path.roundedRect(rect, radius: 2)
    let fill = differs ? theme.failFill : theme.yesFill
    canvas.fill(area, fill, Tag(.strip, style: differs ? "differ" : "same"), in: .band)
    if differs {
      canvas.add(
        .hatch(area, Hatch(theme.fail.opacity(0.22), width: 1, gap: 6)), Tag(.strip, style: "hatch"), in: .band)
    }
    let weight = TextRun.Weight.semibold
    guard
      let words = wordings.first(where: { canvas.width($0, size: Metrics.labelSize, weight: weight) <= rect.width - 8 })
    else { return }
    let width = canvas.width(words, size: Metrics.labelSize, weight: weight)
    if differs {
      canvas.fill(
        .rect(Rect(center: rect.center, width: width + 8, height: rect.height)), fill, Tag(.knockout), in: .band)
    }
    canvas.text(
      words, size: Metrics.labelSize, weight: weight, color: differs ? theme.fail : theme.ink,
      at: Point(rect.center.x, rect.center.y + 4), anchor: .middle, Tag(.stripText))
  }
}
