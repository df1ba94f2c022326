import Dialects
package import Facts
import Timelines

/// What an outage cost, as a number and what it counts.
package struct KeyNumber: Hashable, Sendable {
  /// With its unit, and perhaps as a range: "3.4 to 7.81 s", "5 of 8".
  package var value: String
  /// Goes on after the number: "without any leader".
  package var meaning: String
  /// Whether it says that something has not happened: where room is short, others come first.
  package var isNone: Bool

  init(_ value: String, _ meaning: String, isNone: Bool = false) {
    (self.value, self.meaning, self.isNone) = (value, meaning, isNone)
  }
}

extension RunFacts {
  /// The numbers of an outage, what matters most first; none about what no log tells.
  package var keyNumbers: [KeyNumber] {
    let words = Wording(self)
    let isComplete = LogEvidence(of: self).silentNodes.isEmpty
    return (needsLeader ? withStartUp(times(words, isComplete: isComplete), words) : [])
      + counts(words, isComplete: isComplete) + damage(words) + extentOfFaults(words)
  }

  /// Whether somebody leads, and where that is not enough for a write, the first who does gets as far.
  private var hasStartedUp: Bool {
    guard let first = leaderships.first else { return false }
    return isImported || unwritable.first(where: \.isStartUp).map { $0.to < first.stretch.to } ?? true
  }

  /// With the time until the first leader before them, which they do not count, unless all that goes wrong comes later.
  private func withStartUp(_ times: [KeyNumber], _ words: Wording) -> [KeyNumber] {
    guard let gap = leaderless.first, gap.isStartUp, !gap.isOpen, hasStartedUp, endOfUndisturbedStartUp == nil
    else { return times }
    return [KeyNumber(Wording.length(of: gap), "until the first \(words.leader.one)")]
      + times.map { KeyNumber($0.value, $0.meaning + ", after that", isNone: $0.isNone) }
  }

  private func times(_ words: Wording, isComplete: Bool) -> [KeyNumber] {
    let isKnown = isComplete && leaderUnknown.isEmpty
    // What a run begins with is no outage, unless it is all there is.
    func counted(_ stretches: [Stretch]) -> [Stretch] {
      hasStartedUp ? stretches.filter { !$0.isStartUp } : stretches
    }
    func none(isKnown: Bool) -> String {
      guard isKnown else { return "not known" }
      // Logs tell of a fault only when somebody notices it, which may be after a window.
      return unprovenEnd > .zero ? "up to \(unprovenEnd)" : isImported && end < header.end ? "none seen" : "0 s"
    }
    var numbers: [KeyNumber] = []
    if let gap = gapUnderAbleLeader {
      // That writes could commit all the time is of no use to those who wait.
      numbers.append(KeyNumber("\(gap.length)", "the longest in which no request succeeded"))
    } else if dialect.strip?.asks == .writer, isComplete {
      let standstills = counted(unwritable)
      numbers.append(
        KeyNumber(
          standstills.isEmpty && writesUnproven.isEmpty
            ? none(isKnown: writesUnknown.isEmpty) : length(of: standstills),
          (begin > .zero && writesUnproven.first?.from == begin ? "of the time shown " : "")
            + "in which \(words.noWrite(in: standstills, isPast: true))"))
    }
    if let powerless = weakness?.stretches ?? (isKnown ? timesOfStaleLeaders : nil) {
      numbers.append(
        KeyNumber(Wording.length(inAll: powerless), "in which no \(words.leader.one) had a \(words.majority)"))
    }
    let vacancies = counted(leaderless)
    // One without a log may hold on to its lead unseen.
    let isOfFollowed = !isComplete && !vacancies.isEmpty && leaderships.contains { $0.ending == .unseen }
    let vacant = KeyNumber(
      vacancies.isEmpty ? none(isKnown: isKnown) : Wording.length(inAll: vacancies),
      "without any \(words.leader.one)\(isOfFollowed ? " that others followed" : "")",
      isNone: vacancies.isEmpty && isKnown)
    // The same number twice, or nearly, would say nothing more.
    let sums = [vacancies, counted(unwritable)].map { $0.reduce(Elapsed.zero) { $0 + $1.length } }
    let isNear = !isImported && dialect.strip?.asks == .writer && (sums[1] - sums[0]) * 20 < sums[1]
    if numbers.map(\.value) != [vacant.value] && !isNear || vacancies.isEmpty { numbers.append(vacant) }
    if !leaderUnknown.isEmpty {
      numbers.append(KeyNumber(Wording.length(inAll: leaderUnknown), "for which no log tells who led"))
    }
    return numbers
  }

  /// Of all `standstills` together: at least what is proven of them, at most that and what else may have been one.
  private func length(of standstills: [Stretch]) -> String {
    let unproven = writesUnproven
    let least = standstills.reduce(Elapsed.zero) { $0 + Self.uncovered($1, by: unproven) }
    let untold = Set(writesUnknown.flatMap { [$0.from, $0.to] })
    if least > .zero,
      standstills.contains(where: { $0.isEarlier || $0.isLater || !untold.isDisjoint(with: [$0.from, $0.to]) })
    {
      return "at least \(least)"
    }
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
    let due = min(end - usualWait, lastDue)
    let requests = requests + unheardRequests
    let open = requests.filter { $0.confirmed == nil }
    let young = open.count { !$0.isRefused && $0.wait?.givenUp == nil && $0.at > due }
    // Beyond a window they may yet be answered in good time.
    let waiting = open.count { !$0.isRefused && $0.wait?.givenUp ?? .never > end }
    let deadline = end < header.end && waiting > young ? "by \(Wording(self).instant(end))" : "in time"
    return KeyNumber(
      "\(open.count - young) of \(requests.count - young)",
      "requests refused, or not answered \(deadline)"
        + (young == 0 ? "" : "; \(Wording.word(young)) more under way"), isNone: open.isEmpty)
  }

