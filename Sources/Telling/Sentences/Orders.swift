import Facts

/// "“write 4” gets no answer. It takes effect all the same, for “read 4” sees it."
struct TakesEffectUnanswered: Remark {
  let seen: ReadsFrom

  func told(in words: Wording) -> Prose {
    say(
      "", words.quoted(seen.write),
      " gets no answer. It takes effect all the same, for \(words.quoted(seen.read)) sees it.")
  }
}

/// "“read 4” begins before “write 4” is over, but sees it and so comes after it."
struct SeesUnfinishedWrite: Remark {
  let seen: ReadsFrom

  func told(in words: Wording) -> Prose {
    say(
      "", words.quoted(seen.read),
      " begins before \(words.quoted(seen.write)) is over, but sees it and so comes after it.")
  }
}

/// "“write 4” begins before “write 5” and comes after it, so that “read 4” is right."
struct ComesAfterLaterWrite: Remark {
  let overtaken: OvertakenWrite

  func told(in words: Wording) -> Prose {
    let (write, other, read) = (
      words.quoted(overtaken.seen.write), words.quoted(overtaken.other), words.quoted(overtaken.seen.read)
    )
    return say("", write, " begins before \(other) and comes after it, so that \(read) is right.")
  }
}

/// "“write 4” is given up, its outcome unknown. No read sees it: it needs no place in the order."
struct NeedsNoPlace: Remark {
  let unread: UnreadWrite

  func told(in words: Wording) -> Prose {
    say(
      "", words.quoted(unread.write),
      " is given up, its outcome unknown. No read sees it: it needs no place in the order.")
  }
}

extension Wording {
  fileprivate func quoted(_ operation: ClientOperation) -> String { "“\(name(of: operation, limit: 20))”" }
}
