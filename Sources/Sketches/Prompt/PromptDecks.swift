/// The dimensions of a prompt, each with a deck of its own.
enum PromptDecks {
  /// Every choice of a tall, a flat and a round object.
  static let trios = Deck(
    "objects",
    ObjectKind.playing(.tall).flatMap { tall in
      ObjectKind.playing(.flat).flatMap { flat in ObjectKind.playing(.round).map { [tall, flat, $0] } }
    })

  static let lights = Deck("light", Light.all)

  struct Stand: Sendable {
    var arrangement: Arrangement
    var isMirrored: Bool
    var eye: EyeLevel
  }

  /// How things stand and from where they are seen.
  static let stands = Deck(
    "stand",
    Arrangement.allCases.flatMap { arrangement in
      [false, true].flatMap { mirrored in
        EyeLevel.allCases.map { Stand(arrangement: arrangement, isMirrored: mirrored, eye: $0) }
      }
    })

  /// Degrees by which the flat object is turned.
  static let turns = Deck("turn", [-28.0, -22, -17, -12, -7, -2, 3, 8, 14])

  /// Today's rule: one limit.
  static let limits = Deck("rule", Limit.allCases)

  /// Where the care goes. {round}, {flat} and {tall} stand for the day's objects, {flat part} for what only that one has.
  static let focuses = Deck(
    "focus",
    [
      "the turning edge, where light becomes shade", "where the nearest object meets the table",
      "the ellipses: the nearer to eye level, the thinner", "the air between the {tall} and the {round}",
      "the surface of the {flat}", "the light that the table throws back", "the edge that you could lose in the dark",
      "{tall part}", "{flat part}", "{round part}",
    ])

  /// One question to answer when the pen is down; {tall question} is that object's own.
  static let questions = Deck(
    "question",
    [
      "Where is the darkest dark, and did your eye go there first?", "Which edge did you lose, and do you miss it?",
      "{tall question}", "What did you draw from memory instead of looking?",
      "{flat question}", "Does the nearest object stand on the table, or float above it?",
      "Which texture says the most with the fewest strokes?", "Where would you leave more paper white?",
      "What leads the eye from the {tall} to the {round}?", "Which line would you draw again, and how?",
      "Can one tell where the light comes from without the shadows?",
      "What changed between your first thumbnail and the sheet?",
      "Which two tones came out alike that should differ?", "{round question}",
    ])
}
