import Facts
import Scenes
import Telling
import Timelines

/// The row on top that tells when all replicas hold the same and when they do not.
struct DivergenceStrip {
  @Boxed private(set) var story: DrawnRun
  let facts: Replication
  let time: TimeMap

  /// Returns the y below. The longest difference always has its length: above the row where its block is too short for it.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let all = facts.divergences.map(\.stretch)
    // Nobody can tell a replica that stays down.
    let ofRunning = all.last?.isOpen == true ? story.seen.agreementOfRunning(in: facts) : nil
    let seen = all.ending(at: ofRunning).filter { $0.from < story.to && $0.to > story.from }
    let divergences = Crowding(
      seen, most: RowCapacity.alone / 2, in: story.window, place: time.position, stretch: \.self)
    let longest = divergences.singles.max { $0.length < $1.length }
    let y = top + (longest.map { drawAbove($0, at: top, on: &canvas) } ?? 0)
    canvas.text(
      "all", size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    let agreements = Stretch.gaps(
      between: (divergences.singles + divergences.crowds.map(\.stretch)).sorted { $0.from < $1.from },
      from: story.from, until: story.to)
    for same in agreements {
      let words = ofRunning != nil && same.to >= story.to ? ["all that run agree", "the rest agree"] : ["agree"]
      drawBlock(same.from, same.to, words, differs: false, y, on: &canvas)
    }
    for stretch in divergences.singles {
      drawBlock(stretch.from, stretch.to, [words(for: stretch), "differ"], differs: true, y, on: &canvas)
    }
    for crowd in divergences.crowds {
      let words = crowd.words(counting: "times", isTimed: true).map { "differ \($0)" }.dropLast()
      let band = time.block(crowd.stretch.from, crowd.stretch.to, below: y)
      canvas.drawCrowd(band, words: Array(words), room: time.unfolded(band))
    }
    return y + Metrics.stripHeight
  }

  private func words(for stretch: Stretch) -> String {
    stretch.isOpen && !stretch.isLater ? "differ to the end" : "differ for \(Wording.length(of: stretch))"
  }

  /// The words of a difference over a bracket, unless its block takes them; returns the height that this needs.
  private func drawAbove(_ stretch: Stretch, at y: Double, on canvas: inout Canvas) -> Double {
    let block = time.block(max(stretch.from, story.from), min(stretch.to, story.to), below: y)
    let words = words(for: stretch)
    let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold)
    guard width > time.unfolded(block).width - 8 else { return 0 }
    let x = max(min(block.center.x, time.end - width / 2), time.start + width / 2)
    canvas.text(
      words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.fail, at: Point(x, y + 4), anchor: .middle,
      Tag(.label, style: "longest"))
    let bracket = [(block.minX, 14.0), (block.minX, 10), (block.maxX, 10), (block.maxX, 14)].map { Point($0, y + $1) }
    canvas.stroke(.polyline(bracket), canvas.theme.fail, width: 1.2, Tag(.connector), in: .lane)
    return 16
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
    let (weight, room) = (TextRun.Weight.semibold, time.unfolded(rect))
    guard
      let words = wordings.first(where: { canvas.width($0, size: Metrics.labelSize, weight: weight) <= room.width - 8 })
    else { return }
    let width = canvas.width(words, size: Metrics.labelSize, weight: weight)
    if differs {
      canvas.fill(
        .rect(Rect(center: room.center, width: width + 8, height: rect.height)), fill, Tag(.knockout), in: .band)
    }
    canvas.text(
      words, size: Metrics.labelSize, weight: weight, color: differs ? theme.fail : theme.ink,
      at: Point(room.center.x, room.center.y + 4), anchor: .middle, Tag(.stripText))
  }
}
