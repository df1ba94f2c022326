import Dialects
import Facts
public import Timelines

/// A sentence as it is told, and what its claims need to be true.
public struct Saying: Hashable, Sendable {
  /// As the caption has it.
  public var text: String
  /// Where a remark stands; nil for what is said of the whole.
  public var at: Instant?
  /// The instants that its claims name.
  public var instants: [Instant]
  /// Whether something proves what it says beyond the end of what is seen.
  public var isForGood: Bool

  init(_ text: String, _ sentence: any Sentence, at: Instant? = nil, in words: Wording) {
    let claims = sentence.claims
    self.at = at
    self.text = text
    // What is said with a doubt does not rest on what removes it later.
    let isHedged =
      words.isOfLogs && [" may ", "perhaps ", "\(words.leader.one) between "].contains { text.contains($0) }
    instants = [at].compactMap(\.self) + claims.flatMap { $0.instants(withLatest: !isHedged) }
    // What goes on is so until the end of what is seen, whenever it began.
    if claims.contains(where: \.goesOn), let end = words.seenUntil ?? words.endOfPart { instants.append(end) }
    isForGood = words.isFinal && words.seenUntil == nil || claims.contains(where: \.isForGood)
  }
}

extension Claim {
  /// Every instant that it names; the end of a run of which a part is told is none of them.
  var instants: [Instant] { instants(withLatest: true) }

  /// - Parameter withLatest: whether the upper bounds of what is only roughly dated are among them.
  fileprivate func instants(withLatest: Bool) -> [Instant] {
    arguments.flatMap { argument -> [Instant] in
      switch argument.value {
      case .time where !withLatest && argument.name.hasSuffix("_latest"): []
      case .time(let instant?): kind == "is observed" && argument.name == "of" ? [] : [instant]
      case .parts(let claims): claims.flatMap { $0.instants(withLatest: withLatest) }
      default: []
      }
    }
  }

  /// Whether it is so until the end, or ended at an instant that it does not name: how far news got, an election, and what
  /// is marked as open.
  fileprivate var goesOn: Bool {
    ["an item spreads", "spreads", "is elected"].contains(kind)
      || arguments.contains { argument in
        switch argument.value {
        case .parts(let claims): claims.contains(where: \.goesOn)
        case .flag(true): argument.name == "open"
        case .word(let word): word == "open"
        default: false
        }
      }
  }

  /// Whether no later event can undo it: what was lost does not arrive, and what is overwritten everywhere is gone. What an
  /// author says of the future, the author answers for.
  fileprivate var isForGood: Bool {
    switch kind {
    case "is lost", "lost votes", "author notes": true
    case "is overwritten": arguments.contains { $0.name == "gone" && $0.value == .flag(true) }
    default: false
    }
  }
}
