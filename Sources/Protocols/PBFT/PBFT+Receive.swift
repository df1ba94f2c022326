import Simulator
import Timelines

extension PBFT {
  /// What is signed by a replica that has no right to say it is not looked at.
  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .request(let command): want(command, &turn)
    case .prePrepare(let view, let index, let command):
      guard source == primary(of: view), index > floor else { return }
      guard view == stored.view, stored.isActive else {
        if view >= stored.view { early.append(Early(source: source, view: view, message: message)) }
        return
      }
      watch(over: command, &turn)
      accept(command, at: index, &turn)
    case .prepare(let view, let index, let command):
      guard source != primary(of: view), index > stored.stable else { return }
      watch(over: command, &turn)
      change(view, index) { $0.prepares.add(command, by: source) }
      review(view, index, &turn)
    case .commit(let view, let index, let command):
      guard index > stored.stable else { return }
      change(view, index) { $0.commits.add(command, by: source) }
      review(view, index, &turn)
    case .viewChange(let view, let farewell):
      // Whoever wants a view that is over has not heard of the present one.
      if view <= stored.view, stored.isActive, !stored.certificate.isEmpty {
        turn.send(.newView(view: stored.view, stored.certificate), to: source)
      }
      receive(farewell, for: view, &turn)
    case .newView(let view, let farewells): begin(view, farewells, &turn)
    case .checkpoint(let index, let digest): receiveCheckpoint(index, digest, from: source, &turn)
    case .fetch(let after):
      guard after < stored.log.count else { return }
      turn.send(.history(Array(stored.log.commands[after...]), after: after), to: source)
    case .history(let commands, let after): catchUp(commands, after: after, from: source, &turn)
    }
  }

  /// A replica that did not know of a client's command waits for it from now on.
  private mutating func watch(over command: Command, _ turn: inout Turn<Message, Timer>) {
    guard command != .none, !stored.log.contains(command), !stored.wanted.contains(command) else { return }
    stored.wanted.append(command)
    watch(&turn)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    isWaiting = false
    guard !stored.wanted.isEmpty else { return }
    turn.recordTimerFired("request timeout")
    // What is waited for may have been executed by the others.
    histories = Tally()
    turn.broadcast(.fetch(after: stored.log.count))
    // Only a view that a quorum wants can have failed (§4.5.2): who went on alone would run away from the others.
    let wanting = wanting(atLeast: stored.view)
    guard !stored.isActive, wanting < quorum else {
      recordTimeout(&turn)
      return leave(for: stored.view + 1, &turn)
    }
    if wanting == 1 {
      turn.recordMilestone(
        "asks-in-vain", "hears nobody else ask for a new view: it takes \(quorum) nodes")
    }
    for command in stored.wanted { turn.broadcast(.request(command)) }
    askForView(&turn)
  }

  private func recordTimeout(_ turn: inout Turn<Message, Timer>) {
    let next = primary(of: stored.view)
    if stored.isActive || next == me {
      let text = "asks for a new view: it has waited too long, and needs a quorum of \(quorum)"
      turn.recordMilestone("asks-for-view", text)
    } else {
      let text = "gives up on v\(stored.view): it was \(turn.name(next))’s turn, and it has not seen the view begin"
      turn.recordMilestone("gives-up", text, peer: next)
    }
  }

  // MARK: Checkpoints

  mutating func sayCheckpoint(_ turn: inout Turn<Message, Timer>) {
    let (index, digest) = (stored.log.count, stored.log.digest)
    turn.broadcast(.checkpoint(index: index, digest: digest))
    receiveCheckpoint(index, digest, from: me, &turn)
  }

  /// 2f + 1 equal ones make it stable: nobody needs to hear again what lies before it.
  private mutating func receiveCheckpoint(
    _ index: Int, _ digest: UInt64, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard index > stored.stable else { return }
    let known = checkpoints.firstIndex { $0.index == index }
    if known == nil { checkpoints.append((index, Tally())) }
    let place = known ?? checkpoints.count - 1
    checkpoints[place].digests.add(digest, by: source)
    guard checkpoints[place].digests.count(of: digest) >= quorum else { return }
    guard stored.log.count >= index else {
      // The others have gone on without this replica.
      histories = Tally()
      return turn.broadcast(.fetch(after: stored.log.count))
    }
    stored.stable = index
    stored.places.removeAll { $0.index <= index }
    checkpoints.removeAll { $0.index <= index }
  }

  /// What f + 1 say was executed: one of them is honest.
  private mutating func catchUp(
    _ commands: [Command], after: Int, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard after == stored.log.count else { return }
    // Some have gone on further than others: what counts is what they have in common.
    histories.add(commands, by: source)
    let lists = histories.counts.filter { $0.word.count <= commands.count || $0.word.starts(with: commands) }
    let agreed = (1...max(1, commands.count)).last { length in
      let prefix = commands.prefix(length)
      return lists.filter { $0.word.count >= length && $0.word.prefix(length) == prefix }.reduce(0) { $0 + $1.count }
        > settings.faulty
    }
    guard let agreed, agreed <= commands.count else { return }
    // A history does not say in which view its commands were committed.
    for command in commands.prefix(agreed) {
      turn.recordAppend(index: stored.log.count + 1, term: .unknown, value: command.text)
      apply(command, in: .unknown, &turn)
    }
    execute(&turn)
  }
}
