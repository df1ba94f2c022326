// What was noticed of liars, and what was refused.

extension NaiveChecks {
  static let accusers: [String: Check] = [
    "equivocates": { run, claim in
      let group = claim["messages"].list.compactMap { $0.number.flatMap { run.messages[$0] } }
      let pair = claim["pair"].list.compactMap { $0.number.flatMap { run.messages[$0] } }
      guard pair.count == 2, Set(pair.map(\.id)).isSubset(of: group.map(\.id)) else { return false }
      let arrived = group.filter { !$0.received.isEmpty }
      return group.allSatisfy { $0.source == claim["node"].text && $0.sent == claim["at_us"].number }
        && group.contains { $0.lie == "equivocate" } && content(of: pair[0]) != content(of: pair[1])
        && Set(arrived.map(\.id)) == Set(claim["arrived"].list.compactMap(\.number))
    },
    "notices": { run, claim in
      run.events.indices.contains { place in
        let note = run.events[place]
        return note.kind == "note" && note.time == claim["at_us"].number && note.node == claim["node"].text
          && note.text("text") == claim["text"].text && note.fields["evidence"].list == claim["evidence"].list
          && isRefused(place, in: run) == claim["refused"].flag
      }
    },
    "refuse messages": { run, claim in
      let notes = run.events.indices.filter { isRefused($0, in: run) }.map { run.events[$0] }.filter {
        $0.time >= run.begin && $0.text("text") == claim["reason"].text && run.lies(of: $0.node).isEmpty
      }
      let sources = notes.flatMap { $0.fields["evidence"].list }.compactMap {
        $0.number.flatMap { run.messages[$0]?.source }
      }
      return notes.first?.time == claim["first_us"].number
        && notes.count == claim["count"].number && !notes.isEmpty
        && Set(notes.compactMap(\.node)) == Set(claim["nodes"].texts) && Set(sources) == Set(claim["sources"].texts)
    },
    "refuses": { run, claim in
      let found = run.events("detect", on: claim["node"].text).first {
        $0.text("suspect") == claim["suspect"].text
      }
      guard let found, claim["node"].text != nil else { return false }
      let refused = run.messages.values.flatMap { message in
        message.source == claim["suspect"].text && message.target == claim["node"].text
          ? message.dropped.filter { $0.cause == "refused" && $0.time >= max(found.time, run.begin) }.map(\.time) : []
      }
      return refused.min() == claim["first_us"].number && refused.count == claim["count"].number
    },
    "take a false number": { run, claim in
      let learned = run.events("learn").filter { $0.text("item") == claim["item"].text }
      let truth = learned.first?.number("version")
      return claim["nodes"].texts
        == run.nodes.filter { node in
          let versions = learned.filter { $0.node == node }.map { $0.number("version") }
          return versions.first == truth && versions.contains { $0 != truth }
        }
    },
    "is told otherwise": { run, claim in
      run.events("learn", on: claim["node"].text).contains {
        $0.time == claim["at_us"].number && $0.text("item") == claim["version"].text && claim["node"].text != nil
      } && !claim["liar"].texts.isEmpty && claim["liar"].texts.allSatisfy { !run.lies(of: $0).isEmpty }
    },
  ]

  /// What a message tells whomever it is for.
  private static func content(of message: NaiveRun.Message) -> [JSON] {
    let said = ["key", "value", "version", "entries", "detail"].map { message.fields[$0] }
    return said.allSatisfy { $0 == .null } ? [.text(message.type)] : said
  }

  /// Whether a note about one message is followed by its refusal.
  private static func isRefused(_ place: Int, in run: NaiveRun) -> Bool {
    guard run.events[place].kind == "note", place + 1 < run.events.count else { return false }
    let next = run.events[place + 1]
    return next.kind == "drop" && next.text("cause") == "refused" && next.node == run.events[place].node
      && run.events[place].fields["evidence"].list == [next.fields["message"]]
  }
}
