import Scenes

/// What is drawn of a fold: a band across the plot, with words on what it hides.
struct FoldBand {
  let fold: TimeMap.Fold
  let axes: Axes
  /// Its ends across the time axis.
  let near: Double
  let far: Double
  /// Whether its edges are straight instead of torn.
  var isFlat = false
  /// Across the time axis: how far something else lies on it from its near end.
  var takenUpTo: Double?

  /// Of the `words` the first that have room, or else the last.
  func draw(fill: Color, words: [String], on canvas: inout Canvas) {
    let band = axes.rect(along: fold.start, fold.end, across: near, far)
    if isFlat {
      canvas.fill(.rect(band), fill, Tag(.fold, style: "repeats"), in: .mark)
    } else {
      let edges = [fold.start, fold.end].map(zigzag)
      let outline = Path.polyline(edges[0] + edges[1].reversed(), closed: true)
      canvas.fill(outline, fill, Tag(.fold, style: "quiet"), in: .mark)
      // Over ribbons it needs a ground of its own.
      for edge in edges { canvas.stroke(.polyline(edge), fill, width: 3, Tag(.halo), in: .mark) }
      for edge in edges {
        canvas.stroke(.polyline(edge), canvas.theme.rule, width: 0.9, Tag(.fold, style: "edge"), in: .mark)
      }
    }
    let free = axes.rect(along: fold.start, fold.end, across: max(takenUpTo ?? near, near), far)
    let room = axes.orientation == .down ? free.width : free.height
    guard let text = words.first(where: { canvas.width($0, size: Metrics.smallSize) <= room - 12 }) ?? words.last else {
      return
    }
    let centre = free.center
    let isDown = axes.orientation == .down
    canvas.text(
      text, size: Metrics.smallSize, color: canvas.theme.muted,
      at: isDown ? Point(centre.x, centre.y + 4) : Point(centre.x + 4, centre.y), anchor: .middle,
      angle: isDown ? 0 : -90, Tag(.foldText))
  }

  /// 28 teeth of 2.6 px over the breadth of the plot.
  private func zigzag(along: Double) -> [Point] {
    let teeth = max(6, Int((far - near) / 13.5))
    return (0...2 * teeth).map { index in
      let across = near + (far - near) * Double(index) / Double(2 * teeth)
      return axes.point(along: along + (index.isMultiple(of: 2) ? -2.6 : 2.6), across: across)
    }
  }
}
