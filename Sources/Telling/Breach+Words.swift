import Dialects
public import Facts
import Timelines

extension RunFacts {
  /// How a rule was broken: "B leads t3 at 20 ms; A led it from 10 ms".
  public func words(for evidence: Evidence) -> String { Wording(self).told(evidence.breach) }
}

extension Wording {
  fileprivate func told(_ breach: Breach) -> String {
    switch breach {
    case .recorded(let words): return text(words, limit: 200)
    case .secondLeader(let deed, let first, let term):
      return "\(name(deed.node)) \(lead.one) \(dialect.short(term)) at \(deed.at); \(name(first.node)) \(lead.done) "
        + "it from \(first.at)"
    case .secondVote(let voter, let choices, let term):
      return "\(name(voter)) votes \(Self.join(choices.map { "for \(name($0))" })) in \(dialect.short(term))"
    case .termFalls(let node, let before, let after):
      return "\(name(node)) goes from \(dialect.short(before)) back to \(dialect.short(after))"
    case .leaderChangesLog(let node, let term, let index, let overwrites):
      return "\(name(node)) \(lead.one) \(dialect.short(term)) and \(overwrites ? "overwrites" : "removes") its entry "
        + "\(index)"
    case .logsDiffer(let nodes, let index, let term):
      return "\(Self.join(nodes.map(name))) differ up to entry \(index) of \(dialect.short(term))"
    case .commitsDiffer(let nodes, let index):
      return "\(Self.join(nodes.map(name))) commit different entries \(index)"
    case .leaderLacksEntry(let node, let term, let index, let committed):
      return "\(name(node)) \(lead.one) \(dialect.short(term)) without entry \(index), committed in "
        + dialect.short(committed)
    case .decisionsDiffer(let deed, let first, let slot):
      return "\(name(deed.node)) \(decide.one) \(quoted(deed.value))\(place(slot)) at \(deed.at); \(name(first.node)) "
        + "\(decide.done) \(quoted(first.value)) at \(first.at)"
    case .decidedUnasked(let deed, let slot):
      return "\(name(deed.node)) \(decide.one) \(quoted(deed.value))\(place(slot)) at \(deed.at); nobody asked for it"
    case .arrivesBeforeItLeaves(let message, let arrival, let departure):
      return "\(told(message)) arrives at \(arrival) and leaves at \(departure)"
    case .neverSent(let message): return "\(told(message)) arrives and was never sent"
    case .receivedWhileDown(let message, let time): return "\(told(message)) arrives at \(time); it is down"
    case .crossesCut(let message, let start): return "\(told(message)) crosses the cut that began at \(start)"
    case .honestAccused(let suspect, let accuser, let time):
      return "\(name(accuser)) accuses \(name(suspect)) at \(time), which has told no lie"
    case .unseenEvidence(let message, let node, let time):
      return "\(name(node)) names message \(message.index) at \(time), which has not reached it"
    case .fitsNoOrder(let operation):
      let who = operation.process.map { " of client \(Self.tame($0, limit: 24))" } ?? ""
      return "\(name(of: operation))\(who) fits no order of all that was done"
    }
  }

  /// "write 3", "read nothing", "cas 1 0".
  package func name(of operation: ClientOperation, limit: Int = 40) -> String {
    let value = operation.value ?? (operation.function == "read" && operation.outcome == .done ? "nothing" : "")
    return text("\(operation.function) \(value)", limit: limit)
  }

  /// "A’s RequestVote to B".
  private func told(_ message: Message) -> String {
    let type = type(of: message, limit: 32)
    return "\(possessive(message.source)) \(type.isEmpty ? "message" : type) to \(name(message.target))"
  }

  private func quoted(_ value: LabelID) -> String { "“\(text(value, limit: 32))”" }
  private func place(_ slot: Int?) -> String { slot.map { " in slot \($0)" } ?? "" }
}
