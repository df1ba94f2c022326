// What mattered most: the one place in which it is decided what is told first, and what is left out where room is short.

/// What the headline of a run can be about, from the gravest to the plainest: the first that applies is told. Raw values are
/// the names by which a dialect chooses.
public enum Lesson: String, CaseIterable, Sendable {
  /// Two nodes led one term, or the run recorded that a rule was broken.
  case brokenRule = "broken rule"
  /// Somebody falsified messages, or is accused of it by evidence.
  case lies
  /// A long run has a few faults and is routine between them: for how long they stop writes.
  case costOfFaults = "cost of faults"
  /// Who led where nobody votes, and when nobody did.
  case office
  /// How the replicas of a store came to hold the same, what was lost on the way, or that they never did.
  case reconciliation
  /// Where nodes take part in several groups: which of them could not commit, and for how long.
  case groups
  /// What clients read and wrote, and whether some order explains it.
  case history
  /// How many blocks were lost to forks.
  case forks
  /// Which ballots it took to decide one value, or that several values were decided.
  case decidingBallot = "deciding ballot"
  /// How a transaction ended for all its nodes, or who waits for the transaction manager.
  case endOfTransaction = "end of transaction"
  /// For a while no node reached a majority, whoever held itself to be the leader.
  case lostMajority = "lost majority"
  /// An entry was overwritten that a majority had held (Raft §5.4.2, figure 8).
  case unsafeMajority = "unsafe majority"
  /// A node leads to the end, and for a good part of the run no write can commit.
  case standstill
  /// Heartbeats or messages are too slow for the time after which nodes stand for election.
  case pace
  /// Of many elections nearly all were in vain.
  case failedElections = "failed elections"
  /// Leaders fell and the network was cut so often that no single episode is the lesson.
  case severalLessons = "several lessons"
  /// Where nobody keeps a log, faults leave a request without any answer.
  case leftWaiting = "left waiting"
  /// A step that the dialect holds to be what its protocol is for.
  case milestone
  /// A command that a client had asked for was overwritten.
  case overwrittenEntry = "overwritten entry"
  /// A new leader brought logs that differed to agree with its own (Raft §5.3, figure 7).
  case repairedLogs = "repaired logs"
  /// A client had to ask for a command again.
  case repeatedRequest = "repeated request"
  /// The node that was asked fell, and another one committed the command.
  case finishedCommand = "finished command"
  /// A leader crashed, stopped or paused, and how long it took until another one led.
  case fallOfLeader = "fall of leader"
  /// A node came back from behind a cut and deposed the leader by its higher term.
  case returningNode = "returning node"
  /// An old leader still led when another one was elected.
  case rivalLeaders = "rival leaders"
  /// For a good part of the run no write could commit, and faults are why.
  case interruption
  /// Votes were lost on which a majority hung, so that another election was needed.
  case lostVotes = "lost votes"
  /// Candidates shared the votes, and none had a majority.
  case splitVotes = "split votes"
  /// Three or more leaderships, and no fall or cut that would be told first.
  case manyLeaders = "many leaders"
  /// A leader stepped down before the higher term of another node.
  case deposedLeader = "deposed leader"
  /// A node came back from behind a cut, asked first whether it could win, and deposed nobody (Raft thesis §9.6).
  case preVote = "pre-vote"
  /// Members joined or left, and nobody who takes part fell.
  case members
  /// The only leader of the run led on through its cuts.
  case keptLeading = "kept leading"
  /// Other nodes went down or paused while the leader led on.
  case otherFaults = "other faults"
  /// Commands were committed, and nothing went wrong.
  case replication
  /// Who was elected, or how many elections there were.
  case plainElection = "plain election"
  /// Nodes stood for election, and none ever won.
  case noLeader = "no leader"
  /// Where nobody leads, how soon a node that went down was suspected.
  case suspicion
  /// How far a decision got or, where nobody leads, an item of news.
  case spread
  /// One node led from the start of the run to its end.
  case steadyLeader = "steady leader"
}

extension Lesson {
  /// Whether it can be that of a run in which any node may propose, so that nobody leads.
  var isOfDecrees: Bool { [.brokenRule, .lies, .decidingBallot, .milestone, .members, .spread].contains(self) }
}

/// How much a remark matters; of equals the one that is told first stays. Later ones of a kind matter less.
enum Weight {
  /// What the author wrote.
  static let note = 101

  // Rules that were broken.
  static let brokenRule = 100
  static let secondLeader = 99
  static let doubleVote = 98
  static let moreBrokenRules = 95

  // Liars.
  static func detection(_ index: Int) -> Int { 86 - index }
  static func doubt(_ index: Int) -> Int { 84 - index }
  static func equivocation(_ index: Int) -> Int { 82 - 20 * index }
  static let quarantine = 75
  static func refusal(_ index: Int) -> Int { 70 - index }
  static let lie = 52

