/// What is said beside the ink and its swatches, which are drawn by the rule.
extension Limit {
  /// What the finished ink shows.
  var inkWords: String {
    switch self {
    case .darkFirst, .otherHand: "a hatch for each material"
    case .upright, .oneWay, .gaps: "drawn by today’s rule"
    default: "a hatch for each material, by today’s rule"
    }
  }

  /// What to do on a surface where the rule overrules the way of its material; nil where that way holds.
  func instruction(for role: ObjectKind.Role) -> String? {
    switch (self, role) {
    case (.upright, .round), (.oneWay, .round): "Straight strokes. Where they begin and end makes it round."
    case (.upright, .flat), (.oneWay, .flat): "The same direction on every side; only the distance differs."
    case (.upright, .tall), (.oneWay, .tall): "To darken, set strokes between the first ones. Never cross."
    case (.threeValues, .round): "Paper in the light, one layer in the shade, two in its core."
    case (.threeValues, .flat): "Decide for each side: paper, one layer or two."
    case (.dots, .flat): "Dots alone, closer where it is darker, and along the edges."
    case (.sixty, .round): "Few strokes, so long ones, and all of them along the form."
    case (.minute, .flat): "Forty long strokes. No time for grain."
    case (.litEdge, .round): "Outline the dark side only. The eye closes the rest."
    case (.noOutline, .tall): "No outline: let the strokes end where the form does."
    case (.uncrossed, .tall): "One layer. Darker is closer and wider, not crossed."
    case (.gaps, .round): "Hatch the ground up to it; the edge is where you stop."
    case (.gaps, .flat): "No outline. On the thing itself, only the deepest shade."
    case (.gaps, .tall): "Look at the shapes of the air round it, and fill those."
    default: nil
    }
  }

  var shadowInstruction: String {
    switch self {
    case .upright, .oneWay: "The same direction as all else, closest at the contact."
    case .threeValues: "The darkest value: two layers all over, no outline."
    default: "Along the light. Cross it only near the contact."
    }
  }
}
