import Dialects
import Facts
import Timelines

/// "A crashes: three of nine ranges cannot commit for up to 254 ms"; beside a picture "Three of nine ranges cannot commit: r1, r5 and r9."
struct GroupsStall: Headline, Remark {
  let blow: Blow
  var namesCause = true
  /// Whether the stall lasts until another fault is over, so that its cause does not account for its length.
  var awaitsOtherFault = false
  /// Of its only group: the stall that follows at once.
  var relapse: Stall?

  private func subject(_ words: Wording) -> String {
    let (count, noun) = (blow.stalls.count, words.dialect.words[.group])
    if count == 1 { return "\(noun.one) \(words.text(blow.stalls[0].group, limit: 24))" }
    return blow.others > 0 ? "\(Wording.word(count)) more \(noun.many)" : words.share(of: blow, count: count)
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
      ?? blow.disk.map { words.told($0) + ": " }
    let plain =
      blow.others > 0 && blow.stalls.count > 1
      ? "\(words.share(of: blow, count: blow.stalls.count + blow.others)) stall, \(Wording.word(blow.stalls.count)) of them\(length)"
      : "\(subject(words)) cannot \(words.commit.many)\(length)"
    let opening = awaitsOtherFault ? "Several faults: " : cause
    let again = relapse.map {
      $0.stretch.isOpen ? ", then again \(words.end(of: $0.stretch))" : ", then \($0.stretch.length) more"
    }
    let whole = plain + (again ?? "")
    return [namesCause ? opening.map { $0 + whole } : nil, Wording.capitalised(whole)].compactMap { $0 }
  }

  /// The cause is worth a longer line.
  func title(in words: Wording) -> String? { wordings(in: words).first { $0.count <= TitleLength.limit - 10 } }

  func told(in words: Wording) -> Prose {
    let names = blow.stalls.map { words.text($0.group, limit: 24) }
    let which = (2...4).contains(names.count) && names.count < blow.groups ? ": \(Wording.join(names))" : ""
    let all = blow.others == 0 ? "" : "; that makes \(Wording.share(names.count + blow.others, of: blow.groups))"
    return say("", Wording.capitalised("\(subject(words)) cannot \(words.commit.many)"), "\(which)\(all).")
  }
}

/// "Several faults: all four ranges stall, for up to 1.17 s."
struct GroupsStallInTurn: Headline {
  /// The blow that costs most.
  let blow: Blow
  /// All that overlap with its own, and those; none is open.
  let stalls: [Stall]

  func wordings(in words: Wording) -> [String] {
    let who = words.share(of: blow, count: Set(stalls.map(\.group)).count)
    let all = "\(who) stall, for up to \(stalls.map(\.stretch.length).max() ?? .zero)"
    return ["Several faults: \(all)", Wording.capitalised(all)]
  }
}

extension Wording {
  /// "three of nine ranges", "both ranges".
  fileprivate func share(of blow: Blow, count: Int) -> String {
    let noun = dialect.words[.group]
    return count == blow.groups
      ? "\(count == 2 ? "both" : "all \(Self.word(count))") \(noun.many)"
      : "\(Self.share(count, of: blow.groups)) \(noun.many)"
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
struct GroupsStartLate: Headline {
  /// At one instant; one at least.
  let starts: [LateStart]

  func wordings(in words: Wording) -> [String] {
    let when = starts[0].at.map { "for the first \($0)" } ?? "from start to end"
    return words.subjects(ofGroups: starts.map(\.group)).map { "\($0) cannot \(words.commit.many) \(when)" }
  }
}

/// "Ranges r1 and r2 cannot commit from before 800 ms to the end".
struct GroupsStillStall: Headline {
  /// They have begun before what is told, and end together; one at least.
  let stalls: [Stall]

  func wordings(in words: Wording) -> [String] {
    let when = "from \(words.start(of: stalls[0].stretch)) \(words.end(of: stalls[0].stretch))"
    return words.subjects(ofGroups: stalls.map(\.group)).map { "\($0) cannot \(words.commit.many) \(when)" }
  }
}

/// "All five ranges can commit from 500 ms to 800 ms".
struct GroupsGoOn: Headline {
  /// One for each group, from end to end.
  let reigns: [GroupReign]
  let run: Span

  func wordings(in words: Wording) -> [String] {
    let all = Wording.all(reigns.count, words.dialect.words[.group].one)
    return [Wording.capitalised("\(all) can \(words.commit.many) \(words.extent(of: run))")]
  }
}

extension Wording {
  /// "Ranges r1 and r2", then "Two ranges".
  fileprivate func subjects(ofGroups groups: [LabelID]) -> [String] {
    let (noun, names) = (dialect.words[.group], groups.map { text($0, limit: 24) })
    let named = names.count <= 3 ? ["\(noun.form(names.count)) \(Self.join(names))"] : []
    return (named + [Self.count(names.count, noun)]).map(Self.capitalised)
  }
}
