import Timelines

extension LogReader {
  /// Where a line stands: whose it is, its time on that node's clock, and that of the node's line before it.
  struct Place {
    var node: Int
    var time: Int64
    var lastSeen: Int64?
    var source: SourceLine
  }

  /// Adds the event that the current line stands for by `emit`, unless it lacks something.
  mutating func add(_ emit: Emit, rule: Int, at place: Place) {
    guard var draft = draft(of: emit, rule: rule, at: place) else { return }
    let (node, time) = (place.node, place.time)
    if emit.kind == .stop { boots[node].rules = [] }
    // A process learns who takes part while it starts.
    if emit.kind != .start, emit.kind != .system, emit.kind != .membership { boots[node].lastEvent = time }
    if record.stamp.resolution > Self.fineUnit { coarse[node].append(session.drafts.count) }
    if emit.kind == .receive { lastReceipt = session.drafts.count }
    if emit.kind == .link, isOvertaken(at: place) {
      draft.time = record.stamp.microseconds
      _ = session.insert(draft)
    } else {
      _ = session.append(draft)
    }
  }

  /// Whether the line of another thread came between the stamp of the current one and its writing. Every connection has a thread, and
  /// what it says of its link keeps its own time, as it does in an export that sorts lines.
  private func isOvertaken(at place: Place) -> Bool {
    let stamp = record.stamp
    return (1...10_000).contains(place.time - stamp.microseconds) && stamp.resolution <= Self.fineUnit
      && stamp.microseconds >= session.lives[place.node].first
  }

  private mutating func draft(of emit: Emit, rule: Int, at place: Place) -> Draft? {
    guard let (wording, term) = wordings.read(emit, &record) else { return nil }
    var draft = Draft(kind: emit.kind, node: place.node, time: place.time, source: place.source, rule: rule)
    draft.values = wordings[wording].values
    draft.verdict = wordings[wording].verdict
    draft.hasCommonKey = emit.hasCommonKey
    draft.resolution = record.stamp.resolution
    if clock != nil { draft.clock = clock }
    if emit.kind == .setting {
      if let name = draft[.name] { record.history.settings[name] = draft[.value] }
      return nil
    }
    if let least = draft[.after].flatMap({ DurationReader.read($0) }), let seen = place.lastSeen,
      place.time - seen < least
    {
      return nil
    }
    if !emit.says.isEmpty { readFields(of: emit, into: &draft) }
    if let group, record.group != nil, emit.kind.fields.optional.contains(.group) {
      draft.fields[.group] = .text(group)
    }
    for key in emit.kind.requiredFields where draft.fields[key] == nil { return nil }
    // A draft takes no number for its term that is out of range.
    draft.term = term
    if let term, draft.term == nil {
      session.report.find(.warning, "\(session.place(place.source)): \(term) is no term")
    }
    draft.isSettled = !wordings[wording].hasMarkers && draft.fields.isResolved
    guard complete(&draft, lastSeen: place.lastSeen) else { return nil }
    if record.stamp.resolution > Self.fineUnit {
      draft.latest = max(place.time, record.stamp.microseconds + record.stamp.resolution - 1)
    }
    return draft
  }

  /// Adds what the lines before it tell of a draft; false where they tell that it is no event.
  private mutating func complete(_ draft: inout Draft, lastSeen: Int64?) -> Bool {
    let (node, time) = (draft.node, draft.time)
    switch draft.kind {
    case .role, .term:
      if draft.term == nil, let last = terms[node] {
        draft.term = last
        draft.provenance = .inferred
      }
      terms[node] = draft.term ?? terms[node]
    case .start:
      guard let seen = boot(node, draft.rule, time, lastSeen) else { return false }
      draft.lastSeen = seen.lastSeen
      if let last = seen.lastSeen { returns.append(Return(node: node, lastSeen: last, line: Int(draft.source.line))) }
    case .late:
      // The last one may only be that between a coarse stamp and the next fine one.
      draft.silence = session.lives[node].silences.reversed().prefix { time - $0.end < 1_000_000 }
        .max { $0.end - $0.start < $1.end - $1.start }
      // Where no line measures it, the silence does.
      if draft[.by] == nil {
        let least = draft[.expected].flatMap { DurationReader.read($0) } ?? 0
        guard let silence = draft.silence, silence.end - silence.start >= least else { return false }
        draft.values[.by] = "\(silence.end - silence.start)us"
      }
    case .client: session.addRequest(&draft)
    case .span:
      let until = draft[.until].map { Slice($0) }
      if let until, let end = framer.stamp(until.bytes, until.range, framing: record.framing) {
        draft.values[.spent] = "\(max(0, end.microseconds - time))us"
      }
    default: break
    }
    return true
  }
}
