public import Dialects
public import Timelines

/// What a timeline shows, derived from its events alone, so that simulated and imported runs get the same sentences.
public struct RunFacts: Hashable, Sendable {
  /// What the run's protocol calls things; sentences and figures take their words from it.
  @Boxed public var dialect = Dialect.plain
  @Boxed var source = FactSource()
  /// What instants are counted from, on the clock of the timeline; see ``since(_:)``.
  public internal(set) var zero = Instant.zero
  /// The clock on which instants are told; nil where they are told as distances from the start of the run. See ``told(on:)``.
  public internal(set) var clock: WallClock?
  /// What is seen of the run; nil when that is all of it. See ``seen(from:to:)``.
  public internal(set) var window: Stretch?
  /// The nodes that are told of; nil when those are all. See ``told(of:)``.
  public internal(set) var shown: Set<NodeID>?
  /// How many crashes, stops and pauses are of nodes that are not told of.
  public var outagesLeftOut: Int { untoldOutages.count }
  /// These themselves: whom a node reaches depends on them all the same.
  var untoldOutages: [Outage] = []
  /// What began before a window, whole: an election that reaches into it may have begun under them.
  package internal(set) var earlierOutages: [Outage] = []
  var earlierCuts: [Cut] = []
  /// What was taken off the names of all nodes; nil when they are whole. See ``withShortNames()``.
  public internal(set) var sharedName: SharedName?
  /// What the lanes of a picture are called where names have no room; sentences that cannot give a name whole use the same.
  package var laneNames: [NodeID: String] = [:]
  /// Of a window: whether the whole run has steady clients.
  var isOfSteadyRun = false
  /// In the order of their beginnings.
  package internal(set) var leaderStalls: [LeaderStall] = []
  /// For where a command, a key or a value has no room.
  package internal(set) var longValues = LongValues.empty
  /// Every time a node led, in the order in which they began.
  public var leaderships: [Leadership] = []
  /// Every election, by start.
  public var elections: [Election] = []
  /// Every time a node asked whether it could win before raising its term (Raft thesis §9.6); not elections.
  public var preCandidacies: [PreCandidacy] = []
  /// Whether any node was ever follower, candidate or leader; false for gossip and for systems without roles.
  public var hasRoles = false
  /// Stretches in which no running node led, from the start of the observation to its end; empty without roles. Who is
  /// paused leads nobody; a leader that is cut off counts as one: see ``Leadership/staleFrom``.
  public var leaderless: [Stretch] = []
  /// Stretches in which nothing tells what one node or several were, so that one of them could have led.
  public var untold: [Stretch] = []
  /// Stretches in which a write could commit, and at which leader.
  public var writable: [Writable] = []
  /// Followers for whose lost entries no write could commit, in order of time.
  package var lostFollowers: [LostFollower] = []
  /// Whether a write could commit before what is seen of the run.
  var wasWritable = false
  /// The longest time in which a follower heard nothing; nil without followers.
  public var longestSilence: Silence?
  /// Stretches in which two or more nodes led at once.
  public var overlaps: [Overlap] = []
  /// Every crash, stop and pause, in the order in which they began.
  public var outages: [Outage] = []
  /// Every cut of the network, in the order in which they began.
  public var cuts: [Cut] = []
  /// Every time a node's clock went wrong, in the order in which they began.
  public var clocks: [ClockFault] = []
  /// What nodes complained of while they ran, in the order in which they began to.
  public var hindrances: [Hindrance] = []
  /// What became of disks, in order of time.
  public var diskFaults: [DiskFault] = []
  /// The steps that the dialect names, in order of time.
  public var milestones: [Milestone] = []
  /// What the author has written into the run, in order of time.
  public var notes: [AuthorsNote] = []
  /// Leaders that made way for another node by themselves, in order.
  public var handovers: [Handover] = []
  /// Who took part: from the beginning, then every change, in order; empty where the run does not say.
  public var memberships: [MembershipChange] = []
  /// By node, who takes part as that node has it; empty where no node says so, and for runs that are not simulated: logs tell it too seldom.
  var ownMemberships: [[OwnMembership]] = []
  /// How many messages were sent, and what became of them.
  public var messages = MessageCounts()
  /// The highest term that any node entered; unknown when no node has one.
  public var highestTerm = Term.unknown
  /// The highest index that any node took for committed; 0 without any.
  public var highestCommit = 0
  /// Every rule that the run itself says was broken, in order of time; what a check finds is a ``Verdict``.
  public var violations: [Violation] = []
  /// How far each gossip item got, in the order in which they were first heard of.
  public var spreads: [Spread] = []
  /// What was decided, in the order of the first decisions.
  public var decisions: [Spread] = []
  /// Every time a node took a value for decided, in order.
  public var decided: [Decision] = []
  /// The transaction of the run; nil where the dialect has none, and when nobody was prepared.
  public var transaction: Transaction?
  /// The same where a node has refused it by itself, also when nobody was prepared.
  package var veto: Transaction?
  /// The first commit of every entry of the replicated log, in the order of those commits.
  public var commitments: [Commitment] = []
  /// What clients wanted and no node was ever asked for, where the run tells both sides.
  public internal(set) var unheardRequests: [ClientRequest] = []
  /// What clients asked for, by first request.
  public var requests: [ClientRequest] = []
  /// Entries given up before anybody committed them.
  public var overwritings: [Overwriting] = []
  /// Entries whose value was never committed in a run that commits others.
  public var uncommitted: [UncommittedEntry] = []
  /// Who falsified messages, by first lie; only a simulated run knows.
  public var liars: [LiarCount] = []
  /// Who has done so before a window: it is no honest node for that.
  package var untoldLiars: Set<NodeID> = []
  var deadLinks = DeadLinks()
  /// Where a liar told different nodes different things, in order of time; only a simulated run knows.
  public var equivocations: [Equivocation] = []
  /// Every accusation, true or not, in order of time.
  public var detections: [Detection] = []
  /// What nodes found wrong with messages without accusing anybody, in order of time.
  public var notices: [Notice] = []
  /// Whose messages nodes refused after they had detected them, by the first refusal.
  public var quarantines: [Quarantine] = []
  /// The first three messages that did not arrive.
  public var firstLosses: [Loss] = []
  /// What the replicas of a store held and told each other; nil when the run is not of one.
  public var replication: Replication?

