import Facts
import Scenes
import Telling
public import Timelines

/// What the author adds to a run: "pager" at 03:25:14.
public struct Annotation: Hashable, Sendable {
  /// On the clock of the run.
  public var at: Instant
  /// A few words; a line is cut to the width of the plot.
  public var text: String

  /// Words that stand above the plot at an instant.
  public init(at: Instant, text: String) { (self.at, self.text) = (at, text) }
}

/// The author's own remarks above a plot whose time runs right, each over a line down to the axis.
struct AnnotationRow {
  private let places: [Place]

  private struct Place {
    var x: Double
    var start: Double
    var end: Double
    var words: String
    /// From the top.
    var row: Int
  }

  private static let height = 16.0

  /// Those outside the window are left out.
  init(_ annotations: [Annotation], _ run: DrawnRun, _ time: TimeMap, _ canvas: Canvas) {
    var places: [Place] = []
    for annotation in annotations.filter({ run.contains($0.at) }).sorted(by: { $0.at < $1.at }) {
      let room = time.end - time.start
      let words = canvas.clipped(
        Wording.tame(annotation.text, limit: 200), size: Metrics.labelSize, weight: .semibold, width: room)
      let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold)
      let x = time.position(annotation.at)
      let start = min(max(x - 3, time.start), time.end - width)
      // Below all words in its way, so that its own line runs through none of them. Only at the right end of the plot, where words
      // stand before their line, others may pass behind them.
      let row = places.filter { start < $0.end + 8 }.map { $0.row + 1 }.max() ?? 0
      places.append(Place(x: x, start: start, end: start + width, words: words, row: row))
    }
    self.places = places
  }

  private var rows: Int { places.map { $0.row + 1 }.max() ?? 0 }
  var height: Double { rows == 0 ? 0 : Double(rows) * Self.height + 6 }

  /// Draws the words from `y` on, and their lines down to `bottom`.
  func draw(from y: Double, to bottom: Double, on canvas: inout Canvas) {
    for place in places {
      let baseline = y + Double(place.row + 1) * Self.height - 4
      canvas.stroke(
        .line(Point(place.x, baseline + 4), Point(place.x, bottom)), canvas.theme.ink, width: 1, dash: [2, 3],
        Tag(.connector, style: "annotation"), in: .ground)
      canvas.text(
        place.words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink,
        at: Point(place.start, baseline), halo: canvas.theme.paper, Tag(.note))
    }
  }
}

extension DrawnRun {
  /// What the picture says to those who cannot see it.
  func alt(with annotations: [Annotation]) -> String {
    annotations.filter { contains($0.at) }.sorted { $0.at < $1.at }.reduce(caption.alt) {
      $0 + " Note at \(facts.clock?.time($1.at) ?? "\($1.at)"): “\($1.text.tamed(to: 400))”."
    }
  }
}
