import Dialects
import Facts
import Scenes

/// The sign of a step on a lane: solid for a milestone, a hollow hexagon where a node goes over to other voters.
enum StepShape: CaseIterable {
  case hexagon, square, wedge, star, hollow

  /// Those of milestones, in the order in which they are given out.
  static let solid = allCases.filter { $0 != .hollow }

  fileprivate var corners: [(Double, Double)] {
    switch self {
    case .hexagon, .hollow: [(-4.6, 0), (-2.3, -4), (2.3, -4), (4.6, 0), (2.3, 4), (-2.3, 4)]
    case .square: [(-3.8, -3.8), (3.8, -3.8), (3.8, 3.8), (-3.8, 3.8)]
    case .wedge: [(-4.8, -4), (4.8, -4), (0, 4.8)]
    case .star:
      [(0, -5.4), (1.7, -1.7), (5.4, 0), (1.7, 1.7), (0, 5.4), (-1.7, 1.7), (-5.4, 0), (-1.7, -1.7)]
    }
  }
}

extension DrawnRun {
  /// Milestones of one word have one shape in all panels of a run; the last shape stands for all words that are left.
  func shape(ofMilestone rank: Int) -> StepShape {
    let words = dialect.milestones.indices.filter { milestoneRanks.contains($0) }.map { dialect.milestones[$0] }
      .filter { $0.isMarked && !$0.isReading }.map(\.name)
    let before = Set(words.prefix { $0 != dialect.milestones[rank].name }).count
    return StepShape.solid[min(before, StepShape.solid.count - 1)]
  }
}

extension Canvas {
  mutating func drawStep(_ shape: StepShape, at centre: Point, paper: Color, _ tag: Tag) {
    let outline = Path.polyline(shape.corners.map { centre + Point($0.0, $0.1) }, closed: true)
    let isHollow = shape == .hollow
    stroke(outline, paper, width: 3.5, Tag(.halo), in: .mark)
    fill(outline, isHollow ? paper : theme.ink, isHollow ? Tag(.halo) : tag, in: .mark)
    if isHollow { stroke(outline, theme.ink, width: 1.3, tag, in: .mark) }
  }
}
