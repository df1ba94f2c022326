package import Facts
package import Timelines

/// Words for a picture of what clients did.
package struct OperationsTelling {
  private let words: Wording
  private let operations: [ClientOperation]
  private let linearization: Linearization
  private let isOrder: Bool
  private let hasSeveralKeys: Bool
  /// By number; only among several keys, for which no order is drawn.
  private let stale: Set<Int>
  /// Among several keys without a stale read: one of the operations that no order of its own key explains.
  package let unexplained: ClientOperation?
  private let hasOrderForEveryKey: Bool
  /// Whether less than the whole run is drawn.
  private let isPart: Bool
  /// Why the system promises no one order; nil where it does.
  private let excuse: String?

  package init(_ operations: [ClientOperation], _ linearization: Linearization, _ facts: RunFacts, isPart: Bool = false)
  {
    self.isPart = isPart
    words = Wording(facts)
    let hasRefusedWrite = facts.requests.contains { $0.isRefused && $0.value != nil }
    let reason = hasRefusedWrite ? "a write that is refused may stay on some copies" : "concurrent writes are both kept"
    excuse = facts.hasQuorumsOfCopies && !facts.promisesOneOrder ? reason : nil
    (self.operations, self.linearization, isOrder) = (operations, linearization, facts.header.isOrder)
    hasSeveralKeys = Set(facts.operations.map(\.key)).count > 1
    let missed = if case .otherFunction = linearization, hasSeveralKeys { facts.staleReads } else { [MissedWrite]() }
    stale = Set(missed.map(\.read.number)).intersection(operations.map(\.number))
    let orders = hasSeveralKeys && stale.isEmpty ? facts.ordersByKey : nil
    unexplained = operations.first { $0.number == orders?.unexplained?.number }
    hasOrderForEveryKey = orders?.areAllFound ?? false
  }

  /// "read 3", "cas 1 0"; among several keys "read x: 3".
  package func label(of operation: ClientOperation) -> String {
    let name = words.name(of: operation)
    guard hasSeveralKeys, let key = operation.key else { return name }
    let parts = name.split(separator: " ", maxSplits: 1)
    return "\(parts.first ?? "") \(words.text(key, limit: 12))" + parts.dropFirst().map { ": " + $0 }.joined()
      + (stale.contains(operation.number) ? ", stale" : "")
  }

  /// "r 3", "c 1 0": where there is no room for the word.
  package func shortLabel(of operation: ClientOperation) -> String {
    // The names of spans are anybody's, and no letter stands for them.
    if case .otherFunction = linearization, operation.key == nil, operation.value == nil { return label(of: operation) }
    let words = label(of: operation).split(separator: " ")
    return ([words.first?.prefix(1) ?? ""] + words.dropFirst()).joined(separator: " ")
  }

  package var headline: String {
    switch linearization {
    case .found(let order):
      order.isEmpty
        ? "Nothing was done"
        : order.count == 1 ? "One operation, and nothing to disagree with" : "One order explains all that clients saw"
    case .impossible(let place, _): verdict(on: operations[place])
    case .otherFunction where hasOrderForEveryKey: "For each key, one order explains all that clients saw"
    case .undecided, .otherFunction:
      unexplained.map(verdict)
        ?? Wording.capitalised(stale.isEmpty ? count : "\(Wording.count(stale.count, "stale read")) among \(count)")
    }
  }

  private func verdict(on obstacle: ClientOperation) -> String {
    "No order explains “\(label(of: obstacle))”\(client(obstacle))"
  }

  private func client(_ operation: ClientOperation) -> String {
    operation.process.map { " of client \(Wording.tame($0, limit: 24))" } ?? ""
  }

  private var count: String { Wording.count(operations.count, "operation") }

  /// "Five clients, 85 operations: 65 done, 14 failed, six of unknown fate."
  package var subtitle: String {
    let clients = Set(operations.map { $0.process ?? "" }).count
    let fates = [(ClientOperation.Outcome.done, "done"), (.failed, "failed"), (.unknown, "of unknown fate")]
    let parts = fates.compactMap { outcome, words -> String? in
      let number = operations.count { $0.outcome == outcome }
      return number > 0 ? "\(Wording.word(number)) \(words)" : nil
    }
    let system = words.system.isEmpty ? "" : Wording.capitalised(words.system) + ", "
    // Requests of a simulated run do not say who made them.
    let isTold = operations.contains { $0.process != nil }
    let who = isTold ? "\(Wording.count(clients, "client")), " : ""
    let opening = "\(system)\(who)\(count): \(parts.joined(separator: ", "))."
    // The order is one of all operations, and what became of each is known only later.
    let scope = hasSeveralKeys ? "Their fates are those at the end of the run" : "These are of the whole run"
    let isImpossible = if case .impossible = linearization { true } else { unexplained != nil }
    let promise = isImpossible ? excuse.map { " It promises no one order: \($0)." } ?? "" : ""
    return Wording.capitalised(opening) + promise
      + (isOrder ? " Order, not time." : "") + (isPart ? " \(scope), of which a part is drawn." : "")
  }

  /// What the marks on the bars mean.
  package var remark: String {
    switch linearization {
    case .found: "the instant at which each seems to have happened, in one order that explains them all"
    case .impossible: "the longest order that can be found; the framed operation fits into none"
    case .undecided, .otherFunction: ""
    }
  }

  /// What stands before the row of the values that the register takes.
  package var register: String { operations.first?.key.map { words.text($0, limit: 12) } ?? "register" }

  /// For the subtitle of a picture that has that row in so many lines.
  package func reading(lines: Int) -> String {
    let order = if case .found = linearization { "the order" } else { "the longest order" }
    return "The row “\(register)” has \(order), from left to right\(lines > 1 ? " and on in the next line" : "")."
  }

  /// What the register holds after an operation.
  package func value(after effect: Linearization.Effect) -> String { words.text(effect.value ?? "–", limit: 12) }

  /// What is worth a second look in `window` where one order explains all, each with the operation that it is said of.
  package func surprises(in window: ClosedRange<Instant>) -> [Surprise] {
    guard let found = OrderSurprises(of: operations, linearization, in: window) else { return [] }
    let remarks: [(ClientOperation, any Remark)?] = [
      found.unanswered.map { ($0.write, TakesEffectUnanswered(seen: $0)) },
      found.early.map { ($0.read, SeesUnfinishedWrite(seen: $0)) },
      found.overtaken.map { ($0.seen.write, ComesAfterLaterWrite(overtaken: $0)) },
      found.unread.map { ($0.write, NeedsNoPlace(unread: $0)) },
    ]
    return remarks.compactMap(\.self).map { Surprise(operation: $0, sentence: $1, text: $1.told(in: words)) }
  }

  /// A remark on one operation.
  package struct Surprise {
    package let operation: ClientOperation
    package let sentence: any Sentence
    package let text: Prose
  }

  /// For readers who cannot see the picture.
  package var description: String { "\(headline). \(subtitle)" }
}
