import Simulator
import Timelines

// What a service needs beside the basic algorithm, after Ongaro's dissertation ("Consensus: Bridging Theory and Practice", 2014).
// Section numbers in this folder are the dissertation's.

extension Raft {
  /// The settings of all that.
  struct Service: Hashable, Sendable {
    enum Reads: String, CaseIterable, Sendable {
      /// As entries, like writes.
      case log
      /// After a majority has confirmed the lead (§6.4).
      case readIndex
      /// At once, while a majority has confirmed it lately (§6.4.1).
      case lease
    }

    var reads: Reads
    /// How long a confirmation holds; less than the shortest election timeout by as much as clocks can differ in pace.
    var lease: Elapsed
    /// How often a leader checks its quorum; nil for every election timeout.
    var quorumCheck: ClosedRange<Elapsed>?
    /// Who takes part at the start.
    var members: Membership
    /// Voters that keep the terms of entries and not their commands, and so never lead.
    var witnesses: [NodeID]
    /// How many applied entries are replaced by a snapshot; 0 for no snapshots.
    var snapshotEvery: Int
    /// How many values and answers one chunk of a snapshot holds.
    var chunk: Int
    /// How many answers are kept for clients that ask again; 0 for all.
    var sessions: Int
  }

  /// What a leader keeps for these; lost with the lead.
  struct Duties: Hashable, Sendable {
    /// The number of the latest round of questions whether it still leads.
    var round = 0
    /// By node: the latest probe that has come back.
    var confirmed: [Probe?]
    /// Reads that wait, the oldest first.
    var reads: [Read] = []
    /// By node: which chunk of the snapshot it wants next.
    var nextChunk: [Int]
    /// To whom it is handing over.
    var successor: NodeID? { didSet { hasToldSuccessor = false } }
    var hasToldSuccessor = false
    /// Whether it has told anybody to stand: from then on voters need not wait for its lease to end.
    var hasAbdicated = false
    /// On a follower: of which snapshot it has how many chunks.
    var download: Download?

    init(nodes: Int = 0) {
      confirmed = Array(repeating: nil, count: nodes)
      nextChunk = Array(repeating: 0, count: nodes)
    }
  }

  /// Takes a request that is no plain command for the log; returns whether it was one of those.
  mutating func serve(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) -> Bool {
    if let key = ClientCommand.key(readBy: command), bypassesLog {
      read(key, number: number, &turn)
    } else if let successor = duties.successor {
      // "The prior leader stops accepting new client requests" (§3.10).
      turn.respond("handing over", to: number, succeeded: false, code: "handing-over", leader: successor)
    } else if let order = Order(command, names: (0..<nodeCount).map { turn.name(NodeID($0)) }) {
      obey(order, command, number: number, &turn)
    } else if Order.verbs.contains(where: command.hasPrefix) {
      turn.respond("no such node", to: number, succeeded: false, code: "no-such-node")
    } else {
      return false
    }
    return true
  }

  /// Does what has become possible by an answer or a commit.
  mutating func attendToDuties(_ turn: inout Turn<Message, Timer>) {
    guard role == .leader else { return }
    answerReads(&turn)
    handOverIfCaughtUp(&turn)
    completeChange(&turn)
  }

  mutating func giveUpDuties(_ turn: inout Turn<Message, Timer>) {
    refuseReads(&turn)
    turn.cancelTimer(.transfer)
    duties = Duties()
  }

  /// Whether this leader has committed an entry of its own term: only then it knows all that is committed.
  var isEstablished: Bool { term(at: commitIndex) == stored.currentTerm }

  /// "If a server receives a RequestVote request within the minimum election timeout of hearing from a current leader, it does not
  /// update its term or grant its vote" (§4.2.3). That keeps removed nodes from disturbing the others, and leases true.
  func isDisruption(_ request: RequestVote, at now: Instant) -> Bool {
    guard isService, !request.isTransfer else { return false }
    return role == .leader || heardLeaderAt.map { now - $0 < settings.electionTimeout.lowerBound } ?? false
  }

  // MARK: Witnesses

  func noteRefusal(of candidate: NodeID, _ turn: inout Turn<Message, Timer>) {
    let text =
      "is a witness: it refuses \(turn.name(candidate)) its vote, and cannot give it entry \(lastIndex)"
    turn.recordMilestone("witness-refuses", text, peer: candidate)
  }

  /// The entries as `peer` keeps them: a witness needs their terms to vote, and who takes part.
  func fit(_ entries: [Entry], for peer: NodeID) -> [Entry] {
    guard isService, settings.service?.witnesses.contains(peer) ?? false else { return entries }
    return entries.map { Entry(term: $0.term, command: "", request: nil, members: $0.members) }
  }
}
