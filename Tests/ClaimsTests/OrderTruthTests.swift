import Facts
import Protocols
import Simulator
import Telling
import Testing
import Timelines

/// The remarks of the figure `operations`, on histories in which values repeat as they do in tests of real systems.
struct OrderTruthTests {
  /// Seven operations that overlap, on a register that works. Each takes effect at a multiple of 100 µs.
  private func history(seed: UInt64) -> Timeline {
    var (stream, timeline) = (Prng(seed: seed), Timeline(nodes: ["A"]))
    var steps: [(at: Int, step: Timelines.Operation)] = []
    var held: String?
    for number in 1...7 {
      let (function, new) = (["read", "read", "write", "write", "cas"][stream.draw(below: 5)], stream.draw(below: 3))
      guard held != nil || function != "cas" else { continue }
      let value = function == "read" ? held : function == "write" ? "\(new)" : "\(held ?? "") \(new)"
      let isAnswered = function == "read" || stream.draw(below: 4) > 0
      if function != "read", isAnswered || stream.draw(below: 2) == 0 { held = "\(new)" }
      for (phase, side) in [(OperationPhase.invoke, -1), (isAnswered ? .ok : .unknown, 1)] {
        let step = Timelines.Operation(
          phase, number: number, function: timeline.intern(function), value: value.map { timeline.intern($0) })
        steps.append((200 + 100 * number + side * (20 * stream.draw(below: 10) + number), step))
      }
    }
    for (at, step) in steps.sorted(by: { $0.at < $1.at }) {
      timeline.recordOperation(step, at: Instant(microseconds: Int64(at)))
    }
    return timeline
  }

  private func remarks(on timeline: Timeline, until end: Instant = .never) throws
    -> [(words: String, claims: [NaiveClaim])]
  {
    let facts = RunFacts(of: timeline, in: ProtocolCatalog.dialects)
    let telling = OperationsTelling(facts.operations, Linearization(of: facts.operations), facts)
    return try telling.surprises(in: .zero...end).map {
      ($0.text.plain, NaiveClaim.all(in: try JSON.reading(facts.json(claimedBy: [$0.sentence]).utf8)))
    }
  }

  @Test func `a remark holds of every order that explains the history, and names what it claims`() throws {
    var told = ["all the same": 0, "is over": 0, "is right": 0, "no place": 0]
    for seed in 0..<1_500 as Range<UInt64> {
      let timeline = history(seed: seed)
      let run = try NaiveRun(file: timeline.written())
      for (words, claims) in try remarks(on: timeline) {
        for claim in claims { #expect(NaiveChecks.byKind[claim.kind]?(run, claim) == true, "\(seed): \(claim)") }
        let named = claims.filter { $0.kind == "operates" }
        for claim in named {
          #expect(words.contains("“\(claim["function"].text ?? "") \(claim["value"].texts[0])”"), "\(seed): \(words)")
        }
        if words.contains("no answer") { #expect(named.last?["done_us"] == .null, "\(seed)") }
        if words.contains("is over") { #expect(named[0]["from_us"].number ?? 0 < named[1]["done_us"].number ?? 0) }
        for phrase in told.keys where words.contains(phrase) { told[phrase]? += 1 }
      }
    }
    #expect(told.values.allSatisfy { $0 > 2 }, "\(told)")
  }

  /// What the figure once said: that a read sees the write that stands before it in the order that was found.
  @Test func `the neighbour in one order is often not the source in all`() throws {
    let check = try #require(NaiveChecks.byKind["reads from"])
    var refuted = 0
    for timeline in (0..<200).map(history) {
      let run = try NaiveRun(file: timeline.written())
      let effects = Linearization(of: timeline.operations).effects(of: timeline.operations)
      for (write, read) in zip(effects, effects.dropFirst()) where read.isRead && !write.isRead {
        let link: JSON = .object(["read": .number(read.operation.number), "write": .number(write.operation.number)])
        if !check(run, try #require(NaiveClaim("reads from", link))) { refuted += 1 }
      }
    }
    #expect(refuted > 10)
  }

  @Test func `a remark in a window names no operation that ends after it`() throws {
    let claims = try (0..<200).flatMap { try remarks(on: history(seed: $0), until: Instant(microseconds: 700)) }
      .flatMap(\.claims)
    #expect(claims.count > 20 && claims.allSatisfy { $0["done_us"].number ?? 0 <= 700 })
  }
}
