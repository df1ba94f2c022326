package import Facts
import Timelines

/// Words for a picture of what clients did.
package struct OperationsTelling {
  private let words: Wording
  private let operations: [ClientOperation]
  private let linearization: Linearization
  private let isOrder: Bool

  package init(_ operations: [ClientOperation], _ linearization: Linearization, _ facts: RunFacts) {
    words = Wording(facts)
    (self.operations, self.linearization, isOrder) = (operations, linearization, facts.header.isOrder)
  }

  /// "read 3", "cas 1 0".
  package func label(of operation: ClientOperation) -> String { Wording.name(of: operation) }

  /// "r 3", "c 1 0": where there is no room for the word.
  package func shortLabel(of operation: ClientOperation) -> String {
    let words = label(of: operation).split(separator: " ")
    return ([words.first?.prefix(1) ?? ""] + words.dropFirst()).joined(separator: " ")
  }

  package var headline: String {
    switch linearization {
    case .found(let order):
      order.isEmpty
        ? "Nothing was done"
        : order.count == 1 ? "One operation, and nothing to disagree with" : "One order explains all that clients saw"
    case .impossible(let place, _): "No order explains “\(label(of: operations[place]))”\(client(operations[place]))"
    case .undecided, .otherFunction: Wording.capitalised(count)
    }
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
    return Wording.capitalised(opening) + (isOrder ? " Order, not time." : "")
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
  package var register: String { operations.first?.key.map { Wording.tame($0, limit: 12) } ?? "register" }

  /// For the subtitle of a picture that has that row in so many lines.
  package func reading(lines: Int) -> String {
    let order = if case .found = linearization { "the order" } else { "the longest order" }
    return "The row “\(register)” has \(order), from left to right\(lines > 1 ? " and on in the next line" : "")."
  }

  /// What the register holds after an operation.
  package func value(after effect: Linearization.Effect) -> String { Wording.tame(effect.value ?? "–", limit: 12) }

  /// What is worth a second look in an order that explains all, each for the first time, with the operation that it is said of:
  /// an effect without an answer, a read of a write that is not over, and a write that comes after one that began later.
  package func surprises(in effects: [Linearization.Effect]) -> [(operation: ClientOperation, text: Prose)] {
    guard case .found = linearization else { return [] }
    let pairs = zip(effects, effects.dropFirst())
    var surprises: [(operation: ClientOperation, text: Prose)] = []
    if let (write, read) = pairs.first(where: { $0.operation.outcome == .unknown && $1.isRead }) {
      let text = say("", quoted(write), " gets no answer. In this order it takes effect, for \(quoted(read)) sees it.")
      surprises.append((write.operation, text))
    }
    let overlapping = pairs.first { write, read in
      !write.isRead && read.isRead && write.operation.completed.map { read.operation.invoked < $0 } == true
    }
    if let (write, read) = overlapping {
      let text = say("", quoted(read), " begins before \(quoted(write)) is over, but sees it and so comes after it.")
      surprises.append((read.operation, text))
    }
    let overtaken = zip(pairs, effects.dropFirst(2)).first { pair, read in
      !pair.0.isRead && !pair.1.isRead && read.isRead && pair.1.operation.outcome == .done
        && pair.1.operation.invoked < pair.0.operation.invoked && pair.0.value != pair.1.value
    }
    if let ((other, write), read) = overtaken {
      let text = say(
        "", quoted(write), " begins before \(quoted(other)) and comes after it, so that \(quoted(read)) is right.")
      surprises.append((write.operation, text))
    }
    return surprises
  }

  /// The first write that was given up and has no place among `effects`, where no other operation has its value.
  package func unseenWrite(beside effects: [Linearization.Effect]) -> (operation: ClientOperation, text: Prose)? {
    guard case .found = linearization else { return nil }
    let seen = Set(effects.map(\.value))
    let write = operations.first {
      $0.outcome == .unknown && $0.events.count > 1 && $0.function == "write" && !seen.contains($0.value)
    }
    guard let write, !operations.contains(where: { $0.function == "cas" }) else { return nil }
    return (
      write, say("", quoted(write), " gets no answer and is given up. No read sees it: it needs no place in the order.")
    )
  }

  private func quoted(_ effect: Linearization.Effect) -> String { quoted(effect.operation) }
  private func quoted(_ operation: ClientOperation) -> String { "“\(Wording.tame(label(of: operation), limit: 20))”" }

  /// For readers who cannot see the picture.
  package var description: String { "\(headline). \(subtitle)" }
}
