import Facts
import Timelines

/// "The news starts at node 0; half know by round 4 and all by round 6. 248 messages carry it: …"
struct SpreadAccount: Description {
  let spread: SpreadFacts

  private var nodeCount: Int { spread.nodeCount }

  func told(in words: Wording) -> String {
    var sentences: [String] = []
    func by(_ time: Instant) -> String {
      spread.spread.round(of: time).map { "by round \($0)" } ?? "by \(words.instant(time))"
    }
    let half = spread.spread.half.map(by)
    let end = by(spread.spread.stretch.to)
    // A liar does not believe the version that it makes up.
    let origin = spread.sources.isEmpty ? "in a message" : "at \(words.list(spread.sources))"
    var opening = spread.showsTelling ? "The news starts \(origin)" : ""
    if nodeCount > 1 {
      var parts: [String] = []
      if let half, half != end, half != by(spread.spread.stretch.from) { parts.append("half know \(half)") }
      if spread.reached > spread.sources.count || !spread.showsTelling {
        let who = spread.isComplete ? "all" : Wording.share(spread.reached, of: nodeCount)
        parts.append("\(who)\(parts.isEmpty ? " know" : "") \(end)")
      } else {
        parts.append("nobody else hears")
      }
      opening += (opening.isEmpty ? "" : "; ") + parts.joined(separator: " and ")
    }
    if !opening.isEmpty { sentences.append(Wording.capitalised(opening)) }
    if let misnumbering = spread.misnumbering { sentences.append(misnumbering) }
    if !spread.misled.isEmpty {
      let count = spread.misled.count
      sentences.append(
        Wording.capitalised("\(Wording.word(count)) \(count == 1 ? "believes" : "believe") another version"))
    }
    if !spread.unreached.isEmpty, spread.reached > 0 {
      let missed = spread.unreached.count
      let never =
        spread.seenUntil != nil
        ? "\(missed == 1 ? "does" : "do") not know by then"
        : spread.isFinal
          ? "never \(missed == 1 ? "hears" : "hear")" : "\(missed == 1 ? "does" : "do") not know when the run ends"
      sentences.append(
        Wording.capitalised("\(Wording.word(missed)) \(never)"))
    }
    let traffic = spread.traffic
    if traffic.ended > 0, spread.isSeenFromStart {
      let tell = traffic.useful == 1 ? "tells" : "tell"
      var parts = ["\(Wording.word(ofThem: traffic.useful)) \(tell) someone new"]
      if traffic.updates > 0 {
        parts.append("\(Wording.word(traffic.updates)) \(traffic.updates == 1 ? "brings" : "bring") a newer version")
      }
      if traffic.repeated > 0 {
        let reach = traffic.repeated == 1 ? "reaches a node that already knows" : "reach nodes that already know"
        parts.append("\(Wording.word(traffic.repeated)) \(reach)")
      }
      if traffic.unheeded > 0 {
        let reach = traffic.unheeded == 1 ? "reaches a node that heard otherwise" : "reach nodes that heard otherwise"
        parts.append("\(Wording.word(traffic.unheeded)) \(reach)")
      }
      if traffic.lostInAll > 0 {
        let fate = traffic.lost[Int(DropCause.refused.rawValue)] > 0 ? "lost or refused" : "lost"
        parts.append("\(Wording.word(traffic.lostInAll)) \(traffic.lostInAll == 1 ? "is" : "are") \(fate)")
      }
      let count = Wording.capitalised(Wording.count(traffic.ended, "message"))
      sentences.append("\(count) \(traffic.ended == 1 ? "carries" : "carry") it: \(Wording.join(parts))")
    }
    return sentences.joined(separator: ". ")
  }
}

extension SpreadFacts {
  /// "Three of those who know get it with a false version number, and four more take one later"; nil where nobody does.
  var misnumbering: String? {
    let (count, later) = (misnumbered.count, renumbered.count)
    let take = later == 1 ? "takes" : "take"
    guard count > 0 else {
      return later == 0
        ? nil : "\(Wording.capitalised(Wording.word(later))) of those who know later \(take) a false version number"
    }
    let who = Wording.capitalised(Wording.word(count))
    return "\(who) of those who know \(count == 1 ? "gets" : "get") it with a false version number"
      + (later == 0 ? "" : ", and \(Wording.word(later)) more \(take) one later")
  }
}
