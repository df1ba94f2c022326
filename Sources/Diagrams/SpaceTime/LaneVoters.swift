import Facts
import Scenes
import Timelines

/// What stands under the name of a lane where not always all vote: whom its node counts when the plot begins, and then, a line for each
/// mark on the lane. "voters A B C", "then A B C + A D E", "then A D E".
struct LaneVoters {
  static let leading = 12.5
  /// More would push the plot aside.
  static let widest = 112.0
  private static let mostLines = 3

  @Boxed private var story: DrawnRun
  private let node: NodeID
  /// In order, each by its halves; one more than have a line at most, and none where all vote throughout.
  private var configurations: [[[NodeID]]] = []

  init(of node: NodeID, in story: DrawnRun) {
    (self.story, self.node) = (story, node)
    guard case .simulated = story.timeline.header.source, !story.facts.memberships.isEmpty, !story.facts.hasFixedVoters
    else { return }
    let instants = (story.nodeEvents[node] ?? []).filter { $0.kind == .membership && story.contains($0.time) }.map(
      \.time)
    for instant in [story.from] + instants where configurations.count <= Self.mostLines {
      let halves = story.facts.membership(of: node, at: instant).halves
      if halves != configurations.last { configurations.append(halves) }
    }
  }

  /// As many as there is room for: names where they fit, otherwise how many they are.
  func lines(most: Int = mostLines, width: Double = widest, _ canvas: Canvas) -> [String] {
    let most = min(most, Self.mostLines)
    guard most > 0 else { return [] }
    let lines = configurations.prefix(most).enumerated().map { index, halves in
      let names = halves.map { $0.map(story.timeline.name).joined(separator: " ") }.joined(separator: " + ")
      let counts = halves.map { "\($0.count)" }.joined(separator: " + ")
      let rest = index == most - 1 && configurations.count > most ? " …" : ""
      let forms = index == 0 ? ["voters \(names)", "voters: \(counts)"] : ["then \(names)", "then \(counts)"]
      // One line can count them before and after a single change.
      let next = configurations.dropFirst().joined().map(\.count)
      let both = most == 1 && next.count == 1 ? ["\(counts) → \(next[0]) voters"] : []
      return (both + forms.map { $0 + rest }).first {
        canvas.width($0, size: Metrics.smallSize) <= min(width, Self.widest)
      }
    }
    return lines.prefix { $0 != nil }.compactMap(\.self)
  }

  /// Draws `lines` from the baseline of the first down.
  func draw(_ lines: [String], at point: Point, anchor: Text.Anchor, on canvas: inout Canvas) {
    for (index, line) in lines.enumerated() {
      canvas.text(
        line, size: Metrics.smallSize, color: canvas.theme.muted, at: point + Point(0, Double(index) * Self.leading),
        anchor: anchor, Tag(.roleWord, node: story.timeline.name(node), style: "voters"))
    }
  }
}
