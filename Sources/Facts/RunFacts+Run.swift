public import Timelines

/// The timeline in which facts were found. Runs that differ may yield the same facts, so it takes no part in comparing them.
struct FactSource: Hashable, Sendable {
  var timeline = Timeline(nodes: [])
  /// Where the nodes take part in groups: the run with their roles and logs, which `timeline` is without.
  var grouped: Timeline?

  init() {}

  /// The leaders of two groups are no rivals, so that none of them is a leader of the run. Of a log that tells of one group, that is the run.
  init(_ run: Timeline) {
    let isSimulated = if case .simulated = run.header.source { true } else { false }
    let hasGroups = run.groups.count > (isSimulated ? 0 : 1)
    (timeline, grouped) = hasGroups ? (run.reduced(to: nil), run) : (run, nil)
  }

  static func == (left: Self, right: Self) -> Bool { true }
  func hash(into hasher: inout Hasher) {}
}

// Names, texts and messages, which facts point at. Whoever tells or checks facts needs no event.
extension RunFacts {
  /// The run itself, for whoever judges or draws single events; those who tell facts do without.
  package var timeline: Timeline { source.timeline }

  /// Whether its nodes take part in groups, each with a leader of its own.
  package var hasGroups: Bool { source.grouped != nil }

  /// The facts of each group for itself, as if it were the only one; none in a run without groups. O(groups × events).
  package var ofEachGroup: [RunFacts] {
    source.grouped.map { run in run.groups.map { RunFacts(of: run.reduced(to: $0), in: dialect) } } ?? []
  }

  /// What the run is called, where it comes from, and which settings were in force.
  public var header: Header { source.timeline.header }
  /// The names of the nodes, in lane order as given.
  public var nodes: [String] { source.timeline.nodes }
  /// One for each of ``nodes``, in the same order.
  public var nodeIDs: [NodeID] { source.timeline.nodeIDs }
  /// Where what is seen of the run begins.
  public var begin: Instant { window?.from ?? .zero }
  /// The moment the observation ends, or what is seen of it.
  public var end: Instant { window?.to ?? header.end }
  /// Whether the run was read from the logs of a real system, which print less than a simulation records.
  public var isImported: Bool { if case .imported = header.source { true } else { false } }

  /// Every text that facts point at, by label.
  public var texts: [String] { source.timeline.labels }

  /// The name that the run gives a node; "network" for `NodeID.network`. O(1).
  public func name(_ node: NodeID) -> String { source.timeline.name(node) }
  /// The words behind a label of this run; empty for `LabelID.empty`. O(1).
  public func text(_ label: LabelID) -> String { source.timeline.text(label) }
  /// What a message of this run is and between whom; when it was sent, only events say. O(1).
  public func message(_ id: MessageID) -> Message { source.timeline.message(id) }

  /// How far apart the events of one step of a node may be stamped.
  package var tolerance: Elapsed { source.timeline.tolerance }

  /// The term that all nodes enter as followers at instant zero; nil when they do not. O(nodes).
  package var startTerm: Term? {
    guard begin == .zero else { return nil }
    var started: Set<NodeID> = []
    var term: Term?
    for event in source.timeline.events.prefix(8 * nodes.count + 64) {
      guard event.time == .zero else { break }
      guard event.kind == .state, started.insert(event.node).inserted else { continue }
      guard event.role == .follower, term == nil || term == event.term else { return nil }
      term = event.term
    }
    return started.count == nodes.count ? term : nil
  }
}

extension RunFacts {
  /// The term that a message makes known to its receiver.
  package func newestTerm(in id: MessageID) -> Term { source.timeline.newestTerm(in: id) }
}

extension Timeline {
  /// The term of a message; of a refusal in the term of what it refuses, as the nack of Paxos, the one that its sender has promised.
  func newestTerm(in id: MessageID) -> Term {
    let message = message(id)
    guard message.messageClass == .no, let promised = content(of: id)?.promised, promised.isKnown else {
      return message.term
    }
    return promised
  }
}

extension Timeline {
  /// Whether somebody has written down what nodes did, and no message: that none is told does not say that none was sent.
  package var omitsMessages: Bool { header.source == .unknown && messages.isEmpty }
}
