import Timelines

/// One measure over many runs with the same settings.
public struct Distribution: Fact {
  /// What was measured in every run.
  public var measure: Measure
  /// What its row is called; empty when there is one.
  public var label: String
  /// Of all runs of the row; those without a value count as missing.
  public var statistics: Statistics

  /// `statistics` are those of `measure` over the runs that `label` names.
  public init(_ measure: Measure, _ label: String, _ statistics: Statistics) {
    self.measure = measure
    self.label = label
    self.statistics = statistics
  }

  /// Times are numbers of microseconds.
  public var claim: Claim {
    func number(_ value: Int64?) -> Claim.Value { .number(value.map(Int.init)) }
    return Claim(
      "is distributed",
      [
        .init("measure", .word(measure.name)), .init("row", .word(label)), .init("runs", .number(statistics.count)),
        .init("missing", .number(statistics.missing)), .init("min", number(statistics.min)),
        .init("median", number(statistics.median)), .init("max", number(statistics.max)),
        .init("above_zero", .number(statistics.aboveZero)),
      ])
  }
}

extension Variation: Fact {
  /// The claim `varies`: the setting and its values as they are written in a scenario.
  public var claim: Claim { Claim("varies", [.init("setting", .word(key)), .init("values", .words(values))]) }
}

extension Trend: Fact {
  /// The claim `moves with a setting`: `falls` is false where the numbers rise, `tail` true where only the slowest runs
  /// move.
  public var claim: Claim {
    Claim(
      "moves with a setting",
      [
        .init("measure", .word(measure.name)), .init("setting", .word(variation.key)), .init("falls", .flag(isLess)),
        .init("tail", .flag(isOfTail)),
      ])
  }
}

extension ComparedBy: Fact {
  /// The claim `are compared by`: `by` says in what the runs differ, `which` names it for each of them.
  public var claim: Claim {
    let (kind, what): (String, Claim.Value) =
      switch self {
      case .settings(let settings): ("settings", .words(settings.map { "\($0.key)=\($0.value)" }))
      case .seeds(let seeds): ("seeds", .words(seeds.map(String.init)))
      case .values(let key, _): ("values of a setting", .word(key))
      case .origins(let isRealFirst): ("origins", .words(isRealFirst ? ["real", "simulated"] : ["simulated", "real"]))
      case .systems(let systems): ("systems", .words(systems))
      case .labels(let labels): ("labels", .words(labels))
      case .runs(let count): ("runs", .number(count))
      }
    return Claim("are compared by", [.init("by", .word(kind)), .init("which", what)])
  }
}

/// What the nodes of every run of a comparison decided.
public struct ComparedDecisions: Fact {
  /// What the runs are called.
  public var labels: [String]
  /// By run, each value once; empty where nothing was decided.
  public var values: [[String]]

  /// Both have an element for every run, in one order.
  public init(_ labels: [String], _ values: [[String]]) {
    self.labels = labels
    self.values = values
  }

  /// The claim `decide differently`: a list of values for every run, in the order of the runs.
  public var claim: Claim {
    Claim(
      "decide differently",
      [.init("decided", .parts(zip(labels, values).map { Claim($0, [.init("values", .words($1))]) }))])
  }
}

/// Whom the nodes of every run of a comparison hold to be faulty.
public struct ComparedConvictions: Fact {
  /// What the runs are called.
  public var labels: [String]
  /// By run, the name of each suspect once, in the order of the nodes; empty where there is none.
  public var suspects: [[String]]

  /// `facts` are those of the runs that `labels` name.
  public init(_ labels: [String], _ facts: [RunFacts]) {
    self.labels = labels
    suspects = facts.map { run in Set(run.detections.map(\.suspect)).sorted().map { run.timeline.name($0) } }
  }

  /// The claim `convict differently`: a list of names for every run, in the order of the runs.
  public var claim: Claim {
    Claim(
      "convict differently",
      [.init("convicted", .parts(zip(labels, suspects).map { Claim($0, [.init("names", .words($1))]) }))])
  }
}

/// One number of every run of a comparison.
public struct ComparedValues: Fact {
  /// What was measured in every run since its zero.
  public var measure: Measure
  /// What the runs are called.
  public var labels: [String]
  /// By run; nil where it has no such number.
  public var values: [Int64?]

  /// `labels` and `values` have an element for every run, in one order.
  public init(_ measure: Measure, _ labels: [String], _ values: [Int64?]) {
    self.measure = measure
    self.labels = labels
    self.values = values
  }

  /// Times are numbers of microseconds.
  public var claim: Claim {
    Claim(
      "differs between runs",
      [
        .init("measure", .word(measure.name)),
        .init("values", .counts(zip(labels, values).map { .init($0, .number($1.map(Int.init))) })),
      ])
  }
}
