import Dialects
import Facts
import Timelines

/// "Fifty nodes know after six rounds; the last few cost the most": the lesson of how one item spread.
struct SpreadLesson: Headline {
  let spread: SpreadFacts
  /// Nil where it is not known how the nodes tell each other.
  let method: SpreadMethod?
  /// Nil where everybody may tell everybody.
  var ground: Ground?
  /// Whether some node convicts another, and so may not believe what it has heard.
  var hasAccusers = false

  private var nodeCount: Int { spread.nodeCount }

  func wordings(in words: Wording) -> [String] {
    if nodeCount == 1 { return ["One node, and nobody to tell"] }
    if let misled = misledHeadlines(words) { return misled }
    if spread.isKey, spread.isComplete {
      let all = Wording.capitalised(Wording.all(nodeCount, "replica"))
      return [words.text(spread.spread.what, limit: 24), "the key"].map {
        "\(all) have heard of some write to \($0) \(lasting)"
      }
    }
    if spread.reached == spread.sources.count, spread.showsTelling || spread.reached < nodeCount {
      let source = words.list(spread.sources)
      return [
        spread.isComplete
          ? "\(Wording.capitalised(Wording.all(nodeCount, "node"))) know from the start"
          : words.seenUntil.map { "Only \(source) \(spread.sources.count == 1 ? "knows" : "know") by \($0)" }
            ?? (spread.isFinal
              ? "The news never leaves \(source)"
              : "Only \(source) \(spread.sources.count == 1 ? "knows" : "know") when the run ends")
      ]
    }
    let trouble = barrierHeadlines(words) ?? residueHeadlines
    return trouble ?? shortcutHeadlines ?? groundHeadlines ?? completeHeadlines
  }

  /// A page of usual width has room for a little more than pictures beside each other.
  func title(in words: Wording) -> String? {
    let wordings = wordings(in: words)
    return wordings.first { $0.count <= 64 } ?? wordings.last.flatMap { $0.count <= TitleLength.limit ? $0 : nil }
  }

  /// "after six rounds", "by 136 ms".
  private var lasting: String {
    if let lastRound = spread.lastRound { return "after \(Wording.count(lastRound, "round"))" }
    return spread.spread.reached(at: spread.spread.stretch.to)
  }

  /// "Two of eight nodes believe another version: A lies".
  private func misledHeadlines(_ words: Wording) -> [String]? {
    let count = spread.misled.count + spread.misnumbered.count
    guard count > 0 else { return nil }
    // A higher number may later win over others too.
    let verb = (spread.misnumbered.isEmpty && !hasAccusers ? "believe" : "first hear") + (count == 1 ? "s" : "")
    let plain = Wording.capitalised("\(Wording.share(count, of: nodeCount)) nodes \(verb) another version")
    return ["\(plain): \(words.list(spread.liars)) \(spread.liars.count == 1 ? "lies" : "lie")", plain]
  }

  /// "The news crosses the grid in 15 rounds; at best it takes 12": no faster than a link a round.
  private var groundHeadlines: [String]? {
    guard let ground, ground.hasAllLinks, ground.takesARoundALink, let best = ground.farthest,
      let rounds = spread.lastRound
    else { return nil }
    let way =
      switch ground.shape {
      case .grid: "crosses the grid"
      case .ring: "covers the ring"
      default: "reaches all"
      }
    let plain = "The news \(way) in \(Wording.count(rounds, "round", digits: true))"
    // Where some have many neighbours, as a hub does, telling them one by one may take far longer than that.
    let bound =
      [.given, .smallWorld].contains(ground.shape)
      ? "the farthest is \(Wording.count(best, "link", digits: true)) away" : "at best it takes \(Wording.digits(best))"
    if ground.isHindered, rounds > best { return ["\(plain); without faults at best \(Wording.digits(best))", plain] }
    return [plain + (rounds == best ? ", as fast as it can" : "; \(bound)"), plain]
  }

  /// "Four shortcuts carry the news ahead; all know after 14 rounds".
  private var shortcutHeadlines: [String]? {
    guard let jumps = ground?.jumps, jumps > 0, spread.lastRound != nil else { return nil }
    let deed = Wording.capitalised("\(Wording.count(jumps, "shortcut")) \(jumps == 1 ? "carries" : "carry") the news")
    return ["\(deed) ahead; all know \(lasting)", "\(deed); all know \(lasting)", "All know \(lasting)"]
  }

