import Facts
import Scenes
import Timelines

/// A node in a tree or on a map: a disc shaded by when it heard, a diamond in a second hue where it heard another version,
/// hollow and dashed where it heard nothing; a square if it crashed, with a second ring if it lies, and with a small diamond
/// at its edge if it takes another version later.
struct NodeDisc {
  let node: NodeID
  let centre: Point
  let size: Double
  /// What stands in it.
  var words = ""
  /// Nil where it heard nothing.
  let hearer: SpreadData.Hearer?
  let isCrashed: Bool
  let isLiar: Bool
  private let isRenumbered: Bool
  private let name: String
  private let hint: String
  private let lateness: Double

  /// How much larger a diamond is than a disc that holds the same words.
  static let diamond = 1.42

  init(_ node: NodeID, _ hearer: SpreadData.Hearer?, _ data: SpreadData, at centre: Point, size: Double) {
    self.node = node
    self.hearer = hearer
    self.centre = centre
    self.size = size
    name = data.timeline.name(node)
    isCrashed = data.crashed.contains(node)
    isLiar = data.liars.contains(node)
    isRenumbered = data.renumbered.contains(node) && hearer?.isMisled == false
    lateness = hearer.map { data.lateness($0.time) } ?? 1
    let when = hearer.map { data.axis.isInRounds ? "round \(Int(data.axis.place($0.time)))" : "\($0.time)" }
    hint = "\(name), \(when ?? data.wordsForUnreached)"
  }

  /// The radius of the smallest disc that holds these words.
  static func size(for words: String, _ canvas: Canvas) -> Double {
    let run = TextRun(words, weight: .semibold, color: canvas.theme.ink)
    let width = canvas.extent([run], size: Metrics.smallSize, tabular: true).width
    return max(SpreadMetrics.disc, (width * width / 4 + 4.7 * 4.7).squareRoot() + 0.7)
  }

  var isMisled: Bool { hearer?.isMisled == true }
  /// From its centre to the outermost of its ink.
  var reach: Double { size + (isRenumbered ? 5 : isLiar ? 3 : 0.6) }

  static func outline(_ centre: Point, _ size: Double, crashed: Bool = false, misled: Bool = false) -> Path {
    if crashed { return .roundedRect(Rect(center: centre, width: 1.84 * size, height: 1.84 * size), radius: size / 5) }
    guard misled else { return .circle(centre, radius: size) }
    return .polyline([Point(0, -1), Point(1, 0), Point(0, 1), Point(-1, 0)].map { centre + $0 * size }, closed: true)
  }

  /// The sign of a later lie, on the edge of a disc of that size.
  static func drawBadge(at centre: Point, _ size: Double, _ tag: Tag, on canvas: inout Canvas) {
    let (place, reach) = (centre + Point(-0.76, 0.76) * size, max(2.6, min(4.2, size / 2)))
    canvas.fill(outline(place, reach + 1.4, misled: true), canvas.theme.paper, Tag(.halo), in: .mark)
    canvas.fill(outline(place, reach, misled: true), canvas.theme.fail, tag, in: .mark)
  }

  /// Paper round it keeps lines that pass behind it off it.
  func drawHalo(in layer: Canvas.Layer = .head, on canvas: inout Canvas) {
    let outline = Self.outline(centre, size + min(2.1, size / 4), crashed: isCrashed, misled: isMisled)
    canvas.fill(outline, canvas.theme.paper, Tag(.knockout), in: layer)
  }

  func draw(on canvas: inout Canvas) {
    let theme = canvas.theme
    let (style, fill, edge) =
      hearer == nil
      ? ("never", theme.paper, theme.rule)
      : isMisled ? ("misled", theme.failFill, theme.fail) : ("told", theme.ramp(lateness), theme.append)
    let outline = Self.outline(centre, size, crashed: isCrashed, misled: isMisled)
    canvas.fill(outline, fill, Tag(.pill, node: name, style: style), in: .mark, hint: hint)
    canvas.stroke(
      outline, isCrashed ? theme.fail : edge, width: isCrashed && hearer != nil ? 1.8 : size < 3 ? 0.8 : 1.1,
      dash: hearer == nil ? [2.6, 2.2] : [], Tag(.pill, node: name, style: isCrashed ? "crashed" : style), in: .mark)
    if isLiar {
      canvas.stroke(
        .circle(centre, radius: size + 2.4), theme.fail, width: 1.3, Tag(.pill, node: name, style: "lies"), in: .mark)
    }
    if isRenumbered { Self.drawBadge(at: centre, size, Tag(.pill, node: name, style: "renumbered"), on: &canvas) }
    guard !words.isEmpty else { return }
    canvas.text(
      words, size: Metrics.smallSize, weight: lateness == 0 ? .semibold : .medium, color: fill.contrastingText,
      at: Point(centre.x, centre.y + 4), anchor: .middle, tabular: true,
      Tag(.pillText, message: hearer?.message.map { Int($0.index) }, node: name), in: .mark)
  }
}

extension Canvas {
  /// The line by which a node first heard, with a head if one is given; broken and in a second hue for another version.
  mutating func drawTelling(
    _ path: Path, head: Path? = nil, to hearer: SpreadData.Hearer, _ data: SpreadData, width: Double,
    isShortcut: Bool = false, in layer: Layer
  ) {
    guard let message = hearer.message else { return }
    let (teller, told) = (data.timeline.name(data.timeline.message(message).source), data.timeline.name(hearer.node))
    let (color, style) =
      hearer.isMisled ? (theme.fail, "lie") : isShortcut ? (theme.client, "shortcut") : (theme.append, "gossip")
    stroke(
      path, color, width: isShortcut ? 0.7 * width : width, dash: hearer.isMisled ? [4, 2] : [],
      Tag(.arrow, message: Int(message.index), node: teller, style: style), in: layer,
      hint: layer == .message ? "\(teller) tells \(told)" : nil)
    if let head { fill(head, color, Tag(.arrowHead, message: Int(message.index), node: told, style: style), in: .head) }
  }

  /// The heading of a part of a spread figure: the first wording that fits, or the last.
  mutating func drawHeading(_ wordings: [String], at place: Point, width: Double) {
    let size = SpreadMetrics.headingSize
    let words = wordings.first { self.width($0, size: size, weight: .semibold) <= width } ?? wordings.last ?? ""
    text(words, size: size, weight: .semibold, color: theme.ink, at: place, Tag(.label, style: "heading"))
  }
}
