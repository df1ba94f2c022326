import Scenes
import Timelines

/// The part of a spread figure that shows who told whom first.
protocol TellingPanel {
  var data: SpreadData { get }
  var names: NodeNames { get }
  var left: Double { get }
  var right: Double { get }
  /// How many are drawn as lines.
  var messages: Int { get }
  /// What the numbers in discs stand for.
  var key: [KeyEntry] { get }
  /// How many discs are too small for a name, where others have one.
  var unnamed: Int { get }
  /// For marks that only this panel has.
  func legend(_ theme: Theme) -> [Page.LegendEntry]
  /// Draws from `top` on; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double
}

extension TellingPanel {
  var namesUnreached: Bool { data.nodes.count <= SpreadMetrics.mostNumbers }

  func drawHeading(at top: Double, on canvas: inout Canvas) {
    let heading = "who told whom first"
    let whole = names.prefix.isEmpty ? heading : "\(heading), “\(names.prefix)” left out"
    canvas.drawHeading([whole, heading], at: Point(left, top), width: right - left)
  }

  /// Where discs have numbers for names, those of these nodes and of the ones that never heard.
  func key(to numbered: [NodeID]) -> [KeyEntry] {
    guard names.isNumbered else { return [] }
    return (numbered + (namesUnreached ? data.unreached : [])).sorted().map {
      KeyEntry(label: names.words(for: $0), words: data.timeline.name($0))
    }
  }

  /// The nodes that never heard, hollow and dashed, in rows below the tree.
  func drawUnreached(from top: Double, on canvas: inout Canvas) -> Double {
    guard !data.unreached.isEmpty else { return top }
    let y = top + 14
    let line = canvas.text(
      "\(data.wordsForUnreached), \(data.unreached.count):", size: Metrics.labelSize, weight: .semibold,
      color: canvas.theme.ink, at: Point(left, y), Tag(.label, style: "never"))
    let size = namesUnreached ? names.largest : 4.0
    var x = left + line.extent.width + 8 + size
    var row = y - 4
    for node in data.unreached {
      if x + size > right {
        x = left + size
        row += 2 * size + 5
      }
      var disc = NodeDisc(node, nil, data, at: Point(x, row), size: size)
      if namesUnreached { disc.words = names.words(for: node) }
      disc.draw(on: &canvas)
      x += 2 * size + 4
    }
    return row + size + 10
  }
}