  // Commands of clients.
  static let overwritten = 84
  static let discard = 57
  static let unsafeMajority = 85
  static let repairedLogs = 77
  static let takesEffectOnce = 83
  static let finishedCommand = 81
  static let reportsCommand = 75
  static let storedByMajority = 74
  static let arrival = 45
  static let servesAgain = 67
  static let askedAgain = 75
  static let stranded = 75
  static let repeatedCommitment = 72
  /// Where many clients have to ask again, why they have to is the story.
  static let lessForCommonRetry = 30
  /// Where no leader fell and nothing was cut, commitments are the story.
  static func commitment(isNews: Bool, isLast: Bool) -> Int { isNews ? 72 : isLast ? 64 : 41 }
  /// Less than any fault and its end.
  static let routineCommand = 21
  static func moreCommitments(isNews: Bool) -> Int { isNews ? 70 : 40 }

  // Faults.
  static func outage(_ index: Int, ofLeader: Bool) -> Int { (ofLeader ? 82 : 60) - 5 * index }
  /// Of a long run every fault is told.
  static let chronicled = 82
  static let lessForReturn = 34
  static func cut(_ index: Int) -> Int { 76 - 6 * index }
  static func heal(_ index: Int) -> Int { cut(index) - 4 }
  static let lessForPlainHeal = 30
  static let moreFaults = 50
  static let cutRecurs = 57
  /// The first one that jumps or goes far wrong during the run may be why all else happens.
  static func clock(isFirstGrave: Bool) -> Int { isFirstGrave ? 85 : 51 }
  static func disk(losesPromises: Bool) -> Int { losesPromises ? 87 : 61 }
  static func hindrance(_ index: Int, stopsWrites: Bool) -> Int { (stopsWrites ? 84 : 58) - index }
  static func members(_ index: Int) -> Int { 78 - index }
  static func handover(_ index: Int) -> Int { 79 - index }
  static func loss(_ index: Int) -> Int { 30 - index }
  static let answeredLoss = 56

  // Steps that a dialect names: `index` counts those of one kind.
  static func milestone(rank: Int, index: Int, canHead: Bool) -> Int { (canHead ? 80 : 66) - rank - 14 * index }
  static let lessForRoutineStep = 30

  // Elections.
  static func lostVotes(haveDecided: Bool) -> Int { haveDecided ? 80 : 44 }
  static func moreElections(_ count: Int) -> Int { count > 6 ? 79 : 52 }
  /// How it all began matters less where more happened later.
  static func victory(endsGap: Bool, isPrelude: Bool) -> Int { endsGap ? 78 : isPrelude ? 54 : 74 }
  static let takeover = 77
  /// Of a few takeovers each is told, with what has ended the lead before it.
  static let succession = 73
  static let deposition = 71
  static let standsCutOff = 68
  static let splitVote = 66
  static let moreAttempts = 58
  static let noMajority = 55
  static func start(isContest: Bool) -> Int { isContest ? 56 : 42 }
  static let rivalsYield = 36
  static let voteAfterWrite = 57
  static let asksFirst = 65
  static let start = 20

  // Leaders.
  static func longestVacancy(isMany: Bool) -> Int { isMany ? 81 : 71 }
  static func severalLead(_ index: Int, isLasting: Bool) -> Int { isLasting ? 72 - 8 * index : 40 }
  static func givesUp(isCutOff: Bool) -> Int { isCutOff ? 67 : 47 }
  static func stepsDown(_ index: Int) -> Int { 54 - 4 * index }

  // Groups.
  static func stall(_ index: Int) -> Int { 75 - 8 * index }

  // Ballots.
  static let decidesFirst = 90
  static let chosenUnawares = 80
  static let duel = 78
  static let allDecided = 72
  static let proposes = 70
  static let outbids = 66
  static let preparesBallot = 60
  static let moreBallots = 58
  static let promised = 56
  static let refusesBallot = 55
  static let standsInVain = 50

  // Transactions.
  static let waits = 85
  /// Without votes there is no election that tells it.
  static func takesOffice(_ index: Int, isShared: Bool) -> Int { (isShared ? 84 : 72) - min(index, 9) }
  static let preparedFirst = 52

  // News and replicas.
  static let hearsLast = 60
  static let decides = 60
  static let allDecide = 55
  static let gathers = 54
  static let sends = 30
  static let tosses = 52
  static let staleRead = 85
  static let operation = 57
  static let hasNews = 50
  static let halfHaveHeard = 45
  static let lostWrite = 80
  static func fork(_ index: Int) -> Int { 78 - 8 * index }
  static let reunion = 72
  static let merges = 62
  static func contest(_ index: Int) -> Int { 66 - 8 * index }
  static func conflict(_ index: Int, isOpen: Bool) -> Int { isOpen ? 64 : 48 - index }
  static let agreeAgain = 58
  static let compareTrees = 56
  static let conflictDecided = 54
}

extension Weight {
  /// Of the steps of a post-mortem.
  enum Step {
    static let damage = 85
    static let fault = 80
    static let leader = 78
    static let otherInterruption = 70
    static let endOfFault = 68
    static let setback = 66
    static let failedPreVote = 58
    static let circumstance = 55
    static let sideFault = 40
    static let moreInLongest = 20
  }
}
