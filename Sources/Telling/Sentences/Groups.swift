import Dialects
import Facts
import Timelines

/// "A crashes: three of nine ranges cannot commit for up to 254 ms"; beside a picture "Three of nine ranges cannot commit: r1, r5 and r9."
struct GroupsStall: Headline, Remark {
  let blow: Blow
  var namesCause = true

  private func subject(_ words: Wording) -> String {
    let (count, noun) = (blow.stalls.count, words.dialect.words[.group])
    if count == 1 { return "\(noun.one) \(words.text(blow.stalls[0].group, limit: 24))" }
    if blow.others > 0 { return "\(Wording.word(count)) more \(noun.many)" }
    return count == blow.groups
      ? "\(count == 2 ? "both" : "all \(Wording.word(count))") \(noun.many)"
      : "\(Wording.share(count, of: blow.groups)) \(noun.many)"
  }

  func wordings(in words: Wording) -> [String] {
    let open = blow.stalls.count(where: \.stretch.isOpen)
    let length =
      open == 0
      ? " for \(blow.stalls.count == 1 ? "" : "up to ")\(blow.longest)"
      : open == blow.stalls.count
        ? " from \(words.instant(blow.at)) \(words.end(of: blow.stalls[0].stretch))"
        : ", \(Wording.word(open)) not even \(words.atTheEnd)"
    let cause =
      blow.outage.map { "\(words.name($0.node)) \(words.falls($0)): " } ?? blow.cut.map { _ in "The network is cut: " }
    let plain = "\(subject(words)) cannot \(words.commit.many)\(length)"
    return [namesCause ? cause.map { $0 + plain } : nil, Wording.capitalised(plain)].compactMap { $0 }
  }

  /// The cause is worth a longer line.
  func title(in words: Wording) -> String? { wordings(in: words).first { $0.count <= TitleLength.limit - 10 } }

  func told(in words: Wording) -> Prose {
    let names = blow.stalls.map { words.text($0.group, limit: 24) }
    let which = (2...4).contains(names.count) && names.count < blow.groups ? ": \(Wording.join(names))" : ""
    return say("", Wording.capitalised("\(subject(words)) cannot \(words.commit.many)"), "\(which).")
  }
}

/// "Range r1 commits again, under B, after 254 ms", "Three ranges commit again after 180 ms to 254 ms: r1 under B, r5 under C …".
struct GroupsRecover: Remark {
  let stalls: [Stall]

  func told(in words: Wording) -> Prose {
    let (noun, lengths) = (words.dialect.words[.group], stalls.map(\.stretch.length))
    let each = stalls.map { (name: words.text($0.group, limit: 24), leader: words.name($0.after ?? $0.before)) }
    let after = Wording.span((lengths.min() ?? .zero)...(lengths.max() ?? .zero))
    guard stalls.count > 1 else {
      return say(
        "", Wording.capitalised("\(noun.one) \(each[0].name) can \(words.commit.many) again"),
        " under \(each[0].leader), after \(after).")
    }
    let pairs = stalls.count <= 3 ? ": " + Wording.join(each.map { "\($0.name) under \($0.leader)" }) : ""
    let who = Set(each.map(\.leader)).count == 1 ? ", under \(each[0].leader)" : pairs
    return say(
      "", Wording.capitalised("\(Wording.count(stalls.count, noun)) can \(words.commit.many) again"),
      " after \(after)\(who).")
  }
}

/// "Range r1 cannot commit for the first 1.54 s".
struct GroupStartsLate: Headline {
  let start: LateStart

  func wordings(in words: Wording) -> [String] {
    let group = Wording.capitalised("\(words.dialect.words[.group].one) \(words.text(start.group, limit: 24))")
    return ["\(group) cannot \(words.commit.many) \(start.at.map { "for the first \($0)" } ?? "from start to end")"]
  }
}
