import Dialects
import Facts
import Timelines

/// The one outage or cut of a run, as it opens a headline: "A crashes", "A and B are cut off".
struct OnlyFault: Sentence {
  /// One of the two is nil.
  let outage: Outage?
  let cut: Cut?
  let nodes: Count

  var stretch: Stretch { outage?.stretch ?? cut?.stretch ?? Stretch(from: .zero, to: .zero) }

  /// The node that falls, or the smaller of two sides between which nothing passes; none of any other cut.
  var struck: [NodeID] {
    guard let cut else { return [outage?.node].compactMap(\.self) }
    guard !cut.oneWay, cut.sides.count == 2, cut.isComplete(among: nodes.number) else { return [] }
    return cut.sides.first { $0.count * 2 < nodes.number }?.sorted() ?? []
  }

  /// Nil where it names nobody.
  func strike(in words: Wording) -> String? {
    if let outage { return "\(words.name(outage.node)) \(outage.isFromStart ? "is down" : words.falls(outage))" }
    guard !struck.isEmpty, words.isNamed(struck) else { return nil }
    return "\(words.opening(struck)) \(struck.count == 1 ? "is" : "are") cut off"
  }

  func opening(in words: Wording) -> String {
    strike(in: words) ?? (cut?.oneWay == true ? "A one-way cut" : "The network is cut")
  }

  /// What follows "after": "the heal", "it wakes".
  var relief: String { outage.map { $0.kind == .pause ? "it wakes" : "it is back" } ?? "the heal" }

  /// Before what a node that it strikes does: "Cut off", "Back from a crash". Nil of one that has never run before.
  func circumstance(isOver: Bool) -> String? {
    guard let outage else { return isOver ? "After the heal" : "Cut off" }
    return outage.isFromStart ? nil : outage.kind == .crash ? "Back from a crash" : "After a \(outage.kind.rawValue)"
  }
}

/// "D crashes; F declares D dead", "Cut off, D steps down; 4.22 s later B takes the lock".
struct AfterFault: Headline {
  let fault: OnlyFault
  let lesson: any Headline
  /// Whether the lesson begins with what a node does that the fault strikes, and whether the fault is over by then.
  let isOfStruck: Bool
  let isOver: Bool
  /// Whether the reason that the lesson gives is worth more than the fault.
  let keepsReason: Bool

  func wordings(in words: Wording) -> [String] {
    let circumstance = isOfStruck ? fault.circumstance(isOver: isOver) : nil
    let opening = circumstance.map { $0 + ", " } ?? fault.opening(in: words) + "; "
    return lesson.sequels(in: words).prefix(keepsReason ? 1 : .max).map { opening + $0 }
  }

  func title(in words: Wording) -> String? {
    wordings(in: words).first { $0.count <= (keepsReason ? TitleLength.comfort : TitleLength.stretched) }
  }
}

/// "A is cut off; the request for x waits 265 ms, until after the heal".
struct AnswerAwaitsRelief: Headline {
  let fault: OnlyFault
  let request: ClientRequest
  let answer: ClientRequest.Attempt

  func wordings(in words: Wording) -> [String] {
    ["the request for \(words.value(request.text))", "a request"].map {
      "\(fault.opening(in: words)); \($0) waits \(answer.at - request.arrival), until after \(fault.relief)"
    }
  }

  func title(in words: Wording) -> String? { TakesStep.longest(of: wordings(in: words)) }
}

/// "D and E are cut off; C commits only after the heal".
struct StepAwaitsRelief: Headline {
  let fault: OnlyFault
  let milestone: Milestone

  func wordings(in words: Wording) -> [String] {
    let deed = TakesStep(milestone: milestone).wordings(in: words)[1]
    let relief =
      fault.outage.map { "\(words.name($0.node)) \($0.kind == .pause ? "wakes" : "is back")" } ?? fault.relief
    return ["\(fault.opening(in: words)); \(deed) only after \(relief)", "\(deed) only after \(relief)"]
  }

  func title(in words: Wording) -> String? { TakesStep.longest(of: wordings(in: words)) }
}

/// "E is cut off, and decides “commit” only after the heal".
struct DecisionAwaitsRelief: Headline {
  let fault: OnlyFault
  /// Of all nodes; those that the fault spares have it before that is over.
  let decision: Spread

  func wordings(in words: Wording) -> [String] {
    let deed = "\(words.decide.form(fault.struck.count)) “\(words.text(decision.what, limit: 16))”"
    return fault.strike(in: words).map { ["\($0), and \(deed) only after \(fault.relief)"] } ?? []
  }

  func title(in words: Wording) -> String? { TakesStep.longest(of: wordings(in: words)) }
}
