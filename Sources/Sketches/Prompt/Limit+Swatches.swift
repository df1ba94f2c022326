/// What is said beside the swatches, which are drawn by the rule.
extension Limit {
  /// What to do on a surface where the rule overrules the way of its material; nil where that way holds.
  func instruction(for role: ObjectKind.Role) -> String? {
    switch (self, role) {
    case (.upright, .round), (.oneWay, .round): "Straight strokes; where they end makes it round."
    case (.upright, .flat), (.oneWay, .flat): "Broken in the light, whole in the shade."
    case (.upright, .tall), (.oneWay, .tall): "To darken, set strokes between the first ones."
    case (.threeValues, .round): "Paper in the light, one layer or two in the shade."
    case (.threeValues, .flat): "For each side: paper, one layer or two."
    case (.dots, .flat): "Dots alone, closer where it is darker."
    case (.sixty, .round): "Few strokes, long, and along the form."
    case (.short, .flat): "A long line is many short ones, end to end."
    case (.short, .round): "Short curves in rows; together they go round."
    case (.short, .tall): "Short strokes along the form, closer in the shade."
    case (.minute, .flat): "Forty long strokes. No time for grain."
    case (.litEdge, .round): "Outline the dark side; the eye closes the rest."
    case (.noOutline, .tall): "Let the strokes end where the form does."
    case (.uncrossed, .tall): "One layer, closer where it is darker."
    case (.gaps, .round): "Hatch the ground right up to its edge."
    case (.gaps, .flat): "On the thing itself, only the deepest shade."
    case (.gaps, .tall): "Find the shapes of the air round it, and fill those."
    default: nil
    }
  }
}
