import Facts
import Scenes
import Telling

/// What stands round a plot: headline, subtitle, remarks and legend.
struct Page {
  let width: Double
  /// What the author calls the run.
  var title = ""
  var left: Double { Metrics.margin }
  var right: Double { width - Metrics.margin }

  /// Draws title, headline and subtitle, as far as there are any; returns the y at which content may begin.
  func drawHeader(_ headline: String, _ subtitle: String, on canvas: inout Canvas) -> Double {
    let theme = canvas.theme
    var last: Double?
    /// `distance` is that of its first baseline from the last one of the paragraph before.
    func draw(
      _ words: String, size: Double, _ weight: TextRun.Weight, _ color: Color, distance: Double, leading: Double,
      _ tag: Tag
    ) {
      let lines = canvas.wrap(Prose(words), size: size, width: right - left, color: color, weight: weight)
      for (index, runs) in lines.enumerated() {
        let baseline = last.map { $0 + (index == 0 ? distance : leading) } ?? Metrics.headerTop + size
        canvas.add(.text(canvas.line(runs, size: size, at: Point(left, baseline))), tag, in: .text)
        last = baseline
      }
    }
    let (small, leading) = (Metrics.subtitleSize, Metrics.subtitleLeading)
    draw(
      title.isolated == headline.isolated ? "" : Wording.tame(title, limit: 300), size: small, .semibold, theme.muted,
      distance: 0,
      leading: leading, Tag(.subtitle, style: "title"))
    draw(
      headline, size: Metrics.titleSize, .semibold, theme.ink, distance: Metrics.titleLeading,
      leading: Metrics.titleLeading, Tag(.title))
    draw(subtitle, size: small, .regular, theme.muted, distance: leading + 4, leading: leading, Tag(.subtitle))
    return last.map { $0 + 29 } ?? Metrics.margin + 4
  }

  // MARK: Remarks

  /// A remark laid out.
  func lines(of note: Prose, width: Double, color: Color? = nil, canvas: Canvas) -> [[TextRun]] {
    canvas.paragraph(note, size: Metrics.noteSize, width: width, color: color ?? canvas.theme.ink)
  }

  /// A principle holds of every run, and is paler than what is said of this one.
  func lines(ofPrinciple principle: String?, width: Double, canvas: Canvas) -> [[TextRun]] {
    principle.map { lines(of: Prose($0), width: width, color: canvas.theme.muted, canvas: canvas) } ?? []
  }

  func draw(note lines: [[TextRun]], principle: [[TextRun]] = [], at position: Point, on canvas: inout Canvas) {
    for (index, runs) in (lines + principle).enumerated() {
      let line = canvas.line(
        runs, size: Metrics.noteSize, at: Point(position.x, position.y + Double(index) * Metrics.noteLeading))
      canvas.add(.text(line), Tag(.note, style: index < lines.count ? nil : "principle"), in: .text)
    }
  }

  private static let gapOfColumns = 16.0
  /// From the left of a disc to the words of its remark.
  private static let indentOfNote = 24.0

  /// The pixels that a line of a numbered remark may take.
  func widthOfNotes(inColumns count: Int) -> Double {
    (right - left - Self.gapOfColumns * Double(count - 1)) / Double(count) - Self.indentOfNote
  }

  /// Numbered remarks in columns, filled column by column; returns the y below them.
  ///
  /// - Parameter principles: by the place of the remark under which each stands.
  func drawNotes(_ notes: [Prose], principles: [Int: String] = [:], from y: Double, on canvas: inout Canvas) -> Double {
    guard !notes.isEmpty else { return y }
    func length(_ index: Int) -> Int { notes[index].plain.count + (principles[index]?.count ?? 0) }
    // Of three, one that is far longer than the others has half of the page.
    let isEven = notes.count == 3 && [0, 2].allSatisfy { 9 * length($0) < 4 * notes.indices.map(length).reduce(0, +) }
    // Of four in three columns, one would hang below the others; with principles, narrow columns would be long.
    let hasThree = width >= 600 && notes.count != 4 && (principles.isEmpty || isEven)
    let columns = min(notes.count, hasThree ? 3 : width >= 420 ? 2 : 1)
    let room = widthOfNotes(inColumns: columns)
    let texts = notes.map { lines(of: $0, width: room, canvas: canvas) }
    let below = notes.indices.map { lines(ofPrinciple: principles[$0], width: room, canvas: canvas) }
    let heights = zip(texts, below).map { Double($0.count + $1.count) * Metrics.noteLeading + 9 }
    var bottom = y
    for (column, places) in Self.columns(of: heights, count: columns).enumerated() {
      var top = y
      let x = left + Double(column) * (room + Self.indentOfNote + Self.gapOfColumns)
      for index in places {
        drawDisc(index + 1, at: Point(x + Metrics.calloutRadius, top + 4), on: &canvas)
        draw(note: texts[index], principle: below[index], at: Point(x + Self.indentOfNote, top + 8), on: &canvas)
        top += heights[index]
      }
      bottom = max(bottom, top)
    }
    return bottom
  }

