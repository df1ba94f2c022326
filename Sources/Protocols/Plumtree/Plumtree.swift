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
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    (views, self.settings) = (HyParView(of: node, room: settings.neighbors), settings)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.period, after: turn.random.draw(in: .zero...settings.period))
  }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if !items.contains(command) { deliver(command, from: nil, &turn) }
    turn.respond(command, to: number, succeeded: true)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .period:
      post(views.endPeriod(&turn.random), &turn)
      turn.setTimer(.period, after: settings.period)
    case .missing(let item):
      guard let announcer = announcers[item]?.first else {
        announcers[item] = nil
        return
      }
      announcers[item]?.removeFirst()
      lazy.remove(announcer)
      turn.recordMilestone(
        "grafts", "mends the tree: it was told of \(item), and asks \(turn.name(announcer)) for it", peer: announcer)
      turn.send(.graft(item), to: announcer)
      turn.setTimer(.missing(item), after: settings.patience)
    }
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .view(let message): post(views.receive(message, from: source, &turn.random), &turn)
    case .prune: lazy.insert(source)
    case .gossip(let item) where items.contains(item):
      lazy.insert(source)
      turn.send(.prune, to: source)
    case .gossip(let item):
      lazy.remove(source)
      deliver(item, from: source, &turn)
    case .iHave(let item):
      guard !items.contains(item) else { return }
      if announcers[item] == nil { turn.setTimer(.missing(item), after: settings.patience) }
      announcers[item, default: []].append(source)
    case .graft(let item):
      lazy.remove(source)
      if items.contains(item) { turn.send(.gossip(item), to: source) }
    }
  }

  private mutating func deliver(_ item: String, from source: NodeID?, _ turn: inout Turn<Message, Timer>) {
    items.insert(item)
    announcers[item] = nil
    turn.cancelTimer(.missing(item))
    turn.recordLearn(item, version: 1)
    for neighbor in views.active where neighbor != source {
      turn.send(lazy.contains(neighbor) ? .iHave(item) : .gossip(item), to: neighbor)
    }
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
    MessageKind("NEIGHBOR", class: .other), MessageKind("CONNECT", class: .other),
    MessageKind("DISCONNECT", class: .other),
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
