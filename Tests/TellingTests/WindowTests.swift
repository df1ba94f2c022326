import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What is seen of a part of a run is what somebody would find who looked at that part alone.
@Suite struct WindowTests {
  /// The run as its file would be had the observation ended at `end`: lines that come later are left out.
  private func cut(_ timeline: Timeline, at end: Instant) throws -> Timeline {
    let lines = String(decoding: timeline.written(), as: UTF8.self).split(separator: "\n")
    let header = lines[0].replacing(/"end":\d+/, with: "\"end\":\(end.microseconds)")
    let kept = lines.dropFirst().prefix { line in
      line.firstMatch(of: /^{"t":(\d+)/).flatMap { Int64($0.1) }.map { $0 <= end.microseconds } ?? false
    }
    let text = ([String(header)] + kept.map(String.init)).joined(separator: "\n") + "\n"
    return try Timeline(reading: Array(text.utf8))
  }

  /// The facts without what is said of them.
  private func found(_ facts: RunFacts) throws -> Substring {
    let json = facts.json
    return json[..<(try #require(json.firstRange(of: "\n  \"headline\"")).lowerBound)]
  }

  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `nothing is known of what comes later`(name: String) throws {
    var differing = 0
    for seed in 0..<12 as Range<UInt64> {
      var random = SplitMix64(seed: seed)
      let timeline = try ScenarioCatalog.scenario(named: "\(name)-swarm").run(seed: seed)
      let end = Instant(microseconds: 1 + Int64(random.below(Int(timeline.header.end.microseconds))))
      let whole = RunFacts(of: timeline, in: library)
      let seen = whole.seen(from: .zero, to: end)
      let alone = RunFacts(of: try cut(timeline, at: end), in: library)
      #expect(try found(seen) == found(alone), "\(name)-swarm, seed \(seed), until \(end)")
      if try found(whole) != found(alone) { differing += 1 }
    }
    #expect(differing > 6, "most runs go on after the part")
  }

  @Test(arguments: 0..<120 as Range<UInt64>)
  func `nothing is told of what was over`(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    let timeline = RandomTimeline.make(seed: seed, withLogs: true)
    let last = Int(timeline.header.end.microseconds)
    let begin = Instant(microseconds: Int64(random.below(last)))
    let whole = RunFacts(of: timeline, in: library)
    let seen = whole.seen(from: begin, to: timeline.header.end)
    #expect(seen.leaderships.allSatisfy { $0.stretch.from >= begin }, "seed \(seed)")
    #expect(seen.leaderships.count == whole.leaderships.count { $0.stretch.to > begin || $0.stretch.isOpen })
    #expect(seen.outages.allSatisfy { $0.stretch.from >= begin } && seen.cuts.allSatisfy { $0.stretch.from >= begin })
    let sends = timeline.events.count { $0.kind == .send && $0.time >= begin }
    #expect(seen.messages.sent == sends, "seed \(seed), from \(begin)")
    let covered = (seen.leaderships.map(\.stretch) + seen.leaderless + seen.leaderUnknown).map(\.from).min()
    if seen.hasRoles { #expect(covered == begin, "seed \(seed)") }
  }

  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `nothing is told of nodes that are left out`(name: String) throws {
    for seed in 0..<40 as Range<UInt64> {
      var random = SplitMix64(seed: seed)
      let timeline = try ScenarioCatalog.scenario(named: "\(name)-swarm").run(seed: seed)
      let shown = timeline.nodeIDs.filter { _ in random.below(2) == 0 }
      let hidden = timeline.nodeIDs.filter { !shown.contains($0) }.map(timeline.name)
      guard !shown.isEmpty, !hidden.isEmpty else { continue }
      let caption = Caption(of: RunFacts(of: timeline, in: library).told(of: shown))
      #expect(caption.subtitle.hasSuffix("left out."), "\(name)-swarm, seed \(seed): \(caption.subtitle)")
      for text in [caption.headline] + caption.callouts.map(\.text.plain) {
        // A cut is one of all nodes, and a client's command is quoted as it is.
        let words = text.replacing(/\{[^}]*\}|One-way cut.*|^Nothing from .* reaches .*|transfer \w \w/, with: "").split
        {
          !$0.isLetter && !$0.isNumber
        }
        let named = hidden.filter { node in words.dropFirst().contains { $0 == node } }
        #expect(named.isEmpty, "\(name)-swarm, seed \(seed), without \(hidden): \(text)")
      }
    }
  }

  /// Nobody who sees a part of a run can say these. That a message never arrives is known once it is dropped.
  private static var finalWords: Regex<Substring> {
    /\b(?:never(?! reaches)|(?:at|by|to) the end)\b|stays down|after it$|nobody ever|through .*cuts?$|throughout, for/
  }

  /// Pairs of a stretch and who it is about, so that the same one is found in the whole run.
  private func stretches(_ facts: RunFacts) -> [(about: String, stretch: Stretch)] {
    facts.leaderships.map { ("\($0.node) leads \($0.term)", $0.stretch) }
      + facts.leaderless.map { ("nobody leads", $0) }
      + facts.overlaps.map { ("\($0.leaders) lead", $0.stretch) }
      + facts.outages.map { ("\($0.node) is down", $0.stretch) }
      + facts.cuts.map { ("\($0.sides)", $0.stretch) }
  }

  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `what began before or went on says so, and no end is told that was not seen`(name: String) throws {
    var (cutShort, found) = (0, 0)
    for seed in 0..<40 as Range<UInt64> {
      var random = SplitMix64(seed: seed)
      let timeline = try ScenarioCatalog.scenario(named: "\(name)-swarm").run(seed: seed)
      let last = Int(timeline.header.end.microseconds)
      let ends = [1 + random.below(last - 1), 1 + random.below(last - 1)].sorted().map {
        Instant(microseconds: Int64($0))
      }
      let whole = RunFacts(of: timeline, in: library)
      let seen = whole.seen(from: ends[0], to: ends[1])
      let all = stretches(whole)
      found += all.count
      for (about, part) in stretches(seen) {
        let place = "\(name)-swarm, seed \(seed), \(ends[0]) to \(ends[1]): \(about) from \(part.from)"
        // Of two equal cuts that overlap, the one that begins with the part is meant.
        let originals = all.filter { $0.about == about && $0.stretch.from <= part.from && $0.stretch.to >= part.to }
        guard let original = originals.max(by: { $0.stretch.from < $1.stretch.from }) else { continue }
        #expect(part.isEarlier == (original.stretch.from < part.from), "\(place)")
        #expect(part.isLater == part.isOpen, "\(place)")
        if part.isLater { cutShort += 1 }
      }
      let caption = Caption(of: seen)
      let told = [caption.headline, caption.subtitle, caption.alt] + caption.callouts.map { $0.text.plain }
      for text in told where text.contains(Self.finalWords) {
        Issue.record("\(name)-swarm, seed \(seed), until \(ends[1]): \(text)")
      }
    }
    #expect(cutShort > 0 || found == 0)
  }

  @Test func `a part that is all of a run is the run`() {
    let whole = RunFacts(of: Stories.leaderCrash(), in: library)
    #expect(whole.seen(from: .zero, to: whole.end) == whole)
  }

  @Test func `a part says which part it is, and tells nothing else`() {
    let whole = RunFacts(of: Stories.leaderCrash(), in: library)
    let middle = Instant(microseconds: whole.end.microseconds / 2)
    let caption = Caption(of: whole.seen(from: middle, to: whole.end))
    #expect(caption.subtitle.contains("\(middle) to the end at \(whole.end)"))
    #expect(caption.callouts.allSatisfy { $0.at >= middle })
  }
}
