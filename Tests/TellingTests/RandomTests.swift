import Checks
import Facts
import Foundation
import Telling
import Testing
import Timelines

/// What holds of the facts on any timeline at all.
@Suite struct RandomTests {
  @Test(arguments: [UInt64](0..<20))
  func `whatever happened, the facts add up and the sentences are whole`(block: UInt64) throws {
    for seed in (block * 25)..<(block * 25 + 25) {
      let timeline = RandomTimeline.make(seed: seed)
      let found = Told(timeline)
      checkTime(found, timeline, seed)
      checkMessages(found, timeline, seed)
      checkSentences(found, timeline, seed)
      let object = try JSONSerialization.jsonObject(with: Data(found.json.utf8)) as? [String: Any]
      for key in [
        "leaders", "messages", "elections", "crashes", "pauses", "partitions", "violations", "leaderless", "overlaps",
        "decisions", "commits", "requests",
        "headline", "subtitle", "callouts", "alt",
      ] { #expect(object?[key] != nil, "seed \(seed): no \(key)") }
      #expect(!found.report.isEmpty)
      _ = Verdict.all(on: RunFacts(of: timeline, in: library))
      #expect(found == Told(timeline), "seed \(seed)")
    }
  }

  @Test func `a quorum is in reach exactly while some node reaches a majority`() {
    for seed in 0..<200 as Range<UInt64> {
      let facts = RunFacts(of: RandomTimeline.make(seed: seed))
      let quorate = facts.quorate
      for instant in Set(facts.timeline.events.map(\.time)) where instant < facts.end {
        let isReached = facts.nodeIDs.contains { facts.reach(of: $0, at: instant).count > facts.nodes.count / 2 }
        #expect(quorate.contains { $0.holds(at: instant) } == isReached, "seed \(seed), \(instant)")
      }
    }
  }

  /// Led and leaderless time cover the observation exactly and do not overlap.
  private func checkTime(_ found: Told, _ timeline: Timeline, _ seed: UInt64) {
    guard found.hasRoles else {
      #expect(found.leaderless.isEmpty, "seed \(seed)")
      return
    }
    var covered = Instant.zero
    var led: Int64 = 0
    let awake = found.leadershipsAwake
    for leadership in awake {
      led += max(0, (leadership.stretch.to - max(covered, leadership.stretch.from)).microseconds)
      covered = max(covered, leadership.stretch.to)
    }
    for leadership in found.leaderships {
      #expect(leadership.stretch.from <= leadership.stretch.to, "seed \(seed)")
      if let stale = leadership.staleFrom {
        #expect(leadership.stretch.from <= stale && stale <= leadership.stretch.to)
      }
    }
    let leaderless = (found.leaderless + found.leaderUnknown).reduce(Int64(0)) { $0 + $1.length.microseconds }
    // Of logs, gaps as short as a step takes to print are left out.
    let missing = timeline.header.end.microseconds - led - leaderless
    let moments = Int64(found.leaderships.count + found.untold.count + 1) * timeline.tolerance.microseconds
    #expect((0...moments).contains(missing), "seed \(seed)")
    for gap in found.leaderless {
      #expect(!found.untold.contains { $0.from < gap.to && gap.from < $0.to }, "seed \(seed)")
      #expect(gap.from < gap.to, "seed \(seed)")
      // One that is over at once parts nothing.
      let leads = awake.map(\.stretch).filter { $0.from < $0.to }
      #expect(!leads.contains { $0.from < gap.to && gap.from < $0.to }, "seed \(seed)")
    }
    for overlap in found.overlaps { #expect(overlap.leaders.count > 1 && overlap.stretch.from < overlap.stretch.to) }
  }

  private func checkMessages(_ found: Told, _ timeline: Timeline, _ seed: UInt64) {
    let counts = found.messages
    #expect(counts.sent == counts.received - counts.unsent + counts.lostInAll + counts.unreceived, "seed \(seed)")
    #expect(counts.sent + counts.unsent == timeline.messages.count, "seed \(seed)")
    #expect(found.cuts.reduce(0) { $0 + $1.lost } <= timeline.events.count)
  }

  private func checkSentences(_ found: Told, _ timeline: Timeline, _ seed: UInt64) {
    #expect((1...75).contains(found.headline.count), "seed \(seed): \(found.headline)")
    #expect(found.callouts.count <= 7)
    #expect(found.callouts.map(\.at) == found.callouts.map(\.at).sorted(), "seed \(seed)")
    for callout in found.callouts {
      #expect(!callout.text.plain.isEmpty && callout.text.plain.count <= 120, "seed \(seed): \(callout.text.plain)")
      #expect(callout.node != .network)
      #expect(callout.at <= timeline.header.end)
    }
    for sentence in [found.headline, found.subtitle, found.alt] + found.callouts.map(\.text.plain) {
      #expect(!sentence.contains("nil") && !sentence.contains("Optional"), "seed \(seed): \(sentence)")
      #expect(
        !sentence.contains("  ") && !sentence.contains(" ,") && !sentence.contains(".."), "seed \(seed): \(sentence)")
      #expect(!sentence.unicodeScalars.contains { $0.value < 0x20 || $0.value == 0x202E }, "seed \(seed): \(sentence)")
    }
    #expect(found.alt.hasSuffix(".") && found.subtitle.hasSuffix("."))
  }
}
