import Scenes

extension Inker {
  /// Hatches an object with exactly `budget` strokes: wider apart than otherwise, and of those the longest.
  mutating func hatch(_ object: Int, budget: Int) {
    var fit: [InkStroke] = []
    var density = density
    for _ in 0..<24 {
      var trial = Inker(view, width: width, density, pen: pen, marks: marks.withoutBudget)
      trial.hatchSurfaces { $0 == object }
      let strokes = trial.layer.strokes
      if fit.isEmpty || strokes.count >= budget { fit = strokes }
      if strokes.count <= budget { break }
      density.surface *= 0.88
    }
    let ranked = fit.indices.sorted { first, second in
      let lengths = (Polyline.length(fit[first].points), Polyline.length(fit[second].points))
      return lengths.0 == lengths.1 ? first < second : lengths.0 > lengths.1
    }
    for index in ranked.prefix(budget).sorted() { layer.strokes.append(fit[index]) }
  }

  /// Cuts a line into strokes no longer than the rule allows, with the pen lifted between them. The first is of any
  /// length, or the lifts of neighbouring lines would join to a white scratch.
  func shortened(_ line: [Point], _ stream: inout Stream) -> [[Point]] {
    guard let longest = marks.longest.map({ $0 * width }), Polyline.length(line) > longest else { return [line] }
    var pieces: [[Point]] = []
    var (rest, length) = (line, longest * stream.between(0.3, 1))
    while rest.count > 1 {
      let (piece, after) = InkLayer.split(rest, at: length)
      pieces.append(piece)
      (rest, length) = (after.count > 1 ? InkLayer.split(after, at: 1.6).after : [], longest * stream.between(0.7, 1))
    }
    return pieces
  }
}