  /// Which remarks stand in each column: equally many, but for where handing one to a neighbour saves more than a line.
  static func columns(of heights: [Double], count: Int) -> [Range<Int>] {
    func ranges(_ bounds: [Int]) -> [Range<Int>] { zip(bounds, bounds.dropFirst()).map { $0..<$1 } }
    func height(_ bounds: [Int]) -> Double { ranges(bounds).map { heights[$0].reduce(0, +) }.max() ?? 0 }
    var bounds = (0...count).map { $0 * (heights.count / count) + min($0, heights.count % count) }
    while true {
      var moves: [[Int]] = []
      for place in 1..<count {
        for step in [-1, 1] {
          var moved = bounds
          moved[place] += step
          if moved[place - 1] < moved[place], moved[place] < moved[place + 1] { moves.append(moved) }
        }
      }
      guard let best = moves.min(by: { height($0) < height($1) }),
        height(best) < height(bounds) - 1.5 * Metrics.noteLeading
      else { return ranges(bounds) }
      bounds = best
    }
  }

  func drawDisc(_ number: Int, at centre: Point, on canvas: inout Canvas) {
    canvas.fill(
      .circle(centre, radius: Metrics.calloutRadius), canvas.theme.ink, Tag(.callout, style: "\(number)"), in: .front)
    canvas.text(
      "\(number)", size: Metrics.smallSize, weight: .semibold, color: canvas.theme.paper,
      at: Point(centre.x, centre.y + 4), anchor: .middle, Tag(.calloutDigit), in: .front)
  }

  /// A disc that stands for several remarks in a row: "4–6".
  func drawRange(_ first: Int, _ last: Int, at centre: Point, on canvas: inout Canvas) {
    guard first < last else { return drawDisc(first, at: centre, on: &canvas) }
    let words = "\(first)–\(last)"
    let width = canvas.width(words, size: Metrics.smallSize, weight: .semibold) + 12
    let area = Path.roundedRect(
      Rect(center: centre, width: width, height: 2 * Metrics.calloutRadius), radius: Metrics.calloutRadius)
    canvas.fill(area, canvas.theme.ink, Tag(.callout, style: words), in: .front)
    canvas.text(
      words, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.paper,
      at: Point(centre.x, centre.y + 4), anchor: .middle, Tag(.calloutDigit), in: .front)
  }

  // MARK: Legend

  /// One entry of the legend: a swatch drawn at a place, and its word.
  struct LegendEntry {
    var words: String
    var swatchWidth: Double
    /// Draws the swatch with its left edge at the point, centred on its y.
    var draw: (inout Canvas, Point) -> Void
  }

  /// Draws a rule and the entries under it, in rows; returns the y below.
  func drawLegend(_ entries: [LegendEntry], from y: Double, on canvas: inout Canvas) -> Double {
    let entries = entries + (canvas.hasCrowd ? [.crowd] : [])
    guard !entries.isEmpty else { return y }
    canvas.stroke(
      .line(Point(left, y), Point(right, y)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
    let widths = entries.map { $0.swatchWidth + 7 + canvas.width($0.words, size: Metrics.labelSize) }
    // Entries move closer where that saves the last from a row of its own.
    let slack = (right - left - widths.reduce(0, +)) / Double(max(entries.count - 1, 1))
    let gap = (14..<22).contains(slack) ? slack - 0.01 : 22
    var row = y + 24
    var x = left
    for entry in entries {
      let room = right - left - entry.swatchWidth - 7
      let text = canvas.width(entry.words, size: Metrics.labelSize)
      // An entry that is longer than a row goes on below itself.
      let lines = text <= room ? [entry.words] : canvas.lines(of: entry.words, size: Metrics.labelSize, width: room)
      let needed = entry.swatchWidth + 7 + min(text, room)
      if x > left, x + needed > right {
        x = left
        row += 22
      }
      entry.draw(&canvas, Point(x, row))
      canvas.text(
        lines: lines, size: Metrics.labelSize, leading: 16, color: canvas.theme.muted,
        at: Point(x + entry.swatchWidth + 7, row + 4), Tag(.legendText))
      row += 16 * Double(max(lines.count - 1, 0))
      x += needed + gap
    }
    return row + 22
  }
}

extension Page {
  init(_ options: FigureOptions) { self.init(width: options.width, title: options.title) }
}
