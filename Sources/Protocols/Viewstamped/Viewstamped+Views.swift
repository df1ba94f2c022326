import Simulator
import Timelines

extension Viewstamped {
  // MARK: View changes (§4.2)

  mutating func changeView(to view: Term, _ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    (self.view, status, changers) = (view, .changingView, [])
    offers = offers.map { _ in nil }
    log.forgetClients()
    turn.recordState(.candidate, term: view, cause)
    turn.cancelTimer(.heartbeat)
    wait(&turn)
    turn.broadcast(.startViewChange(view))
    count(me, &turn)
  }

  mutating func receiveViewChange(_ view: Term, offer: State?, from source: NodeID, _ turn: inout Turn<Message, Timer>)
  {
    if view > self.view { changeView(to: view, Cause("higher view from", source, turn), &turn) }
    guard status == .changingView else { return }
    if let offer { offers[Int(source.index)] = offer }
    count(source, &turn)
    beginViewIfOffered(&turn)
  }

  /// A replica offers its log only once a majority has left the old view. So if it crashes and forgets that it has, one of those who help
  /// it recover knows of the new view, unless that one has crashed and forgotten too.
  private mutating func count(_ changer: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard changers.insert(changer).inserted, changers.count == quorum else { return }
    guard primary(of: view) == me else { return turn.send(.doViewChange(view, state), to: primary(of: view)) }
    offers[Int(me.index)] = state
    beginViewIfOffered(&turn)
  }

  /// Of a majority's logs the one of the latest view, and of those the longest, has all that is committed.
  private mutating func beginViewIfOffered(_ turn: inout Turn<Message, Timer>) {
    let known = offers.compactMap(\.self)
    func rank(_ state: State) -> (Term, Int) { (settings.takesLongestLog ? Term(0) : state.view, state.entries.count) }
    guard status == .changingView, known.count >= quorum, var best = known.max(by: { rank($0) < rank($1) }) else {
      return
    }
    best.committed = known.map(\.committed).max() ?? 0
    becomeNormal(in: view, with: best, Cause("logs of a majority"), &turn)
    turn.recordMilestone("begins-view", "begins a new view: primaries take turns")
    turn.broadcast(.startView(state))
  }

  /// The primary's log, at the beginning of its view or later. Within a view a log only grows.
  mutating func receive(_ state: State, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    if state.view > view || status != .normal {
      becomeNormal(in: state.view, with: state, Cause("takes the log of", source, turn), &turn)
    } else if state.entries.count > log.count {
      log.replace(by: state.entries, &turn)
      log.commit(upTo: state.committed, &turn)
    }
    if state.committed < log.count { turn.send(.prepareOK(view, log.count), to: source) }
  }

  mutating func becomeNormal(in view: Term, with state: State, _ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    (self.view, lastNormalView, status) = (view, view, .normal)
    prepared = prepared.map { _ in 0 }
    turn.recordState(isPrimary ? .leader : .follower, term: view, cause)
    log.forgetClients()
    log.replace(by: state.entries, &turn)
    log.commit(upTo: state.committed, &turn)
    turn.cancelTimer(isPrimary ? .silence : .heartbeat)
    if isPrimary { turn.setTimer(.heartbeat, after: settings.heartbeat) } else { wait(&turn) }
  }

  // MARK: Recovery (§4.3)

  mutating func recover(_ turn: inout Turn<Message, Timer>) {
    (status, nonce) = (.recovering, turn.drawSerial())
    turn.recordState(.preCandidate, term: .unknown, Cause("restart"))
    askForRecovery(&turn)
  }

  func askForRecovery(_ turn: inout Turn<Message, Timer>) {
    turn.broadcast(.recovery(nonce: nonce))
    turn.setTimer(.silence, after: settings.timeout.lowerBound)
  }

  func receiveRecovery(_ nonce: Int, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    if status == .normal { turn.send(.recoveryResponse(view, nonce: nonce, isPrimary ? state : nil), to: source) }
  }

  /// It needs so many others that every majority which it was ever part of has one among them, and the primary of the latest view that
  /// they know.
  mutating func receiveRecoveryResponse(
    _ view: Term, _ nonce: Int, _ state: State?, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard status == .recovering, nonce == self.nonce, view >= responses[Int(source.index)]?.view ?? view else { return }
    responses[Int(source.index)] = (view, state)
    let views = responses.compactMap { $0?.view }
    guard views.count > nodeCount - quorum, let latest = views.max(),
      let state = responses[Int(primary(of: latest).index)]?.state, state.view == latest
    else { return }
    becomeNormal(in: latest, with: state, Cause("has recovered"), &turn)
    let entries = state.entries.count == 1 ? "1 entry" : "\(state.entries.count) entries"
    let log = state.entries.isEmpty ? "the primary had no entry yet" : "\(entries) from the primary"
    turn.recordMilestone("recovered", "recovers without a disk: \(log)")
  }
}
