import Dialects
import Facts
import Timelines

// What is said of the copies of a key, where reads and writes wait for a quorum.

/// "Copies of x differ for 430 ms, until C catches up", and as a remark by whose message.
struct CopiesDiffer: Headline, Remark {
  let apart: CopiesApart
  private let falls: [Outage]

  init(apart: CopiesApart) { (self.apart, falls) = (apart, apart.falls) }

  func wordings(in words: Wording) -> [String] {
    let (key, length) = (words.text(apart.key, limit: 24), Wording.length(of: apart.stretch))
    if apart.stretch.isOpen {
      let lasting = "Copies of \(key) still differ \(words.atTheEnd)"
      let down = ", when \(words.list(falls.map(\.node).sorted())) \(falls.count == 1 ? "is" : "are") down"
      let since = apart.stretch.isEarlier || apart.stretch.length == .zero ? "" : ", after \(apart.stretch.length)"
      let counted =
        "Copies of \(key) differ \(words.atTheEnd), with \(Wording.count(falls.count, "node")) of theirs down"
      return falls.isEmpty ? [lasting + since, lasting] : [lasting + down, counted]
    }
    let plain = "Copies of \(key) differ for \(length)"
    guard let last = apart.mending else { return [plain] }
    // Who gets a write last need not be who has lagged.
    return [
      "\(plain), until \(last.isWrite ? "a write has reached all" : "\(words.name(last.node)) catches up")", plain,
    ]
  }

  func told(in words: Wording) -> Prose {
    let (key, length) = (words.text(apart.key, limit: 16), Wording.length(of: apart.stretch))
    if apart.stretch.isOpen { return say("The copies of ", "\(key) still differ", " \(words.atTheEnd).") }
    guard let last = apart.mending else { return say("The copies of ", "\(key) agree again", " after \(length).") }
    if last.isWrite {
      return say("The copies of ", "\(key) agree again", " after \(length): a write has reached all of them.")
    }
    let deed = last.type.flatMap { words.deed(ofType: $0)?.deed } ?? type(in: words).map { "has just sent it \($0)" }
    let cause = last.source.flatMap { source in deed.map { ": \(words.name(source)) \($0)" } } ?? ""
    return say("", "\(words.name(last.node)) is the last to catch up", " on \(key)\(cause).")
  }

  private func type(in words: Wording) -> String? {
    apart.mending?.type.map { "“\(words.type(words.text($0), limit: 20))”" }
  }
}

/// "Copies of x and y still differ at the end".
struct CopiesOfKeysDiffer: Headline {
  /// Of different keys, none with an end.
  let lasting: [CopiesApart]

  func wordings(in words: Wording) -> [String] {
    [Wording.join(lasting.map { words.text($0.key, limit: 24) }), Wording.count(lasting.count, "key")].map {
      "Copies of \($0) still differ \(words.atTheEnd)"
    }
  }
}

/// "No two copies of a key differ".
struct CopiesAgree: Headline {
  let divergences: Count

  func wordings(in words: Wording) -> [String] { ["No two copies of a key differ"] }
}

/// "Stand-ins alone acknowledge x=2": the rows of its key may show the write late, or never.
struct StandInsAcknowledge: Headline, Remark {
  let write: Quorum

  func wordings(in words: Wording) -> [String] {
    let key = words.text(write.access?.key ?? .empty, limit: 24)
    let what = write.value == .empty ? "a write of \(key)" : "\(key)=\(words.text(write.value, limit: 16))"
    return ["Stand-ins alone acknowledge \(what)"]
  }

  func told(in words: Wording) -> Prose {
    say("", wordings(in: words)[0], ": \(words.list(write.members)), in place of the nodes that keep the key.")
  }
}

/// "A stale read, of stand-ins alone: nothing for x, after x=1 was acknowledged."
struct ReadOfStandIns: Remark {
  let missed: MissedWrite
  let read: Quorum

  func told(in words: Wording) -> Prose {
    say("", "A stale read", ", of stand-ins alone: \(StaleRead(missed: missed).finding(in: words))")
  }
}

/// "B misses x=4: the message dies at the cut. No read of x follows that could repair its copy."
struct MissesCopy: Remark {
  let miss: MissedCopy
  /// Whether the difference lasts until the run is over.
  let isForGood: Bool

  func told(in words: Wording) -> Prose {
    let why =
      switch miss.cause {
      case .partition: ": the message dies at the cut"
      case .down: " while it is down"
      case .loss, .overflow: ": the message is lost"
      case .byzantine, .refused: ""
      }
    let rest =
      isForGood && !miss.isReadLater
      ? " No read of \(words.text(miss.key, limit: 16)) follows that could repair its copy." : ""
    return say("", "\(words.name(miss.node)) misses \(words.text(miss.request, limit: 24))", "\(why).\(rest)")
  }
}

/// "A cut keeps x=4 and y=5 from reaching any copy", and as a remark on one of them why.
struct ReachNoCopy: Headline, Remark {
  /// At all keepers, write by write.
  let misses: [MissedCopy]

  func wordings(in words: Wording) -> [String] {
    var seen: Set<Int> = []
    let writes = misses.filter { seen.insert($0.attempt).inserted }.map { words.text($0.request, limit: 24) }
    // Others, such as deletions, may fare the same: a count would be too low.
    return [writes, Array(writes.prefix(1))].map {
      isByCut ? "A cut keeps \(Wording.join($0)) from reaching any copy" : "No copy gets \(Wording.join($0))"
    }
  }

  func told(in words: Wording) -> Prose {
    let keepers = words.list(Set(misses.map(\.node)).sorted())
    return say(
      "", "\(words.text(misses[0].request, limit: 24)) reaches no copy",
      isByCut ? ": the node that is asked is cut off from \(keepers)." : ": it does not get through to \(keepers).")
  }

  private var isByCut: Bool { misses.allSatisfy { $0.cause == .partition } }
}

/// "x=6 replaces 5, but not 3: a write replaces only what its writer has seen."
struct KeptBeside: Remark {
  let write: SiblingWrite

  func told(in words: Wording) -> Prose {
    func list(_ values: [LabelID]) -> String { Wording.join(values.map { words.text($0, limit: 16) }) }
    let deed = write.replaced.isEmpty ? "is kept beside" : "replaces \(list(write.replaced)), but not"
    return say(
      "", "\(list([write.key]))=\(list([write.value])) \(deed) \(list(write.kept))",
      ": a write replaces only what its writer has seen.")
  }
}

/// "The acknowledged x=2 is lost with its last copy", and as a remark on which node.
struct LosesLastCopy: Headline, Remark {
  let loss: LastCopyLost

  func wordings(in words: Wording) -> [String] {
    ["The acknowledged \(words.text(loss.request, limit: 24))", "An acknowledged write"].map {
      "\($0) is lost with its last copy"
    }
  }

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(loss.node)) loses the last copy",
      " of \(words.text(loss.request, limit: 24)), which was acknowledged.")
  }
}
