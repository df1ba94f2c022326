import Simulator
import Timelines

/// SWIM: who is there, at a cost for each member that does not grow with the group (Das, Gupta and Motivala, "SWIM: Scalable
/// Weakly-consistent Infection-style Process Group Membership Protocol", 2002).
///
/// In every period a member pings one other; without an answer it asks k more to try; without theirs it *suspects* it. News ride on these
/// messages. A suspect that hears of it *refutes* by a higher incarnation; otherwise it is declared dead.
///
/// **Guarantees** that every member that is down is in the end held to be dead by all who run, and none that runs once the network is
/// good. **Does not guarantee** that nobody is declared dead in error meanwhile. As in HashiCorp's memberlist, and unlike the paper, a
/// dead member can refute too, and members now and then exchange all that they know, so that the sides of a cut find each other again.
struct Swim: NodeProgram {
  struct Settings: Hashable, Sendable {
    var period: Elapsed
    /// How long a member waits for the direct answer; less than a period.
    var pingTimeout: Elapsed
    /// k: how many others are asked to try.
    var helpers: Int
    /// How long a suspect has to refute.
    var suspicion: Elapsed
    /// Whether each member is pinged once in a round of periods (§4.3), or any at random.
    var isRoundRobin: Bool
    /// After how many periods all is exchanged with some member, dead or alive.
    var syncEvery: Int
    /// The mistake `ignoresIncarnations`: the latest news to arrive win.
    var ignoresIncarnations: Bool
  }

  enum Status: Int, Hashable, Sendable { case alive, suspect, dead }

  /// What is held of a member. Only the member itself raises its incarnation; within one, worse news win (§4.2).
  struct Standing: Hashable, Comparable, Sendable {
    var incarnation = 0
    var status = Status.alive

    static func < (left: Standing, right: Standing) -> Bool {
      (left.incarnation, left.status.rawValue) < (right.incarnation, right.status.rawValue)
    }
  }

  struct News: Hashable, Sendable {
    var member: NodeID
    var standing: Standing
  }

  /// One period's question whether `target` is there.
  struct Probe: Hashable, Sendable {
    var origin: NodeID
    var target: NodeID
    var number: Int
  }

  struct Message: Hashable, Sendable {
    enum Purpose: Hashable, Sendable {
      case ping(Probe)
      case ack(Probe)
      case pingRequest(Probe)
      case sync(isAnswered: Bool)
    }

    var purpose: Purpose
    var news: [News]
  }

  enum Timer: Hashable, Sendable {
    case period, ping
    case suspicion(NodeID)
  }

  /// By member, itself included.
  private(set) var view: [Standing]
  /// By member: on how many more messages the news of it ride.
  private var transmissions: [Int]
  /// That of this period, until it is answered.
  private var probe: Probe?
  private var periods = 0
  /// Who has not been pinged in this round.
  private var queue: [NodeID] = []
  private let me: NodeID
  private let settings: Settings

