import Simulator
import Timelines

// Exactly once (§6.3): the machine keeps the answer to every request, and gives it again instead of executing twice. It cannot keep
// them for ever, and all nodes must forget alike: by the log, and not by their clocks.

extension Raft {
  mutating func applyInSession(_ entry: Entry, _ turn: inout Turn<Message, Timer>) {
    guard let request = entry.request else { return }
    if let known = machine.answer(to: request) { return answer(request, known, &turn) }
    guard request > machine.expired else { return refuseExpired(request, &turn) }
    let isKept = !settings.flaws.contains(.noSessions)
    let result = machine.registers.apply(entry.command, number: isKept ? request : nil)
    if isKept { keepSession(of: request) }
    if let command = ClientCommand(assignment: entry.command), command.function != "read", let key = command.key {
      deeds.append(.executed(request: request, index: lastApplied))
      if unanswered.contains(request) { deeds.append(.acknowledged(key: key, index: lastApplied)) }
    }
    answer(request, result, &turn)
  }

  private mutating func keepSession(of request: Int) {
    guard let most = settings.service?.sessions, most > 0 else { return }
    machine.sessions.append(request)
    guard machine.sessions.count > most else { return }
    let oldest = machine.sessions.removeFirst()
    machine.registers.forgetAnswer(to: oldest)
    machine.expired = max(machine.expired, oldest)
  }

  /// A command whose session is not on record is not executed, and its client gets an error (§6.3): whether it was executed before,
  /// nobody knows any more.
  private mutating func refuseExpired(_ request: Int, _ turn: inout Turn<Message, Timer>) {
    guard let place = unanswered.firstIndex(of: request) else { return }
    unanswered.remove(at: place)
    turn.recordMilestone("session-expired", "turns a request away: its session has expired")
    turn.respond("session expired", to: request, succeeded: false, code: "session-expired")
  }
}
