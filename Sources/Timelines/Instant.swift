/// A point on the run's own clock: whole microseconds since the run began.
///
/// Imported runs count from the first record of the earliest log; the header keeps the wall-clock time of that origin.
public struct Instant: Hashable, Comparable, Sendable {
  /// Microseconds since the start of the run; never a floating-point number, so that equal runs compare equal.
  public var microseconds: Int64

  /// `microseconds` after the start of the run; no event may lie before it.
  @inlinable public init(microseconds: Int64) { self.microseconds = microseconds }

  /// The start of the run.
  @inlinable public static var zero: Instant { Instant(microseconds: 0) }
  /// Later than every instant of every run.
  @inlinable public static var never: Instant { Instant(microseconds: .max) }

  /// Whole milliseconds after the start of the run.
  @inlinable public static func milliseconds(_ count: Int64) -> Instant { Instant(microseconds: count * 1_000) }
  /// Whole seconds after the start of the run.
  @inlinable public static func seconds(_ count: Int64) -> Instant { Instant(microseconds: count * 1_000_000) }

  @inlinable public static func < (left: Instant, right: Instant) -> Bool { left.microseconds < right.microseconds }
  /// The instant that much later. Nothing can be added to ``never``: the program stops.
  @inlinable public static func + (left: Instant, right: Elapsed) -> Instant {
    Instant(microseconds: left.microseconds + right.microseconds)
  }
  /// The instant that much earlier, which may lie before the start of the run.
  @inlinable public static func - (left: Instant, right: Elapsed) -> Instant {
    Instant(microseconds: left.microseconds - right.microseconds)
  }
  /// How long `left` is after `right`; negative when it is before.
  @inlinable public static func - (left: Instant, right: Instant) -> Elapsed {
    Elapsed(microseconds: left.microseconds - right.microseconds)
  }
}

extension Instant: CustomStringConvertible {
  /// The distance from the start, in the largest unit that stays readable: "333 ms", "1.34 s".
  public var description: String {
    Elapsed.countsSteps ? "step \(microseconds)" : Elapsed(microseconds: microseconds).description
  }

  /// With as many digits as tell apart what is `resolution` apart: "12.158 s".
  public func text(within resolution: Elapsed) -> String {
    Elapsed.countsSteps ? description : Elapsed(microseconds: microseconds).text(within: resolution)
  }
}
