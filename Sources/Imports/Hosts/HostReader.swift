import Timelines

/// Takes the events of a ``HostTimeline`` back to the drafts that they were written from; the inverse of ``Assembly``.
struct HostReader {
  private let host: HostTimeline
  /// Among the nodes of the import.
  private let node: Int
  /// Where the logs of the host begin among the files of the import.
  private let firstFile: Int
  private let notes: NoteReader
  /// The unit of stamps that are finer than seconds.
  private let resolution: Int64
  /// When its last process was last seen, where the end of that was only concluded.
  private var lastSeen: Int64?
  /// The time of the last line that was read, and whether one before told of a start.
  private var lastLine: Int64?
  private var hasStarted = false
  private var isStopping = false
  /// The silence in which it was last concluded to have paused.
  private var pause: (start: Int64, end: Int64)?
  /// Where each receipt stands among the drafts.
  private var receipts: [MessageID: Int] = [:]
  /// By its number, where a request stands among the events.
  private var requests: [Int: Int] = [:]
  private let answered: Set<Int>

  private var timeline: Timeline { host.timeline }

  init(_ host: HostTimeline, node: Int, firstFile: Int, mapping: Mapping) {
    (self.host, self.node, self.firstFile, notes) = (host, node, firstFile, NoteReader(mapping))
    let events = host.timeline.events
    let stamped = events.filter { $0.kind == .note }
    resolution = stamped.allSatisfy { host.time($0.time) % 1_000 == 0 } ? 1_000 : 1
    answered = Set(events.filter { $0.kind == .response }.map(\.number))
  }

  mutating func read(event index: Int, into session: inout Session) throws(ImportError) {
    let event = timeline.events[index]
    guard let line = timeline.sourceLine(ofEvent: index) else {
      guard event.provenance != .logged else { throw host.refusal("an event of no log", line: index + 2) }
      return remember(concluded: index)
    }
    guard Int(line.file) + firstFile < session.files.count else {
      throw host.refusal("a line of a log that 'source' does not name", line: index + 2)
    }
    let source = SourceLine(file: firstFile + Int(line.file), line: Int(line.line))
    // The line of a crash that was concluded is the last one before it.
    if event.kind == .crash, event.provenance == .inferred {
      remember(concluded: index)
      if let lastSeen { session.lives[node].lastLines.append((lastSeen, source)) }
      return
    }
    if event.kind == .request, answered.contains(event.number) {
      requests[event.number] = index
      return
    }
    guard let said = said(index) else { throw host.refusal("a \(event.kind.word) event", line: index + 2) }
    // A node that stops loses all its peers, and its timeline does not say that the next process finds them again.
    isStopping = said.kind == .stopping || isStopping && said.kind != .start
    if isStopping, said.kind == .link { return }
    var draft = Draft(kind: said.kind, node: node, time: host.time(event.time), source: source, rule: 0)
    for (attribute, value) in said.values { draft.values[attribute] = value }
    draft.provenance = event.provenance
    draft.term = draft[.term].flatMap { Int($0) }
    draft.verdict = draft[.verdict].flatMap { Verdict(rawValue: $0) } ?? .unknown
    draft.latest = timeline.bounds(ofEvent: index).map { host.time($0.upperBound) }
    draft.resolution = draft.latest == nil ? resolution : 1_000_000
    draft.fields = fields(index)
    draft.because = timeline.because(ofEvent: index).flatMap { receipts[$0] }
    switch said.kind {
    // Where no end was concluded, the last line of the process before is all that is known.
    case .start: (draft.lastSeen, lastSeen, hasStarted) = (lastSeen ?? (hasStarted ? lastLine : nil), nil, true)
    case .late: draft.silence = pause.flatMap { draft.time - $0.end < 1_000_000 ? $0 : nil }
    case .client: session.addRequest(&draft)
    case .link:
      guard let ending = draft.fields[.code]?.text.flatMap(Session.Ending.init) else { break }
      (draft.values[.clean], draft.fields[.code]) = ("\(ending == .stopped)", nil)
    default: break
    }
    lastLine = draft.time
    let place = session.append(draft)
    if event.kind == .receive { receipts[event.message] = place }
  }

  /// What was concluded from one log is concluded anew from all; only when the node was silent has to be kept of it.
  private mutating func remember(concluded index: Int) {
    let event = timeline.events[index]
    guard event.node == host.node else { return }
    let bounds = timeline.bounds(ofEvent: index) ?? event.time...event.time
    if event.kind == .crash || event.kind == .stop { lastSeen = host.time(bounds.lowerBound) }
    if event.kind == .pause { pause = (host.time(bounds.lowerBound), host.time(bounds.upperBound)) }
  }

