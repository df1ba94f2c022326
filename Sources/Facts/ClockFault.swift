public import Timelines

/// A clock that goes wrong: it runs at another pace than the run, or shows another time.
public struct ClockFault: Hashable, Sendable {
  /// Whose clock it is.
  public var node: NodeID
  /// Until the clock is set anew.
  public var stretch: Stretch
  /// Its pace in whole percent of the run's, rounded; nil where only its offset is known.
  public var percent: Int?
  /// How far it is ahead, negative when behind; nil where its pace says enough.
  public var offset: Elapsed?

  /// Nil for a clock that is set right. One that runs at the right pace after a fault keeps the time that it gained or lost,
  /// which no timer minds; but one that `jumps` goes wrong.
  init?(_ setting: ClockSetting, of node: NodeID, from start: Instant, jumps: Bool) {
    self.node = node
    stretch = Stretch(from: start, to: start, isOpen: true)
    if let rate = setting.rate, rate.numerator != rate.denominator {
      percent = (rate.numerator * 200 + rate.denominator) / (2 * rate.denominator)
    } else {
      guard let offset = setting.offset, offset != .zero, jumps || setting.rate == nil else { return nil }
      self.offset = offset
    }
  }
}

extension ClockFault: Fact {
  /// The claim `clock is off`: `percent` or `offset_us` is null.
  public var claim: Claim {
    Claim(
      "clock is off",
      [
        .init("node", .node(node)), .init("percent", .number(percent)),
        .init("offset_us", .number(offset.map { Int($0.microseconds) })),
      ] + stretch.arguments())
  }
}