  private var completeHeadlines: [String] {
    guard spread.lastRound != nil else {
      let plain = Wording.capitalised("\(Wording.all(nodeCount, "node")) have heard \(lasting)")
      return 2 * spread.traffic.repeated > spread.traffic.ended
        ? ["\(plain); most tellings are repeats", plain] : [plain]
    }
    let who = nodeCount < 100 ? "\(Wording.spelled(nodeCount)) nodes" : "all \(Wording.digits(nodeCount)) nodes"
    let plain = Wording.capitalised("\(who) know \(lasting)")
    func told(with lesson: String) -> [String] { ["\(plain); \(lesson)", "All know \(lasting); \(lesson)", plain] }
    if let missed = method?.missedByMail, missed > 0 {
      let share = Wording.share(missed, of: nodeCount)
      return ["The mail misses \(share) nodes; all know \(lasting)", plain]
    }
    if let finish = spread.finish, spread.endsDearly {
      let few = finish.nodes == 1 ? "the last one costs" : "the last few cost"
      return told(with: "\(few) the most")
    }
    // Who asks around finds few who know at first.
    if let half = spread.halfRound, let last = spread.lastRound, half > last - half + 1 {
      return told(with: "the start is slow")
    }
    if spread.lastRound == 1, spread.traffic.repeated == 0, spread.traffic.lostInAll == 0 {
      return ["\(plain); no message is wasted", plain]
    }
    return 2 * spread.traffic.repeated > spread.traffic.ended && spread.traffic.asks == 0
      ? told(with: "most messages are wasted") : [plain]
  }

  private var residueHeadlines: [String]? {
    let missed = spread.unreached.count
    guard missed > 0 else { return nil }
    if let time = spread.seenUntil {
      return [Wording.capitalised("\(Wording.share(spread.reached, of: nodeCount)) nodes know by \(time)")]
    }
    let alive = spread.unreachedAlive.count
    if alive == 0 {
      return [
        "All who are up know \(lasting); \(Wording.word(missed)) \(missed == 1 ? "is down and does" : "are down and do") not",
        "All who are up know \(lasting)",
      ]
    }
    let share = Wording.capitalised("\(Wording.word(missed)) of \(Wording.word(nodeCount)) nodes")
    let plain = "\(missed == 1 ? Wording.capitalised("one node in \(Wording.word(nodeCount))") : share)"
    if !spread.isFinal, spread.residue?.neverSent == missed {
      return [Wording.capitalised("\(Wording.share(spread.reached, of: nodeCount)) nodes know when the run ends")]
    }
    let verb =
      spread.isFinal
      ? missed == 1 ? "never hears" : "never hear" : "\(missed == 1 ? "does" : "do") not know when the run ends"
    if spread.residue?.lostTo[Int(DropCause.down.rawValue)] == missed {
      return ["\(plain) \(verb): the news finds \(missed == 1 ? "it" : "them") down", "\(plain) \(verb)"]
    }
    if spread.residue?.lostTo[Int(DropCause.loss.rawValue)] == missed {
      return ["\(plain) \(verb): all sent to \(missed == 1 ? "it" : "them") was lost", "\(plain) \(verb)"]
    }
    if spread.residue?.neverSent == missed, spread.showsTelling {
      return ["\(plain) \(verb): nobody tells \(missed == 1 ? "it" : "them")", "\(plain) \(verb)"]
    }
    return ["\(plain) \(verb)"]
  }

  private func barrierHeadlines(_ words: Wording) -> [String]? {
    guard let barrier = spread.barrier else { return nil }
    let cut = barrier.cut.provenance == .logged ? "the cut" : "an apparent cut"
    let who = words.list(barrier.waiting)
    if barrier.cut.stretch.isOpen {
      // What else kept it from them would do so without the cut.
      let lost = spread.residue?.lostTo ?? []
      guard spread.unreached.count == barrier.waiting.count,
        DropCause.allCases.allSatisfy({ $0 == .partition || lost.isEmpty || lost[Int($0.rawValue)] == 0 })
      else { return nil }
      return [Wording.capitalised("\(cut) keeps the news from \(who)")]
    }
    guard spread.isComplete else { return nil }
    let end = barrier.cut.stretch.to
    // Where it is slow on its own side too, the cut is not why it takes so long.
    guard 4 * barrier.waiting.count >= 3 * spread.spread.hearings.count(where: { $0 > end }) else { return nil }
    let until =
      spread.spread.roundLength.map { "through round \($0.roundOfSend(at: end) - 1)" } ?? "until \(words.instant(end))"
    let all = "all \(Wording.word(nodeCount)) know \(lasting)"
    return [
      Wording.capitalised("\(cut) holds the news back \(until); \(all)"),
      Wording.capitalised("\(cut) holds the news back \(until)"),
    ]
  }
}

extension Spread {
  /// "by 136 ms"; of news that comes up late in a run, where that would hide how quickly it spreads, "within 25 ms".
  func reached(at instant: Instant) -> String {
    let isLate = !stretch.isEarlier && stretch.from - .zero > stretch.length * 4 && stretch.from < instant
    return isLate ? "within \(instant - stretch.from)" : "by \(instant)"
  }
}
