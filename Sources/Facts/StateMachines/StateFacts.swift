import Dialects

/// How often nodes came into a state of their machine, and how many of them did.
public struct StateEntries: Hashable, Fact {
  /// The word of the dialect: "candidate".
  public var state: String
  /// Each time counts, also when a node enters the state that it is in.
  public var times: Int
  /// Each node counts once.
  public var nodes: Int

  /// The claim `enter a state`.
  public var claim: Claim {
    Claim(
      "enter a state", [.init("state", .word(state)), .init("times", .number(times)), .init("nodes", .number(nodes))])
  }
}

/// A way that nodes took from one state to another, or to the same again.
public struct StateChange: Hashable, Fact {
  /// Nil for the first state of a node, and for the one after a restart, unless nodes keep their state on stable
  /// storage.
  public var from: String?
  /// The state that was entered, in the word of the dialect.
  public var to: String
  /// Nil when all causes are counted together.
  public var cause: String?
  /// How often, by all nodes together.
  public var times: Int

  /// The claim `changes state`: `from` and `cause` are null where they are nil.
  public var claim: Claim {
    func word(_ text: String?) -> Claim.Value { text.map(Claim.Value.word) ?? .text(nil) }
    return Claim(
      "changes state",
      [.init("from", word(from)), .init("to", .word(to)), .init("cause", word(cause)), .init("times", .number(times))])
  }
}

/// How often nodes crashed or stopped in a state.
public struct StateFall: Hashable, Fact {
  /// A crash or a stop: a paused node stays in its state.
  public var kind: Outage.Kind
  /// Nil where the state was not known.
  public var state: String?
  /// How often, by all nodes together.
  public var times: Int
  /// Whether no log says so: what a log that ends proves is silence.
  public var isInferred: Bool

  /// The claim `goes down in a state`.
  public var claim: Claim {
    Claim(
      "goes down in a state",
      [
        .init("how", .word(kind == .stop ? "stop" : "crash")),
        .init("state", state.map(Claim.Value.word) ?? .text(nil)),
        .init("times", .number(times)), .init("inferred", .flag(isInferred)),
      ])
  }
}

/// How often nodes came back in a state that they had kept on stable storage.
package struct StateReturn: Hashable, Fact {
  package let state: String
  package let times: Int

  package var claim: Claim {
    Claim("comes back in a state", [.init("state", .word(state)), .init("times", .number(times))])
  }
}

/// How often nodes were paused in a state, which they do not leave by that.
package struct StatePause: Hashable, Fact {
  package let state: String
  package let times: Int

  package var claim: Claim {
    Claim("is paused in a state", [.init("state", .word(state)), .init("times", .number(times))])
  }
}

extension StateHistory {
  /// In the order of the states.
  package var pausesByState: [StatePause] {
    machine.states.indices.compactMap { state in
      pauses[state].map { StatePause(state: machine.states[state].word, times: $0) }
    }
  }

  /// In the order of the states. All other returns are among the ``changes``.
  package var resumptions: [StateReturn] {
    machine.states.indices.compactMap { state in
      resumed[state].map { StateReturn(state: machine.states[state].word, times: $0) }
    }
  }

  /// How often a state was entered; `state` is its place among those of the machine.
  public func entries(_ state: Int) -> StateEntries {
    StateEntries(
      state: machine.states[state].word,
      times: transitions.filter { $0.to == state }.reduce(0) { $0 + $1.count }, nodes: visitors[state].count)
  }

  /// Every way that was taken, with its cause; first states come first.
  public var changes: [StateChange] {
    transitions.map { way in
      StateChange(
        from: way.from.map { machine.states[$0].word }, to: machine.states[way.to].word, cause: way.cause,
        times: way.count)
    }
  }

  /// The way from one state to another that was taken most often; of several the first.
  public var mostTaken: StateChange? {
    let states = machine.states.indices
    let ways = states.flatMap { from in states.filter { $0 != from }.map { (from, $0, count(from: from, to: $0)) } }
    let most = ways.map(\.2).max() ?? 0
    guard most > 0, let way = ways.first(where: { $0.2 == most }) else { return nil }
    return change(from: way.0, to: way.1)
  }

  /// One way, whatever its causes.
  package func change(from: Int, to: Int) -> StateChange {
    StateChange(
      from: machine.states[from].word, to: machine.states[to].word, cause: nil, times: count(from: from, to: to))
  }

  /// Crashes before stops, known states before others.
  public var falls: [StateFall] {
    let places = machine.states.indices.map(Optional.some) + [nil]
    return [Outage.Kind.crash, .stop].flatMap { kind in
      places.compactMap { state in
        fallen[Fall(kind: kind, state: state)].map { times in
          StateFall(
            kind: kind, state: state.map { machine.states[$0].word }, times: times,
            isInferred: kind == .crash && crashesAreInferred)
        }
      }
    }
  }
}
