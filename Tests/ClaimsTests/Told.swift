import Facts
import Foundation
import Protocols
import Scenarios
import Simulator
import Telling
import Timelines

/// What `describe --json` says of a drawn run, beside the run's own file.
struct Told {
  private(set) var run: NaiveRun
  let facts: RunFacts
  /// What its sentences claim.
  let claims: [NaiveClaim]
  /// The facts that it lists, as claims of their kinds.
  let lists: [NaiveClaim]
  /// The command that says the same.
  private(set) var command: String

  /// Which claim an element of a list makes.
  private static let kinds = [
    "leaders": "leads", "elections": "is elected", "pre_candidacies": "asks before it stands", "crashes": "crashes",
    "pauses": "pauses", "stops": "stops", "partitions": "is cut", "violations": "breaks a rule",
    "leaderless": "nobody leads", "overlaps": "lead at once", "decisions": "spreads", "commits": "is committed",
    "requests": "is asked for", "liars": "lies", "equivocations": "equivocates", "detections": "detects",
    "notices": "notices", "clocks": "clock is off",
    "handovers": "hands over", "member_changes": "members change", "hindrances": "is hindered",
    "disk_faults": "disk changes", "milestones": "takes a step", "notes": "author notes",
  ]

  /// Of a run, or of the part of it that is drawn from its seed too.
  init(_ name: String, seed: UInt64, isPart: Bool = false) throws {
    let timeline = try ScenarioCatalog.scenario(named: name).run(seed: seed)
    var facts = RunFacts(of: timeline, in: ProtocolCatalog.dialects)
    let file = timeline.written()
    var run = try NaiveRun(file: file)
    var command = "worldline run \(name) --seed \(seed)"
    if isPart {
      var stream = Prng(seed: seed)
      let ends = [0, 1].map { _ in stream.draw(in: .zero...(facts.end - .zero)) }.sorted()
      let (from, to) = (Instant.zero + ends[0], Instant.zero + ends[1])
      facts = facts.seen(from: from, to: to)
      run = try NaiveRun(file: file, from: Int(from.microseconds), to: Int(to.microseconds))
      command += " --from \(from.microseconds)us --to \(to.microseconds)us"
    }
    try self.init(run, facts, command)
  }

  /// Of a run that no protocol made.
  init(_ timeline: Timeline) throws {
    let facts = RunFacts(of: timeline, in: ProtocolCatalog.dialects)
    try self.init(NaiveRun(file: timeline.written()), facts, "worldline draw")
  }

  private init(_ run: NaiveRun, _ facts: RunFacts, _ command: String) throws {
    (self.run, self.facts, self.command) = (run, facts, command)
    let said = try JSON.reading(facts.json.utf8)
    claims = NaiveClaim.all(in: said["claims"]) + NaiveClaim.all(in: said["callouts"])
    lists =
      Self.kinds.sorted { $0.key < $1.key }.flatMap { list, kind in
        said[list].list.compactMap { NaiveClaim(kind, $0) }
      }
      + [NaiveClaim("messages", said["messages"]), NaiveClaim("hears nothing", said["longest_silence"])]
      .compactMap { $0 }
  }
}
