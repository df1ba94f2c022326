public import Timelines

/// A node that sent falsified messages, as only a simulated run can know.
public struct LiarCount: Hashable, Sendable {
  /// The node that really sent the messages, whatever name they speak in.
  public var node: NodeID
  /// When it did so first.
  public var first: Instant
  /// Falsified messages by lie, indexed by `Lie.rawValue`.
  public var lies = [Int](repeating: 0, count: Lie.allCases.count)

  /// Falsified messages that arrived and were refused.
  public var refused = 0
  /// When each lie was told first, indexed as ``lies``; nil for those that were not.
  public var firsts = [Instant?](repeating: nil, count: Lie.allCases.count)

  /// How many messages it falsified in this way; 0 for a lie that it never told.
  public func count(_ lie: Lie) -> Int { lies[Int(lie.rawValue)] }
  /// Falsified messages, whatever the lie; whether they arrived does not matter.
  public var total: Int { lies.reduce(0, +) }
}

/// One kind of lie that a node told.
public struct LieCount: Hashable, Sendable {
  /// Who told it.
  public var node: NodeID
  /// How the messages were falsified.
  public var lie: Lie
  /// Falsified messages that it sent, at least one.
  public var count: Int
  /// When it did so first.
  public var first: Instant
}

extension LiarCount {
  /// What it told of each kind of lie, in the order of `Lie.allCases`.
  public var kinds: [LieCount] {
    Lie.allCases.compactMap { lie in
      firsts[Int(lie.rawValue)].map { LieCount(node: node, lie: lie, count: count(lie), first: $0) }
    }
  }
}

/// Messages of one class that a liar sent at one instant and that say different things; where they say nothing, they have
/// other types, such as commit and abort.
public struct Equivocation: Hashable, Sendable {
  /// The node that contradicts itself.
  public var liar: NodeID
  /// When all of the messages left it.
  public var at: Instant
  /// Every message of the group, in order; the first of each content stands in ``pair``.
  public var messages: [MessageID]
  /// The first two messages whose contents differ; of those that arrived, where two of them do.
  public var pair: [MessageID]
  /// Which of ``messages`` arrived.
  public var arrived: [MessageID] = []

  /// Whether two nodes heard different things: before that nobody can know.
  public var isHeard: Bool { pair.allSatisfy(arrived.contains) }
}

/// A node that holds another to be faulty.
public struct Detection: Hashable, Sendable {
  /// When the node said so.
  public var at: Instant
  /// The accuser, who may be a liar itself.
  public var node: NodeID
  /// The accused, who may be honest.
  public var suspect: NodeID
  /// In the node's own words; may be empty.
  public var reason: LabelID
  /// The messages that show it; empty when the node names none.
  public var evidence: [MessageID]
}

/// Something a node noticed about messages without accusing anybody: a failed check, a contradiction.
public struct Notice: Hashable, Sendable {
  /// When it was noticed: for a message that was refused, on its arrival.
  public var at: Instant
  /// Who noticed it.
  public var node: NodeID
  /// What it noticed, in its own words.
  public var text: LabelID
  /// At least one message. One that the node refused, or several that contradict each other.
  public var evidence: [MessageID]
  /// Whether it refused the message at that instant.
  public var isRefusal: Bool
}

/// Messages of one node that another, having detected it, refused.
public struct Quarantine: Hashable, Sendable {
  /// Who refuses the messages.
  public var node: NodeID
  /// Who sent them, and was detected by ``node``, at the latest at that very instant.
  public var suspect: NodeID
  /// When it refused the first one.
  public var first: Instant
  /// Messages refused, the first one included.
  public var count: Int
}

/// Collects lies, detections and notices.
struct LieTracker {
  private let timeline: Timeline
  private(set) var liars: [LiarCount] = []
  /// The messages that they were counted for.
  private var falsified: Set<MessageID> = []
  private(set) var detections: [Detection] = []
  private(set) var notices: [Notice] = []
  private(set) var equivocations: [Equivocation] = []
  private(set) var quarantines: [Quarantine] = []
  /// Refusals of the last instant that had any: a detection that follows at the same instant counts for them too.
  private var refusals: [(node: NodeID, suspect: NodeID)] = []
  private var refusalTime = Instant.zero
  /// The messages sent last: one source, one instant, one class.
  private var group: [MessageID] = []
  private var groupTime = Instant.zero
  private var equivocationOfMessage: [MessageID: Int] = [:]
  /// By who detects and who is suspected.
  private var firstDetections: [[NodeID]: Instant] = [:]

  init(_ timeline: Timeline) { self.timeline = timeline }

