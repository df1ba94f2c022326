/// What happened in a run: nodes, events in time order, and the tables that events point into.
///
/// A timeline is only ever built by its `record…` methods or read from a file, in time order. Messages are numbered in the
/// order in which they first appear, so two timelines that say the same are equal and print the same bytes; in which order
/// their texts were interned does not matter.
///
/// ```swift
/// var timeline = Timeline(nodes: ["A", "B"])
/// let vote = timeline.recordSend(
///   at: .milliseconds(150), from: NodeID(0), to: NodeID(1), type: "RequestVote", class: .ask, term: Term(1))
/// timeline.recordReceive(vote, at: .milliseconds(162))
/// ```
public struct Timeline: Hashable, Sendable {
  /// What is said of the whole run. Recording an event later than ``Header/end`` moves that on.
  public var header = Header()
  /// The names of the nodes, in lane order as given.
  public private(set) var nodes: [String]
  /// Ordered by time; events of one instant stand in the order in which they happened.
  @inlinable public var events: [Event] { recordedEvents }
  /// Every message, in the order in which events first mention them.
  @inlinable public var messages: [Message] { recordedMessages }
  /// One for every `append`, `truncate` and `commit`, in the order of these events; ``Event/entry`` is a place in it.
  public internal(set) var entries: [LogEntry] = []
  /// Every cut of the run in the order in which they began; ``Event/partition`` is a place in it.
  public internal(set) var partitions: [Partition] = []
  /// What detections and notes rest on, by event.
  public internal(set) var evidence: [EventEvidence] = []
  /// Parallel to ``events`` when any event has a source line, otherwise empty.
  public internal(set) var lines: [SourceLine] = []
  @usableFromInline var recordedEvents: [Event] = []
  @usableFromInline var recordedMessages: [Message] = []
  @usableFromInline var table = LabelTable()
  @usableFromInline var contentTable = ContentTable()
  /// By message, the number of what it carries in ``contentTable``; shorter than ``messages`` when later ones carry nothing.
  @usableFromInline var contentNumbers: [UInt32] = []
  var details = SideTables()

  /// A run in which nothing has happened yet. Two nodes of one name make a file that cannot be read back.
  public init(nodes: [String]) { self.nodes = nodes }

  /// The same run with other names for its nodes, in the same order; in the texts by which nodes speak of each other too. O(events).
  package func renamed(_ names: [String]) -> Timeline {
    precondition(names.count == nodes.count, "\(names.count) names for \(nodes.count) nodes")
    var renamed = self
    renamed.nodes = names
    // The longest first: one name may begin with another.
    let changes = zip(nodes, names).sorted { $0.0.count > $1.0.count }
    for label in labelsNamingNodes {
      renamed.table.replace(label, by: changes.reduce(text(label)) { $0.replacing($1.0, with: $1.1) })
    }
    return renamed
  }

  /// The keys of notes that are about another node. Where a simulation has such notes, their texts, and those of its timers and messages.
  private var labelsNamingNodes: [LabelID] {
    let names = Set(nodes)
    let notes = events.indices.filter { index in
      events[index].kind == .note && key(ofEvent: index).map { names.contains(text($0)) } == true
    }
    var labels = Set(notes.compactMap(key(ofEvent:)))
    if case .simulated = header.source, !notes.isEmpty {
      labels.formUnion(notes.map { events[$0].label } + messages.map(\.detail))
      labels.formUnion(events.lazy.filter { $0.kind == .timer }.map(\.label))
    }
    return labels.sorted { $0.index < $1.index }
  }

  /// Every text that events and messages point at; the first is empty.
  public var labels: [String] { table.texts }

  /// The text that an event or message of this timeline names; a label of another one means something else here. O(1).
  @inlinable public func text(_ label: LabelID) -> String { table.texts[Int(label.index)] }
  /// The message that an event of this timeline names by ``Event/message``. O(1).
  @inlinable public func message(_ id: MessageID) -> Message { messages[Int(id.index)] }
  /// The name as given; "network" for ``NodeID/network``. O(1).
  public func name(_ node: NodeID) -> String { node == .network ? "network" : nodes[Int(node.index)] }
  /// Nil when no node is called so, "network" included. O(nodes).
  public func node(named name: String) -> NodeID? { nodes.firstIndex(of: name).map { NodeID($0) } }

  /// Every node, in order.
  public var nodeIDs: [NodeID] { nodes.indices.map { NodeID($0) } }

  /// The line that event `index` was read from, or nil.
  public func sourceLine(ofEvent index: Int) -> SourceLine? {
    guard index < lines.count, lines[index] != .none else { return nil }
    return lines[index]
  }

  /// The label of `text` if the run has it: for finding what is called so without adding to the run.
  public func label(of text: String) -> LabelID? { table.indices[text].map { LabelID(Int($0)) } }

  /// The label for `text`, made on first use.
  @inlinable public mutating func intern(_ text: String) -> LabelID { table.intern(text) }
}

/// Texts, each once, in the order of first use.
@usableFromInline struct LabelTable: Hashable, Sendable {
  @usableFromInline var texts: [String] = [""]
  @usableFromInline var indices: [String: UInt32] = ["": 0]

  @usableFromInline init() {}

  @usableFromInline mutating func intern(_ text: String) -> LabelID {
    if let index = indices[text] { return LabelID(Int(index)) }
    let index = texts.count
    texts.append(text)
    indices[text] = UInt32(index)
    return LabelID(index)
  }

  /// Where another label has that text already, that one is found by it.
  mutating func replace(_ label: LabelID, by text: String) {
    indices[texts[Int(label.index)]] = nil
    texts[Int(label.index)] = text
    if indices[text] == nil { indices[text] = UInt32(label.index) }
  }

  @usableFromInline static func == (left: LabelTable, right: LabelTable) -> Bool { left.texts == right.texts }
  @usableFromInline func hash(into hasher: inout Hasher) { hasher.combine(texts) }
}
