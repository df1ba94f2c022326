extension ObjectKind {
  /// What to look at and what to ask that fits this object and no other.
  var ownWords: (part: String, question: String) {
    switch self {
    case .plant: ("the leaves of the plant: no two bend alike", "Does the plant grow out of its pot, or sit on it?")
    case .bottle:
      ("the shoulders of the bottle, and that they are level", "Is the bottle the same on both sides of its axis?")
    case .jug: ("the air inside the handle of the jug", "Could one lift the jug by the handle you drew?")
    case .lamp: ("the two rims of the lamp’s shade", "Does the shade of the lamp sit straight on its stem?")
    case .book: ("the front corner of the book", "Can one tell the cover of the book from its pages?")
    case .box: ("the front corner of the box", "Does the lid of the box stand out over its sides?")
    case .shoe: ("the curve of the shoe from heel to toe", "Would a foot fit into your shoe?")
    case .cup: ("the rim of the cup", "Drawn right round, is the foot of the cup rounder than its rim?")
    case .apple: ("the hollow round the stalk of the apple", "What makes your apple an apple and not a ball?")
    }
  }
}