  private func counts(_ words: Wording, isComplete: Bool) -> [KeyNumber] {
    var numbers: [KeyNumber] = []
    // The election with which all begins has no part in an outage.
    let prelude = endOfUndisturbedStartUp
    let elections = elections.filter { $0.start > prelude ?? Instant(microseconds: .min) }
    // Of elections that a missing log would tell of, nobody knows how they ended.
    if !elections.isEmpty, isComplete {
      let won = Set(leaderships.map(\.term))
      let lost = elections.count { ($0.outcome == .split || $0.outcome == .failed) && !won.contains($0.term) }
      // A lead that no line tells how it was won was won in an election, too.
      let begun = Set(
        leaderships.filter { !$0.stretch.isEarlier && ![prelude, .zero].contains($0.stretch.from) }.map(\.term))
      let unseen = begun.subtracting(self.elections.map(\.term)).count { $0.isKnown }
      // Counted with the others, one that goes on would seem to be won.
      let open = elections.count { $0.outcome == .open && !won.contains($0.term) }
      let all = elections.count - open + unseen
      let rest = open == 0 ? "" : "; \(Wording.word(open)) more still open"
      numbers.append(
        all == 0
          ? KeyNumber("\(open)", "\(words.election.form(open)) still open")
          : KeyNumber(
            "\(lost) of \(all)",
            "\(words.election.many) had no winner\(elections == self.elections ? "" : " (start-up aside)")\(rest)",
            isNone: lost + open == 0))
    }
    if !awaitedRequests.isEmpty { numbers.append(failedRequests) }
    return numbers
  }

  /// The times with several leaders, where their lengths mean something.
  package var provenOverlaps: [Overlap] {
    let least = areOverlapsExact ? tolerance : .seconds(1)
    return needsLeader && overlaps.contains { $0.stretch.lengths.lowerBound > least } ? overlaps : []
  }

  /// Without terms a log tells whom others name, as a Sentinel's does, and the old leader may take itself for one much longer.
  private var areOverlapsExact: Bool { !isImported || overlaps.allSatisfy { $0.terms.allSatisfy(\.isKnown) } }

  /// What an old leader may have answered or taken meanwhile is what a post-mortem has to follow up.
  private func damage(_ words: Wording) -> [KeyNumber] {
    var numbers: [KeyNumber] = []
    let discards = discards
    if discards.count == 1, let only = discards.first {
      numbers.append(KeyNumber("entry \(only.index)", "and all behind it discarded on \(words.name(only.node))"))
    } else if discards.count > 1 {
      numbers.append(KeyNumber("\(discards.count)", "times that a node discarded entries"))
    }
    let overlaps = provenOverlaps
    if !overlaps.isEmpty {
      let many = overlaps.allSatisfy { $0.leaders.count == 2 } ? "two" : "several"
      numbers.append(
        KeyNumber(words.length(of: overlaps), "with \(many) \(words.leader.many) at once"))
    }
    return numbers
  }

  /// How long the only outage and the only cut lasted; of several, how many there were. Who was removed is not missed.
  private func extentOfFaults(_ words: Wording) -> [KeyNumber] {
    func length(_ stretch: Stretch, _ what: String) -> KeyNumber {
      KeyNumber(
        Wording.length(of: stretch), "in which \(what)\(stretch.isOpen && !stretch.isLater ? ", to the end" : "")")
    }
    var numbers: [KeyNumber] = []
    let outages = outages.filter {
      !($0.stretch.isOpen && (isImported || $0.kind == .stop) && isRemoved($0.node, at: $0.stretch.from))
    }
    // Beyond the edge of a window, logs may tell that it was over long before.
    func isMeasured(_ stretch: Stretch) -> Bool {
      !isImported && faults.count == 1 || !stretch.isEarlier && !stretch.isLater
    }
    if outages.count == 1, let only = outages.first, isMeasured(only.stretch) {
      let verb = only.provenance == .logged ? "was" : "appeared"
      numbers.append(
        length(only.stretch, "\(words.name(only.node)) \(verb) \(only.kind == .pause ? "paused" : "down")"))
    } else if !outages.isEmpty {
      let state =
        outages.allSatisfy(\.isDown) ? "down" : outages.contains(where: \.isDown) ? "down or paused" : "paused"
      numbers.append(KeyNumber("\(outages.count)", "time\(outages.count == 1 ? "" : "s") that a node was \(state)"))
    }
    if cuts.count == 1, let only = cuts.first, isMeasured(only.stretch) {
      numbers.append(length(only.stretch, "the network \(only.provenance == .logged ? "was" : "appeared") cut"))
    } else if !cuts.isEmpty {
      numbers.append(KeyNumber("\(cuts.count)", "cut\(cuts.count == 1 ? "" : "s") of the network"))
    }
    return numbers
  }
}
