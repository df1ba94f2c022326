import Facts
import Scenes
import Timelines

/// What stands under the name of a lane where not always all vote: whom its node counts when the plot begins, and then, a line for each
/// mark on the lane. "voters A B C", "then A B C + A D E", "then A D E". Where all nodes go through the same changes, these lines would be the same
/// under every name: one word says what becomes of the node instead, "joins" or "leaves".
struct LaneVoters {
  static let leading = 12.5
  /// More would push the plot aside.
  static let widest = 112.0
  private static let mostLines = 3

  @Boxed private var story: DrawnRun
  private let node: NodeID
  /// In order, each by its halves; one more than have a line at most, and none where all vote throughout.
  private var configurations: [[[NodeID]]] = []
  /// What stands in their place; empty for a node that votes before and after.
  private var fate: [String]?

  init(of node: NodeID, in story: DrawnRun) {
    (self.story, self.node) = (story, node)
    guard case .simulated = story.timeline.header.source, !story.facts.memberships.isEmpty, !story.facts.hasFixedVoters
    else { return }
    configurations = Array(Self.configurations(of: node, in: story, during: story.window).prefix(Self.mostLines + 1))
    let counted = story.timeline.nodeIDs.lazy.flatMap { Self.configurations(of: $0, in: story, during: story.window) }
    // A count of the voters would not say that it is none of them.
    if !counted.contains(where: { $0.joined().contains(node) }) { fate = ["no vote"] }
    // The picture of a part would tell of what lies outside it.
    guard story.sparesCrowds else { return }
    fate =
      Self.commonChange(in: story).map { before, after in
        switch (before.contains(node), after.contains(node)) {
        case (true, true): []
        case (true, false): ["leaves"]
        case (false, true): ["joins"]
        case (false, false): ["no vote"]
        }
      } ?? fate
  }

  private static func configurations(
    of node: NodeID, in story: DrawnRun, during window: ClosedRange<Instant>
  ) -> [[[NodeID]]] {
    let changes = (story.nodeEvents[node] ?? []).filter { $0.kind == .membership && window.contains($0.time) }
    return ([window.lowerBound] + changes.map(\.time)).reduce(into: []) { configurations, instant in
      let halves = story.facts.membership(of: node, at: instant).halves
      if halves != configurations.last { configurations.append(halves) }
    }
  }

  /// The voters before and after, where the run has one change of them, which most of the new voters and the last leader go through, and all others as far
  /// as they hear of it.
  private static func commonChange(in story: DrawnRun) -> (before: [NodeID], after: [NodeID])? {
    let ways = story.timeline.nodeIDs.map { configurations(of: $0, in: story, during: .zero...story.facts.end) }
    guard let longest = ways.max(by: { $0.count < $1.count }), ways.allSatisfy({ longest.starts(with: $0) }),
      longest[0].count == 1, longest[longest.count - 1].count == 1, longest.count(where: { $0.count == 1 }) == 2
    else { return nil }
    let (before, after) = (longest[0][0], longest[longest.count - 1][0])
    func isThrough(_ node: NodeID) -> Bool { ways[Int(node.index)] == longest }
    let isSettled =
      2 * after.count(where: isThrough) > after.count
      && story.facts.leaderships.suffix(1).map(\.node).allSatisfy(isThrough)
    return isSettled ? (before, after) : nil
  }

  /// As many as there is room for: names where they fit, otherwise how many they are.
  func lines(most: Int = mostLines, width: Double = widest, _ canvas: Canvas) -> [String] {
    let most = min(most, Self.mostLines)
    guard most > 0 else { return [] }
    if let fate { return fate }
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
