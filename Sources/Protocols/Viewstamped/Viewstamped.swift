import Simulator
import Timelines

/// Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012).
///
/// **Guarantees** that all replicas execute the same commands in the same order, with nothing on any disk: what a replica forgets in a
/// crash, the others tell it again. Nobody is elected; the primary of a view is the next node in turn. A command costs 2(n − 1) messages.
///
/// **Does not guarantee** that where a message about a view change outlives the crash and the recovery of its sender, who has forgotten
/// it (Michael, Ports, Sharma and Szekeres, "Recovering Shared Objects Without Stable Storage", 2017): `viewstamped-forgotten-view` loses a
/// committed command so. Nor progress once more than a minority is down or recovering at one time: then nobody can ever recover.
struct Viewstamped: KeepingCommandLog {
  struct Settings: Hashable, Sendable {
    /// How often a primary says what is committed.
    var heartbeat: Elapsed
    /// How long a backup waits for the primary, and anybody for a view to begin.
    var timeout: ClosedRange<Elapsed>
    /// The mistake `skipsRecovery`: a replica that has crashed takes part at once, with an empty log.
    var skipsRecovery: Bool
    /// The mistake `longestLog`: a new primary takes the longest log, of whatever view.
    var takesLongestLog: Bool
  }

  enum Status: Hashable, Sendable { case normal, changingView, recovering }
  enum Timer: Hashable, Sendable { case heartbeat, silence }

  /// A log as its replica has it.
  struct State: Hashable, Sendable {
    /// The last view in which that replica was normal.
    var view: Term
    var entries: SharedList<CommandLog.Entry>
    var committed: Int
  }

  /// From 1.
  var view = Term(1)
  var status = Status.normal
  var lastNormalView = Term(1)
  var log = CommandLog()
  /// By node, on a primary: up to which index it has prepared.
  var prepared: [Int]
  /// Who has left for ``view``, while that has not begun.
  var changers: Set<NodeID> = []
  /// By node, on the primary of a view that has not begun: its log.
  var offers: [State?]
  /// By node, while recovering: the view in which it has answered, and its log if it is the primary.
  var responses: [(view: Term, state: State?)?]
  /// What tells the answers to this recovery from those to an earlier one.
  var nonce = 0

  let me: NodeID
  let nodeCount: Int
  let settings: Settings
  private let isRestarted: Bool

  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    (me, nodeCount, self.settings, isRestarted) = (node, count, settings, persistent != nil)
    prepared = Array(repeating: 0, count: count)
    offers = Array(repeating: nil, count: count)
    responses = Array(repeating: nil, count: count)
  }

  var quorum: Int { nodeCount / 2 + 1 }
  var state: State { State(view: lastNormalView, entries: log.entries, committed: log.committed) }
  var isPrimary: Bool { status == .normal && primary(of: view) == me }

  func primary(of view: Term) -> NodeID { NodeID((Int(view.number) - 1) % nodeCount) }

  static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }

  func recordForgetting(_ turn: inout Turn<Message, Timer>) {
    CommandLog.recordChange(from: log.entries, to: [], &turn)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    if isRestarted, !settings.skipsRecovery { return recover(&turn) }
    becomeNormal(in: view, with: state, Cause(isRestarted ? "restart" : "start"), &turn)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .heartbeat:
      turn.broadcast(.commit(view, count: log.count, committed: log.committed))
      turn.setTimer(.heartbeat, after: settings.heartbeat)
    case .silence where status == .recovering: askForRecovery(&turn)
    case .silence:
      turn.recordTimerFired("view timeout")
      let next = Int(view.number) + 1
      if status == .changingView {
        let whose = primary(of: view) == me ? "its own" : "\(turn.name(primary(of: view)))’s"
        turn.recordMilestone(
          "gives-up", "gives up on v\(view.number): it was \(whose) turn, and it has not seen the view begin",
          peer: primary(of: view) == me ? nil : primary(of: view))
      } else {
        turn.recordMilestone("calls", "hears no primary, and calls for the next view, v\(next)")
      }
      changeView(to: Term(next), Cause("timeout"), &turn)
    }
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    if case .recoveryResponse(let view, let nonce, let state) = message {
      return receiveRecoveryResponse(view, nonce, state, from: source, &turn)
    }
    // It must not take part in anything before it knows again what it may have promised.
    if status == .recovering { return }
    if case .recovery(let nonce) = message { return receiveRecovery(nonce, from: source, &turn) }
    guard message.term >= view else { return }
    switch message {
    case .prepare(let view, let index, let entry, let committed):
      receiveOrder(in: view, upTo: index, last: entry, committed: committed, &turn)
    case .commit(let view, let count, let committed):
      receiveOrder(in: view, upTo: count, last: nil, committed: committed, &turn)
    case .prepareOK(let view, let index): receivePrepareOK(view, index, from: source, &turn)
    case .getState(let view): if isPrimary, view == self.view { turn.send(.newState(state), to: source) }
    case .startViewChange(let view): receiveViewChange(view, offer: nil, from: source, &turn)
    case .doViewChange(let view, let state): receiveViewChange(view, offer: state, from: source, &turn)
    case .startView(let state), .newState(let state): receive(state, from: source, &turn)
    case .recovery, .recoveryResponse: break
    }
  }

  func wait(_ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.silence, after: turn.random.draw(in: settings.timeout))
    turn.recordTimerSet("view timeout")
  }

  // MARK: Normal operation (§4.1)

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard isPrimary else { return turn.refer(number, to: status == .normal ? primary(of: view) : nil) }
    let entry = CommandLog.Entry(term: view, command: command, request: number)
    guard log.take(entry, &turn) else { return }
    turn.broadcast(.prepare(view, log.count, entry, committed: log.committed))
    commitByCounting(&turn)
  }

  /// What the primary of `view` says: its log goes up to `index`. A backup that has missed something asks for it (§5.2), and keeps its
  /// own log meanwhile. The paper lets it cut that back to what it knows to be committed, by which committed commands can be lost
  /// (Vanlightly, "VR Revisited: State Transfer", 2022).
  private mutating func receiveOrder(
    in view: Term, upTo index: Int, last: CommandLog.Entry?, committed: Int, _ turn: inout Turn<Message, Timer>
  ) {
    wait(&turn)
    let isInView = view == self.view && status == .normal
    if isInView, let last, index == log.count + 1 { log.append(last, &turn) }
    guard isInView, index <= log.count else {
      if last == nil { turn.send(.getState(view), to: primary(of: view)) }
      return
    }
    log.commit(upTo: committed, &turn)
    if committed < log.count { turn.send(.prepareOK(view, log.count), to: primary(of: view)) }
  }

  private mutating func receivePrepareOK(
    _ view: Term, _ index: Int, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard isPrimary, view == self.view else { return }
    prepared[Int(source.index)] = max(prepared[Int(source.index)], index)
    commitByCounting(&turn)
  }

  mutating func commitByCounting(_ turn: inout Turn<Message, Timer>) {
    prepared[Int(me.index)] = log.count
    log.commit(upTo: prepared.sorted(by: >)[quorum - 1], &turn)
  }
}
