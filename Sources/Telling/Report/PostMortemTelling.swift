import Dialects
package import Facts
import Timelines

/// The words of a post-mortem, in a picture or on a page: cause and cost as the headline, where the time went, and the steps.
package struct PostMortemTelling: Sendable {
  /// Where the time of the longest interruption went.
  package struct Finding: Sendable {
    package let question: String
    /// Lengths that add up to it, each with what it was spent on; or else one general answer.
    package let parts: [Prose]
    package var times: [SpentTime] = []

    var answer: Prose { parts.dropFirst().reduce(parts[0]) { $0 + ", and " + $1 } + "." }
  }

  /// Its remarks are the steps.
  package private(set) var caption: Caption
  /// None where the run is told as any other.
  package private(set) var interruptions: [Interruption] = []
  /// The longest interruption; nil without any, and where the run is told as any other.
  package private(set) var subject: Stretch?
  /// Nil where the run has no answer.
  package private(set) var finding: Finding?
  /// Nil where all interruptions are among the steps.
  package private(set) var survey: Survey?
  /// How many lesser steps have found no room.
  package private(set) var stepsLeftOut = 0
  /// Those that stand in place of the usual ones, each with its words and its place.
  private var said: [(sentence: any Sentence, saying: Saying)] = []

  /// "3 lesser steps"; nil where all have found room. Of very many, not all are looked at.
  package var leftOut: String? {
    let bound = stepsLeftOut + caption.callouts.count >= Episodes.detailed ? "at least " : ""
    return stepsLeftOut == 0 ? nil : bound + Wording.count(stepsLeftOut, "lesser step", digits: true)
  }

  /// What they claim can be held against the run.
  package var sentences: [any Sentence] { said.map(\.sentence) }
  /// Empty where the run is told as any other.
  package var sayings: [Saying] { said.map(\.saying) }

  /// - Parameter maySurvey: whether the steps may leave all but the longest of many interruptions to a ``survey``.
  package init(of facts: RunFacts, maySurvey: Bool = false) {
    self = facts.header.measured { Self(Story(facts), maySurvey: maySurvey) }
  }

  private init(_ story: Story, maySurvey: Bool) {
    caption = Caption(story)
    // How a protocol works is not what is asked here.
    for index in caption.callouts.indices { caption.callouts[index].principle = nil }
    guard let inquiry = Inquiry(story) else {
      addDiscards(of: story)
      return
    }
    if maySurvey, let enlarged = inquiry.timeToEnlarge { survey = Survey(lines: [], enlarged: enlarged) }
    tell(inquiry, in: story.words)
  }

  private mutating func tell(_ inquiry: Inquiry, in words: Wording) {
    let usual = inquiry.story.headline()
    var headline = usual.sentence
    if let own = inquiry.headline(inPlaceOf: usual.lesson), let title = own.title(in: words) {
      (headline, caption.headline) = (own, words.opened(title))
    }
    add(headline, as: caption.headline, in: words)
    add(inquiry.story.summary(), as: caption.subtitle, in: words)
    (subject, caption.focus, caption.callouts) = (inquiry.longest?.stretch, nil, [])
    let steps = survey == nil ? inquiry.steps : inquiry.stepsOfLongest
    (interruptions, stepsLeftOut) = (inquiry.interruptions, steps.leftOut)
    for step in steps.told { add(step, of: inquiry.facts, in: words) }
    if survey != nil { addLines(of: inquiry, in: words) }
    guard let subject else { return }
    guard let answer = inquiry.answer else { return explainFailover(in: inquiry.facts.dialect) }
    let isOnly = inquiry.interruptions.count { !inquiry.isNegligible($0) } == 1
    let which = isOnly ? "" : " in the longest gap (\(Wording.length(of: subject)))"
    let found = Finding(
      question: "Where did the time go\(which)?", parts: answer.parts(in: words), times: answer.times(in: words))
    finding = found
    add(answer, as: found.answer.plain, in: words)
  }

  private mutating func add(_ step: Draft, of facts: RunFacts, in words: Wording) {
    var callout = Callout(step, in: words, limit: 2 * Callout.limit)
    let principle = Self.principle(of: step.sentence, facts)
    if !caption.callouts.contains(where: { $0.principle == principle }) { callout.principle = principle }
    callout.refused = Self.refused(in: step.sentence)
    callout.explanation = Self.rebuff(in: step.sentence)?.receipt
    add(step.sentence, as: callout.text.plain, at: step.at, in: words)
    // An earlier fault that is still in force is one of the causes.
    if survey?.enlarged.contains(step.at) == false, !step.isOfFault {
      survey?.lines.append(Survey.Line(callout: callout, spans: []))
    } else {
      caption.callouts.append(callout)
    }
  }

  private mutating func addLines(of inquiry: Inquiry, in words: Wording) {
    for (draft, gaps) in inquiry.linesOfInterruptions {
      let callout = Callout(draft, in: words, limit: 2 * Callout.limit)
      survey?.lines.append(Survey.Line(callout: callout, spans: gaps.map { $0.stretch.from...$0.stretch.to }))
      add(draft.sentence, as: callout.text.plain, at: draft.at, in: words)
    }
    survey?.lines.sort { $0.callout.at < $1.callout.at }
  }

  /// Where logs do not tell what the time was spent on, what the system is known to wait for takes the place of that.
  private mutating func explainFailover(in dialect: Dialect) {
    let known = [Occasion.Moment.fall, .succession].compactMap { dialect.principles[.moment($0)] }
    let places = caption.callouts.indices.filter { caption.callouts[$0].principle.map(known.contains) ?? false }
    guard !places.isEmpty else { return }
    let answer = places.compactMap { caption.callouts[$0].principle }.joined(separator: " ")
    finding = Finding(question: "How does this system fail over?", parts: [Prose(answer)])
    for place in places { caption.callouts[place].principle = nil }
  }

  private mutating func add(_ sentence: any Sentence, as text: String, at: Instant? = nil, in words: Wording) {
    said.append((sentence, Saying(text, sentence, at: at, in: words)))
  }

  /// What is known to help, and what a system is known to wait for.
  private static func principle(of step: any Remark, _ facts: RunFacts) -> String? {
    // Where logs tell of elections, the steps say enough.
    if facts.isImported, facts.dialect.strip?.asks == .leader, let moment = moment(of: step) {
      return facts.dialect.principles[.moment(moment)]
    }
    guard step is DeposesOnReturn, facts.dialect.capabilities.votesOnce, facts.preCandidacies.isEmpty else {
      return nil
    }
    let words = facts.dialect.words
    return
      "No \(words[.preVote].one) is seen. With it, a node that is cut off keeps its \(words[.era].one)."
  }

  private static func moment(of step: any Remark) -> Occasion.Moment? {
    switch step {
    case let office as TakesOffice: office.overlap == nil ? .succession : .overlap
    case let down as GoesDown where down.outage.ledTerm != nil: .fall
    case is GivesUp: .resignation
    default: nil
    }
  }

  private static func rebuff(in step: any Remark) -> Rebuff? {
    (step as? RivalsFail)?.rebuff ?? (step as? IsSetBack)?.setback.ignored.first
  }

  private static func refused(in step: any Remark) -> NodeID? {
    if let setback = (step as? IsSetBack)?.setback, !setback.refusers.isEmpty {
      return setback.node
    }
    return (step as? PreVotesFail)?.failed.refusals.first?.target
  }

  /// A post-mortem is asked for the first entries that were discarded, even where other remarks have left no room.
  private mutating func addDiscards(of story: Story) {
    for discard in story.facts.discards.prefix(3) {
      let callout = Callout(
        Draft(Discards(discard: discard), at: discard.at, node: discard.node, Weight.discard), in: story.words)
      if caption.callouts.contains(where: { $0.at == callout.at && $0.text == callout.text }) { continue }
      caption.callouts.insert(callout, at: caption.callouts.partitioningIndex { $0.at > callout.at })
    }
  }
}
