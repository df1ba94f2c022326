// Which keys a line has, and which it should have.

extension TimelineReader {
  /// Refuses a line that lacks a key that its kind needs, or has one that its kind or the file's format does not know.
  @inline(__always)
  func checkKeys(of draft: EventDraft) throws(JSONError) {
    guard draft.keys.contains(.event) else {
      throw JSONError(at: draft.start, found: "a line without \"event\"", expected: "each event to say what it is")
    }
    let kind = Int(draft.kind.rawValue)
    if version < draft.kind.firstVersion {
      throw laterFormat(
        at: offset(ofValueOf: .event, inLineAt: draft.start), "the event \(quoted(draft.kind.word))")
    }
    let required = words.requiredKeys[kind]
    if !required.isSubset(of: draft.keys), let missing = required.subtracting(draft.keys).words.first {
      throw JSONError(
        at: draft.start, found: "\(draft.kind.withArticle) without \(quoted(missing))",
        expected: "at least " + required.words.joined(separator: ", "))
    }
    let allowed = words.allowedKeys[kind]
    if !draft.keys.isSubset(of: allowed), let extra = draft.keys.subtracting(allowed).keys.first {
      throw JSONError(
        at: offset(of: extra, inLineAt: draft.start),
        found: "the key \(quoted(extra.word)) in \(draft.kind.withArticle)",
        expected: "one of " + (version == 1 ? words.plainKeys[kind] : allowed).words.joined(separator: ", "))
    }
    if version == 1, let later = draft.keys.subtracting(words.plainKeys[kind]).keys.first {
      throw laterFormat(
        at: offset(of: later, inLineAt: draft.start), "the key \(quoted(later.word)) in \(draft.kind.withArticle)")
    }
    try checkTogether(draft)
  }

  /// Keys that only together, or only apart, make sense.
  @inline(__always)
  private func checkTogether(_ draft: EventDraft) throws(JSONError) {
    let keys = draft.keys
    if keys.contains(.like) {
      let copied = draft.kind == .drop ? FieldKeys.copied.subtracting(FieldKeys(.code)) : .copied
      if !keys.isDisjoint(with: copied), let extra = keys.intersection(copied).keys.first {
        throw JSONError(
          at: offset(of: extra, inLineAt: draft.start), found: "\(quoted(extra.word)) beside \"like\"",
          expected: "one of the two: a message that is like another has its class, term, detail and content")
      }
    }
    if draft.kind.isMessage, !keys.isDisjoint(with: .exchange), !keys.contains(.exchange) {
      throw lone(keys.intersection(.exchange), in: draft, expected: "\"exchange\" beside it, the exchange's number")
    }
    if draft.kind == .note, !keys.isDisjoint(with: .writes),
      !keys.isSuperset(of: FieldKeys.writes.union(FieldKeys(.key)))
    {
      throw lone(keys.intersection(.writes), in: draft, expected: "key, here, arrived and kept together")
    }
    if draft.kind == .clock, keys.isDisjoint(with: FieldKeys(.offset, .rate)) {
      throw JSONError(
        at: draft.start, found: "a clock without \"offset\" and \"rate\"", expected: "at least one of the two")
    }
  }

  private func lone(_ keys: FieldKeys, in draft: EventDraft, expected: String) -> JSONError {
    guard let key = keys.keys.first else { preconditionFailure("no key of line \(draft.line) to blame") }
    return JSONError(
      at: offset(of: key, inLineAt: draft.start), found: "the lone key \(quoted(key.word))", expected: expected)
  }
}

extension EventKind {
  /// "a send", "an append", for error messages.
  var withArticle: String { ("aeiou".contains(word.prefix(1)) ? "an " : "a ") + word }
}
