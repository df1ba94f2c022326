import Facts
import Scenes
import Telling
import Timelines

/// The row on top that tells when all replicas hold the same and when they do not.
struct DivergenceStrip {
  @Boxed private(set) var story: DrawnRun
  let facts: Replication
  /// Nil where it is of all keys.
  let keys: [KeyHistory]?
  let time: TimeMap
  /// What is measured above the row: from the end of a fault until all agree.
  let recovery: (stretch: Stretch, words: String)?
  /// Left of the row.
  let title: String
  /// Whether the longest difference always has its length: above the row where its block is too short for it.
  var measuresLongest = true
  /// Where lines pass through the row, which its words keep off.
  var pointers: [Double] = []

  /// Words over a stretch of the row.
  private struct Bracket {
    let words: String
    let style: String
    let along: ClosedRange<Double>
    /// Of the words.
    let room: ClosedRange<Double>

    /// What another one on its line keeps off.
    var reach: ClosedRange<Double> {
      (min(along.lowerBound, room.lowerBound) - 6)...(max(along.upperBound, room.upperBound) + 6)
    }

    func draw(above y: Double, on canvas: inout Canvas) {
      canvas.text(
        words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink, at: Point(room.lowerBound, y - 13),
        Tag(.label, style: style))
      let (from, to) = (along.lowerBound, along.upperBound)
      let line = [(from, 3.0), (from, 7), (to, 7), (to, 3)].map { Point($0, y - $1) }
      canvas.stroke(.polyline(line), canvas.theme.ink, width: 1.2, Tag(.connector, style: style), in: .lane)
    }
  }

  private var differences: [Stretch] {
    keys.map(story.seen.differences(inAnyOf:)) ?? story.seen.differences(in: facts)
  }

  /// Returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let lasting =
      (keys?.flatMap(\.apart) ?? facts.divergences.map(\.stretch)).filter(\.isOpen).map(\.from).min() ?? .never
    let seen = differences.filter { $0.from < story.to && $0.to > story.from }
    let divergences = Crowding(
      seen, most: RowCapacity.alone / 2, in: story.window, place: time.position, stretch: \.self)
    let longest = divergences.singles.max { $0.length < $1.length }
    var brackets: [Bracket] = []
    if measuresLongest, let longest,
      wording(among: wordings(for: longest).dropLast(), from: longest.from, to: longest.to, canvas) == nil
    {
      brackets.append(bracket(over: longest, wordings(for: longest)[0], style: "longest", canvas))
    }
    if let recovery, story.contains(recovery.stretch.from), story.contains(recovery.stretch.to) {
      brackets.append(bracket(over: recovery.stretch, recovery.words, style: "recovery", canvas))
    }
    var y = top
    for (index, bracket) in brackets.enumerated() {
      if index == 0 || brackets[0].reach.overlaps(bracket.reach) { y += index == 0 && pointers.isEmpty ? 20 : 25 }
      bracket.draw(above: y, on: &canvas)
    }
    canvas.text(
      title, size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    let agreements = Stretch.gaps(
      between: (divergences.singles + divergences.crowds.map(\.stretch)).sorted { $0.from < $1.from },
      from: story.from, until: story.to)
    for same in agreements {
      let words = same.to > lasting ? ["all that run agree", "the rest agree"] : ["agree"]
      drawBlock(same.from, same.to, words, differs: false, y, on: &canvas)
    }
    for stretch in divergences.singles {
      drawBlock(stretch.from, stretch.to, wordings(for: stretch), differs: true, y, on: &canvas)
    }
    for crowd in divergences.crowds {
      let words = crowd.words(counting: "times", isTimed: true).map { "differ \($0)" }.dropLast()
      let band = time.block(crowd.stretch.from, crowd.stretch.to, below: y)
      canvas.drawCrowd(band, words: Array(words), room: band)
    }
    return y + Metrics.stripHeight
  }

  /// All but the last say how long. Below the bracket of the recovery, the bare length spares a second one.
  private func wordings(for stretch: Stretch) -> [String] {
    if stretch.isOpen && !stretch.isLater { return ["differ to the end", "differ"] }
    let isCropped = stretch.from < story.from || stretch.to > story.to
    return ["differ for \(Wording.length(of: stretch))\(isCropped ? " in all" : "")"]
      + (stretch.to == recovery?.stretch.to ? [Wording.length(of: stretch)] : []) + ["differ"]
  }

  private func room(in block: Rect) -> ClosedRange<Double> {
    Intervals.longestGap(in: block.minX...block.maxX, without: pointers.map { ($0 - 1)...($0 + 1) }) ?? block
      .minX...block.minX
  }

  /// The first that a block takes.
  private func wording(among wordings: [String], from: Instant, to: Instant, _ canvas: Canvas) -> String? {
    let free = self.room(in: time.block(max(from, story.from), min(to, story.to), below: 0))
    let room = free.upperBound - free.lowerBound - 6
    return wordings.first { canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= room }
  }

  private func bracket(over stretch: Stretch, _ words: String, style: String, _ canvas: Canvas) -> Bracket {
    let block = time.block(max(stretch.from, story.from), min(stretch.to, story.to), below: 0)
    let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold)
    let centred = max(min(block.center.x - width / 2, time.end - width), time.start)
    let gaps = Intervals.gaps(in: time.start...time.end, without: pointers.map { ($0 - 4)...($0 + 4) })
    let lefts = gaps.filter { $0.upperBound - $0.lowerBound >= width }.map {
      min(max(centred, $0.lowerBound), $0.upperBound - width)
    }
    let left = lefts.min { abs($0 - centred) < abs($1 - centred) } ?? centred
    return Bracket(words: words, style: style, along: block.minX...block.maxX, room: left...(left + width))
  }

  private func drawBlock(
    _ from: Instant, _ to: Instant, _ wordings: [String], differs: Bool, _ y: Double, on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let (from, to) = (max(from, story.from), min(to, story.to))
    guard from < to else { return }
    let rect = time.block(from, to, below: y)
    let area = Path.roundedRect(rect, radius: 2)
    let fill = differs ? theme.askFill : theme.yesFill
    canvas.fill(area, fill, Tag(.strip, style: differs ? "differ" : "same"), in: .band)
    // As below a row, for paper without colour: a hatch says that the network is cut.
    if differs {
      let bar = Rect(minX: rect.minX, minY: rect.maxY - 1.4, maxX: rect.maxX, maxY: rect.maxY + 0.4)
      canvas.fill(.rect(bar), theme.ask, Tag(.strip, style: "edge"), in: .band)
    }
    guard let words = wording(among: wordings, from: from, to: to, canvas) else { return }
    let room = room(in: rect)
    canvas.text(
      words, size: Metrics.labelSize, weight: .semibold, color: theme.ink,
      at: Point((room.lowerBound + room.upperBound) / 2, rect.center.y + 4), anchor: .middle, Tag(.stripText))
  }
}
