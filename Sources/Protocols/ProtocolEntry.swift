public import Simulator
public import Timelines

/// A protocol that can be run by name.
///
/// Those of the catalog and those of others are made alike:
///
/// ```swift
/// let ring = ProtocolEntry(
///   name: "token-ring", summary: "a token goes round a ring", dialect: dialect, settings: [patience],
///   scenarios: [ScenarioFile(name: "token-ring-lost", text: scenario)]
/// ) { plan in
///   plan.run(RingMember.self, named: "token-ring", RingMember.Settings(plan))
/// }
/// ```
public struct ProtocolEntry: Sendable {
  /// By which scenarios and timelines name it: `two-phase-commit`.
  public let name: String
  /// What it is, in one line.
  public let summary: String
  /// What it calls things and what can be asked about its runs, as YAML; it begins with `dialect: ` and the name.
  public let dialectText: String
  /// What a scenario can change about the protocol, in the order of lists; nodes and network are no part of it.
  public let settings: [SettingKey]
  /// What can be run by name, in the order of lists.
  public let scenarios: [ScenarioFile]
  /// Makes one run. Equal plans must give equal timelines, on any thread: a sweep calls it on several at once.
  public let run: @Sendable (RunPlan) -> Timeline
  /// How many nodes a run may have.
  public var nodeLimit = 1_000
  /// What is wrong with settings that are right one by one: the key, and what it must be; nil when nothing is.
  public var objection: @Sendable (RunPlan) -> (key: String, expected: String)? = { _ in nil }
  /// What its nodes do over and over for as long as a run lasts; nil where they come to rest.
  public var clockwork: Clockwork?
  /// About how many events a run has whose size does not follow from ``clockwork``, so that one which would fill the memory is refused
  /// before it begins; nil where that is not known.
  public var events: @Sendable (RunPlan) -> Int? = { _ in nil }
  /// What clients ask for in drawn runs: given the nodes and the length of the run.
  public var clients: @Sendable ([String], Elapsed, inout Prng) -> [Directive] = { nodes, duration, stream in
    RandomClients.directives(nodes: nodes, duration: duration, &stream)
  }
  /// How many of so many nodes may lie without breaking a guarantee: drawn runs have so many liars, or fewer.
  public var mostLiars: @Sendable (_ nodes: Int) -> Int = { _ in 0 }
  /// The progress that it promises once faults are over; nil where it promises none.
  public var liveness: Liveness?
  /// Takes out of a drawn run what its guarantees exclude, such as a network without bounds.
  public var assume: @Sendable (inout RunPlan) -> Void = { _ in }

  /// Reads neither dialect nor scenarios. A malformed dialect ends the program when dialects are first asked for.
  public init(
    name: String, summary: String, dialect: String, settings: [SettingKey] = [], scenarios: [ScenarioFile] = [],
    run: @escaping @Sendable (RunPlan) -> Timeline
  ) {
    self.name = name
    self.summary = summary
    dialectText = dialect
    self.settings = settings
    self.scenarios = scenarios
    self.run = run
  }

  /// A protocol of this module: its dialect and its scenarios lie in its folder.
  init(
    folder: String, name: String, summary: String, settings: [SettingKey], scenarios: [String],
    run: @escaping @Sendable (RunPlan) -> Timeline
  ) {
    self.init(
      name: name, summary: summary, dialect: EmbeddedFiles.text(of: "\(folder)/\(name).dialect.yaml"),
      settings: settings,
      scenarios: scenarios.map { name in
        ScenarioFile(name: name, text: EmbeddedFiles.text(of: "\(folder)/Scenarios/\(name).yaml"))
      }, run: run)
  }
}

/// A scenario as it is written: YAML (`docs/scenario-files.md`).
public struct ScenarioFile: Hashable, Sendable {
  /// By which it is run.
  public var name: String
  /// The whole file; nobody reads it before the scenario is asked for.
  public var text: String

  /// Checks nothing: what is wrong with the text is an error when the scenario is asked for.
  public init(name: String, text: String) {
    self.name = name
    self.text = text
  }
}

/// Regular traffic, from which the size of a run can be told before it is made.
public struct Clockwork: Sendable {
  /// The setting that says how long a turn takes.
  public var period: SettingKey
  /// The setting that says how long others wait for such a turn, before they send about as much themselves.
  public var patience: SettingKey?
  /// How many messages so many nodes send in a turn, about.
  public var messages: @Sendable (_ nodes: Int) -> Int

  /// The standard of `period` must be a length of time, or no traffic is counted; that of `patience` a range of them,
  /// or it is ignored.
  public init(
    period: SettingKey, patience: SettingKey? = nil, messages: @escaping @Sendable (_ nodes: Int) -> Int
  ) {
    self.period = period
    self.patience = patience
    self.messages = messages
  }

  /// About how many events the run will record by this alone: every message leaves, and arrives or is lost.
  package func events(of plan: RunPlan) -> Int {
    guard case .elapsed(var length) = plan.value(of: period) else { return 0 }
    if case .elapsedRange(let range)? = patience.map(plan.value) { length = min(length, range.upperBound) }
    guard length > .zero else { return 0 }
    let turns = plan.duration.microseconds / length.microseconds
    return Int(clamping: Int128(turns) * Int128(2 * messages(plan.nodes.count)))
  }
}
