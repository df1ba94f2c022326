/// What a remark on a run can be an instance of. For each a dialect may state a *principle*: the rule of its protocol that is at work there.
public enum Occasion: Hashable, Sendable {
  /// What happens in the runs of many protocols. Raw values are keys of the table `principles`.
  public enum Moment: String, CaseIterable, Sendable {
    /// A node goes down that does not lead.
    case crash
    /// A leader goes down.
    case fall
    /// A node is back after a crash.
    case restart
    /// A leader is cut off from a majority.
    case isolation
    /// A node asks whether it could win.
    case preVote = "pre-vote"
    /// Nodes stand for election, or begin a ballot.
    case candidacy
    /// A proposer begins a ballot that nobody has just asked it for.
    case retry
    /// Candidates share the votes.
    case tie
    /// A ballot is begun above that of a rival.
    case duel
    /// A node begins to lead.
    case victory
    /// Several nodes lead at once.
    case overlap
    /// A message ends a lead.
    case deposition
    /// A leader behind a cut gives up by itself.
    case resignation
    /// In a long run, another node takes over from a leader that has fallen.
    case succession
    /// In a long run, a fault does not stop writes.
    case tolerance
    /// In a long run, a fault stops writes.
    case standstill
    /// Nodes that are cut off stand in vain.
    case futility
    /// A node that hears nobody deposes leaders.
    case disruption
    /// A leader names its successor.
    case handover
    /// The voters change.
    case members
    /// A majority holds a command that its leader will not live to commit.
    case storage
    /// A promise reports a command.
    case report
    /// A value is proposed in a ballot.
    case proposal
    /// A command is committed.
    case commit
    /// An entry gives way to another.
    case overwrite
    /// The first node of a transaction is prepared.
    case preparation
    /// Prepared nodes wait for a manager that is down.
    case blocking
    /// A node is the first to decide.
    case decision
    /// All have decided.
    case agreement
    /// A node tosses a coin.
    case toss
    /// A client's write is acknowledged.
    case write
    /// A client's write is refused after a wait, at the first node that was asked.
    case refusal
    /// A client's read is answered.
    case read
    /// A client's read finds the values of two writes.
    case siblings
    /// A node tells others different things.
    case equivocation
    /// A node suspects or convicts another.
    case accusation
    /// A node cannot tell who lies.
    case doubt
    /// What the protocol promises is broken.
    case breach
  }

  /// What does not take the name of a step or a message.
  case moment(Moment)
  /// A milestone, by its code.
  case step(String)
  /// A node sends messages of this type.
  case sending(String)
  /// A message of this type is lost.
  case loss(String)
  /// A node has counted enough messages of this type.
  case count(String)
  /// A mistake that is built into the program, by its word in the setting `flaws`.
  case flaw(String)
}
