/// A number that every run yields, or fails to yield.
public struct Measure: Sendable {
  /// What the numbers of a measure are, which decides how they are printed.
  public enum Unit: String, Sendable {
    /// Whole microseconds.
    case time
    /// How many there are of something.
    case count
  }

  /// As it is asked for and as its column is called: `time-to-first-leader`.
  public let name: String
  /// What it is, in one line.
  public let summary: String
  /// Whether its values are lengths of time or counts.
  public let unit: Unit
  /// Nil where the run has no such number: a time to the first leader when nobody ever led.
  public let value: @Sendable (RunFacts) -> Int64?
  /// What a run has to tell of before it can be compared by it; nil where every run does.
  private var subject: Subject?
  /// Whether it is the time until something happens, so that a run without a value is censored: it waited to its end.
  public private(set) var isWait = false
  /// The end at which its value is only a lower bound; nil where there is none such.
  package private(set) var openEnd: OpenEnd?
  /// What has to be asked of a run for ``value`` to be right.
  public internal(set) var needs = FactKinds.all

  init(_ name: String, _ summary: String, _ unit: Unit, _ value: @escaping @Sendable (RunFacts) -> Int64?) {
    self.name = name
    self.summary = summary
    self.unit = unit
    self.value = value
  }

  /// Whether only some runs can be compared by it.
  package var isOfSome: Bool { subject != nil }

  /// Whether a 0, or no value, says something of the run; otherwise its protocol has no such thing, or its log is silent on it.
  public func isTold(by facts: RunFacts) -> Bool { subject.map(facts.tells(of:)) ?? true }

  /// Whether a run may end so soon that its value is only a lower bound: statistics count such a run as censored.
  public var mayBeCutShort: Bool { openEnd != nil }

  /// Whether the run has a value, and that is only a lower bound.
  public func isCutShort(in facts: RunFacts) -> Bool { openEnd?.measure.value(facts) ?? 0 > 0 && value(facts) != nil }

  func cutShort(by end: OpenEnd) -> Measure {
    var measure = self
    measure.openEnd = end
    return measure
  }

  func about(_ subject: Subject) -> Measure {
    var measure = self
    measure.subject = subject
    return measure
  }

  /// A time in microseconds.
  static func timing(
    _ name: String, _ summary: String, _ value: @escaping @Sendable (RunFacts) -> Int64?
  ) -> Measure { Measure(name, summary, .time, value) }

  /// The time until something happens; nil where it has not by the end.
  static func waiting(
    _ name: String, _ summary: String, _ value: @escaping @Sendable (RunFacts) -> Int64?
  ) -> Measure {
    var measure = timing(name, summary, value)
    measure.isWait = true
    return measure
  }

  static func counting(
    _ name: String, _ summary: String, _ count: @escaping @Sendable (RunFacts) -> Int?
  ) -> Measure { Measure(name, summary, .count) { count($0).map(Int64.init) } }
}
