import Simulator
import Timelines

/// A replicated log that bears liars: the primary of a view gives commands their places, and every replica executes what a quorum, 2f + 1 of
/// 3f + 1, has committed (Castro and Liskov, "Practical Byzantine Fault Tolerance", 1999).
///
/// **Guarantees** with n > 3f replicas of which at most f are faulty, however slow the network: honest replicas execute the same commands
/// in the same order.
///
/// **Does not guarantee** progress while messages take longer than timeouts that grow to sixteen times their length, nor by itself that a command is executed that no
/// client asks for again.
///
/// A command costs 2n(n − 1) messages when the primary is honest and nobody is late. Messages are signed: what a replica shows of another's
/// words in a view change is what that one has said.
struct PBFT: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How many faulty replicas it is built for: f.
    var faulty: Int
    /// How long a replica waits for a command that it knows of before it wants another primary; twice as long after each change.
    var patience: Elapsed
    /// How many commands lie between two checkpoints.
    var interval: Int
    /// The mistake `skipsCommit`: what is prepared is executed at once.
    var skipsCommit = false
    /// The mistake `smallQuorum`: f + 1 instead of 2f + 1.
    var smallQuorum = false
    /// The mistake `forgetsPrepared`: a view change does not say what was prepared.
    var forgetsPrepared = false
  }

  /// What a client asked for; nil numbers are those of commands without effect, which fill gaps.
  struct Command: Hashable, Sendable {
    var text: String
    var number: Int?
    static let none = Command(text: "no-op", number: nil)
  }

  /// One place of the log in one view.
  struct Place: Hashable, Sendable {
    let view: Int
    let index: Int
    var proposal: Command?
    /// Of the backups; the primary's word is its proposal.
    var prepares = Tally<Command>()
    var commits = Tally<Command>()
    var isCommitting = false
  }

  struct Early: Hashable, Sendable {
    let source: NodeID
    let view: Int
    let message: Message
  }

  /// What a replica has prepared, for the next primary.
  struct Certificate: Hashable, Sendable {
    let view: Int
    let index: Int
    let command: Command
  }

  /// What a replica knows when it gives up a view.
  struct Farewell: Hashable, Sendable {
    let node: NodeID
    let stable: Int
    let prepared: [Certificate]
  }

  /// What survives a crash.
  struct Persistent: Hashable, Sendable {
    /// From 1.
    var view = 1
    /// Whether the replica takes part in its view; not so from when it gives it up until the next one begins.
    var isActive = true
    var places: [Place] = []
    /// What has been executed, in order.
    var log = ExecutedLog()
    var state = Registers()
    /// Up to here 2f + 1 replicas are known to have executed the same.
    var stable = 0
    /// Who wanted ``view``: with it anybody can be shown that the view has begun.
    var certificate: [Farewell] = []
    /// What clients want and nobody has executed.
    var wanted: [Command] = []
  }

  enum Timer: Hashable, Sendable {
    /// A command is waited for.
    case patience
  }

  let me: NodeID
  let nodeCount: Int
  let settings: Settings
  let isRestarted: Bool
  var stored: Persistent
  /// By view: who wants it to begin, and what they know.
  var farewells: [(view: Int, said: [Farewell])] = []
  /// By place: what replicas say that their log is there.
  var checkpoints: [(index: Int, digests: Tally<UInt64>)] = []
  /// What primaries said of views that have not begun here, which may arrive before the message that begins them.
  var early: [Early] = []
  /// Histories that were sent to this replica, which is behind.
  var histories = Tally<[Command]>()
  /// The last command that this replica took from a client.
  var lastRequest: String?
  /// How many views in a row brought nothing.
  var failures = 0
  /// Whether ``Timer/patience`` is set.
  var isWaiting = false

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    nodeCount = count
    self.settings = settings
    isRestarted = persistent != nil
    stored = persistent ?? Persistent()
  }

  var persistent: Persistent { stored }

  func primary(of view: Int) -> NodeID { NodeID((view - 1) % nodeCount) }
  var isPrimary: Bool { primary(of: stored.view) == me && stored.isActive }
  /// Any two sets of so many replicas share an honest one; 2f + 1 where n = 3f + 1.
  var quorum: Int { settings.smallQuorum ? settings.faulty + 1 : (nodeCount + settings.faulty) / 2 + 1 }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    recordView(Cause(isRestarted ? "restart" : "start"), &turn)
    if isRestarted { watch(&turn) }
  }

  func recordView(_ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    turn.recordState(isPrimary ? .leader : .follower, term: Term(stored.view), cause)
  }

  // MARK: Clients

  /// A replica that is not the primary passes the command on to all, as a client would that had no answer in time.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    let command = Command(text: command, number: number)
    lastRequest = command.text
    if stored.log.contains(command) { return answer(command, &turn) }
    if !isPrimary { turn.broadcast(.request(command)) }
    want(command, &turn)
  }

  mutating func want(_ command: Command, _ turn: inout Turn<Message, Timer>) {
    guard !stored.log.contains(command) else { return }
    if !stored.wanted.contains(command) { stored.wanted.append(command) }
    if isPrimary { propose(command, &turn) }
    watch(&turn)
  }

  private func answer(_ command: Command, _ turn: inout Turn<Message, Timer>) {
    guard let number = command.number, let text = stored.state.answer(to: number) else { return }
    turn.tell(text, to: number)
  }

  /// Waits for what is wanted, or no longer.
  mutating func watch(_ turn: inout Turn<Message, Timer>) {
    if stored.wanted.isEmpty {
      if isWaiting { turn.cancelTimer(.patience) }
      isWaiting = false
    } else if !isWaiting {
      isWaiting = true
      turn.setTimer(.patience, after: settings.patience * Int64(1 << min(failures, 4)))
      turn.recordTimerSet("request timeout")
    }
  }

  // MARK: Three phases

  mutating func propose(_ command: Command, _ turn: inout Turn<Message, Timer>) {
    let mine = stored.places.filter { $0.view == stored.view }
    guard !mine.contains(where: { $0.proposal == command }) else { return }
    let index = max(mine.filter { $0.proposal != nil }.map(\.index).max() ?? 0, stored.log.count, floor) + 1
    accept(command, at: index, &turn)
    turn.broadcast(.prePrepare(view: stored.view, index: index, command))
  }

  /// One proposal for a place in a view: what comes later for it is not looked at.
  mutating func accept(_ command: Command, at index: Int, _ turn: inout Turn<Message, Timer>) {
    let isBackup = primary(of: stored.view) != me
    let (view, me) = (stored.view, me)
    var isNew = false
    change(view, index) { place in
      guard place.proposal == nil else { return }
      isNew = true
      place.proposal = command
      if isBackup { place.prepares.add(command, by: me) }
    }
    guard isNew else { return }
    if index > stored.log.count { turn.recordAppend(index: index, term: Term(view), value: command.text) }
    if isBackup { turn.broadcast(.prepare(view: view, index: index, command)) }
    review(view, index, &turn)
  }

  mutating func change(_ view: Int, _ index: Int, _ body: (inout Place) -> Void) {
    let known = stored.places.firstIndex { $0.view == view && $0.index == index }
    if known == nil { stored.places.append(Place(view: view, index: index)) }
    body(&stored.places[known ?? stored.places.count - 1])
  }

  func isPrepared(_ place: Place) -> Bool {
    guard let proposal = place.proposal else { return false }
    return place.prepares.count(of: proposal) >= quorum - 1
  }

  /// Something was heard about a place: is it enough to commit, or to execute?
  mutating func review(_ view: Int, _ index: Int, _ turn: inout Turn<Message, Timer>) {
    guard let place = stored.places.first(where: { $0.view == view && $0.index == index }),
      let command = place.proposal,
      isPrepared(place)
    else { return }
    if !place.isCommitting, view == stored.view, stored.isActive {
      let me = me
      change(view, index) { place in
        place.isCommitting = true
        place.commits.add(command, by: me)
      }
      turn.broadcast(.commit(view: view, index: index, command))
    }
    execute(&turn)
  }

  /// In order, without gaps.
  mutating func execute(_ turn: inout Turn<Message, Timer>) {
    while let place = stored.places.first(where: { $0.index == stored.log.count + 1 && isSettled($0) }),
      let command = place.proposal
    {
      // What a later view has proposed there again is the same command.
      let latest = stored.places.filter { $0.index == place.index && $0.proposal != nil }.map(\.view).max()
      apply(command, in: Term(latest ?? place.view), &turn)
    }
    watch(&turn)
  }

  private func isSettled(_ place: Place) -> Bool {
    guard let proposal = place.proposal, isPrepared(place) else { return false }
    return settings.skipsCommit || place.commits.count(of: proposal) >= quorum
  }

  mutating func apply(_ command: Command, in view: Term, _ turn: inout Turn<Message, Timer>) {
    stored.log.append(command)
    // Whoever asks twice under one number is executed once.
    _ = stored.state.apply(command.text, number: command.number)
    turn.recordCommit(upTo: stored.log.count, term: view, value: command.text)
    stored.wanted.removeAll { $0 == command }
    failures = 0
    if isWaiting { turn.cancelTimer(.patience) }
    isWaiting = false
    answer(command, &turn)
    if stored.log.count % settings.interval == 0 { sayCheckpoint(&turn) }
  }

  /// "The client waits for f + 1 replies from different replicas with the same result" (§4).
  static func answersNeeded(_ settings: Settings) -> Int { settings.faulty + 1 }

  static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }
}
