public import Simulator
public import Timelines

/// Everything that decides a run of a protocol.
public struct RunPlan: Sendable {
  /// Different names, in lane order.
  public var nodes: [String]
  /// All that is random in the run is drawn from it: equal plans give equal timelines.
  public var seed: UInt64
  /// When the observation ends at the latest; a directive `stop` may end it before.
  public var duration: Elapsed
  /// What happens to messages between nodes, and between them and its clients. What directives ask for is outside it, and arrives at
  /// once.
  public var network: Network
  /// Settings that differ from the protocol's standard.
  public var settings: [Setting]
  /// Faults, and what clients ask for; each has its own moment, so that their order matters only at the same instant.
  public var directives: [Directive]

  /// About how many events the run will have, so that its timeline is given its room once; 0 where that is not known.
  @usableFromInline package var expectedEvents = 0

  /// Checks nothing: a setting must have a value of the same case as its key's standard.
  public init(
    nodes: [String], seed: UInt64, duration: Elapsed, network: Network = Network(), settings: [Setting] = [],
    directives: [Directive] = []
  ) {
    self.nodes = nodes
    self.seed = seed
    self.duration = duration
    self.network = network
    self.settings = settings
    self.directives = directives
  }

  /// What holds for the setting `key`: what was given last, or its standard.
  public func value(of key: SettingKey) -> SettingValue {
    settings.last { $0.key == key.name }?.value ?? key.standard
  }
}

/// Settings by the form that their standard has.
extension RunPlan {
  /// The value of a key whose standard is a single length of time; any other key ends the program.
  public func elapsed(_ key: SettingKey) -> Elapsed {
    guard case .elapsed(let elapsed) = value(of: key) else { preconditionFailure("\(key.name) is no length of time") }
    return elapsed
  }

  /// The value of a key whose standard is a range of lengths of time; any other key ends the program.
  public func range(_ key: SettingKey) -> ClosedRange<Elapsed> {
    guard case .elapsedRange(let range) = value(of: key) else {
      preconditionFailure("\(key.name) is no range of lengths of time")
    }
    return range
  }

  /// The value of a key that is a range of lengths of time or `off`, which is nil; any other key ends the program.
  public func optionalRange(_ key: SettingKey) -> ClosedRange<Elapsed>? {
    guard case .optionalElapsedRange(let range) = value(of: key) else {
      preconditionFailure("\(key.name) is no range that can be off")
    }
    return range
  }

  /// The nodes that a key names, in lane order; any other key ends the program.
  public func nodeIDs(_ key: SettingKey) -> [NodeID] {
    guard case .nodes(let names) = value(of: key) else { preconditionFailure("\(key.name) names no nodes") }
    return nodes.indices.filter { names.contains(nodes[$0]) }.map { NodeID($0) }
  }

  /// The value of a key whose standard is a whole number; any other key ends the program.
  public func number(_ key: SettingKey) -> Int {
    guard case .integer(let number) = value(of: key) else { preconditionFailure("\(key.name) is no number") }
    return number
  }

  /// The words that were given of those that the key knows.
  public func words(_ key: SettingKey) -> [String] {
    guard case .words(let words) = value(of: key) else { preconditionFailure("\(key.name) has no words") }
    return words
  }

  /// Whether a ``SettingKey/toggle(_:_:)`` is on.
  public func isOn(_ key: SettingKey) -> Bool { value(of: key) == .choice("on") }
}

extension RunPlan {
  /// Puts `value` in the place of the key's standard: what is drawn or given for it still wins.
  mutating func prefer(_ value: SettingValue, for key: SettingKey) {
    if !settings.contains(where: { $0.key == key.name }) { settings.insert(Setting(key.name, value), at: 0) }
  }

  /// Takes out all that loses or doubles a message, or makes a node forget: delays, pauses and wrong clocks remain.
  mutating func loseNothing() {
    (network.loss, network.duplication, network.bursts, network.queue) = (.never, .never, nil, nil)
    directives.removeAll { directive in
      switch directive.action {
      case .crash, .partition, .setDisk, .wipe: true
      default: false
      }
    }
  }

  /// Whether the setting `flaws` has `word`.
  func hasFlaw(_ word: String) -> Bool {
    if case .words(let words)? = settings.last(where: { $0.key == "flaws" })?.value {
      words.contains(word)
    } else {
      false
    }
  }
}

extension RunPlan {
  /// For drawn runs of a protocol whose voters wait for `patience`: shortens `lease` to two thirds of that, and keeps the clocks in step.
  mutating func assumeSafeLease(_ lease: SettingKey, within patience: Elapsed) {
    let safe = Elapsed(microseconds: max(1, patience.microseconds * 2 / 3))
    if elapsed(lease) > safe { settings.append(Setting(lease.name, .elapsed(safe))) }
    keepClocks(withinPercent: 20)
  }

  /// Takes out all jumps of clocks, and paces that are further from the true one.
  mutating func keepClocks(withinPercent percent: Int64) {
    directives.removeAll { directive in
      switch directive.action {
      case .stepClock: true
      case .setClockRate(_, let rate): abs(100 * Int64(rate.ticks - rate.real)) > percent * Int64(rate.real)
      default: false
      }
    }
  }
}