  /// What a rule had emitted; nil for what the logs of clusters do not tell.
  private func said(_ index: Int) -> (kind: EmitKind, values: [Attribute: String?])? {
    let event = timeline.events[index]
    // Not every kind has one.
    var text: String { timeline.text(event.label) }
    var words: String? { text.isEmpty ? nil : text }
    switch event.kind {
    case .state:
      return (.role, [.role: timeline.roleWord(ofEvent: index), .term: Self.word(event.term), .reason: words])
    case .timer: return (.timeout, notes.timeout(named: text))
    case .restart: return (.start, [.reason: words])
    case .stop: return (.stop, [.clean: "true", .reason: words])
    case .crash where text.hasPrefix("stopped"): return (.stop, [:])
    case .note: return notes.said(text)
    case .membership: return (.membership, [:])
    case .transfer: return (.transfer, [:])
    case .request: return (.client, [.text: text])
    case .response:
      guard let request = requests[event.number] else { return nil }
      let spent = max(1, (event.time - timeline.events[request].time).microseconds)
      return (.client, [.text: text, .spent: "\(spent)us", .ok: "\(event.succeeded)"])
    case .append, .truncate, .commit:
      let entry = timeline.entries[event.entry]
      return (
        .log,
        [
          .change: event.kind.word, .index: "\(entry.index)", .term: Self.word(entry.term),
          .value: timeline.text(entry.value),
        ]
      )
    case .send, .receive:
      let message = timeline.message(event.message)
      let (isSend, detail) = (event.kind == .send, timeline.text(message.detail))
      let verdict: Verdict = message.messageClass == .yes ? .yes : message.messageClass == .no ? .no : .unknown
      return (
        isSend ? .send : .receive,
        [
          .type: timeline.text(message.type),
          isSend ? .to : .from: timeline.name(isSend ? message.target : message.source),
          .term: Self.word(message.term), .detail: detail.isEmpty ? nil : detail, .verdict: verdict.rawValue,
        ]
      )
    default: return nil
    }
  }

  private static func word(_ term: Term) -> String? { term.isKnown ? "\(term.number)" : nil }

  // MARK: Fields

  private func fields(_ index: Int) -> Fields {
    let event = timeline.events[index]
    var fields = event.isMessage ? timeline.content(of: event.message).map(fields(of:)) ?? Fields() : Fields()
    fields[.group] = text(timeline.group(ofEvent: index))
    switch event.kind {
    case .membership:
      let membership = timeline.membership(ofEvent: index)
      (fields[.voters], fields[.learners]) = (ids(membership.voters), ids(membership.learners))
      (fields[.index], fields[.term]) = (number(membership.index), number(membership.term))
    case .transfer: (fields[.to], fields[.term]) = (ids([event.successor]), number(timeline.term(ofEvent: index)))
    case .request, .response:
      let request = requests[event.number] ?? index
      fields[.function] = text(timeline.function(ofEvent: request))
      (fields[.key], fields[.value]) = (text(timeline.key(ofEvent: request)), text(timeline.value(ofEvent: request)))
      fields[.code] = text(timeline.code(ofEvent: index))
    case .note:
      (fields[.code], fields[.key]) = (text(timeline.code(ofEvent: index)), text(timeline.key(ofEvent: index)))
    case .state, .restart, .stop, .crash:
      fields[.code] = text(timeline.code(ofEvent: index))
      fields[.peer] = timeline.peer(ofEvent: index).flatMap { ids([$0]) }
    default: break
    }
    return fields
  }

  private func fields(of content: MessageContent) -> Fields {
    var fields = Fields()
    let numbers: [(FieldKey, Int?)] = [
      (.index, content.index), (.commit, content.commit), (.match, content.match), (.request, content.request),
      (.version, content.version), (.bytes, content.bytes),
    ]
    for (key, value) in numbers { fields[key] = number(value) }
    for (key, position) in [(FieldKey.last, content.last), (.previous, content.previous)] {
      fields[key] = position.map { .position($0.index, number($0.term)?.number) }
    }
    (fields[.vote], fields[.peer]) = (content.vote.flatMap { ids([$0]) }, content.peer.flatMap { ids([$0]) })
    (fields[.asked], fields[.promised]) = (number(content.asked), number(content.promised))
    (fields[.code], fields[.key], fields[.value]) = (text(content.code), text(content.key), text(content.value))
    fields[.entries] = content.entries.map { entries in
      .entries(entries.map { .init(index: $0.index, term: number($0.term)?.number, value: timeline.text($0.value)) })
    }
    return fields
  }

  private func ids(_ nodes: [NodeID]) -> FieldValue? { nodes.isEmpty ? nil : .ids(nodes.map(timeline.name)) }

  private func number(_ number: Int?) -> FieldValue? { number.map { .number($0) } }

  private func number(_ term: Term) -> FieldValue? { term.isKnown ? .number(Int(term.number)) : nil }

  private func text(_ label: LabelID?) -> FieldValue? {
    label.map(timeline.text).flatMap { $0.isEmpty ? nil : .text($0) }
  }
}
