package import Timelines

/// A client's command whose entry was committed.
package struct Command: Hashable, Sendable {
  package var request: ClientRequest
  package var commitment: Commitment
  /// Entries of the log that hold it and were committed.
  package var copies: Int
  /// Whether its entry was committed once and nobody asked for the same in another request, or what it counts up shows that
  /// it took effect once.
  package var tookEffectOnce = false

  package var length: Elapsed { commitment.at - request.at }
}

/// A command whose leader was gone before it was committed, and that another node committed.
package struct InheritedCommand: Hashable, Sendable {
  package var command: Command
  package var fall: Fall
}

extension Episodes {
  /// Commands that were committed, each known by the entry that the node which was asked made of it. Where no entry is on
  /// record, a command is known by the commit that it is answered with, or by its text; two requests for the same are then not told apart.
  func committedCommands() -> [Command] {
    if facts.commitments.isEmpty || facts.requests.isEmpty { return [] }
    let requests = RequestIndex(facts.requests)
    var commands: [Command] = []
    var commandOfRequest: [Int: Int] = [:]
    for commitment in facts.commitments {
      guard let request = requests.index(of: commitment), facts.requests[request].at <= commitment.at else { continue }
      if let known = commandOfRequest[request] {
        commands[known].copies += 1
      } else {
        commandOfRequest[request] = commands.count
        commands.append(Command(request: facts.requests[request], commitment: commitment, copies: 1))
      }
    }
    for index in commands.indices {
      let request = commands[index].request
      // Some may have been committed before the part that is told.
      if request.isOnly { commands[index].copies = commands[index].commitment.copies }
      commands[index].tookEffectOnce = commands[index].copies == 1 && request.isOnly || countedOnce(request)
    }
    return commands
  }

  /// "x+=1" answered by "x=1", and nobody asked for anything else of x.
  private func countedOnce(_ request: ClientRequest) -> Bool {
    guard request.succeeded, request.isOnly, let key = request.key, let step = request.value,
      request.function.map({ facts.text($0) == "increment" }) ?? false
    else { return false }
    let others = facts.requests.filter { $0.number != request.number || $0.text != request.text }
    if others.contains(where: { $0.key == key }) { return false }
    return facts.text(step) != "0" && request.answerValue == step
  }

  package func inheritedCommands() -> [InheritedCommand] {
    commands.compactMap { command in
      guard command.request.attempts.count == 1 else { return nil }
      let fall = falls.first { fall in
        fall.outage.isDown && fall.outage.node == command.request.attempts[0].node
          && command.request.at <= fall.outage.stretch.from && fall.outage.stretch.from < command.commitment.at
          && command.commitment.node != fall.outage.node
      }
      return fall.map { InheritedCommand(command: command, fall: $0) }
    }
  }

  /// Those overwritten entries whose values clients asked for. A read loses nothing by that, and may have been answered from another entry.
  package func overwrittenCommands() -> [Overwriting] {
    let asked = Set(facts.requests.filter { $0.function.map(facts.text) != "read" }.map(\.text))
    return facts.overwritings.filter { asked.contains($0.old) }
  }
}

/// Which request an entry of the log comes from.
private struct RequestIndex {
  private var ofPosition: [ClientRequest.Position: (index: Int, text: LabelID)] = [:]
  private var ofAnswer: [Int: (index: Int, text: LabelID)] = [:]
  private var ofText: [LabelID: Int] = [:]

  init(_ requests: [ClientRequest]) {
    var ambiguous: Set<LabelID> = [.empty]
    for (index, request) in requests.enumerated() {
      for attempt in request.attempts { if let entry = attempt.entry { ofPosition[entry] = (index, request.text) } }
      if let entry = request.answeredFrom, request.attempts.allSatisfy({ $0.entry == nil }) {
        ofAnswer[entry] = (index, request.text)
      }
      if ofText.updateValue(index, forKey: request.text) != nil { ambiguous.insert(request.text) }
    }
    for text in ambiguous { ofText[text] = nil }
  }

  func index(of commitment: Commitment) -> Int? {
    // A liar gives one position to two commands.
    guard let known = ofPosition[.init(index: commitment.index, term: commitment.term)] ?? ofAnswer[commitment.index],
      commitment.value == known.text || commitment.value == .empty
    else { return ofText[commitment.value] }
    return known.index
  }
}
