import Facts
public import Timelines

/// A remark that belongs to an instant, and perhaps to a node.
public struct Callout: Hashable, Sendable {
  /// Where on the time axis it belongs.
  public var at: Instant
  /// At whose lane it belongs; nil for what concerns all, such as a cut.
  public var node: NodeID?
  /// The words that lead, set strong, then the rest.
  public var text: Prose
  /// The same without the message by which it came about, for a picture that does not draw that; nil where it names none.
  package var brief: Prose?
  /// The rule of the protocol of which it is an instance, in a sentence; a picture with room prints it below the remark.
  public var principle: String?
  /// Larger matters more; a picture with little room keeps the largest.
  public var weight: Int
  /// In a run of which more could be told than is: whether it tells what the headline says.
  package var backsHeadline = false
  /// Whether it tells of commands that are routine in a run about incidents: a picture does not go out of its way for it.
  package var isRoutine = false
  /// Whether it tells how a run began whose story is what a later fault did: a picture with little room can do without it.
  public var setsScene = false
  /// Whether it tells what follows when all that the headline says has happened: a picture may end before it.
  public var isAftermath = false
  /// Whether it tells how long nobody led or could commit, which a picture may show by itself.
  public var tellsVacancy = false
  /// Whether it tells of a lost message. Its instant is that at which the message would have arrived; a picture has the cross earlier.
  public var tellsLoss = false
  /// Whether it only says what the messages are for that leave its node at its instant: without any of them it would point at nothing.
  package var tellsSending = false
  /// Whether it tells that a proposer takes up another value than its own.
  package private(set) var tellsAdoption = false
  /// Whether it counts the votes of an election that nobody wins. Its instant is that of the last answer, and it holds without that being drawn.
  package var tellsTally: Bool { tallied != nil }
  /// The term of that election.
  package private(set) var tallied: Term?
  /// The kind of the event of which it tells, where that is the first of its kind at its instant, and not what comes of it.
  var cause: EventKind?
  /// Whose attempt it says to be refused: the next refusal to that node tells why, and the line of its own instant does not.
  package var refused: NodeID?
  /// The index of an event that tells why it is so.
  var explanation: Int?
  /// The kinds of event of which one is that which it tells of, where logs may leave its instant open.
  var roughKinds: [EventKind] = []
  /// Whether it tells that a leader becomes a follower.
  var tellsStepDown = false
  /// Whether it tells that a leader makes way.
  package var tellsHandover: Bool { cause == .transfer }
  /// Whether it tells that its node falls or comes back.
  package var tellsFallOrReturn = false
  /// Whether it says no more than for how long a node is down or paused, and that this does no harm.
  package var tellsOnlyOutage = false
  /// Whether it is a note that the author has written into the run, or counts such notes: it stays where remarks are switched off.
  public var isAuthors = false
  /// Whether other nodes do the same, which its strong words do not say.
  package private(set) var standsForOthers = false

  /// `text` stands beside a picture: more than about 120 letters are a paragraph there.
  public init(at: Instant, node: NodeID? = nil, text: Prose, weight: Int) {
    self.at = at
    self.node = node
    self.text = text
    self.weight = weight
  }

  /// A remark longer than this is a paragraph.
  static let limit = 120

  init(_ draft: Draft, in words: Wording, limit: Int = Self.limit) {
    let whole = words.opened(draft.sentence.told(in: words))
    // No sentence of an author is left out: a note that is too long ends in an ellipsis.
    let text = draft.sentence is AuthorNotes ? whole : whole.clipped(to: limit)
    self.init(at: draft.at, node: draft.node, text: text, weight: draft.weight)
    (backsHeadline, tellsSending) = (draft.backsHeadline, draft.sentence is Sends)
    isRoutine = draft.isRoutine
    standsForOthers = (draft.sentence as? TakesStep)?.alike.isEmpty == false
    isAuthors = draft.sentence is AuthorNotes || draft.sentence is MoreNotes
    cause =
      switch draft.sentence {
      case is Stands, is StandsAgain, is IsSetBack, is RivalsFail: .state
      case is HandsOver, is PassesLead: .transfer
      case is Discards: .truncate
      default: nil
      }
    roughKinds =
      switch draft.sentence {
      case is GoesDown, is GoDownTogether, is GoesAndComesBack: [.crash, .stop, .pause]
      case is NetworkCut, is LeaderCut: [.partition]
      case is Healed, is HealTogether: [.heal]
      case is WakesOutlived, is ComesBack, is ComeBackTogether: [.resume, .restart]
      case is IsElected, is Stands: [.state]
      default: []
      }
    tellsStepDown = draft.sentence is GivesUp || draft.sentence is StepsDownOnMessage
    tellsAdoption = (draft.sentence as? Proposes).map { $0.proposal.isAdopted } ?? false
    tallied = (draft.sentence as? VotesSplit)?.election.term
    tellsFallOrReturn = draft.outage != nil || roughKinds.contains(.crash) || roughKinds.contains(.restart)
    tellsOnlyOutage = ((draft.sentence as? DoesNoHarm)?.fault ?? draft.sentence) is OutagePasses
    brief = (draft.sentence as? any RemarkOnMessage).map { words.opened($0.toldBriefly(in: words)) }
  }
}