  mutating func absorb(_ event: Event, index: Int) {
    switch event.kind {
    case .send: absorbSend(event)
    case .receive:
      closeGroup(before: event.time)
      if let place = equivocationOfMessage[event.message], !equivocations[place].arrived.contains(event.message) {
        equivocations[place].arrived.append(event.message)
      }
    case .drop where event.cause == .refused:
      if event.time != refusalTime { settleRefusals() }
      refusalTime = event.time
      let message = timeline.message(event.message)
      refusals.append((event.node, message.source))
      if falsified.contains(event.message), let place = liars.firstIndex(where: { $0.node == message.source }) {
        liars[place].refused += 1
      }
      if let last = notices.last, last.at == event.time, last.node == event.node, last.evidence == [event.message] {
        notices[notices.count - 1].isRefusal = true
      }
    case .detect:
      let pair = [event.node, event.suspect]
      firstDetections[pair] = firstDetections[pair] ?? event.time
      detections.append(
        Detection(
          at: event.time, node: event.node, suspect: event.suspect, reason: event.label,
          evidence: timeline.evidence(ofEvent: index)))
    case .note:
      let evidence = timeline.evidence(ofEvent: index)
      guard !evidence.isEmpty else { return }
      notices.append(
        Notice(at: event.time, node: event.node, text: event.label, evidence: evidence, isRefusal: false))
    default: break
    }
  }

  private mutating func absorbSend(_ event: Event) {
    let message = timeline.message(event.message)
    if let first = group.first.map(timeline.message),
      first.source != message.source || first.messageClass != message.messageClass || groupTime != event.time
    {
      closeGroup()
    }
    group.append(event.message)
    groupTime = event.time
    guard let lie = message.lie else { return }
    falsified.insert(event.message)
    let place = liars.firstIndex { $0.node == message.source } ?? liars.count
    if place == liars.count { liars.append(LiarCount(node: message.source, first: event.time)) }
    liars[place].lies[Int(lie.rawValue)] += 1
    if liars[place].firsts[Int(lie.rawValue)] == nil { liars[place].firsts[Int(lie.rawValue)] = event.time }
  }

  /// Messages of one instant are one group, whatever arrives at that instant.
  private mutating func closeGroup(before time: Instant) { if groupTime < time { closeGroup() } }

  private mutating func closeGroup() {
    defer { group = [] }
    let messages = group.map(timeline.message)
    guard messages.contains(where: { $0.lie == .equivocate }), let first = group.first,
      let other = group.first(where: { differ($0, first) })
    else { return }
    for message in group { equivocationOfMessage[message] = equivocations.count }
    equivocations.append(
      Equivocation(liar: messages[0].source, at: groupTime, messages: group, pair: [first, other]))
  }

  /// Whether two messages say different things.
  private func differ(_ one: MessageID, _ other: MessageID) -> Bool {
    let (first, second) = (Saying(one, in: timeline), Saying(other, in: timeline))
    let isSameType = timeline.message(one).type == timeline.message(other).type
    return first.isEmpty && second.isEmpty ? !isSameType : isSameType && first != second
  }

  /// What a message tells, without what depends on whom it is for.
  private struct Saying: Equatable {
    private var key: LabelID?
    private var value: LabelID?
    private var version: Int?
    private var entries: [LabelID] = []
    private var exchange: ExchangeContent?
    private var detail = LabelID.empty

    init(_ id: MessageID, in timeline: Timeline) {
      guard let content = timeline.content(of: id) else {
        // Files of format 1 say in the detail alone what was said of whom.
        detail = timeline.message(id).detail
        return
      }
      key = content.key
      value = content.value
      version = content.version
      entries = content.entries?.map(\.value) ?? []
      exchange = content.exchange
    }

    var isEmpty: Bool {
      key == nil && value == nil && version == nil && entries.isEmpty && exchange == nil && detail == .empty
    }
  }

  private mutating func settleRefusals() {
    for (node, suspect) in refusals where firstDetections[[node, suspect]] ?? .never <= refusalTime {
      if let known = quarantines.firstIndex(where: { $0.node == node && $0.suspect == suspect }) {
        quarantines[known].count += 1
      } else {
        quarantines.append(Quarantine(node: node, suspect: suspect, first: refusalTime, count: 1))
      }
    }
    refusals = []
  }

  mutating func finish() {
    closeGroup()
    for place in equivocations.indices {
      let heard = equivocations[place].messages.filter(equivocations[place].arrived.contains)
      if let first = heard.first, let other = heard.first(where: { differ($0, first) }) {
        equivocations[place].pair = [first, other]
      }
    }
    settleRefusals()
  }
}