  /// The same facts, with instants told as the time of day on `clock`.
  public func told(on clock: WallClock?) -> RunFacts {
    var facts = self
    facts.clock = clock
    return facts
  }

  /// The facts of an empty timeline without nodes: every column is empty and can be filled by hand.
  public init() {}
}

/// A stretch of time; `to` is the end of the observation when `isOpen`.
public struct Stretch: Hashable, Sendable {
  /// When it began; the first instant that is seen when ``isEarlier``.
  public var from: Instant
  /// When it was over: what lasts until an instant no longer holds at it.
  public var to: Instant
  /// Still going on when the observation ended.
  public var isOpen: Bool
  /// Began before what is seen of the run.
  public var isEarlier = false
  /// Began with the run, seen or not.
  public var isStartUp: Bool { from == .zero && !isEarlier || hasBegunWithRun }
  var hasBegunWithRun = false
  /// Went on when what is seen of the run ended, and the run did not: how it ended is not told.
  public var isLater = false
  /// Whether nothing is known from its end to that of what is seen: then ``ends`` is no upper bound.
  package var mayGoOn = false
  /// Whether nothing but the first line of the logs bounds its beginning: then ``begins`` is no lower bound.
  package var mayBeginBeforeLogs = false
  /// Between which instants it began; nil when ``from`` is exact.
  public var begins: ClosedRange<Instant>?
  /// Between which instants it was over; nil when ``to`` is exact. Of an open one: in which it may have been, unnoticed.
  public var ends: ClosedRange<Instant>?

  /// A stretch of which all is seen; `to` is the end of the observation when `isOpen`.
  public init(from: Instant, to: Instant, isOpen: Bool = false) {
    self.from = from
    self.to = to
    self.isOpen = isOpen
  }

  /// Zero for what was over in the instant in which it began.
  public var length: Elapsed { to - from }
}

/// A stretch in which a write could commit at a leader: it ran and exchanged messages in both directions with enough running
/// nodes, none of them in a newer term, and none that has lost entries under it and acknowledged nothing since.
public struct Writable: Hashable, Sendable {
  /// The leader at which the write could commit.
  public var node: NodeID
  /// The term that it led; a leader elected anew begins another stretch.
  public var term: Term
  /// Until it lost the nodes that it needs, or one of a newer term could commit.
  public var stretch: Stretch

  /// A stretch for one leader in one term.
  public init(node: NodeID, term: Term, stretch: Stretch) {
    self.node = node
    self.term = term
    self.stretch = stretch
  }
}

/// One node's lead in one term.
public struct Leadership: Hashable, Sendable {
  /// The term that it led; unknown where neither protocol nor log has one.
  public var term: Term
  /// The node that held itself to be the leader, whether or not anybody followed it.
  public var node: NodeID
  /// Until it took another role or term, crashed, stopped or started anew; a pause does not end it.
  public var stretch: Stretch
  /// Without a majority that it reaches, paused, or outlived by a newer leader, from here to its end; nil when it never was
  /// or recovered.
  public var staleFrom: Instant?
  /// Why the stretch is over; `open` while it is not.
  public var ending: Ending = .open

  /// What ended a lead. A pause or a cut alone does not: it makes the leader stale.
  public enum Ending: Hashable, Sendable {
    /// Still leading when the observation ended.
    case open
    /// Crashed, or started anew without a word of its end.
    case crashed
    /// Ended cleanly, by a `stop` event.
    case stopped
    /// Took another role, in this term; `on` is the message, received at that instant, that carried a newer term or was a refusal
    /// that named one.
    case steppedDown(to: Term, on: MessageID?)
    /// Others followed it no longer, and it does not say itself what became of it.
    case unseen
  }

  /// A lead whose ``ending`` is still open.
  public init(term: Term, node: NodeID, stretch: Stretch, staleFrom: Instant? = nil) {
    self.term = term
    self.node = node
    self.stretch = stretch
    self.staleFrom = staleFrom
  }
}

