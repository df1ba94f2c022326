import Scenarios
import Simulator
import Timelines

extension Console {
  private static let mostIdleEvents = 8

  /// Says which events of a scenario do nothing in a run of it. Gossip is over when all know, and any run at a `stop`: what its
  /// author has scheduled for later would vanish without a word.
  ///
  /// - Parameter label: of the run, where there are several.
  static func noteIdleEvents(of scenario: Scenario, in run: Timeline, called label: String? = nil) {
    let (end, idle) = (run.header.end, scenario.idleEvents(in: run))
    let late = scenario.events.count { event in
      if case .at(let due) = event.moment { due > end && event.action != .stop } else { false }
    }
    var lines =
      late > 0 ? ["the run ends at \(end), before \(late) of the scenario’s \(scenario.events.count) events"] : []
    lines += idle.prefix(mostIdleEvents).map(\.description)
    if idle.count > mostIdleEvents { lines.append("\(idle.count) events in all do not do what they say") }
    for line in lines + scenario.shortfalls(in: run) { note("note: \(label.map { $0 + ": " } ?? "")\(line)") }
  }

  /// Whoever stops a run early means to leave events out, but may not think of the author's words among them.
  static func noteLateNotes(of scenario: Scenario, in run: Timeline) {
    let late = scenario.events.count { event in
      if case .at(let due) = event.moment, case .note = event.action { due > run.header.end } else { false }
    }
    if late > 0 { note("note: the run ends at \(run.header.end), before \(late) of the scenario’s notes") }
  }
}
