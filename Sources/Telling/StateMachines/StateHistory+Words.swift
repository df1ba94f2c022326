import Dialects
public import Facts
import Timelines

// Every number in these sentences is counted from the changes of state that are drawn.

extension StateHistory {
  /// What the run did in its machine, in one line.
  public var headline: String { lesson.told(in: dialect) }

  /// What begins or ends outside the machine: "Into and out of the machine: starts as follower 3×, crashes as leader 1×." Nil
  /// when there is nothing to tell.
  public var comingsAndGoings: String? { beginningsAndEnds?.told(in: dialect) }

  /// For readers who cannot see the picture.
  public var description: String {
    "\(headline). \(waysTaken.told(in: dialect)) \(comingsAndGoings ?? "")"
      + (pausesTaken.map { " " + $0.told(in: dialect) } ?? "")
  }

  /// All that is said beside the machine.
  package var sentences: [any Sentence] {
    [lesson, waysTaken] + [beginningsAndEnds as (any StateSentence)?, pausesTaken].compactMap { $0 }
  }

  private var lesson: any StateSentence {
    let nodes = Count("nodes", stays.count)
    switch beginsWithArrivals ? nil : machine.tale {
    case .candidacies:
      let trying = machine.states.firstIndex { $0.look == .trying } ?? 1
      return CandidaciesEnd(
        stood: entries(trying), led: entries(trying + 1), wins: change(from: trying, to: trying + 1),
        hasEarlier: inherited.contains(trying))
    case .ballots: return BallotsEnd(prepared: entries(1), proposed: entries(2), decided: entries(3), nodes: nodes)
    case .transaction:
      let looks = machine.states.map(\.look)
      return ParticipantsEnd(
        prepared: entries(1), committed: entries(looks.lastIndex(of: .done) ?? 2),
        aborted: entries(looks.lastIndex(of: .failed) ?? 3), nodes: nodes)
    case .news: return NewsTakesHold(heard: entries(1), nodes: nodes)
    case .progress where !furthestStates.isEmpty: return NodesReach(states: furthestStates.map(entries), nodes: nodes)
    case .progress, nil:
      let changes = transitions.filter { $0.from != nil && $0.from != $0.to }.reduce(0) { $0 + $1.count }
      return StatesChange(changes: Count("changes of state", changes), most: mostTaken, hasFalls: !falls.isEmpty)
    }
  }

  /// Whether a window opens with nodes that are at an end, or as far as any gets in it: a count of those who get there would be read as one
  /// of all who are.
  private var beginsWithArrivals: Bool {
    guard window.from > .zero, [.transaction, .progress].contains(machine.tale) else { return false }
    let goals = machine.states.indices.filter { [.done, .failed].contains(machine.states[$0].look) } + furthestStates
    return stays.contains { stay in stay.spells.first.map { $0.from == window.from && goals.contains($0.share) } == true
    }
  }

  /// See ``StateTale/progress``.
  private var furthestStates: [Int] {
    let reached = machine.states.indices.filter {
      machine.states[$0].look != .plain && entries($0).times > 0 && count(from: nil, to: $0) == 0
    }
    let ends = reached.filter { [.done, .failed].contains(machine.states[$0].look) }
    return ends.isEmpty ? reached.suffix(1) : ends.suffix(2)
  }

  private var waysTaken: WaysTaken { WaysTaken(ways: changes.filter { $0.from != nil }) }

  private var pausesTaken: PausesTaken? { pauses.isEmpty ? nil : PausesTaken(pauses: pausesByState) }

  private var beginningsAndEnds: ComingsAndGoings? {
    let starts = changes.filter { $0.from == nil }
    if starts.isEmpty && falls.isEmpty && resumptions.isEmpty { return nil }
    return ComingsAndGoings(starts: starts, falls: falls, returns: resumptions, wordsAreNouns: machine.wordsAreNouns)
  }

  /// What nodes were that were in no state and yet known: "crashed", "silent", "stopped", or "down" for several of these.
  public var wordForDown: String {
    if endings.contains(.stop) { return endings.contains(.crash) ? "down" : "stopped" }
    return crashesAreInferred ? "silent" : "crashed"
  }
}

extension StateFall {
  /// "crashes", "stops", or "falls silent" where no log says more.
  package var verb: String { kind == .stop ? "stops" : isInferred ? "falls silent" : "crashes" }
}