  /// One that restarts has forgotten its incarnation, and learns it again from what is said of it.
  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    (me, self.settings) = (node, settings)
    view = Array(repeating: Standing(), count: count)
    transmissions = view.map { _ in 0 }
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.period, after: turn.random.draw(in: .zero...settings.period))
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .period: beginPeriod(&turn)
    case .ping:
      guard let probe else { return }
      turn.recordTimerFired("ping timeout")
      turn.recordTimerSet("probe timeout")
      let others = turn.peers.filter { $0 != probe.target && view[Int($0.index)].status == .alive }
      for helper in turn.random.permutation(of: others).prefix(settings.helpers) {
        send(.pingRequest(probe), to: helper, &turn)
      }
    case .suspicion(let member):
      let name = turn.name(member)
      turn.recordTimerFired("suspicion of \(name)")
      turn.recordMilestone(
        "declares-dead", "declares \(name) dead: no refutation has come in time", peer: member)
      hold(member, as: .dead, &turn)
    }
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    for news in message.news { hear(news, &turn) }
    switch message.purpose {
    case .ping(let probe): send(.ack(probe), to: source, &turn)
    case .pingRequest(let probe): send(.ping(probe), to: probe.target, &turn)
    case .ack(let probe) where probe.origin != me: send(.ack(probe), to: probe.origin, &turn)
    case .ack(let probe): if probe == self.probe { self.probe = nil }
    case .sync(let isAnswered): if isAnswered { sync(with: source, isAnswered: false, &turn) }
    }
  }

  // MARK: Detecting (§3.1)

  private mutating func beginPeriod(_ turn: inout Turn<Message, Timer>) {
    if let silent = probe?.target, view[Int(silent.index)].status == .alive {
      turn.recordTimerFired("probe timeout")
      turn.recordDetect(silent, reason: "no answer came, directly or through others", code: "silence")
      hold(silent, as: .suspect, &turn)
    }
    periods += 1
    turn.setTimer(.period, after: settings.period)
    if periods % settings.syncEvery == 0, !turn.peers.isEmpty {
      sync(with: turn.peers[turn.random.draw(below: turn.peers.count)], isAnswered: true, &turn)
    }
    let living = turn.peers.filter { view[Int($0.index)].status != .dead }
    queue.removeAll { !living.contains($0) }
    if queue.isEmpty || !settings.isRoundRobin { queue = turn.random.permutation(of: living) }
    probe = queue.popLast().map { Probe(origin: me, target: $0, number: turn.drawSerial()) }
    guard let probe else { return }
    send(.ping(probe), to: probe.target, &turn)
    turn.setTimer(.ping, after: settings.pingTimeout)
    turn.recordTimerSet("ping timeout")
  }

  // MARK: Spreading (§4.1) and suspicion (§4.2)

  /// What is held against the receiver always goes along, so that it can refute at once.
  private mutating func send(_ purpose: Message.Purpose, to node: NodeID, _ turn: inout Turn<Message, Timer>) {
    let told = view.indices.filter { transmissions[$0] > 0 || $0 == Int(node.index) && view[$0].status != .alive }
    for member in told { transmissions[member] = max(0, transmissions[member] - 1) }
    turn.send(Message(purpose: purpose, news: told.map { News(member: NodeID($0), standing: view[$0]) }), to: node)
  }

  private func sync(with node: NodeID, isAnswered: Bool, _ turn: inout Turn<Message, Timer>) {
    let all = view.indices.map { News(member: NodeID($0), standing: view[$0]) }
    turn.send(Message(purpose: .sync(isAnswered: isAnswered), news: all.filter { $0.standing != Standing() }), to: node)
  }

  private mutating func hear(_ news: News, _ turn: inout Turn<Message, Timer>) {
    let known = view[Int(news.member.index)]
    guard news.standing > known || settings.ignoresIncarnations && news.member != me && news.standing != known else {
      return
    }
    guard news.member == me else {
      record(news, insteadOf: known.status, &turn)
      return take(news, &turn)
    }
    let isAccused = news.standing.status != .alive
    let incarnation = news.standing.incarnation + (isAccused ? 1 : 0)
    if isAccused {
      let charge = news.standing.status == .dead ? "dead" : "suspected"
      turn.recordMilestone("refutes", "hears that it is \(charge), and refutes that: incarnation \(incarnation)")
    }
    take(News(member: me, standing: Standing(incarnation: incarnation)), &turn)
  }

  /// Who comes back from the dead as a suspect is heard to be both alive and suspected.
  private func record(_ news: News, insteadOf known: Status, _ turn: inout Turn<Message, Timer>) {
    let (name, status) = (turn.name(news.member), news.standing.status)
    if (known == .dead) != (status == .dead) {
      let word = known == .dead ? "alive" : "dead"
      turn.recordMilestone("hears-\(word)", "hears that \(name) is \(word)", peer: news.member)
    }
    if status == .suspect, known != .suspect {
      turn.recordMilestone("hears-suspected", "hears that \(name) is suspected", peer: news.member)
    } else if status == .alive, known == .suspect {
      turn.recordMilestone("hears-cleared", "no longer suspects \(name)", peer: news.member)
    }
  }

  private mutating func hold(_ member: NodeID, as status: Status, _ turn: inout Turn<Message, Timer>) {
    take(
      News(member: member, standing: Standing(incarnation: view[Int(member.index)].incarnation, status: status)), &turn)
  }

  /// News ride on 3 log n messages of each member that has them: then all have them, almost surely.
  private mutating func take(_ news: News, _ turn: inout Turn<Message, Timer>) {
    view[Int(news.member.index)] = news.standing
    transmissions[Int(news.member.index)] = 3 * (Int.bitWidth - view.count.leadingZeroBitCount)
    if news.standing.status == .suspect {
      turn.setTimer(.suspicion(news.member), after: settings.suspicion)
      turn.recordTimerSet("suspicion of \(turn.name(news.member))")
    } else {
      turn.cancelTimer(.suspicion(news.member))
    }
  }
}

extension Swim.Message: MessagePayload {
  static let kinds = [
    MessageKind("ping", class: .append), MessageKind("ack", class: .ok), MessageKind("ping-req", class: .ask),
    MessageKind("sync", class: .other),
  ]

  var kind: Int {
    switch purpose {
    case .ping: 0
    case .ack: 1
    case .pingRequest: 2
    case .sync: 3
    }
  }

  func detail(naming nodes: [String]) -> String {
    news.count > 2
      ? "\(news.count) news"
      : news.map { "\(nodes[Int($0.member.index)]) \($0.standing.status)" }.joined(separator: ", ")
  }
}

/// Old news never take the place of newer ones: what a member holds of another only rises, until it crashes.
struct NewsOnlyRise: Invariant {
  let name = "News Only Rise"
  private var views: [NodeID: [Swim.Standing]] = [:]

  mutating func check(_ programs: [Swim], changed node: NodeID, names: [String]) -> String? {
    let view = programs[Int(node.index)].view
    let before = views.updateValue(view, forKey: node) ?? view
    guard !view.allSatisfy({ $0 == Swim.Standing() }), let member = view.indices.first(where: { view[$0] < before[$0] })
    else {
      return nil
    }
    return "\(names[Int(node.index)]) takes older news of \(names[member]) for newer ones"
  }
}
