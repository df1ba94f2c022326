import Facts
import Scenes
import Timelines

/// The messages that a small run draws as ticks at their receivers, since their lines would stand upright: below the lane a small cross for what is
/// lost by chance, and above it the heartbeats of runs that differ in those.
struct CompactTicks {
  private(set) var losses: [Arrow] = []
  private(set) var heartbeats: [Arrow] = []

  /// With more, lanes are too close for ticks between them.
  static let mostLanes = 20
  /// In pixels: from the lane or its ribbon, and from one round to the next.
  private static let least = (clearance: 1.5, spacing: 4.0)
  private static let size = (along: 1.6, across: 4.0)

  var arrows: [Arrow] { losses + heartbeats }

  init() {}

  /// - Parameter isUpright: whether lines could not be followed.
  init(of run: CompactRun, _ story: DrawnRun, isUpright: Bool) {
    guard run.nodes.count <= Self.mostLanes, run.row.hasUpkeep || run.row.isThicket, let time = run.time else { return }
    let isSpaced =
      (run.row.hasUpkeep ? run.row.shortestPeriod : nil).map {
        Double($0.microseconds) * time.scale >= Self.least.spacing
      } ?? false
    guard isUpright || isSpaced else { return }
    let ended = story.arrows.filter {
      story.contains($0.end) && !time.isFolded($0.end) && $0.lie == nil && !$0.isDuplicate
    }
    losses = ended.filter { isUpright && $0.isLostByChance }
    // Entries do what heartbeats do: without them a busy leader would seem to fall silent.
    heartbeats = ended.filter { isSpaced && $0.messageClass == .append && $0.fate == .received }
  }

  /// Of those that would lie on each other, the first is drawn.
  func draw(of run: CompactRun, _ axes: Axes, on canvas: inout Canvas) {
    let height = min(Self.size.across, run.gap * 0.25)
    var drawn: [[Int]: Double] = [:]
    for arrow in arrows.sorted(by: { $0.end < $1.end }) {
      let (along, side) = (axes.time.position(arrow.end), arrow.isLost ? 1.0 : -1)
      let (row, half) = ([Int(arrow.target.index), Int(side)], (arrow.isLost ? height : Self.size.along) / 2)
      guard along - (drawn[row] ?? -.infinity) >= 2 * half else { continue }
      drawn[row] = along
      let isOnRibbon = run.lanes[arrow.target]?.stretches.contains {
        $0.condition.isRibbon && $0.from <= arrow.end && arrow.end < $0.to
      }
      let across =
        axes.across(arrow.target) + side * ((isOnRibbon == true ? run.ribbon : 0) + Self.least.clearance + height / 2)
      let rect = axes.rect(along: along - half, along + half, across: across - height / 2, across + height / 2)
      let tag = Tag(.mark, node: run.row.run.timeline.name(arrow.target), style: arrow.isLost ? "round lost" : "round")
      if arrow.isLost {
        canvas.stroke(.cross(in: rect), canvas.theme.fail, width: 1.1, tag, in: .band)
      } else {
        canvas.fill(.rect(rect), Self.color(canvas.theme), tag, in: .band)
      }
    }
  }

  private static func color(_ theme: Theme) -> Color { theme.append.opacity(0.75) }

  static func legend(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    let (heard, lost) = (runs.flatMap(\.ticks.heartbeats), runs.flatMap(\.ticks.losses))
    return (heard.isEmpty ? [] : [.ticks("\(Legend.words(of: heard)) received", color(theme), isRising: true)])
      + (lost.isEmpty ? [] : [ComparisonLegend.cross("lost on its way", radius: size.across / 2, theme)])
  }
}

extension ComparisonData {
  /// The time between two heartbeats in the run that has most, where another has a quarter fewer at least; else nil.
  var shortestPeriod: Elapsed? {
    let periods = rows.compactMap { row in
      let timeline = row.run.timeline
      let rounds = timeline.events.lazy.filter { event in
        guard event.kind == .send else { return false }
        let message = timeline.message(event.message)
        return message.messageClass == .append && message.detail == .empty
      }
      return DrawnRun.period(of: rounds.map(\.step), least: 2)
    }
    guard let least = periods.min(), let most = periods.max(), most * 3 >= least * 4 else { return nil }
    return least
  }
}
