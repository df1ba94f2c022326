package import Timelines

/// Messages that a rule of the network kept back until their target had received one of another type (Fischer, Lynch and Paterson 1985).
package struct Adversary: Hashable, Fact {
  /// The type of what was kept back, and of what it waited for.
  package let held: LabelID
  package let awaited: LabelID
  /// How many arrived so, right behind what they had waited for.
  package let count: Int
  /// When its rule ends; nil where it never does, beside other such rules, and where the start of the run is not seen.
  package let stop: Instant?

  package var claim: Claim {
    Claim(
      "holds back", [.init("type", .text(held)), .init("until", .text(awaited)), .init("count", .number(count))])
  }
}

extension RunFacts {
  /// That of the first such rule in the header; nil where none is seen to act. O(events) where there is a rule.
  package var adversary: Adversary? {
    let phrases = header.settings.filter { $0.key == "rule" && $0.value.hasPrefix("hold ") }.map(\.value)
    guard let phrase = phrases.first else { return nil }
    let window = phrase.firstMatch(of: /\ssent (\S+)/).flatMap { elapsedRange(String($0.1)) }
    let which = phrase.prefix(upTo: phrase.firstRange(of: " until the next ")?.lowerBound ?? phrase.endIndex) + " "
    let stop = phrases.count == 1 && begin == .zero ? window.map { Instant.zero + $0.upperBound } : nil
    var sent: [MessageID: Instant] = [:]
    var last: [NodeID: (at: Instant, sent: Instant, type: LabelID)] = [:]
    var found: Adversary?
    for event in events(from: .zero, to: end) {
      if event.kind == .send { sent[event.message] = event.time }
      guard event.kind == .receive, event.time >= begin, let start = sent[event.message] else { continue }
      let type = message(event.message).type
      if phrase.hasSuffix("until the next \(text(type))") {
        last[event.node] = (event.time, start, type)
      } else if let before = last[event.node], before.at == event.time, type == found?.held ?? type {
        // Where all messages take equally long, what is sent together arrives together without anybody's help.
        let isNamed = which.contains(" \(text(type)) ") || which.contains(" message ")
        guard isNamed, start != before.sent, window?.contains(start - .zero) ?? true else { continue }
        found = Adversary(held: type, awaited: before.type, count: (found?.count ?? 0) + 1, stop: stop)
      }
    }
    return found
  }
}
