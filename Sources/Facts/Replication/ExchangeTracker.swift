import Dialects
import Timelines

/// Follows exchanges from their messages.
struct ExchangeTracker {
  private var exchanges: [Exchange] = []
  private var places: [Int: Int] = [:]
  /// Messages of exchanges that were sent, and those that have arrived.
  private var sent: Set<MessageID> = []
  private var arrived: Set<MessageID> = []
  private var lost: Set<MessageID> = []
  /// The message that arrived last: its exchange, where and when, and where its records begin in ``Exchange/crossed``.
  private var latest: (place: Int, node: NodeID, at: Instant, from: Int)?
  /// Nil where the dialect names none that compare: then every message does that has the number of an exchange.
  private let types: MessageTypes?

  init(_ types: MessageTypes?) { self.types = types }

  mutating func absorb(_ event: Event, in timeline: Timeline) {
    let message = timeline.message(event.message)
    guard types?.isNamed(message.type, .compares) ?? true, let content = timeline.content(of: event.message),
      let said = content.exchange
    else { return }
    if event.kind == .drop {
      guard let place = places[said.number] else { return }
      if event.cause == .refused {
        exchanges[place].refused += 1
      } else if sent.contains(event.message), !arrived.contains(event.message), lost.insert(event.message).inserted {
        exchanges[place].lost += 1
      }
      return
    }
    if event.kind == .send {
      sent.insert(event.message)
      send(event.message, message, said, bytes: content.bytes ?? 0, in: timeline, at: event.time)
      return
    }
    guard sent.contains(event.message), let place = places[said.number], arrived.insert(event.message).inserted else {
      return
    }
    exchanges[place].missing -= 1
    // A copy of it has come through.
    if lost.remove(event.message) != nil { exchanges[place].lost -= 1 }
    exchanges[place].stretch.to = event.time
    latest = (place, event.node, event.time, exchanges[place].crossed.count)
    receive(said, message, place, in: timeline, at: event.time)
  }

  private mutating func send(
    _ id: MessageID, _ message: Message, _ said: ExchangeContent, bytes: Int, in timeline: Timeline, at time: Instant
  ) {
    let place = places[said.number] ?? exchanges.count
    if place == exchanges.count {
      places[said.number] = place
      exchanges.append(Exchange(number: said.number, initiator: message.source, peer: message.target, at: time))
    }
    exchanges[place].messages.append(id)
    exchanges[place].missing += 1
    exchanges[place].bytes = exchanges[place].bytes.adding(bytes)
    if let root = said.root, let leaves = said.leaves, leaves.nonzeroBitCount == 1, leaves <= Self.mostLeaves {
      exchanges[place].comparison = .merkle
      exchanges[place].root = String(timeline.text(root).prefix(8))
      exchanges[place].leafCount = leaves
    } else if said.digests != nil {
      if said.isAll { exchanges[place].comparison = .digests }
      if !said.isAll { exchanges[place].setDiffering(said.under, onLevel: exchanges[place].depth) }
    } else if let level = said.level, said.hashes != nil {
      exchanges[place].setDiffering(said.under, onLevel: level - 1)
    } else if !said.under.isEmpty {
      // The records of whole leaves, in place of their digests.
      exchanges[place].setDiffering(said.under, onLevel: exchanges[place].depth)
    }
  }

  private mutating func receive(
    _ said: ExchangeContent, _ message: Message, _ place: Int, in timeline: Timeline, at time: Instant
  ) {
    exchanges[place].hashesCompared = exchanges[place].hashesCompared.adding(said.hashes ?? 0)
    exchanges[place].digestsCompared = exchanges[place].digestsCompared.adding(said.digests ?? 0)
    if said.digests != nil { exchanges[place].digestLists += 1 }
    if said.isAll, said.digests == nil, message.messageClass == .gossip { exchanges[place].wholes += 1 }
    let isTree = exchanges[place].comparison == .merkle
    for item in said.items {
      let leaf = item.leaf.flatMap { $0 < Self.mostLeaves ? $0 : nil }
      exchanges[place].crossed.append(
        Exchange.Crossed(
          key: timeline.text(item.key), leaf: isTree ? leaf : nil, source: message.source, at: time))
    }
  }

  /// A picture cannot show a larger tree, and a hostile file could ask for one of a billion nodes.
  private static let mostLeaves = 1 << 16

  /// A key that is learned with a message that has just arrived was news to its receiver.
  mutating func learn(_ event: Event, in timeline: Timeline) {
    guard let latest, latest.node == event.node, latest.at == event.time else { return }
    let key = timeline.text(event.label)
    let crossed = exchanges[latest.place].crossed
    if let index = crossed[latest.from...].firstIndex(where: { $0.key == key }) {
      exchanges[latest.place].crossed[index].isNews = true
    }
  }

  func finish() -> [Exchange] { exchanges }
}

extension Exchange {
  /// Levels are told from the root down, each once, all below the one before; anything else is not believed.
  fileprivate mutating func setDiffering(_ nodes: [Int], onLevel level: Int) {
    guard comparison == .merkle, level == differing.count, level <= depth, (nodes.max() ?? 0) < 1 << level,
      zip(nodes, nodes.dropFirst()).allSatisfy({ $0 < $1 }),
      level == 0 || Self.areChildren(nodes, of: differing[level - 1])
    else { return }
    differing.append(nodes)
  }

  /// Whether each of `nodes` lies under one of `parents`; both rise. O(nodes + parents).
  private static func areChildren(_ nodes: [Int], of parents: [Int]) -> Bool {
    var parent = parents.startIndex
    return nodes.allSatisfy { node in
      while parent < parents.endIndex, parents[parent] < node / 2 { parent += 1 }
      return parent < parents.endIndex && parents[parent] == node / 2
    }
  }
}
