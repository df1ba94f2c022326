// Text that runs right to left stands in an isolate (Unicode Standard Annex 9, §2.4), so that it cannot turn its surroundings around.

extension Unicode.Scalar {
  fileprivate static let leftToRightIsolate: Self = "\u{2066}"
  fileprivate static let rightToLeftIsolate: Self = "\u{2067}"
  fileprivate static let endOfIsolate: Self = "\u{2069}"

  /// Whether it opens an isolate or ends one.
  package var isIsolate: Bool { (0x2066...0x2069).contains(value) }

  fileprivate var runsRightToLeft: Bool {
    switch value {
    case 0x0590...0x08FF, 0xFB1D...0xFDFF, 0xFE70...0xFEFE, 0x10800...0x10FFF, 0x1E800...0x1EFFF: true
    default: false
    }
  }
}

extension Character {
  fileprivate var runsRightToLeft: Bool { unicodeScalars.contains(where: \.runsRightToLeft) }
}

/// The isolates that are open at some place of a text. Each line is set by itself, and so has to open them again.
package struct OpenIsolates {
  private var marks: [Unicode.Scalar] = []

  /// At the end of `text`.
  package init(after text: String = "") { pass(text) }

  /// What a line begins with that goes on from here.
  package var opening: String { String(String.UnicodeScalarView(marks)) }
  /// What a text ends with that is cut here.
  package var closing: String { String(String.UnicodeScalarView(marks.map { _ in .endOfIsolate })) }

  package mutating func pass(_ text: String) {
    for scalar in text.unicodeScalars where scalar.isIsolate {
      if scalar == .endOfIsolate { _ = marks.popLast() } else { marks.append(scalar) }
    }
  }
}

extension String {
  /// Whether something in it runs right to left, all of that stands in isolates, and their marks come in pairs.
  package var isIsolated: Bool {
    var (depth, hasAny) = (0, false)
    for scalar in unicodeScalars {
      if scalar.isIsolate { depth += scalar == .endOfIsolate ? -1 : 1 }
      if depth < (scalar.runsRightToLeft ? 1 : 0) { return false }
      hasAny = hasAny || scalar.runsRightToLeft
    }
    return hasAny && depth == 0
  }

  private var withoutIsolates: String { String(unicodeScalars.filter { !$0.isIsolate }) }

  private var needsIsolate: Bool { unicodeScalars.contains(where: \.runsRightToLeft) && !isIsolated }

  /// A name or an author's sentence in one isolate, if it needs any. That runs as two thirds of its words do, or else as the first: a Hebrew
  /// sentence may begin with "etcd".
  package var isolated: String {
    guard needsIsolate else { return self }
    let ways = split { !$0.isLetter }.map { $0.contains(where: \.runsRightToLeft) }
    let way = [true, false].first { way in 3 * ways.count { $0 == way } >= 2 * ways.count } ?? ways[0]
    let mark: Unicode.Scalar = way ? .rightToLeftIsolate : .leftToRightIsolate
    return "\(mark)\(withoutIsolates)\(Unicode.Scalar.endOfIsolate)"
  }

  /// A phrase that a protocol has put together, such as "NAME leads" or "KEY=-30", with an isolate for each such part.
  package var isolatedInParts: String {
    guard needsIsolate else { return self }
    var (phrase, rest) = ("", withoutIsolates[...])
    while let start = rest.firstIndex(where: \.runsRightToLeft) {
      let end = rest[start...].indices.first { index in
        // A key and its value are read in one go where both run that way.
        if rest[index] == "=" { return rest[index...].dropFirst().first?.runsRightToLeft != true }
        return rest[index].isLetter ? !rest[index].runsRightToLeft : "|{}".contains(rest[index])
      }
      var part = rest[start..<(end ?? rest.endIndex)]
      while let last = part.last, !last.runsRightToLeft, !last.isNumber, !"…!?'".contains(last),
        last != ")" || !part.contains("(")
      {
        part = part.dropLast()
      }
      phrase += "\(rest[..<start])\(Unicode.Scalar.rightToLeftIsolate)\(part)\(Unicode.Scalar.endOfIsolate)"
      rest = rest[part.endIndex...]
    }
    return phrase + rest
  }
}
