/// The passes in which a hand makes the finished ink.
enum InkPass: CaseIterable, Sendable {
  case outline
  /// The lightest layer of every surface.
  case first
  /// What makes the middle tones.
  case second
  /// The core of the shade, and where things touch the table.
  case accents
  /// Those on the table.
  case shadows

  /// Of the minutes for textures; cast shadows come after them.
  var minutes: Int {
    switch self {
    case .outline: 1
    case .first: 3
    case .second, .accents: 2
    case .shadows: 0
    }
  }
}
