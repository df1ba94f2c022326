extension String {
  /// How many cells of a terminal it takes: two for emoji and the wide signs of East Asia (Unicode Standard Annex 11), none for marks of
  /// direction. `wcwidth` would answer by the reader's locale, and the same run has to give the same bytes.
  package var cells: Int { reduce(0) { $0 + $1.cells } }

  /// What fills it up to `width` cells.
  package func blanks(to width: Int) -> String { String(repeating: " ", count: Swift.max(width - cells, 0)) }
}

extension Character {
  fileprivate var cells: Int {
    guard !isASCII, let first = unicodeScalars.first else { return 1 }
    switch first.value {
    case 0x1100...0x115F, 0x2E80...0xA4CF, 0xAC00...0xD7A3, 0xF900...0xFAFF, 0xFF01...0xFF60, 0xFFE0...0xFFE6,
      0x20000...0x3FFFD:
      return 2
    default: return first.properties.isEmojiPresentation ? 2 : first.properties.generalCategory == .format ? 0 : 1
    }
  }
}
