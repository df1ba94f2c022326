extension String {
  /// Text from a run made fit for a sentence: no control or direction marks, at most `limit` characters, and isolated
  /// when it runs right to left so that it cannot turn its surroundings around. A phrase of parts that are isolated already keeps their marks.
  package func tamed(to limit: Int) -> String {
    // Most are short and plain, and a run may have a million names.
    if utf8.count <= limit, utf8.allSatisfy({ (0x21...0x7E).contains($0) }) { return self }
    var scalars = String.UnicodeScalarView()
    let keepsIsolates = isIsolated
    for scalar in unicodeScalars.prefix(8 * limit) {
      switch scalar.properties.generalCategory {
      case .control, .lineSeparator, .paragraphSeparator: scalars.append(" ")
      case .surrogate, .privateUse, .unassigned: scalars.append("\u{FFFD}")
      default:
        // Directional marks, embeddings, overrides and isolates.
        if [0x061C, 0x200E, 0x200F].contains(scalar.value) || (0x202A...0x202E).contains(scalar.value)
          || scalar.isIsolate && !keepsIsolates
        {
          continue
        }
        scalars.append(scalar)
      }
    }
    var tamed = String(scalars)
    while tamed.first == " " { tamed.removeFirst() }
    while tamed.last == " " { tamed.removeLast() }
    let letters = tamed.indices.filter { !tamed.unicodeScalars[$0].isIsolate }
    if letters.count > limit || unicodeScalars.count > 8 * limit {
      tamed = tamed[..<(letters.dropFirst(limit - 1).first ?? tamed.endIndex)] + "…"
    }
    return (tamed + OpenIsolates(after: tamed).closing).isolated
  }
}
