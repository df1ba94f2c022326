import Simulator
import Timelines

extension QuorumStore {
  enum Message: Hashable, Sendable {
    /// Keep this, for yourself or for a node that does not answer.
    case write(number: Int, Held, for: NodeID?)
    case written(number: Int)
    case read(number: Int, key: String)
    case value(number: Int, Held)
    /// To a node that answered a read with something old.
    case repair(Held)
    /// To the owner: I took this for you.
    case handoff(Held)
    case taken(Held)
    /// The hashes below `parents`, or the root, of the tree over the keys that both should hold.
    case tree(exchange: Int, level: Int, parents: [Int], hashes: [ContentHash])
    /// Records of leaves that differ; `leaves` are those of which the sender wants the other side's.
    case records(exchange: Int, [Held], leaves: [Int])
  }
}

extension QuorumStore.Message: MessagePayload {
  static let kinds = [
    MessageKind("write", class: .append), MessageKind("written", class: .ok), MessageKind("read", class: .ask),
    MessageKind("value", class: .yes), MessageKind("repair", class: .other), MessageKind("handoff", class: .other),
    MessageKind("taken", class: .ok), MessageKind("tree", class: .other), MessageKind("records", class: .other),
  ]

  var kind: Int {
    switch self {
    case .write: 0
    case .written: 1
    case .read: 2
    case .value: 3
    case .repair: 4
    case .handoff: 5
    case .taken: 6
    case .tree: 7
    case .records: 8
    }
  }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .write(_, let held, let owner):
      "\(held.key)=\(held.record.text)" + (owner.map { " for \(nodes[Int($0.index)])" } ?? "")
    case .value(_, let held), .repair(let held), .handoff(let held), .taken(let held): "\(held.key)=\(held.record.text)"
    case .read(_, let key): key
    case .written: ""
    case .tree(_, let level, _, _): level == 0 ? "root" : "level \(level)"
    case .records(_, let records, _): records.map { "\($0.key)=\($0.record.text)" }.joined(separator: ", ")
    }
  }

  /// Of anti-entropy alone, told and weighed as ``Store`` does it.
  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    switch self {
    case .tree(let exchange, let level, let parents, let hashes):
      return Store.Message.tree(
        exchange: exchange, level: level, parents: parents, hashes: hashes, depth: QuorumStore.emptyTree.depth
      ).content(naming: nodes, label)
    case .records(let exchange, let records, let leaves):
      var said = ExchangeContent(number: exchange)
      said.under = leaves
      said.items = records.map { ExchangeContent.Item(label($0.key), leaf: QuorumStore.emptyTree.leaf(of: $0.key)) }
      var content = MessageContent()
      content.exchange = said
      content.bytes = records.reduce(4 * leaves.count) { $0 + 2 + $1.key.utf8.count + $1.record.size }
      return content
    default: return nil
    }
  }
}

/// With R + W > N a read knows of every write that was acknowledged before it began (§4.5).
struct ReadsSeeWrites: Invariant {
  let name = "Reads see acknowledged writes"

  private struct Known {
    let key: String
    var clock = VectorClock()
  }

  private struct Open {
    let node: NodeID
    let number: Int
    let clock: VectorClock
  }

  private var written: [Known] = []
  private var open: [Open] = []
  /// How many steps of each node have been looked at.
  private var looked: [Int] = []

  mutating func check(_ programs: [QuorumStore], changed node: NodeID, names: [String]) -> String? {
    if looked.isEmpty { looked = programs.map { _ in 0 } }
    let steps = programs[Int(node.index)].steps
    // A node that crashed has forgotten its steps with its operations.
    if steps.count < looked[Int(node.index)] { looked[Int(node.index)] = 0 }
    defer { looked[Int(node.index)] = steps.count }
    for step in steps[looked[Int(node.index)]...] {
      switch step {
      case .began(let number, let key):
        let clock = written.first { $0.key == key }?.clock ?? VectorClock()
        open.removeAll { $0.node == node && $0.number == number }
        open.append(Open(node: node, number: number, clock: clock))
      case .wrote(let number, let key, let clock):
        open.removeAll { $0.node == node && $0.number == number }
        let place = written.firstIndex { $0.key == key } ?? written.count
        if place == written.count { written.append(Known(key: key)) }
        written[place].clock = written[place].clock.merged(with: clock)
      case .read(let number, let clock):
        guard let place = open.lastIndex(where: { $0.node == node && $0.number == number }),
          !open.remove(at: place).clock.isCovered(by: clock)
        else { continue }
        return "a read at \(names[Int(node.index)]) misses a write that was acknowledged before"
      }
    }
    return nil
  }
}
