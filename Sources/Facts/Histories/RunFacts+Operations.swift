import Dialects
import Timelines

extension RunFacts {
  /// Whether a request only asks what there is.
  package func isRead(_ request: ClientRequest) -> Bool { request.function.map(timeline.text) == "read" }

  /// What clients did: as the run tells it itself or, where clients read and write registers, as their requests and the answers do. O(events).
  public var operations: [ClientOperation] {
    let told = timeline.operations
    guard case .simulated = header.source, !told.isEmpty else {
      return told.isEmpty && dialect.capabilities.has(.registers) ? timeline.requestedOperations : told
    }
    // Clients of the network read what those outside it have written.
    let numbers = Set(told.map(\.number))
    return (told + timeline.requestedOperations.filter { !numbers.contains($0.number) }).inOrderOfInvocation
  }
}

extension Timeline {
  /// Each request, from its first arrival to its first answer. A write that was refused may still have reached some node, unless it was
  /// turned away at once wherever it came.
  fileprivate var requestedOperations: [ClientOperation] {
    var operations: [ClientOperation] = []
    var places: [Int: Int] = [:]
    let admitted = Set(
      events.indices.lazy.filter { events[$0].kind == .request && !isTurnedAway($0) }.map { events[$0].number })
    for (index, event) in events.enumerated() {
      if event.kind == .request, let place = places[event.number] {
        operations[place].invoked = min(operations[place].invoked, arrival(ofRequest: index))
      } else if event.kind == .request, let function = function(ofEvent: index) {
        places[event.number] = operations.count
        operations.append(
          ClientOperation(
            number: event.number, node: event.node, process: nil, function: text(function),
            key: key(ofEvent: index).map { text($0) }, value: value(ofEvent: index).map { text($0) },
            invoked: arrival(ofRequest: index), completed: nil, outcome: .unknown, events: [index]))
      } else if event.kind == .response, let place = places[event.number], operations[place].events.count == 1 {
        let isRead = operations[place].function == "read"
        let isHarmless = isRead || !admitted.contains(event.number)
        operations[place].events.append(index)
        operations[place].outcome = event.succeeded ? .done : isHarmless ? .failed : .unknown
        if event.succeeded || isHarmless { operations[place].completed = event.time }
        if isRead, event.succeeded { operations[place].value = value(ofEvent: index).map { text($0) } }
      }
    }
    return operations.inOrderOfInvocation
  }

  /// Whether a simulated node says no to the request among the events before it does anything else. Logs leave out what lies between.
  private func isTurnedAway(_ index: Int) -> Bool {
    guard case .simulated = header.source, let next = events[(index + 1)...].first else { return false }
    return next.kind == .response && next.number == events[index].number && next.time == events[index].time
      && !next.succeeded
  }
}

extension [ClientOperation] {
  fileprivate var inOrderOfInvocation: Self { sorted { ($0.invoked, $0.events[0]) < ($1.invoked, $1.events[0]) } }
}
