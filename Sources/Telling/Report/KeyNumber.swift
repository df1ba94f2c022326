import Dialects
package import Facts
import Timelines

/// What an outage cost, as a number and what it counts.
package struct KeyNumber: Hashable, Sendable {
  /// With its unit, and perhaps as a range: "3.4 to 7.81 s", "5 of 8".
  package var value: String
  /// Goes on after the number: "without any leader".
  package var meaning: String

  init(_ value: String, _ meaning: String) { (self.value, self.meaning) = (value, meaning) }
}

extension RunFacts {
  /// The numbers of an outage, what matters most first; none about what no log tells.
  package var keyNumbers: [KeyNumber] {
    let words = Wording(self)
    let isComplete = LogEvidence(of: self).silentNodes.isEmpty
    return (needsLeader ? times(words, isComplete: isComplete) : [])
      + counts(words, isComplete: isComplete)
  }

  private func times(_ words: Wording, isComplete: Bool) -> [KeyNumber] {
    let isKnown = isComplete && leaderUnknown.isEmpty
    // What a run begins with is no outage, unless it is all there is.
    func counted(_ stretches: [Stretch]) -> [Stretch] {
      leaderships.isEmpty ? stretches : stretches.filter { !$0.isStartUp }
    }
    func none(isKnown: Bool) -> String {
      guard isKnown else { return "not known" }
      // Logs tell of a fault only when somebody notices it, which may be after a window.
      return unprovenEnd > .zero ? "up to \(unprovenEnd)" : isImported && end < header.end ? "none seen" : "0 s"
    }
    var numbers: [KeyNumber] = []
    if dialect.strip?.asks == .writer, isComplete {
      let standstills = counted(unwritable)
      numbers.append(
        KeyNumber(
          standstills.isEmpty && writesUnproven.isEmpty
            ? none(isKnown: writesUnknown.isEmpty) : length(of: standstills),
          "in which no write could be \(words.commit.done)"))
    }
    if let weakness {
      numbers.append(
        KeyNumber(Wording.length(inAll: weakness.stretches), "in which no \(words.leader.one) had a \(words.majority)"))
    }
    let vacancies = counted(leaderless)
    // One without a log may hold on to its lead unseen.
    let isOfFollowed = !isComplete && !vacancies.isEmpty && leaderships.contains { $0.ending == .unseen }
    numbers.append(
      KeyNumber(
        vacancies.isEmpty ? none(isKnown: isKnown) : Wording.length(inAll: vacancies),
        "without any \(words.leader.one)\(isOfFollowed ? " that others followed" : "")"))
    if !leaderUnknown.isEmpty {
      numbers.append(KeyNumber(Wording.length(inAll: leaderUnknown), "for which no log tells who led"))
    }
    return numbers
  }

  /// Of all `standstills` together: at least what is proven of them, at most that and what else may have been one.
  private func length(of standstills: [Stretch]) -> String {
    let unproven = writesUnproven
    let least = standstills.reduce(Elapsed.zero) { $0 + Self.uncovered($1, by: unproven) }
    if least > .zero, standstills.contains(where: { $0.isEarlier || $0.isLater }) { return "at least \(least)" }
    let told = standstills.reduce(Elapsed.zero) { $0 + $1.length }
    return Wording.length(told, within: least...unproven.reduce(least) { $0 + $1.length })
  }

  /// How much of a stretch lies in none of the others, which are in order and apart.
  private static func uncovered(_ stretch: Stretch, by others: [Stretch]) -> Elapsed {
    let near = others[others.partitioningIndex { $0.to > stretch.from }...].prefix { $0.from < stretch.to }
    return near.reduce(stretch.length) { rest, other in
      rest - max(.zero, min(other.to, stretch.to) - max(other.from, stretch.from))
    }
  }

  /// One that is younger at the end than most answers took, and than a twentieth of the run, is not late yet.
  private var failedRequests: KeyNumber {
    let waits = requests.compactMap { request in request.confirmed.map { $0 - request.at } }.sorted()
    let usual =
      waits.isEmpty ? .zero : min(waits[waits.count * 3 / 4], Elapsed(microseconds: (end - begin).microseconds / 20))
    let open = requests.filter { $0.confirmed == nil }
    let young = open.count { !$0.isRefused && $0.wait?.givenUp == nil && end - $0.at < usual }
    return KeyNumber(
      "\(open.count - young) of \(requests.count - young)",
      "requests of clients refused, or not answered in time"
        + (young == 0 ? "" : "; \(Wording.word(young)) more under way"))
  }

  private func counts(_ words: Wording, isComplete: Bool) -> [KeyNumber] {
    var numbers: [KeyNumber] = []
    // Of elections that a missing log would tell of, nobody knows how they ended.
    if !elections.isEmpty, isComplete {
      let won = Set(leaderships.map(\.term))
      let lost = elections.count { ($0.outcome == .split || $0.outcome == .failed) && !won.contains($0.term) }
      // A lead that no line tells how it was won was won in an election, too.
      let begun = Set(leaderships.filter { !$0.stretch.isEarlier }.map(\.term))
      let unseen = begun.subtracting(elections.map(\.term)).count { $0.isKnown }
      // Counted with the others, one that goes on would seem to be won.
      let open = elections.count { $0.outcome == .open && !won.contains($0.term) }
      let all = elections.count - open + unseen
      let rest = open == 0 ? "" : "; \(Wording.word(open)) more still open"
      numbers.append(
        all == 0
          ? KeyNumber("\(open)", "\(words.election.form(open)) still open")
          : KeyNumber("\(lost) of \(all)", "\(words.election.many) that nobody won\(rest)"))
    }
    if !awaitedRequests.isEmpty { numbers.append(failedRequests) }
    if !outages.isEmpty {
      let state = outages.contains { $0.kind == .pause } ? "down or paused" : "down"
      numbers.append(KeyNumber("\(outages.count)", "time\(outages.count == 1 ? "" : "s") that a node was \(state)"))
    }
    if !cuts.isEmpty {
      numbers.append(KeyNumber("\(cuts.count)", cuts.count == 1 ? "cut of the network" : "cuts of the network"))
    }
    return numbers
  }
}
