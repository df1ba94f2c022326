import Facts
import Scenes
import Telling
import Timelines

/// The remarks in the margin of a story, each at the height of its instant.
struct SideNotes {
  /// A remark beside the plot: its lines, and what ties it to its instant.
  private struct Note {
    let lines: [[TextRun]]
    let principle: [[TextRun]]
    let position: Point
    let tie: [Point]
    /// Whether the tie points to a cross, and has its colour.
    let tellsLoss: Bool

    /// Boxes of the parts of the tie.
    var ties: [Rect] {
      zip(tie, tie.dropFirst()).map { Segment($0, $1).bounds.inset(by: -1) }
    }
    var bottom: Double { position.y + Double(lines.count + principle.count - 1) * Metrics.noteLeading + 4 }
    var isBent: Bool { tie.count > 2 }
  }

  private let notes: [Note]

  /// Pixels between two remarks in the margin: a blank line where the plot is long enough, so that they are not read as one paragraph.
  private static let betweenNotes = (usual: 17.0, least: 8.0)

  /// The band at the end of a plot is about as high.
  private static let mostLinesBelowPlot = 2.0
  /// A plot that ends above this leaves room on its page, in pixels.
  private static let shortPlot = 760.0

  /// Boxes of the lines that tie them to their instants.
  var ties: [Rect] { notes.flatMap(\.ties) }
  /// Zero where there are none.
  var bottom: Double { notes.last?.bottom ?? 0 }

  /// Those of one instant are one paragraph. A principle stands where it bends no tie, and makes the picture hardly longer.
  init(_ callouts: [Callout], of story: DrawnRun, beside panel: Panel, _ page: Page, x: Double, _ canvas: Canvas) {
    let callouts = Self.paragraphs(of: story.witness == nil ? callouts : Self.withoutCoda(callouts, of: story), panel)
    let texts = callouts.map { page.lines(of: $0.text, width: page.right - x, canvas: canvas) }
    func notes(with principles: [Int: String], liftsLast: Bool = false) -> [Note] {
      let below = callouts.indices.map {
        page.lines(ofPrinciple: principles[$0], width: page.right - x, canvas: canvas)
      }
      return Self.stacked(callouts, texts, below, beside: panel, x: x, liftsLast: liftsLast)
    }
    let plain = notes(with: [:])
    // Remarks that reach below the plot as they are get no longer.
    let (bottom, end) = (plain.last?.bottom ?? 0, panel.axes.time.end)
    let isFull = bottom > end + Metrics.noteLeading || story.witness != nil && end > Self.shortPlot
    let lowest = max(bottom, end) + (isFull ? 1 : 5) * Metrics.noteLeading
    let principles = Principles.chosen(for: callouts) { principles in
      zip(notes(with: principles), plain).allSatisfy {
        (!$0.isBent || $0.tie == $1.tie) && $0.bottom <= lowest
      }
    }
    let (lifted, hanging) = (notes(with: principles, liftsLast: true), notes(with: principles))
    self.notes = lifted.count(where: \.isBent) > hanging.count(where: \.isBent) ? hanging : lifted
  }

  /// Remarks in a column at the height of their instants. Where they crowd each other they move up, as far as a straight tie still meets
  /// one of their lines; beyond that they make way downwards, and are tied by an elbow.
  ///
  /// - Parameter liftsLast: whether a last one that would hang far below the plot moves up in the same way.
  private static func stacked(
    _ callouts: [Callout], _ texts: [[[TextRun]]], _ principles: [[[TextRun]]], beside panel: Panel, x: Double,
    liftsLast: Bool
  ) -> [Note] {
    let anchors = callouts.map(panel.place)
    let heights = zip(texts, principles).map { Double($0.count + $1.count) * Metrics.noteLeading }
    let spare = (panel.axes.time.end - panel.axes.time.start - heights.reduce(0, +)) / Double(max(heights.count, 1))
    let between = min(max(spare, Self.betweenNotes.least), Self.betweenNotes.usual)
    let reaches = texts.map { Double($0.count - 1) * Metrics.noteLeading }
    var wishes = anchors
    if liftsLast, let last = wishes.indices.last {
      let lines = ((anchors[last] + heights[last] - panel.axes.time.end) / Metrics.noteLeading).rounded(.down)
      wishes[last] -= min(max(lines - Self.mostLinesBelowPlot, 0) * Metrics.noteLeading, reaches[last])
    }
    for index in wishes.indices.dropLast().reversed() {
      // By whole lines, so that no tie points between two.
      let lack = anchors[index] + heights[index] + between - wishes[index + 1]
      let lines = max((lack - 2) / Metrics.noteLeading, 0).rounded(.up)
      wishes[index] -= min(lines * Metrics.noteLeading, reaches[index])
    }
    let levels = Intervals.spread(wishes, lengths: heights.map { $0 + between }, from: panel.axes.time.start - 9)
    return texts.indices.map { index in
      let (anchor, level) = (anchors[index], levels[index])
      let nearest = min(max(anchor, level), level + reaches[index])
      let tie =
        abs(nearest - anchor) < 5
        ? [Point(x - 22, anchor), Point(x - 7, anchor)]
        : [Point(x - 28, anchor), Point(x - 22, anchor), Point(x - 13, nearest), Point(x - 7, nearest)]
      return Note(
        lines: texts[index], principle: principles[index], position: Point(x, level + 4), tie: tie,
        tellsLoss: callouts[index].tellsLoss)
    }
  }

  /// Without a last remark on all nodes that follows the step of the headline: their signs say as much, and the rule of that step needs the room.
  private static func withoutCoda(_ callouts: [Callout], of story: DrawnRun) -> [Callout] {
    guard let last = callouts.last, let step = callouts.dropLast().last, step.at == story.caption.focus,
      step.principle != nil, last.principle == nil, !last.isAuthors, last.at == story.facts.decided.last?.at
    else { return callouts }
    return callouts.dropLast()
  }

  /// The remarks from top to bottom; those whose ties could not be told apart are joined, but for the author’s, which need not be sentences.
  private static func paragraphs(of callouts: [Callout], _ panel: Panel) -> [Callout] {
    let places = callouts.map(panel.place)
    return callouts.indices.sorted { (places[$0], $0) < (places[$1], $1) }.reduce(into: []) { joined, index in
      let callout = callouts[index]
      guard panel.story.isDistilled, let last = joined.last, last.tellsLoss == callout.tellsLoss,
        !last.isAuthors, !callout.isAuthors,
        places[index] - panel.place(of: last) < Metrics.noteLeading * 0.75
      else { return joined.append(callout) }
      joined[joined.count - 1].append(callout)
    }
  }

  func draw(_ page: Page, on canvas: inout Canvas) {
    for note in notes {
      let color = note.tellsLoss ? canvas.theme.fail : canvas.theme.rule
      canvas.stroke(.polyline(note.tie), color, width: note.tellsLoss ? 1.5 : 1, Tag(.connector), in: .lane)
      page.draw(note: note.lines, principle: note.principle, at: note.position, on: &canvas)
    }
  }
}
