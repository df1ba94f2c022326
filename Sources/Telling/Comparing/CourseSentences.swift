import Facts
import Timelines

/// A sentence about the course of a run beside that of another one.
protocol CourseSentence: Sentence {
  /// - Parameters:
  ///   - words: those of the run.
  ///   - others: those of the run that it is compared with.
  ///   - label: what that run is called.
  func told(in words: Wording, besides others: Wording, called label: String) -> String
}

/// "first difference at 153 ms: B becomes candidate in t1; seed 1: A becomes candidate in t1".
struct FirstDifference: CourseSentence {
  let divergence: Divergence
  let here: Occurrence?
  let there: Occurrence?
  /// Which of them happens at the instant of the difference.
  let isFirstHere: Bool
  let isFirstThere: Bool
  /// Whether the same things have happened at other times before it.
  let isShifted: Bool

  func told(in words: Wording, besides others: Wording, called label: String) -> String {
    let when = divergence.at == .zero ? "from the start" : "at \(divergence.at)"
    let at = "first difference \(when)\(isShifted ? ", timing aside" : "")"
    let unlike = divergence.isLater ? "sooner than" : "but not"
    switch (here?.told(in: words), there?.told(in: others)) {
    case (let here?, let there?) where here != there && here == there.replacing(" sends ", with: " sends a falsified "):
      return "\(at): \(here); \(label): an honest one"
    // That it arrives in the other run needs no words.
    case (let words?, _) where here?.kind == .drop && there?.kind == .receive && isOfOneMessage:
      return "\(at): \(words)"
    case (let here?, let there?) where here == there: return "\(at): \(here), in another way than in \(label)"
    case (let here?, let there?) where isFirstHere && isFirstThere: return "\(at): \(here); \(label): \(there)"
    case _ where divergence.isLater && isShifted:
      guard let node = here?.node else { return at }
      return "\(at): the order of events at \(words.name(node))"
    case (let here?, _) where isFirstHere:
      return "\(at): \(here), \(unlike) in the first run"
    case (_, let there?):
      return
        "\(at): in the first run \(there), \(unlike) in this one"
    default: return at
    }
  }

  private var isOfOneMessage: Bool {
    isFirstHere && isFirstThere && here?.message?.source == there?.message?.source
      && here?.message?.target == there?.message?.target && here?.message?.messageClass == there?.message?.messageClass
  }
}

/// "the same events at the same times as seed 1", "the same first 40 events as in seed 1, but from 12 ms on at other times".
struct SameCourse: CourseSentence {
  let common: Count
  /// From when on they happen at other times.
  let shift: AxisInstant?
  /// Until when both are observed; nil where they end together.
  let end: AxisInstant?
  /// Whether more than roles and faults is compared.
  let isDetailed: Bool

  func told(in words: Wording, besides others: Wording, called label: String) -> String {
    let span = end.map { ", as far as both are observed, to \($0.at)" } ?? ""
    let kind = isDetailed ? "event" : "change of role or fault"
    if common.number == 0 { return "no \(kind) to compare with \(label)\(span)" }
    let events =
      end == nil
      ? "the same \(isDetailed ? "events" : "changes of role and faults")"
      : "the same first "
        + Wording.count(common.number, kind, plural: isDetailed ? nil : "changes of role and faults")
    if let shift { return "\(events) as in \(label), but from \(shift.at) on at other times" }
    return "\(events) at the same times as \(label)\(span)"
  }
}

/// An instant on the axis that several runs share.
struct AxisInstant: Fact {
  let at: Elapsed

  /// How long it is since the last fault; nil where there is none.
  private let delay: Elapsed?

  init(_ at: Elapsed, after delay: Elapsed? = nil) { (self.at, self.delay) = (at, delay) }

  /// Late in a run, with the digits that show its delay: "5 min 0.86 s".
  var text: String {
    guard let delay, at >= .seconds(10) else { return "\(at)" }
    return at.text(within: max(Elapsed(microseconds: delay.microseconds / 10), .milliseconds(1)))
  }

  var claim: Claim { Claim("is on the axis", [.init("at", .time(Instant.zero + at))]) }
}
