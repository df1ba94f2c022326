package import Simulator
package import Timelines

/// An event of a scenario that does not do in a run what its author has written.
package struct IdleEvent: CustomStringConvertible {
  package let directive: Directive
  /// "does nothing: no such node is paused then".
  let verdict: String

  package var description: String { "\(directive.yaml) \(verdict)" }
}

extension Scenario {
  /// In the order of the file; what is due after the end of `run` is not among them, nor are changes of clocks and disks.
  /// O(events of the run) for each request that is not found, and each event that waits for something.
  package func idleEvents(in run: Timeline) -> [IdleEvent] {
    var traces = Traces(run: run)
    return events.compactMap { event in traces.verdict(on: event).map { IdleEvent(directive: event, verdict: $0) } }
  }

  /// A sentence for each kind of fault of which `run` has fewer than ``faults`` asks for, those of the
  /// ``events`` included. O(events of the run).
  package func shortfalls(in run: Timeline) -> [String] {
    guard let faults else { return [] }
    let absent = "it finds no leader, or its node out of action already"
    let kinds: [(EventKind, Int, String, String)] = [
      (.crash, faults.crashes.lowerBound, "crashes", absent), (.pause, faults.pauses.lowerBound, "pauses", absent),
      (.partition, faults.partitions.lowerBound, "partitions", "all nodes are drawn for one side"),
    ]
    return kinds.compactMap { kind, least, key, reason in
      let count = least > 0 ? run.events.count { $0.kind == kind } : 0
      guard count < least else { return nil }
      return
        "faults: \(key) asks for at least \(least), and the run has \(count): a fault does nothing where \(reason), "
        + "or the run is over; try another seed"
    }
  }
}

/// Finds what directives have left in a run.
private struct Traces {
  let run: Timeline
  /// The indices of the events that are explained already.
  var taken: Set<Int> = []
  /// Whether the directive at hand would fit one of those.
  var hasRival = false

  /// Nil where it has done what it says.
  mutating func verdict(on directive: Directive) -> String? {
    hasRival = false
    let own = ownVerdict(on: directive)
    return hasRival ? "or another of its kind at that instant does nothing" : own
  }

  private mutating func ownVerdict(on directive: Directive) -> String? {
    let due: Instant? =
      switch directive.moment {
      case .at(let instant): instant
      case .when(let happening, let delay): run.instant(of: happening).map { $0 + delay }
      }
    guard let due else { return directive.action == .stop ? nil : "does nothing: that never happens" }
    guard due < run.header.end else { return nil }
    switch directive.action {
    case .crash(let node): return verdict(on: .crash, of: node, at: due, needs: "is up")
    case .pause(let node): return verdict(on: .pause, of: node, at: due, needs: "runs")
    case .resume(let node): return verdict(on: .resume, of: node, at: due, needs: "is paused")
    case .restart(let node):
      // A node that refuses its disk says so itself.
      if indices(at: due).contains(where: { says(.corrupt, $0) }) { return nil }
      return verdict(on: .restart, of: node, at: due, needs: "is down")
    case .wipe(let node): return verdict(on: .note, of: node, at: due, needs: "is down and has a disk")
    case .heal, .healCut: return take(.heal, at: due) == nil ? "does nothing: there is no such cut then" : nil
    case .partition(let sides, _): return verdict(onCut: sides, at: due)
    case .request(let command, _): return verdict(onRequest: command, at: due)
    case .setClockRate, .stepClock, .setDisk, .note, .stop: return nil
    }
  }

  private mutating func verdict(on kind: EventKind, of node: NodeReference, at due: Instant, needs: String) -> String? {
    let found = take(kind, at: due) { [self] index in
      if kind == .note, !says(.wiped, index) { return false }
      guard case .named(let name) = node else { return true }
      return run.name(run.events[index].node) == name
    }
    return found == nil ? "does nothing: no \(node == .leader ? "leader" : "such node") \(needs) then" : nil
  }

  private mutating func verdict(onCut sides: [[NodeReference]], at due: Instant) -> String? {
    guard let index = take(.partition, at: due) else { return "does nothing: it finds no two sides then" }
    let found = run.partitions[run.events[index].partition].sides
    guard zip(sides, found).contains(where: { $0.count { $0 != .others } > $1.count }) else { return nil }
    return "finds fewer nodes than it names, and cuts "
      + found.map { "{\($0.map(run.name).joined(separator: ", "))}" }.joined(separator: " | ")
  }

  private func verdict(onRequest command: String, at due: Instant) -> String? {
    let arrivals = indices(from: due).lazy.filter {
      run.events[$0].kind == .request && run.text(run.events[$0].label) == command
    }
    .map { run.events[$0].time - (run.wait(ofEvent: $0) ?? .zero) }
    if arrivals.contains(due) { return nil }
    return arrivals.first { $0 > due }.map { "is taken by no node then; the same is asked again at \($0)" }
      ?? "is never taken by a node"
  }

  private func says(_ note: DiskNote, _ index: Int) -> Bool { run.code(ofEvent: index).map(run.text) == note.rawValue }

  private func indices(at instant: Instant) -> Range<Int> {
    indices(from: instant).prefix { run.events[$0].time == instant }
  }

  private func indices(from instant: Instant) -> Range<Int> {
    run.events.partitioningIndex { $0.time >= instant }..<run.events.count
  }

  private mutating func take(_ kind: EventKind, at due: Instant, where fits: (Int) -> Bool = { _ in true }) -> Int? {
    let fitting = indices(at: due).filter { run.events[$0].kind == kind && fits($0) }
    guard let index = fitting.first(where: { !taken.contains($0) }) else {
      hasRival = !fitting.isEmpty
      return nil
    }
    taken.insert(index)
    return index
  }
}
