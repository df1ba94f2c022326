// Times as people write them, in scenario files, settings and arguments.

/// `text` without blanks at its ends.
package func trimmed(_ text: some StringProtocol) -> String {
  var rest = Substring(text)
  while rest.first?.isWhitespace == true { rest.removeFirst() }
  while rest.last?.isWhitespace == true { rest.removeLast() }
  return String(rest)
}

/// A number with at most `decimals` digits after the point, times 10^`decimals`; nil for anything else.
package func fixedPoint(_ text: String, decimals: Int) -> Int64? {
  let pieces = text.split(separator: ".", omittingEmptySubsequences: false)
  guard (1...2).contains(pieces.count), let whole = pieces.first, !whole.isEmpty, whole.count <= 12 else { return nil }
  let fraction = pieces.count == 2 ? pieces[1] : ""
  let isNumber = (whole + fraction).allSatisfy { ("0"..."9").contains($0) }
  guard isNumber, fraction.count <= decimals, pieces.count == 1 || !fraction.isEmpty else { return nil }
  return Int64(whole + fraction + String(repeating: "0", count: decimals - fraction.count))
}

/// A time such as `150ms`, `1.5s`, `20us` or `2min`, up to a day; nil for anything else. The unit is required.
package func elapsed(_ text: String) -> Elapsed? {
  writtenTime(text).flatMap { $0.microseconds <= 86_400_000_000 ? $0 : nil }
}

/// The same of any length.
package func writtenTime(_ text: String) -> Elapsed? {
  let units: [(name: String, microseconds: Int64)] = [
    ("us", 1), ("µs", 1), ("ms", 1_000), ("min", 60_000_000), ("h", 3_600_000_000), ("s", 1_000_000),
  ]
  guard let unit = units.first(where: { text.hasSuffix($0.name) }) else { return nil }
  guard let millionths = fixedPoint(trimmed(text.dropLast(unit.name.count)), decimals: 6) else { return nil }
  let (whole, rest) = (Int128(millionths) * Int128(unit.microseconds)).quotientAndRemainder(dividingBy: 1_000_000)
  return rest == 0 ? Int64(exactly: whole).map(Elapsed.init(microseconds:)) : nil
}

/// A range such as `150ms..300ms`, or a single time for a range of one value; nil for anything else.
package func elapsedRange(_ text: String) -> ClosedRange<Elapsed>? {
  guard let dots = text.firstRange(of: "..") else { return elapsed(text).map { $0...$0 } }
  guard let low = elapsed(trimmed(text[..<dots.lowerBound])), let high = elapsed(trimmed(text[dots.upperBound...])),
    low <= high
  else { return nil }
  return low...high
}

extension Elapsed {
  /// A time with its unit, such as `150ms`, `1.5s` or `20us`; nil for anything else, and beyond a day.
  public init?(parsing text: String) {
    guard let value = elapsed(trimmed(text)) else { return nil }
    self = value
  }
}
