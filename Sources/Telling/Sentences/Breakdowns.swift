import Dialects
import Facts
package import Timelines

/// A part of an interruption, for a picture to measure off.
package struct SpentTime: Sendable {
  package let span: ClosedRange<Instant>
  /// Longest first.
  package let wordings: [String]
}

/// An answer to where the time of an interruption went.
protocol Breakdown: Sentence {
  /// Each a length, and until what.
  func parts(in words: Wording) -> [Prose]
  /// Those that are known exactly, in order of time.
  func times(in words: Wording) -> [SpentTime]
}

/// "163 ms until E times out", "170 ms until D stands in t3", "17 ms until it leads".
struct TimeIsSpent: Breakdown {
  let failover: Failover

  func parts(in words: Wording) -> [Prose] {
    legs(in: words).map { say("", length(from: $0.start, to: $0.end), " until \($0.turn)") }
  }

  func times(in words: Wording) -> [SpentTime] {
    guard failover.interruption.stretch.begins == nil else { return [] }
    return legs(in: words).filter { $0.start.at < $0.end }.map { start, end, turn in
      let length = length(from: start, to: end)
      return SpentTime(span: start.at...end, wordings: ["\(length) until \(turn)", length])
    }
  }

  /// Where their sum is told in whole milliseconds, the parts are too, and so that they add up to it.
  private func length(from start: Edge, to end: Instant) -> String {
    let gap = failover.interruption.stretch
    func rounded(_ time: Instant) -> Int64 { ((time - gap.from).microseconds + 500) / 1_000 }
    let whole = rounded(end) - rounded(start.at)
    return gap.begins == nil && (100..<1_000).contains(rounded(gap.to)) && whole > 0
      ? "\(Elapsed.milliseconds(whole))" : Wording.length(start, Edge(end))
  }

  private func legs(in words: Wording) -> [(start: Edge, end: Instant, turn: String)] {
    let (gap, lead) = (failover.interruption.stretch, failover.lead)
    let deed = failover.asksForVotes ? "asks for \(words.vote.many)" : "looks for \(words.leader.withArticle)"
    let attempt = "\(words.name(failover.first)) \(failover.timedOut ? "times out" : deed)"
    // What lies before the interruption is no part of it.
    var turns = [(at: max(failover.firstAttempt, gap.from), what: attempt)]
    var winner = failover.first == lead.node ? "it" : words.name(lead.node)
    if let vain = failover.inVain, turns[0].at < vain.at, vain.at < failover.lastAttempt ?? .zero {
      turns.append((vain.at, "\(words.name(vain.node)) \(words.stand.one) \(words.term(vain.term)) in vain"))
      winner = words.name(lead.node)
    }
    if let last = failover.lastAttempt, (last - turns[0].at) * 100 > gap.length, last < lead.stretch.from {
      let verb = words.dialect.capabilities.hasVotes ? words.stand.one : "enters"
      turns.append((last, "\(winner) \(verb) \(words.term(lead.term))"))
      winner = "it"
    }
    turns.append((lead.stretch.from, "\(winner) \(words.lead.one)"))
    if lead.stretch.from < gap.to { turns.append((gap.to, "it can \(words.commit.many)")) }
    return zip([gap.start] + turns.map { Edge($0.at) }, turns).map { ($0, $1.at, $1.what) }
  }
}

/// "8.02 s in which no node reaches a majority", "553 ms with a majority in reach, …".
struct WaitsForMajority: Breakdown {
  let interruption: Interruption
  /// Within it.
  let lapses: [Standstill]

  func parts(in words: Wording) -> [Prose] {
    let (gap, own) = (interruption.stretch, lapses.map(\.stretch))
    let length = Wording.length(inAll: own)
    let lacking = say(
      "", (words.isOfLogs && length.first?.isNumber == true ? "about " : "") + length,
      " in which no node reaches a \(words.majority)")
    let rest = own.reduce(gap.length) { $0 - $1.length }
    guard rest > .zero else { return [lacking] }
    // At the edge of a window it is only the part that is seen.
    let isCut = gap.isEarlier && own.first?.from != gap.from || gap.isLater && own.last?.to != gap.to
    return [
      lacking,
      say(
        "", "\(isCut ? "at least " : "")\(rest)",
        " with a \(words.majority) in reach, but no \(words.leader.one) that can \(words.commit.many)"),
    ]
  }

  func times(in words: Wording) -> [SpentTime] {
    let lack = "no \(words.majority)"
    return (words.isOfLogs || lapses.count > 4 ? [] : lapses).map(\.stretch).map {
      SpentTime(span: $0.from...$0.to, wordings: ["\(lack) for \(Wording.length(of: $0))", lack])
    }
  }
}
