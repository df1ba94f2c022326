import Scenes
import Timelines

/// The names above the lanes of a story. They stay whole as long as smaller letters, or two rows by turns, allow; only then are they cut.
struct LaneHeads {
  private let names: [String]
  private let shown: [String]
  private let size: Double
  private let places: [Point]

  private static let smallerSizes = [14.0, 13, 12]
  /// From row to row.
  private static let leading = 14.0
  /// What whole names may take of the gaps between them; no name reaches over the next lane.
  private static let air = (ofOneRow: 4.0, ofTwoRows: 14.0)

  /// - Parameter room: for a name, with the usual gap to its neighbours.
  /// - Parameter most: the width beyond which an outer name would leave the page.
  init(of axes: Axes, in timeline: Timeline, room: Double, most: Double, baseline: Double, _ canvas: Canvas) {
    let names = axes.lanes.map(timeline.name)
    func fit(_ size: Double, in width: Double) -> Bool {
      names.allSatisfy { canvas.width($0, size: size, weight: .semibold) <= width }
    }
    let level = ([Metrics.laneNameSize] + Self.smallerSizes).first { fit($0, in: room + Self.air.ofOneRow) }
    let staggered = Self.smallerSizes.first { size in
      level == nil && baseline - Self.leading - size >= Metrics.margin
        && fit(size, in: min(2 * room + Self.air.ofTwoRows, most))
    }
    self.names = names
    size = level ?? staggered ?? Metrics.laneNameSize
    shown = (level ?? staggered) == nil ? canvas.names(of: axes.lanes, in: timeline, size: size, width: room) : names
    // Arabic letters reach far below the line, where the unit of the axis stands.
    let lift = names.contains { $0.unicodeScalars.contains { (0x600...0x6FF).contains($0.value) } } ? 5.0 : 0
    places = axes.positions.enumerated().map { index, x in
      Point(x, baseline - lift - (staggered != nil && !index.isMultiple(of: 2) ? Self.leading : 0))
    }
  }

  func draw(on canvas: inout Canvas) {
    for index in names.indices {
      canvas.text(
        shown[index], size: size, weight: .semibold, color: canvas.theme.ink, at: places[index], anchor: .middle,
        Tag(.laneName, node: names[index]))
    }
  }
}
