import Simulator
import Timelines

/// Broadcast at the cost of a tree, and as hard to break as gossip (Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees", 2007), among
/// the neighbours that ``HyParView`` gives.
///
/// The first item floods. A link over which it comes a second time is *pruned*, and from then on only says that there is an item; what
/// remains is a tree, so that the next item is sent n − 1 times. Who is told of an item and does not get it *grafts* that link back.
///
/// **Does not guarantee** that all get an item: it is announced once, to those who are neighbours then.
struct Plumtree: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// The size of the active view.
    var neighbors: Int
    /// How often neighbours hear from each other.
    var period: Elapsed
    /// How long a node waits for an item of which it has been told.
    var patience: Elapsed
    /// Neighbours that never change, in place of those of HyParView; none where it runs.
    var edges: [[NodeID]] = []
    var deliversAnswers = false
    var graftsOnce = false
  }

  enum Message: Hashable, Sendable {
    case gossip(String)
    case iHave(String)
    case graft(String)
    case prune
    case view(HyParView.Message)
  }

  enum Timer: Hashable, Sendable {
    case period
    case missing(String)
  }

  private var views: HyParView
  /// Neighbours that are only told of items; all others are sent them.
  private var lazy: Set<NodeID> = []
  private var items: Set<String> = []
  /// By item that is missing: who has said that it has it, and has not been asked yet. Only looked up.
  private var announcers: [String: [NodeID]] = [:]
  /// By item: who has been asked for it. Only looked up.
  private var asked: [String: Set<NodeID>] = [:]
  /// Whether it has told an item instead of sending it; the first time is noted.
  private var hasAnnounced = false
  /// How many silent neighbours it has dropped and not replaced.
  private var gaps = 0
  private(set) var step: Step?
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    let given = Set(settings.edges.filter { $0.contains(node) }.joined()).subtracting([node]).sorted()
    (views, self.settings) = (HyParView(of: node, room: settings.neighbors, active: given), settings)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    step = .starts
    if settings.edges.isEmpty { turn.setTimer(.period, after: turn.random.draw(in: .zero...settings.period)) }
  }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    step = nil
    if !items.contains(command) { deliver(command, from: nil, &turn) }
    turn.respond(command, to: number, succeeded: true)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    step = nil
    switch timer {
    case .period: endPeriod(&turn)
    case .missing(let item):
      turn.recordTimerFired("timeout for \(item)")
      graft(item, &turn)
    }
  }

  private mutating func endPeriod(_ turn: inout Turn<Message, Timer>) {
    let before = views.active
    post(views.endPeriod(&turn.random), &turn)
    for silent in before where !views.active.contains(silent) {
      gaps += 1
      turn.recordMilestone(
        "drops", "drops \(turn.name(silent)) from its active view: three periods of silence", peer: silent)
    }
    turn.setTimer(.period, after: settings.period)
  }

  /// Asks the next of those who have announced the item.
  private mutating func graft(_ item: String, _ turn: inout Turn<Message, Timer>) {
    guard let announcer = announcers[item]?.first, !settings.graftsOnce || asked[item] == nil else {
      (announcers[item], step) = (nil, .stopsWaiting(item))
      return
    }
    announcers[item]?.removeFirst()
    asked[item, default: []].insert(announcer)
    lazy.remove(announcer)
    step = .asks(announcer, for: item)
    turn.recordMilestone(
      "grafts", "grafts its link to \(turn.name(announcer)): \(item) was announced and has not come", peer: announcer)
    turn.send(.graft(item), to: announcer)
    wait(for: item, &turn)
  }

  private func wait(for item: String, _ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.missing(item), after: settings.patience)
    turn.recordTimerSet("timeout for \(item)")
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    step = nil
    switch message {
    case .view(let message): take(message, from: source, &turn)
    case .prune: lazy.insert(source)
    case .gossip(let item): take(item, from: source, &turn)
    case .iHave(let item):
      guard !items.contains(item) else { return }
      if announcers[item] == nil { wait(for: item, &turn) }
      announcers[item, default: []].append(source)
      step = .isTold(item, by: source)
    case .graft(let item):
      lazy.remove(source)
      if items.contains(item) { turn.send(.gossip(item), to: source) }
    }
  }

  private mutating func take(_ message: HyParView.Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    let count = views.active.count
    post(views.receive(message, from: source, &turn.random), &turn)
    guard gaps > 0, views.active.count > count, let new = views.active.last else { return }
    gaps -= 1
    turn.recordMilestone(
      "replaces", "takes \(turn.name(new)) into its active view: a neighbour has gone silent", peer: new)
  }

  private mutating func take(_ item: String, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    let isAnswer = asked[item]?.remove(source) != nil
    guard !items.contains(item) || settings.deliversAnswers && isAnswer else {
      if lazy.insert(source).inserted {
        turn.recordMilestone("prunes", "prunes its link to \(turn.name(source)): it has \(item) already", peer: source)
      }
      return turn.send(.prune, to: source)
    }
    lazy.remove(source)
    deliver(item, from: source, &turn)
    if isAnswer {
      turn.recordMilestone("mended", "gets \(item) from \(turn.name(source)), whom it has asked", peer: source)
    }
  }

  private mutating func deliver(_ item: String, from source: NodeID?, _ turn: inout Turn<Message, Timer>) {
    items.insert(item)
    (announcers[item], step) = (nil, .delivers(item))
    turn.cancelTimer(.missing(item))
    turn.recordLearn(item, version: 1)
    let others = views.active.filter { $0 != source }
    for neighbor in others { turn.send(lazy.contains(neighbor) ? .iHave(item) : .gossip(item), to: neighbor) }
    guard !hasAnnounced, let pruned = others.first(where: lazy.contains) else { return }
    hasAnnounced = true
    turn.recordMilestone(
      "announces", "only announces \(item) to \(turn.name(pruned)): that link is pruned from the tree", peer: pruned)
  }

  /// A new neighbour is part of the tree until it is pruned.
  private mutating func post(_ mail: HyParView.Mail, _ turn: inout Turn<Message, Timer>) {
    lazy.formIntersection(views.active)
    for (message, target) in mail { turn.send(.view(message), to: target) }
  }
}

extension Plumtree.Message: MessagePayload {
  static let kinds = [
    MessageKind("gossip", class: .gossip), MessageKind("IHAVE", class: .ok), MessageKind("GRAFT", class: .ask),
    MessageKind("PRUNE", class: .no), MessageKind("JOIN", class: .other), MessageKind("FORWARDJOIN", class: .other),
    MessageKind("NEIGHBOR", class: .ask), MessageKind("CONNECT", class: .yes), MessageKind("DISCONNECT", class: .no),
    MessageKind("SHUFFLE", class: .other),
  ]

  var kind: Int {
    switch self {
    case .gossip: 0
    case .iHave: 1
    case .graft: 2
    case .prune: 3
    case .view(.join): 4
    case .view(.forwardJoin): 5
    case .view(.neighbor): 6
    case .view(.connect): 7
    case .view(.disconnect): 8
    case .view(.shuffle): 9
    }
  }

  func detail(naming nodes: [String]) -> String {
    if case .gossip(let item) = self { item } else { "" }
  }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    guard case .gossip(let item) = self else { return nil }
    var content = MessageContent()
    (content.key, content.version) = (label(item), 1)
    return content
  }
}
