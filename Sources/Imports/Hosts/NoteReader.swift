import Timelines

/// Reads the notes that ``Assembly`` writes for what has no event of its own in a timeline: starts, links, whom a node follows.
struct NoteReader {
  /// What the mapping can say of links.
  private let links: [Emit]
  /// And of timers.
  private let timeouts: [Emit]

  init(_ mapping: Mapping) {
    let emits = mapping.rules.flatMap(\.emits)
    (links, timeouts) = (emits.filter { $0.kind == .link }, emits.filter { $0.kind == .timeout })
  }

  /// What a rule had emitted for a timer: a timeline has its name, and the mapping may have its length.
  func timeout(named name: String) -> [Attribute: String?] {
    let emit = timeouts.count == 1 ? timeouts[0] : nil
    return [.name: name, .by: emit?.values[.by]?.constant, .expected: emit?.values[.expected]?.constant]
  }

  /// What a rule had emitted for a note with this text.
  func said(_ text: String) -> (kind: EmitKind, values: [Attribute: String?]) {
    if text == "started" { return (.start, [:]) }
    if text == "stopping" { return (.stopping, [:]) }
    if text == "lost the leader" { return (.leader, [.change: "lost"]) }
    if let reason = Self.rest(of: text, after: "stopping: ") { return (.stopping, [.reason: reason]) }
    for (words, change) in [("leader is ", "elected"), ("lost leader ", "lost")] {
      guard let rest = Self.rest(of: text, after: words) else { continue }
      let (leader, term) = Self.parts(of: rest, around: " in term ") ?? (rest, "")
      return (.leader, [.change: change, .leader: leader, .term: UInt32(term).flatMap { $0 < .max ? term : nil }])
    }
    if let rest = Self.rest(of: text, after: "link to "), let link = link(rest) { return (.link, link) }
    if let rest = Self.rest(of: text, after: "heartbeat"), let (to, length) = Self.parts(of: rest, around: " late by ")
    {
      return (
        .late,
        [.to: Self.rest(of: to, after: " to "), .by: length.replacing(" ", with: "").replacing("min", with: "m")]
      )
    }
    for (verb, towards, kind) in [("sent ", " to", EmitKind.send), ("received ", " from", .receive)] {
      let type = Self.rest(of: text, after: verb).flatMap {
        Self.parts(of: $0, around: towards + " a peer not known yet")
      }
      if let type { return (kind, [.type: type.0]) }
    }
    return (.note, [.text: text])
  }

  /// Of "n2 is down: stream lost" and "n2 is back". It is stale if any rule that may have told it says so.
  private func link(_ text: String) -> [Attribute: String?]? {
    for (words, state) in [(" is back", "up"), (" is down", "down")] {
      guard let (peer, rest) = Self.parts(of: text, around: words) else { continue }
      let name = Self.rest(of: rest, after: ": ")
      let isStale = links.contains { emit in
        emit.values[.stale]?.constant == "true" && emit.values[.state]?.constant ?? state == state
          && (state == "up" || emit.values[.name].flatMap { $0.constant ?? name } == name)
      }
      return [.state: state, .peer: peer, .name: name, .stale: "\(isStale)"]
    }
    return nil
  }

  private static func rest(of text: String, after words: String) -> String? {
    text.hasPrefix(words) ? String(text.dropFirst(words.count)) : nil
  }

  private static func parts(of text: String, around words: String) -> (String, String)? {
    text.firstRange(of: words).map { (String(text[..<$0.lowerBound]), String(text[$0.upperBound...])) }
  }
}
