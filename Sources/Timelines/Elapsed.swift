/// A length of time in whole microseconds.
public struct Elapsed: Hashable, Comparable, Sendable {
  /// Negative for a time before another one, such as the offset of a clock that is behind.
  public var microseconds: Int64

  /// The same as ``microseconds(_:)``.
  @inlinable public init(microseconds: Int64) { self.microseconds = microseconds }

  /// No time at all: the distance of an instant from itself.
  @inlinable public static var zero: Elapsed { Elapsed(microseconds: 0) }

  /// For lengths in code: `.microseconds(250)`.
  @inlinable public static func microseconds(_ count: Int64) -> Elapsed { Elapsed(microseconds: count) }
  /// Whole milliseconds; a length with a fraction is given in microseconds.
  @inlinable public static func milliseconds(_ count: Int64) -> Elapsed { Elapsed(microseconds: count * 1_000) }
  /// Whole seconds; a length with a fraction is given in milliseconds.
  @inlinable public static func seconds(_ count: Int64) -> Elapsed { Elapsed(microseconds: count * 1_000_000) }

  /// Milliseconds as a fraction: for drawing and statistics only, never for deciding what happens in a run.
  public var milliseconds: Double { Double(microseconds) / 1_000 }

  @inlinable public static func < (left: Elapsed, right: Elapsed) -> Bool { left.microseconds < right.microseconds }
  /// Both lengths one after the other.
  @inlinable public static func + (left: Elapsed, right: Elapsed) -> Elapsed {
    Elapsed(microseconds: left.microseconds + right.microseconds)
  }
  /// Negative where the second length is the longer one.
  @inlinable public static func - (left: Elapsed, right: Elapsed) -> Elapsed {
    Elapsed(microseconds: left.microseconds - right.microseconds)
  }
  /// Exact, as whole numbers are: no rounding, and a stop of the program beyond 292,000 years.
  @inlinable public static func * (left: Elapsed, right: Int64) -> Elapsed {
    Elapsed(microseconds: left.microseconds * right)
  }
}

extension Elapsed: CustomStringConvertible {
  /// Whether descriptions count steps: while a run is told of that no clock timed. See ``Header/measured(_:)``.
  @TaskLocal static var countsSteps = false

  /// Three significant digits in µs, ms or s, and from a minute on to the second: "420 µs", "12.5 ms", "1.34 s", "2 min 5 s",
  /// "1 h 5 s", "2 d 3 h".
  public var description: String {
    if microseconds < 0 { return "−" + Elapsed(microseconds: -max(microseconds, -.max)).description }
    if Self.countsSteps { return microseconds == 1 ? "1 step" : "\(microseconds) steps" }
    switch microseconds {
    case ..<1_000: return "\(microseconds) µs"
    case ..<999_500: return Self.threeDigits(microseconds, unit: 1_000) + " ms"
    case ..<59_950_000: return Self.threeDigits(microseconds, unit: 1_000_000) + " s"
    default:
      let (whole, rest) = microseconds.quotientAndRemainder(dividingBy: 1_000_000)
      let seconds = whole + (rest < 500_000 ? 0 : 1)
      return (Self.largeUnits(minutes: seconds / 60) + (seconds % 60 == 0 ? [] : ["\(seconds % 60) s"]))
        .joined(separator: " ")
    }
  }

  /// "2 d", "3 h", "5 min", each where there are any.
  private static func largeUnits(minutes: Int64) -> [String] {
    [(minutes / 1_440, "d"), (minutes / 60 % 24, "h"), (minutes % 60, "min")].filter { $0.0 > 0 }.map { "\($0) \($1)" }
  }

  /// To two significant digits: 1.86 s as 1.9 s.
  public var rounded: Elapsed {
    var unit: Int64 = 1
    while abs(microseconds) >= unit * 100 { unit *= 10 }
    return Elapsed(microseconds: (microseconds + (microseconds < 0 ? -unit : unit) / 2) / unit * unit)
  }

  /// The same with as many digits as tell apart what is `resolution` apart: "12.158 s", "2 min 5.25 s".
  public func text(within resolution: Elapsed) -> String {
    if microseconds < 0 { return "−" + Elapsed(microseconds: -max(microseconds, -.max)).text(within: resolution) }
    if Self.countsSteps { return description }
    let step: Int64 =
      switch microseconds {
      case ..<1_000: 1
      case ..<10_000: 10
      case ..<100_000: 100
      case ..<1_000_000: 1_000
      case ..<10_000_000: 10_000
      case ..<60_000_000: 100_000
      default: 1_000_000
      }
    if step <= resolution.microseconds || step == 1 { return description }
    let unit: Int64 = microseconds < 1_000_000 ? 1_000 : 1_000_000
    var fraction: Int64 = unit
    while fraction > max(resolution.microseconds, 1) { fraction /= 10 }
    let rounded = (microseconds + fraction / 2) / fraction * fraction
    // 999.96 ms is a second.
    if unit == 1_000, rounded >= 1_000_000 { return Elapsed(microseconds: rounded).text(within: resolution) }
    let (minutes, rest) = unit == 1_000 ? (0, rounded) : rounded.quotientAndRemainder(dividingBy: 60_000_000)
    let (whole, part) = rest.quotientAndRemainder(dividingBy: unit)
    var decimals = String(String(unit + part).dropFirst())
    while decimals.hasSuffix("0") { decimals.removeLast() }
    let value = decimals.isEmpty ? "\(whole)" : "\(whole).\(decimals)"
    if unit == 1_000 { return "\(value) ms" }
    return (Self.largeUnits(minutes: minutes) + ["\(value) s"]).joined(separator: " ")
  }

  /// `value / unit` rounded to three significant digits, without trailing zeros after the point.
  private static func threeDigits(_ value: Int64, unit: Int64) -> String {
    let decimals = value < 10 * unit ? 2 : value < 100 * unit ? 1 : 0
    let scale: Int64 = decimals == 2 ? 100 : decimals == 1 ? 10 : 1
    let scaled = (value * scale + unit / 2) / unit
    let (whole, rest) = scaled.quotientAndRemainder(dividingBy: scale)
    if rest == 0 { return "\(whole)" }
    var fraction = String(rest)
    fraction = String(repeating: "0", count: decimals - fraction.count) + fraction
    while fraction.hasSuffix("0") { fraction.removeLast() }
    return "\(whole).\(fraction)"
  }
}
