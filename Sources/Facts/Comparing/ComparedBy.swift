import Dialects
public import Timelines

/// In what runs beside each other differ, as far as it is known from how they were made: the subject of a sentence about
/// them.
public enum ComparedBy: Hashable, Sendable {
  /// The second of two runs is the first one with these.
  case settings([Header.Parameter])
  /// Runs of one scenario with equal settings.
  case seeds([UInt64])
  /// `count` values of one setting.
  case values(of: String, count: Int)
  /// One run is simulated, and the other was observed.
  case origins(isRealFirst: Bool)
  /// Two runs of different systems, which are called so: "Raft" and "etcd".
  case systems([String])
  /// What whoever compares them calls them.
  case labels([String])
  /// So many runs, when no one thing tells them apart.
  case runs(Int)
}

/// The scenario that runs beside each other are of.
public struct SharedSource: Hashable, Fact {
  /// The name of the scenario that all of them were simulated from.
  public var scenario: String
  /// Nil where they have seeds of their own.
  public var seed: UInt64?

  /// The claim `are runs of`: the seed is a text, and null where each run has its own.
  public var claim: Claim {
    Claim(
      "are runs of", [.init("scenario", .word(scenario)), .init("seed", seed.map { .word("\($0)") } ?? .text(nil))])
  }
}

/// A setting in which runs of one system beside each other differ, though nobody asked for that, or that explains all of them.
public struct ComparedSetting: Hashable, Fact {
  /// What the setting is called: `fanout`.
  public var key: String
  /// By run, as they stand in its header.
  public var values: [String]

  /// The claim `are set to`.
  public var claim: Claim { Claim("are set to", [.init("setting", .word(key)), .init("values", .words(values))]) }
}

/// How the runs of a comparison were made.
public struct RunSources: Sendable {
  private typealias Source = (scenario: String, seed: UInt64, parameters: [Header.Parameter])
  private let all: [Source?]
  /// "Raft"; empty where it is not known.
  private let systems: [String]
  private let settings: [[Header.Parameter]]

  /// Reads the headers of the runs, of which there has to be one at least.
  public init(_ facts: [RunFacts]) {
    all = facts.map { facts in
      guard case .simulated(let scenario, let seed, let parameters) = facts.header.source else { return nil }
      return (scenario, seed, parameters)
    }
    systems = facts.map { $0.dialect.title(of: $0.header) }
    // Links that were drawn follow from the seed and the other settings.
    settings = facts.map { $0.header.settings.filter { !["links", "preloadBytes"].contains($0.key) } }
  }

  /// Settings in which runs of several scenarios of one system differ, in the order of the first run; empty where a scenario is
  /// compared with itself, so that the headline says what was changed.
  public var differingSettings: [ComparedSetting] {
    guard scenario == nil, !all.contains(where: { $0 == nil }), Set(systems).count == 1 else { return [] }
    return settings[0].compactMap { setting in
      let values = settings.compactMap { run in run.first { $0.key == setting.key }?.value }
      // A limit that most runs never come to.
      guard setting.key != "duration", values.count == settings.count, Set(values).count > 1 else { return nil }
      return ComparedSetting(key: setting.key, values: values)
    }
  }

  /// What bounds the speed of news and is the same in all runs: their topology unless it is complete, and their loss.
  package var sharedNetwork: [ComparedSetting] {
    guard settings[0].contains(where: { $0.key == "topology" }) else { return [] }
    return ["topology", "loss"].compactMap { key in
      let values = settings.map { run in run.first { $0.key == key }?.value ?? "" }
      let isTold = Set(values).count == 1 && !["", "complete", "0", "0%"].contains(values[0])
      return isTold ? ComparedSetting(key: key, values: values) : nil
    }
  }

  /// The scenario that all runs are of.
  private var scenario: String? {
    let names = all.map { $0?.scenario }
    return names.allSatisfy { $0 != nil && $0 == names[0] } ? names[0] : nil
  }

  /// Nil where runs are of several scenarios, or real.
  public var shared: SharedSource? {
    scenario.map { SharedSource(scenario: $0, seed: seedsDiffer ? nil : all[0]?.seed) }
  }

  /// Whether runs of one scenario have different seeds; false for runs of several scenarios.
  public var seedsDiffer: Bool { scenario != nil && Set(all.map { $0?.seed }).count > 1 }

  /// Whether the second run is the first one with something changed.
  public var isChange: Bool { all.count == 2 && (changedSettings != nil || seedsDiffer) }

  /// The settings of the last run that the first has not; nil when other things differ.
  private var changedSettings: [Header.Parameter]? {
    guard scenario != nil, !seedsDiffer, let first = all[0], let last = all.last ?? nil else { return nil }
    let changed = last.parameters.filter { !first.parameters.contains($0) }
    return changed.isEmpty ? nil : changed
  }

  /// The settings in which runs of one scenario differ, sorted.
  private var variedKeys: [String] {
    let settings = all.map { $0?.parameters ?? [] }
    let shared = settings.dropFirst().reduce(Set(settings[0])) { $0.intersection($1) }
    return Set(settings.joined().filter { !shared.contains($0) }.map(\.key)).sorted()
  }

  /// Whether runs of one scenario and seed differ in a range from which times are drawn: they part at the first of those.
  package var differInRanges: Bool {
    let ends = variedValues.map { $0.split(separator: "..").map { Elapsed(parsing: String($0)) } }
    return ends.allSatisfy { !$0.contains(nil) } && ends.contains { Set($0).count > 1 }
  }

  /// Whether runs of one scenario and seed differ in a chance, such as that of a loss.
  package var differInChances: Bool { variedValues.contains { $0.hasSuffix("%") } }

  /// Whether runs of one scenario and seed differ in a length of time, which moves all that is drawn later.
  package var differInTimes: Bool { variedValues.contains { Elapsed(parsing: $0) != nil && Int($0) == nil } }

  private var variedValues: [String] {
    guard scenario != nil, !seedsDiffer, case let keys = variedKeys else { return [] }
    return all.flatMap { $0?.parameters ?? [] }.filter { keys.contains($0.key) }.map(\.value)
  }

  /// Where runs of one scenario and seed differ in several settings: for each of these, what it is in every run.
  package var factors: [[Header.Parameter]] {
    guard scenario != nil, !seedsDiffer, variedKeys.count > 1 else { return [] }
    let factors = variedKeys.map { key in all.compactMap { $0?.parameters.last { $0.key == key } } }
    return factors.filter { $0.count == all.count }
  }

  /// The plainest difference that the headers show. `labels` are used for two runs between which they show none.
  public func difference(labels: [String]) -> ComparedBy {
    if all.count == 2, let changed = changedSettings { return .settings(changed) }
    if seedsDiffer, Set(all.map { $0?.parameters ?? [] }).count == 1 { return .seeds(all.compactMap { $0?.seed }) }
    if scenario != nil, !seedsDiffer, variedKeys.count == 1 { return .values(of: variedKeys[0], count: all.count) }
    guard all.count == 2 else { return .runs(all.count) }
    if (all[0] == nil) != (all[1] == nil) { return .origins(isRealFirst: all[0] == nil) }
    let isTold = scenario == nil && systems[0] != systems[1] && systems.allSatisfy { (1..<20).contains($0.count) }
    return isTold ? .systems(systems) : .labels(labels)
  }
}