/// A node that asked whether it could win, without raising its term.
public struct PreCandidacy: Hashable, Sendable {
  /// Who asked. If it went on to stand, it is a candidate in ``RunFacts/elections`` too.
  public var node: NodeID
  /// The node's own term, as its log prints it.
  public var term: Term
  /// When it began to ask; going on asking is not counted again.
  public var start: Instant

  /// One stretch of asking, from its `start`.
  public init(node: NodeID, term: Term, start: Instant) {
    self.node = node
    self.term = term
    self.start = start
  }
}

/// Two or more leaders at once.
public struct Overlap: Hashable, Sendable {
  /// In the order in which they began to lead; terms differ unless a rule was broken.
  public var leaders: [NodeID]
  /// The term of each of ``leaders``, in the same order.
  public var terms: [Term]
  /// As long as these very nodes led; when one joins or leaves, the next overlap begins.
  public var stretch: Stretch

  /// An overlap of two leaders or more, with a term for each.
  public init(leaders: [NodeID], terms: [Term], stretch: Stretch) {
    self.leaders = leaders
    self.terms = terms
    self.stretch = stretch
  }
}

/// A node that was crashed, stopped or paused.
public struct Outage: Hashable, Sendable {
  /// How it began: by a crash, by a clean stop, which a restart ends too, or by a pause, in which the node keeps its
  /// memory.
  public enum Kind: String, Sendable {
    /// It lost what was not on stable storage.
    case crash
    /// It ended as it was meant to.
    case stop
    /// It stood still and kept its memory.
    case pause
  }

  /// Whether the node fell, ended cleanly or stood still.
  public var kind: Kind
  /// Who was out.
  public var node: NodeID
  /// Until the restart or resume; a pause is over as well when the node crashes or stops.
  public var stretch: Stretch
  /// How its beginning is known: inferred where a log only falls silent.
  public var provenance: Provenance
  /// Whether it led at that moment, and in which term.
  public var ledTerm: Term?
  /// Why, as a log or the author of the timeline says it; empty in a simulation, and where the outage is inferred.
  package var reason = LabelID.empty

  /// An outage; `ledTerm` is nil for a node that did not lead.
  public init(kind: Kind, node: NodeID, stretch: Stretch, provenance: Provenance, ledTerm: Term? = nil) {
    self.kind = kind
    self.node = node
    self.stretch = stretch
    self.provenance = provenance
    self.ledTerm = ledTerm
  }
}

/// A cut of the network.
public struct Cut: Hashable, Sendable {
  /// Index in `Timeline.partitions`.
  public var partition: Int
  /// The nodes on each side. Those on no side reach everyone.
  public var sides: [[NodeID]]
  /// Whether only messages from the first side to the others are stopped.
  public var oneWay: Bool
  /// From the cut to its heal; open when it was never healed.
  public var stretch: Stretch
  /// How its beginning is known: in the logs of a real system it is seldom printed.
  public var provenance: Provenance
  /// Messages that died at it.
  public var lost: Int

  /// A cut at which `lost` messages died.
  public init(
    partition: Int, sides: [[NodeID]], oneWay: Bool, stretch: Stretch, provenance: Provenance, lost: Int = 0
  ) {
    self.partition = partition
    self.sides = sides
    self.oneWay = oneWay
    self.stretch = stretch
    self.provenance = provenance
    self.lost = lost
  }
}

/// How many messages a run had, and what became of them: each arrived, was lost, or was never heard of again.
public struct MessageCounts: Hashable, Sendable {
  /// Messages whose send is in the timeline.
  public var sent = 0
  /// Messages that arrived at least once.
  public var received = 0
  /// Arrivals beyond the first of one message.
  public var duplicated = 0
  /// Dropped messages by cause, indexed by `DropCause.rawValue`.
  public var lost = [Int](repeating: 0, count: DropCause.allCases.count)
  /// Sent, and neither arrived nor known to be lost.
  public var unreceived = 0
  /// Arrived, and their send is not in the timeline.
  public var unsent = 0

  /// Zero of everything.
  public init() {}

  /// Messages that never arrived for this `cause`.
  public func lost(to cause: DropCause) -> Int { lost[Int(cause.rawValue)] }
  /// Over all causes. Messages of which nothing more is heard are not in it: see ``unreceived``.
  public var lostInAll: Int { lost.reduce(0, +) }
}

/// A rule of the protocol that was broken, as a `violation` event of the timeline says.
public struct Violation: Hashable, Sendable {
  /// When it was noticed: simulated runs look after every step.
  public var at: Instant
  /// Where it was found; `NodeID.network` when it belongs to no single node.
  public var node: NodeID
  /// What was found, after the name of the rule and a colon in simulated runs.
  public var text: String
  /// The name of the rule; empty when the event does not say it.
  public var rule: String

  /// A violation in the words of the run.
  public init(at: Instant, node: NodeID, text: String, rule: String = "") {
    self.at = at
    self.node = node
    self.text = text
    self.rule = rule
  }
}
