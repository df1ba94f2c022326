import Dialects
import Timelines

/// Tells from the events of a run which state its nodes enter, and why.
struct StateReader {
  private struct Reason {
    var code: String
    var words: String
  }

  /// What a reason is told from.
  private struct ReasonKey: Hashable {
    var code: LabelID?
    var peer: NodeID?
    var text: LabelID
  }

  private let timeline: Timeline
  private let dialect: Dialect
  private let machine: StateMachine
  /// By kind of event: how it can put a node into a state.
  private let entries: [[(state: Int, entry: StateEntry)]]
  /// What a reason means. Only looked up.
  private var reasons: [ReasonKey: Reason] = [:]
  /// By node: what happened last, for protocols that say no reasons.
  private var last: [Event?]
  /// By node: the states that it has been in.
  private var been: [Set<Int>]
  private var terms: [Term]
  private var conflicts: OpenConflicts
  /// By node, and then by the number of a subject: its state, unless that is the first.
  private var subjects: [[Int: Int]]
  /// By value: the event that appends it first; empty unless an entry asks for that. Only looked up.
  private var origins: [LabelID: Int] = [:]

  init(_ timeline: Timeline, _ machine: StateMachine, _ dialect: Dialect) {
    self.timeline = timeline
    self.machine = machine
    self.dialect = dialect
    var entries: [[(state: Int, entry: StateEntry)]] = EventKind.allCases.map { _ in [] }
    for one in machine.entries { entries[Int(one.entry.event.rawValue)].append(one) }
    self.entries = entries
    last = timeline.nodes.map { _ in nil }
    been = timeline.nodes.map { _ in [] }
    terms = timeline.nodes.map { _ in .unknown }
    conflicts = OpenConflicts(nodes: timeline.nodes.count)
    subjects = machine.subject == nil ? [] : timeline.nodes.map { _ in [:] }
    guard machine.entries.contains(where: { $0.entry.isFirst != nil }) else { return }
    for index in timeline.events.indices.reversed() where timeline.events[index].kind == .append {
      origins[timeline.entries[timeline.events[index].entry].value] = index
    }
  }

  /// The state that `event` puts its node into; nil when it says nothing about states.
  mutating func read(_ event: Event, _ index: Int, state: Int?) -> (state: Int, cause: String)? {
    let node = Int(event.node.index)
    defer { last[node] = event }
    if event.kind == .learn || event.kind == .note { conflicts.absorb(event, index, after: last[node], in: timeline) }
    let candidates = entries[Int(event.kind.rawValue)]
    if candidates.isEmpty { return nil }
    let reason = event.kind == .state ? reason(of: event, index) : Reason(code: "", words: "")
    guard let (next, entry) = candidates.first(where: { fits($0.entry, event, index, reason.code, state) }) else {
      return nil
    }
    if event.kind == .state { terms[node] = event.term }
    if entry.stays { return nil }
    let entered = machine.subject == nil ? next : move(subject(of: event, index), of: node, to: next)
    if machine.subject != nil, entered == state { return nil }
    been[node].insert(entered)
    return (entered, entry.cause ?? reason.words)
  }

  // MARK: Subjects

  /// The numbers of the subjects that a node has in a state other than the first, in order.
  func subjects(of node: NodeID, in state: Int) -> [Int] {
    machine.subject == nil ? [] : subjects[Int(node.index)].filter { $0.value == state }.keys.sorted()
  }

  /// Nil for an event that is about none.
  func subject(of event: Event, _ index: Int) -> Int? {
    switch (machine.subject, event.kind) {
    case (.request, .request), (.request, .response): event.number
    case (.peer, .detect): Int(event.suspect.index)
    case (.peer, .note): timeline.key(ofEvent: index).flatMap { timeline.nodes.firstIndex(of: timeline.text($0)) }
    default: nil
    }
  }

  /// Without a subject, all are forgotten. Returns the state of the node.
  private mutating func move(_ subject: Int?, of node: Int, to state: Int) -> Int {
    guard let subject else {
      subjects[node] = [:]
      return state
    }
    subjects[node][subject] = state == 0 ? nil : state
    return subjects[node].values.max() ?? 0
  }

  // MARK: Conditions

  private func fits(_ entry: StateEntry, _ event: Event, _ index: Int, _ reason: String, _ state: Int?) -> Bool {
    let node = Int(event.node.index)
    if let roles = entry.roles, !roles.contains(event.role.word), !roles.contains(timeline.roleWord(ofEvent: index)) {
      return false
    }
    if let wanted = entry.reason, wanted != reason { return false }
    if let types = entry.types, !says(event, types) { return false }
    if let value = entry.value, timeline.text(timeline.said(by: event)) != value { return false }
    if let codes = entry.codes, !codes.contains(timeline.text(timeline.code(ofEvent: index) ?? .empty)) { return false }
    if let function = entry.function, timeline.function(ofEvent: index).map(timeline.text) != function { return false }
    if let isFirst = entry.isFirst, (origins[timeline.entries[event.entry].value] == index) != isFirst { return false }
    if let from = entry.from, !isFrom(from, state) { return false }
    if let (key, hasBeen) = entry.been, let place = place(key), been[node].contains(place) != hasBeen { return false }
    if let isInConflict = entry.isInConflict, conflicts.holds(event.node) != isInConflict { return false }
    if let isNewer = entry.isNewer {
      guard event.kind == .state || event.kind == .decide else { return false }
      if (terms[node].isKnown && event.term > terms[node]) != isNewer { return false }
    }
    return entry.after.map { stands($0, before: event) } ?? true
  }

  private func place(_ key: String) -> Int? { machine.states.firstIndex { $0.key == key } }

  private func isFrom(_ origin: StateEntry.Origin, _ state: Int?) -> Bool {
    switch origin {
    case .nothing: state == nil
    case .states(let keys): state.map { keys.contains(machine.states[$0].key) } ?? false
    }
  }

  private func says(_ event: Event, _ types: [NamePattern]) -> Bool {
    guard event.isMessage else { return false }
    let type = timeline.text(timeline.message(event.message).type)
    return types.contains { $0.matches(type) }
  }

  private func stands(_ before: StateEntry.Before, before event: Event) -> Bool {
    guard let last = last[Int(event.node.index)], last.time == event.time else { return false }
    switch before {
    case .event(let kind): return last.kind == kind
    case .hearing(let types): return last.kind == .receive && says(last, types)
    }
  }

  // MARK: Reasons

  /// The dialect's words for a code; where it has none, the text of the run, without the node that made it so.
  private mutating func reason(of event: Event, _ index: Int) -> Reason {
    let key = ReasonKey(
      code: timeline.code(ofEvent: index), peer: timeline.peer(ofEvent: index), text: event.label)
    if let known = reasons[key] { return known }
    let code = timeline.reasonCode(ofEvent: index)
    var words = dialect.words(ofReason: code)
    if words == nil, key.peer != nil || event.label == .empty { words = code.replacing("-", with: " ") }
    let tamed = (words ?? timeline.text(event.label)).tamed(to: 40)
    let reason = Reason(code: tamed.isEmpty ? "" : code, words: tamed)
    reasons[key] = reason
    return reason
  }
}

extension Timeline {
  /// The detail of a message, or else the event's label.
  func said(by event: Event) -> LabelID { event.isMessage ? message(event.message).detail : event.label }
}
