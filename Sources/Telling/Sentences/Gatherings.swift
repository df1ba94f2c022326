import Dialects
import Facts
import Timelines

/// "C has “prepare” from five of seven, itself included, and sends “commit”", "B has heard from six others: five say attack, one retreat."
struct Gathers: Remark {
  let gathering: Gathering
  let nodes: Count

  func told(in words: Wording) -> Prose {
    func named(_ type: LabelID) -> String { "“\(words.type(words.text(type), limit: 20))”" }
    let (others, all) = (
      "\(Wording.word(gathering.messages.count)) others", gathering.voices.map { Wording.share($0, of: nodes.number) }
    )
    // What they say is counted among the others.
    let whom = all.map { tally(words) == nil ? "\($0), itself included" : "\(others) (\($0), with its own)" } ?? others
    let has = "\(words.name(gathering.node)) has \(gathering.type.map(named) ?? "heard") from \(whom)"
    guard let next = gathering.next else { return tally(words).map { say("", has, ": \($0).") } ?? say(has + ".") }
    let (deed, reason) = words.deed(ofType: next) ?? ("sends \(named(next))", "")
    return say("\(has)\(tally(words).map { " (\($0))" } ?? ""), and ", deed, reason + ".")
  }

  /// "five say attack, one retreat"; nil unless they say two short things.
  private func tally(_ words: Wording) -> String? {
    let counts = Dictionary(gathering.details.map { (words.text($0), 1) }, uniquingKeysWith: +)
      .sorted { ($1.value, $0.key) < ($0.value, $1.key) }
    guard counts.count == 2, counts.allSatisfy({ (1...12).contains($0.key.count) }) else { return nil }
    let first = "\(Wording.word(counts[0].value)) \(counts[0].value == 1 ? "says" : "say") \(counts[0].key)"
    return "\(first), \(Wording.word(counts[1].value)) \(counts[1].key)"
  }
}

/// "B asks others to ping for it: its own ping has no answer", in the words of the dialect.
struct Sends: Remark {
  let sending: Sending

  func told(in words: Wording) -> Prose {
    let (deed, reason) = words.deed(ofType: sending.type) ?? ("sends", "")
    // A store sends the same for the next request.
    let isRetry = sending.isRepeat && !words.dialect.capabilities.has(.registers)
    let said = "\(words.name(sending.node)) \(isRetry ? "again " : "")\(deed)"
    // A whole sentence in bold would outweigh the remarks on what happens.
    return reason.isEmpty ? say(said + ".") : say("", said, reason + ".")
  }
}

extension Wording {
  /// What a node does by sending such a message, and why, from the colon on.
  func deed(ofType type: LabelID) -> (deed: String, reason: String)? {
    dialect.deed(ofType: text(type)).map { Self.parted(Self.tame($0, limit: 90)) }
  }
}
