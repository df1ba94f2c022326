/// The groups of a pattern that matched. It never changes, and is a class only so that handing it on counts one reference.
final class Captures {
  private let pattern: Pattern
  /// A copy of the whole match: it outlasts its line.
  let bytes: [UInt8]
  private let ranges: [Range<Int>?]

  /// Those of the last match of `matcher`, which was one of `pattern` in `searched`.
  init(of pattern: Pattern, in searched: [UInt8], _ matcher: PatternMatcher) {
    let whole = matcher.range(0) ?? 0..<0
    self.pattern = pattern
    bytes = Array(searched[whole])
    ranges = pattern.groupNames.indices.map { group in
      matcher.range(group).map { $0.lowerBound - whole.lowerBound..<$0.upperBound - whole.lowerBound }
    }
  }

  /// Where in ``bytes`` the group of that name lies; nil when there is none, or when it took no part.
  func range(of path: FieldPath) -> Range<Int>? { pattern.group(named: path.name).flatMap { ranges[$0] } }
}
