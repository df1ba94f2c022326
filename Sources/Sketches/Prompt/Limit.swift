/// Today's rule: one limit. Some are about the order of work, most about marks, and those the finished ink follows too.
public enum Limit: String, CaseIterable, Sendable {
  /// The lit edge of the round object gets no outline.
  case litEdge = "lit-edge"
  /// The lit side of the round object gets no hatching.
  case litPaper = "lit-paper"
  /// Only upright strokes, whatever the form.
  case upright
  /// Paper, one layer of strokes, two layers; nothing between.
  case threeValues = "three-values"
  /// Dots on the flat object, strokes on all the rest.
  case dots
  /// The largest dark comes first, outlines last: the finished ink does not show it.
  case darkFirst = "dark-first"
  /// Step 1 is drawn with the other hand: the finished ink does not show it.
  case otherHand = "other-hand"
  /// Sixty strokes of hatching for the round object.
  case sixty
  /// The tall object has no outline: its edge is where hatching stops.
  case noOutline = "no-outline"
  /// No stroke is longer than a thumbnail, about 14 mm on A4.
  case short
  /// One minute of drawing for the flat object; its ink has forty strokes of hatching.
  case minute
  /// The gaps between things are hatched, and of the things only the deepest shade.
  case gaps
  /// All strokes go one way, aslant.
  case oneWay = "one-way"
  /// No stroke crosses another on the tall object: it has one layer.
  case uncrossed

  /// In words; {round}, {flat} and {tall} stand for the day's objects.
  var words: String {
    switch self {
    case .litEdge: "the lit edge of the {round} gets no outline."
    case .litPaper: "the lit side of the {round} gets no hatching at all."
    case .upright: "only upright strokes, whatever the form."
    case .threeValues: "three values: paper, one layer, two layers."
    case .dots: "dots only on the {flat}, strokes on all the rest."
    case .darkFirst: "the largest dark comes first, outlines last."
    case .otherHand: "draw the thumbnails with your other hand."
    case .sixty: "sixty strokes for the {round}. Count them."
    case .noOutline: "no outline for the {tall}, only hatching."
    case .short: "no stroke longer than your thumbnail."
    case .minute: "only one minute of ink for the {flat}."
    case .gaps: "hatch the gaps; keep the things pale."
    case .oneWay: "all strokes go one way."
    case .uncrossed: "no stroke crosses another on the {tall}."
    }
  }

  /// Whether the finished ink looks different under it; the others say in which order, or with which hand.
  var isAboutMarks: Bool { self != .darkFirst && self != .otherHand }
}
