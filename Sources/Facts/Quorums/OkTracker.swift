import Dialects
import Timelines

/// Which oks cover which entries of whose log: those up to the index that they say to match, or the slot that they name.
///
/// In Paxos there is one place only. Where an ok to a log does not say how far it goes, it covers what the leader's log held
/// when the request was sent that it answers.
struct OkTracker {
  private struct Key: Hashable {
    var leader: NodeID
    var term: Term
  }

  /// The place that an ok covers, and for which value; nil where nothing says it.
  private struct Cover: Hashable {
    var place: Int
    var value: LabelID?
  }

  /// How far one follower's oks reach. In Raft `upTo` alone counts, in Paxos the single places.
  private struct Reach {
    var upTo = 0
    var places: Set<Cover> = []

    mutating func extend(to cover: Cover) {
      upTo = max(upTo, cover.place)
      places.insert(cover)
    }

    /// An ok to what a liar has proposed beside `value` is none to that.
    func has(_ value: LabelID, at place: Int) -> Bool {
      places.contains(Cover(place: place)) || places.contains(Cover(place: place, value: value))
        || value == .empty && places.contains { $0.place == place }
    }
  }

  private struct Answers {
    var said: [NodeID: Reach] = [:]
    var heard: [NodeID: Reach] = [:]
  }

  private struct Pair: Hashable {
    var source: NodeID
    var target: NodeID
  }

  private let timeline: Timeline
  private let capabilities: Capabilities
  private let types: MessageTypes
  /// Whether a heartbeat's answer confirms the log; where the dialect does not say, it does in simulated runs only.
  private let countsHeartbeats: Bool
  /// Only then are two values proposed for one place in one term.
  private let hasLies: Bool
  private var logs: LogReplay
  private var eventCount = 0
  /// What each request covers once it is accepted, and what each ok therefore covers.
  private var reach: [MessageID: Cover] = [:]
  /// The request that a follower has received last from a leader: the one it answers next.
  private var lastRequest: [Pair: MessageID] = [:]
  private var answers: [Key: Answers] = [:]

  init(_ timeline: Timeline, _ capabilities: Capabilities, _ types: MessageTypes) {
    self.timeline = timeline
    self.capabilities = capabilities
    self.types = types
    let isImported = if case .imported = timeline.header.source { true } else { false }
    countsHeartbeats = capabilities.heartbeatsConfirm ?? !isImported
    hasLies = timeline.messages.contains { $0.lie != nil }
    logs = LogReplay(timeline, hasSlots: capabilities.settlesSingly)
  }

  mutating func absorbLog(_ event: Event) {
    logs.follow(event, eventCount, in: timeline)
    eventCount += 1
  }

  mutating func absorb(_ event: Event, _ message: Message) {
    switch (message.messageClass, event.kind) {
    case (.append, .send) where types.contains(message, as: .appends):
      reach[event.message] = Cover(place: place(of: event.message, message), value: value(of: event.message))
    case (.append, .receive) where types.contains(message, as: .appends):
      // What nobody answers, no ok answers.
      if !capabilities.heartbeatsAreAnswered, types.isNamed(message.type, .heartbeats) { return }
      lastRequest[Pair(source: message.source, target: message.target)] = event.message
    case (.ok, .send) where types.contains(message, as: .acknowledges): note(event.message, message, isHeard: false)
    case (.ok, .receive) where types.contains(message, as: .acknowledges): note(event.message, message, isHeard: true)
    default: return
    }
  }

  // MARK: Requests

  private func place(of id: MessageID, _ request: Message) -> Int {
    if capabilities.has(.decree) { return 1 }
    let content = timeline.content(of: id)
    if capabilities.settlesSingly { return content?.index ?? 0 }
    if let previous = content?.previous, let entries = content?.entries { return previous.index + entries.count }
    return logs.logs[Int(request.source.index)].end
  }

  private func value(of id: MessageID) -> LabelID? { hasLies ? timeline.content(of: id)?.value : nil }

  // MARK: Oks

  private mutating func note(_ id: MessageID, _ ok: Message, isHeard: Bool) {
    guard ok.term.isKnown else { return }
    if !countsHeartbeats, types.isNamed(ok.type, .heartbeats) { return }
    let cover: Cover
    if let known = reach[id] ?? placeSaid(in: id).map({ Cover(place: $0, value: value(of: id)) }) {
      cover = known
    } else {
      guard let request = lastRequest[Pair(source: ok.target, target: ok.source)],
        timeline.message(request).term == ok.term, let covered = reach[request]
      else { return }
      cover = covered
      reach[id] = cover
    }
    // In place: a copy would take as long as the follower's oks are many.
    let key = Key(leader: ok.target, term: ok.term)
    answers[key, default: Answers()].said[ok.source, default: Reach()].extend(to: cover)
    if isHeard { answers[key, default: Answers()].heard[ok.source, default: Reach()].extend(to: cover) }
  }

  /// The place that an ok names itself.
  private func placeSaid(in ok: MessageID) -> Int? {
    guard !capabilities.has(.decree), let content = timeline.content(of: ok) else { return nil }
    return capabilities.settlesSingly ? content.index : content.match
  }

  /// Whose oks covering this place the leader has received so far.
  func heard(by leader: NodeID, term: Term, index: Int, value: LabelID) -> Set<NodeID> {
    covering(index, value, answers[Key(leader: leader, term: term)]?.heard ?? [:])
  }

  /// Who has sent such an ok so far.
  func said(to leader: NodeID, term: Term, index: Int, value: LabelID) -> Set<NodeID> {
    covering(index, value, answers[Key(leader: leader, term: term)]?.said ?? [:])
  }

  private func covering(_ index: Int, _ value: LabelID, _ reaches: [NodeID: Reach]) -> Set<NodeID> {
    let isPrefix = !capabilities.settlesSingly
    return Set(reaches.filter { isPrefix ? $0.value.upTo >= index : $0.value.has(value, at: index) }.keys)
  }
}
