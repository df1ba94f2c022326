import Dialects
import Facts
import Timelines

// On the scale of a chronicle a single candidacy is a speck, and what matters of a lead is whether it is of any use.

extension Lane {
  /// The shortest part of a lead that is set off, in pixels.
  private static let leastPart = 8.0

  /// Its stretches as a chronicle draws them.
  func chronicled(in story: DrawnRun, on time: TimeMap) -> [Stretch] {
    Self.withoutSpecks(joiningAttempts(in: story), on: time).flatMap { parted($0, in: story, on: time) }
  }

  /// With the plain line going on through candidacies that are too short for their hatching.
  private static func withoutSpecks(_ stretches: [Stretch], on time: TimeMap) -> [Stretch] {
    stretches.reduce(into: []) { kept, stretch in
      var stretch = stretch
      if [.up(.candidate), .up(.preCandidate)].contains(stretch.condition),
        time.position(stretch.to) - time.position(stretch.from) < Panel.leastHatched
      {
        stretch.condition = .up(.follower)
      }
      guard stretch.condition == .up(.follower), kept.last?.condition == .up(.follower) else {
        return kept.append(stretch)
      }
      kept[kept.count - 1].to = stretch.to
    }
  }

  /// Its stretches with one for each row of candidacies between which it has no leader.
  private func joiningAttempts(in story: DrawnRun) -> [Stretch] {
    func hasLeader(during pause: Stretch) -> Bool {
      story.facts.leaderships.contains { lead in
        let (from, to) = (max(lead.stretch.from, pause.from), min(lead.stretch.to, pause.to))
        return from < to
          && !story.facts.cuts.contains {
            $0.separates(lead.node, from: node) && $0.stretch.from <= from && to <= $0.stretch.to
          }
      }
    }
    return stretches.reduce(into: []) { joined, stretch in
      guard stretch.condition == .up(.candidate),
        joined.suffix(2).map(\.condition) == [.up(.candidate), .up(.follower)],
        !hasLeader(during: joined[joined.count - 1])
      else { return joined.append(stretch) }
      joined.removeLast()
      (joined[joined.count - 1].to, joined[joined.count - 1].isOnAndOff) = (stretch.to, true)
    }
  }

  /// A lead in its parts in which writes can commit at it, and those in which they cannot; any other stretch as it is.
  func parted(_ stretch: Stretch, in story: DrawnRun, on time: TimeMap) -> [Stretch] {
    guard stretch.condition == .up(.leader) else { return [stretch] }
    let able = story.timesInPower(of: node).filter { $0.from < stretch.to && stretch.from < $0.to }
    let gaps = Facts.Stretch.gaps(between: able, from: stretch.from, until: stretch.to).filter {
      time.position($0.to) - time.position($0.from) >= Self.leastPart
    }
    let edges = [stretch.from] + gaps.flatMap { [$0.from, $0.to] } + [stretch.to]
    return zip(edges, edges.dropFirst()).enumerated().filter { $1.0 < $1.1 }.map { place, ends in
      var part = stretch
      (part.from, part.to, part.isPowerless) = (ends.0, ends.1, !place.isMultiple(of: 2))
      return part
    }
  }

  /// A lead of a log in its parts before and after a cut from which on it commits nothing more; any other stretch as it is.
  func partedAtCut(_ stretch: Stretch, in story: DrawnRun) -> [Stretch] {
    guard stretch.condition == .up(.leader), !story.dialect.capabilities.has(.decree), !story.hasFlappingLinks,
      let lead = story.facts.leaderships.last(where: { $0.node == node && $0.stretch.from <= stretch.from }),
      let lost = story.timesInPower(of: node).last(where: { $0.from < lead.stretch.to })?.to,
      lead.stretch.from < lost, lost < stretch.to, story.facts.cuts.contains(where: { $0.stretch.from == lost })
    else { return [stretch] }
    // Answers may still get through a one-way cut, and a flawed leader may need none.
    let commits = (story.nodeEvents[node] ?? []).contains {
      $0.kind == .commit && lost < $0.time && $0.time < lead.stretch.to
    }
    if commits { return [stretch] }
    var (before, after) = (stretch, stretch)
    (after.from, after.isPowerless) = (max(lost, stretch.from), true)
    before.to = after.from
    return [before, after].filter { $0.from < $0.to }
  }
}

extension DrawnRun {
  /// Where nobody votes, the facts do not say where a write can commit.
  var wordsOfPowerless: String {
    dialect.capabilities.hasVotes ? "cannot \(dialect.words[.commit].many)" : "no majority"
  }

  /// When writes can commit at a node; where nobody votes, when it can exchange messages with more than half of all. In order.
  func timesInPower(of node: NodeID) -> [Stretch] {
    guard dialect.capabilities.hasVotes else { return facts.timesWithMajority(of: node) }
    return facts.writable.filter { $0.node == node }.map(\.stretch)
  }
}
