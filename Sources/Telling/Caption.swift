import Dialects
public import Facts
public import Timelines

/// What is said of a run: beside its picture, and in place of it.
public struct Caption: Hashable, Sendable {
  /// The lesson of the run in one line: "One lost vote, one extra election".
  public var headline = ""
  /// System, size, fault: "Raft, three nodes, cold start."
  public var subtitle = ""
  /// The subtitle for a picture that ends before the aftermath: it promises no restart.
  package var subtitleBeforeAftermath = ""
  /// The subtitle under a headline that counts the faults: without them. Nil under any other.
  package var subtitleWithoutFaults: String?
  /// The subtitle that leaves room on its line for how to read a picture; it promises no restart either.
  package var briefSubtitle = ""
  /// The story in numbered remarks, by instant.
  public var callouts: [Callout] = []
  /// Two to four true sentences for readers who cannot see a picture.
  public var alt = ""
  /// The instant of the remark that tells what the headline is about; nil where no single one does.
  public var focus: Instant?
  /// Whether the run is told fault by fault, and no message of it.
  package var isChronicle = false
  /// Whether it is of a simulated log, or a window on one, with a few faults and a few commands at most.
  package var isAboutIncidents = false
  /// The numbers of the requests of such a run on which no incident bears.
  package var routineRequests: Set<Int> = []
  /// Where members judge each other: the one whose case the remarks follow, if they do.
  package var suspect: NodeID?

  /// Says nothing.
  public init() {}

  /// Tells `facts`.
  public init(of facts: RunFacts) { self = facts.header.measured { Caption(Story(facts)) } }

  init(_ story: Story) {
    let words = story.words
    let heading = story.headline()
    let lesson = heading.lesson
    let remarks = story.remarks(under: lesson)
    headline = words.opened(heading.text)
    focus = Story.focus(of: lesson, among: remarks)
    (isChronicle, suspect) = (story.episodes.chronicle != nil, story.followedSuspect)
    (isAboutIncidents, routineRequests) = isChronicle ? (false, []) : (story.hasFewIncidents, story.routineRequests)
    let names = story.facts.sharedName.map(words.told)
    func told(_ summary: Summary) -> String {
      var text = words.opened(summary.told(in: words))
      if let names { text += (text.isEmpty ? "" : " ") + names }
      guard let shown = story.facts.shown else { return text }
      return text + " \(words.opening(story.facts.nodeIDs.filter { !shown.contains($0) })) left out."
    }
    var summary = story.summary()
    subtitle = told(summary)
    summary.troubles.tellsReturn = false
    subtitleBeforeAftermath = told(summary)
    var brief = summary
    brief.isBrief = true
    briefSubtitle = told(brief)
    if lesson is FaultsCost || lesson is FaultsCostNothing || lesson is FaultsWeakenLeaders
      || (lesson as? TimeWithoutWrites)?.countsFaults == true
    {
      (summary.troubles.outages, summary.troubles.cuts, summary.troubles.isColdStart) = ([], [], false)
      subtitleWithoutFaults = told(summary)
    }
    callouts = zip(remarks, story.principles(of: remarks, focus: focus)).map { remark, principle in
      var callout = Callout(remark, in: words)
      callout.principle = principle
      callout.setsScene = story.setsScene(remark, for: lesson)
      callout.isAftermath = story.isAftermath(remark, of: lesson)
      callout.tellsVacancy = remark.sentence is LongestVacancy
      callout.tellsLoss =
        remark.sentence is VotesLost || remark.sentence is RequestsLost || remark.sentence is MessageLost
      return callout
    }
    let account = story.account()
    alt = words.text(of: account)
    if let names { alt += " " + names }
  }

  /// Every sentence of the caption of `facts` with what it rests on.
  public static func sayings(of facts: RunFacts) -> [Saying] { facts.header.measured { sayings(of: Story(facts)) } }

  private static func sayings(of story: Story) -> [Saying] {
    let (words, caption) = (story.words, Caption(story))
    let heading = story.headline()
    return [
      Saying(caption.headline, heading.sentence, in: words),
      Saying(caption.subtitle, story.summary(), in: words),
    ]
      + zip(caption.callouts, story.remarks(under: heading.lesson)).map {
        Saying($0.text.plain, $1.sentence, at: $0.at, in: words)
      }
      + story.account().map { Saying($0.told(in: words), $0, in: words) }
  }
}
