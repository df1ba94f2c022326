extension String {
  /// Text from a run made fit for a sentence: no control or direction marks, at most `limit` characters, and isolated
  /// when it runs right to left so that it cannot turn its surroundings around.
  package func tamed(to limit: Int) -> String {
    // Most are short and plain, and a run may have a million names.
    if utf8.count <= limit, utf8.allSatisfy({ (0x21...0x7E).contains($0) }) { return self }
    var scalars = String.UnicodeScalarView()
    var isRightToLeft = false
    for scalar in unicodeScalars.prefix(8 * limit) {
      switch scalar.properties.generalCategory {
      case .control, .lineSeparator, .paragraphSeparator: scalars.append(" ")
      case .surrogate, .privateUse, .unassigned: scalars.append("\u{FFFD}")
      default:
        // Directional marks, embeddings, overrides and isolates.
        if [0x061C, 0x200E, 0x200F].contains(scalar.value) || (0x202A...0x202E).contains(scalar.value)
          || (0x2066...0x2069).contains(scalar.value)
        {
          continue
        }
        isRightToLeft = isRightToLeft || Self.runsRightToLeft(scalar)
        scalars.append(scalar)
      }
    }
    var tamed = String(scalars)
    while tamed.first == " " { tamed.removeFirst() }
    while tamed.last == " " { tamed.removeLast() }
    if tamed.count > limit || scalars.count < unicodeScalars.count && unicodeScalars.count > 8 * limit {
      tamed = String(tamed.prefix(limit - 1)) + "…"
    }
    return isRightToLeft ? "\u{2068}\(tamed)\u{2069}" : tamed
  }

  private static func runsRightToLeft(_ scalar: Unicode.Scalar) -> Bool {
    (0x0590...0x08FF).contains(scalar.value) || (0xFB1D...0xFDFF).contains(scalar.value)
      || (0xFE70...0xFEFE).contains(scalar.value) || (0x10800...0x10FFF).contains(scalar.value)
      || (0x1E800...0x1EFFF).contains(scalar.value)
  }
}
