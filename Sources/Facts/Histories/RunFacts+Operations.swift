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
    return (told + timeline.requestedOperations.filter { !numbers.contains($0.number) }).sorted {
      $0.events[0] < $1.events[0]
    }
  }
}

extension Timeline {
  /// Each request with its first answer. A write that was refused may still have reached some node.
  fileprivate var requestedOperations: [ClientOperation] {
    var operations: [ClientOperation] = []
    var places: [Int: Int] = [:]
    for (index, event) in events.enumerated() {
      if event.kind == .request, places[event.number] == nil, let function = function(ofEvent: index) {
        places[event.number] = operations.count
        operations.append(
          ClientOperation(
            number: event.number, node: event.node, process: nil, function: text(function),
            key: key(ofEvent: index).map { text($0) }, value: value(ofEvent: index).map { text($0) },
            invoked: event.time, completed: nil, outcome: .unknown, events: [index]))
      } else if event.kind == .response, let place = places[event.number], operations[place].events.count == 1 {
        let isRead = operations[place].function == "read"
        operations[place].events.append(index)
        operations[place].outcome = event.succeeded ? .done : isRead ? .failed : .unknown
        if event.succeeded || isRead { operations[place].completed = event.time }
        if isRead, event.succeeded { operations[place].value = value(ofEvent: index).map { text($0) } }
      }
    }
    return operations
  }
}
