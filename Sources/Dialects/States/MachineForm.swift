public import Timelines

/// A state machine as a dialect's file says it: words with placeholders, and states that only some runs have.
public struct MachineForm: Hashable, Sendable {
  /// Which runs it is for.
  public enum Condition: String, CaseIterable, Sendable {
    /// Any run, even one without events.
    case always
    /// Some node has a role.
    case roles
    /// There is a `state` event, whatever it says.
    case states
    /// Some node learns something.
    case learning
  }

  /// A state as the file says it: its word may have placeholders, and a run may be without it.
  public struct State: Hashable, Sendable {
    var key: String
    /// Nil for the noun of the role that is the key.
    var word: String?
    var look = StateLook.plain
    var entries: [StateEntry] = []
    var detail: StateMachine.Detail?
    var isStored = false
    /// Left out of the machine where no node is ever in it.
    var isOnlyWhereSeen = false
  }

  /// A way between two states, by their keys, with its usual cause.
  public struct Way: Hashable, Sendable {
    var from: String
    var to: String
    var cause: String
    /// Left out where the machine has this state.
    var unless: String?
  }

  /// Which runs have this machine; a dialect may have several, of which the first that fits is taken.
  public var condition = Condition.always
  /// A setting that such a run has to have, too.
  var setting: Header.Parameter?
  /// Nil where the headline only counts the ways that were taken.
  public var tale: StateTale?
  /// See ``StateMachine/subject``.
  public var subject: StateMachine.Subject?
  /// Whether a node keeps its state through a crash and has one from the start.
  public var isStored = false
  /// Whether words name what a node is ("crashes as leader"), not what it does.
  public var wordsAreNouns = false
  /// In the order in which a node passes them when all goes well.
  public var states: [State] = []
  /// Ways that a run need not take; those that it takes are found from its events.
  public var ways: [Way] = []

  /// Whether suspecting another node is among the things that its nodes do.
  package var hasSuspicions: Bool { states.contains { $0.entries.contains { $0.event == .detect } } }

  /// A machine without states, which no run has.
  public init() {}

  /// Whether the run is one that the machine is for. O(events) at most.
  func fits(_ timeline: Timeline) -> Bool {
    if let setting, !timeline.header.settings.contains(setting) { return false }
    return switch condition {
    case .always: true
    case .roles: timeline.events.contains { $0.kind == .state && $0.role != .member && $0.role != .unknown }
    case .states: timeline.events.contains { $0.kind == .state }
    case .learning: timeline.events.contains { $0.kind == .learn }
    }
  }
}

extension Dialect {
  /// The machine of a run in this dialect; nil when its events tell of no states. O(events).
  public func machine(of timeline: Timeline) -> StateMachine? {
    machines.first { $0.fits(timeline) }.flatMap { machine($0, of: timeline) }
  }

  /// The ``stages`` as a machine; nil where there are none.
  package func stageMachine(of timeline: Timeline) -> StateMachine? {
    var form = MachineForm()
    form.states = stages
    form.subject = hasStagesOfPeers ? .peer : nil
    return machine(form, of: timeline)
  }

  /// Whether its ``stages`` are what a node makes of other nodes.
  package var hasStagesOfPeers: Bool { stages.contains { $0.detail == .peer } }

  private func machine(_ form: MachineForm, of timeline: Timeline) -> StateMachine? {
    let states = form.states.filter { state in
      !state.isOnlyWhereSeen
        || timeline.events.contains { event in
          event.kind == .state && state.entries.contains { $0.roles?.contains(event.role.word) ?? false }
        }
    }
    if states.isEmpty { return nil }
    // Without a state that it counts, nothing is told.
    let tale = form.tale.flatMap { $0.fits(states.map(\.look)) ? $0 : nil }
    var machine = StateMachine(tale: tale, isStored: form.isStored, wordsAreNouns: form.wordsAreNouns)
    machine.subject = form.subject
    machine.states = states.map { state in
      .init(
        key: state.key, word: state.word.map(filled) ?? roleNoun(named: state.key).one, look: state.look,
        detail: state.detail, isStored: state.isStored)
    }
    func place(_ key: String) -> Int? { states.firstIndex { $0.key == key } }
    machine.edges = form.ways.compactMap { way in
      guard let from = place(way.from), let to = place(way.to), way.unless.flatMap(place) == nil else { return nil }
      return .init(from: from, to: to, cause: filled(way.cause))
    }
    machine.entries = states.enumerated().flatMap { index, state in
      state.entries.map { entry in
        var filledEntry = entry
        filledEntry.cause = entry.cause.map(filled)
        return (index, filledEntry)
      }
    }
    return machine
  }
}
