import Facts

/// "“write 4” gets no answer. It takes effect all the same, for “read 4” sees it."
struct TakesEffectUnanswered: Remark {
  let seen: ReadsFrom

  func told(in words: Wording) -> Prose {
    say("", seen.write.quoted, " gets no answer. It takes effect all the same, for \(seen.read.quoted) sees it.")
  }
}

/// "“read 4” begins before “write 4” is over, but sees it and so comes after it."
struct SeesUnfinishedWrite: Remark {
  let seen: ReadsFrom

  func told(in words: Wording) -> Prose {
    say("", seen.read.quoted, " begins before \(seen.write.quoted) is over, but sees it and so comes after it.")
  }
}

/// "“write 4” begins before “write 5” and comes after it, so that “read 4” is right."
struct ComesAfterLaterWrite: Remark {
  let overtaken: OvertakenWrite

  func told(in words: Wording) -> Prose {
    let (write, other, read) = (overtaken.seen.write.quoted, overtaken.other.quoted, overtaken.seen.read.quoted)
    return say("", write, " begins before \(other) and comes after it, so that \(read) is right.")
  }
}

/// "“write 4” gets no answer and is given up. No read sees it: it needs no place in the order."
struct NeedsNoPlace: Remark {
  let unread: UnreadWrite

  func told(in words: Wording) -> Prose {
    say("", unread.write.quoted, " gets no answer and is given up. No read sees it: it needs no place in the order.")
  }
}

extension ClientOperation {
  fileprivate var quoted: String { "“\(Wording.tame(Wording.name(of: self), limit: 20))”" }
}
