import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What is said of two runs beside each other, held against the lines of both.
struct ComparedTruthTests {
  @Test(arguments: TruthTests.protocols)
  func `what is said of two runs is true`(name: String) throws {
    var judged: [String: Int] = [:]
    for seed in 0..<30 as Range<UInt64> {
      let told = try [seed, seed + 1].map { try Told("\(name)-swarm", seed: $0) }
      let runs = told.map(\.run)
      let compared = ComparedRuns(
        told.map { AlignedRun($0.facts.timeline) }, labels: ["one", "other"], in: ProtocolCatalog.dialects)
      let sentences = [compared.headlineSentence, compared.sentence(on: 1)].compactMap { $0 }
      #expect(sentences.count == 2)
      let tables = compared.sentences.flatMap(\.claims).filter {
        ["differs between runs", "are runs of", "are set to"].contains($0.kind)
      }
      for claim in sentences.flatMap(\.claims) + tables {
        judged[claim.kind, default: 0] += 1
        #expect(holds(claim, runs), "\(told.map(\.command)): \(claim.kind) \(claim.arguments)")
      }
      for (index, told) in told.enumerated() {
        let said = told.facts.json(claimedBy: [compared.summary(of: index)])
        let claims = NaiveClaim.all(in: try JSON.reading(said.utf8))
        #expect(!claims.isEmpty)
        for claim in claims {
          #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) ?? false, "\(told.command): \(claim)")
        }
      }
      // The two events of a difference are told in order: of the second run and of the first.
      let events = sentences[1].claims.filter { $0.kind == "happens" }
      let departure = sentences[1].claims.first { $0.kind == "departs" }
      if let at = instant(departure) {
        #expect(events.isEmpty == false && events.compactMap(instant).min() == at, "\(told.map(\.command))")
        // The same may happen later in one of them, so that it has done less by then.
        for node in Set(runs.flatMap(\.nodes)).sorted() {
          let done = runs.map { deeds(of: node, in: $0, before: at) }
          #expect(zip(done[0], done[1]).allSatisfy(==), "\(told.map(\.command)): \(node) before \(at)")
        }
      }
    }
    #expect(judged["are compared by"] == 30 && judged["happens", default: 0] > 0, "\(judged)")
  }

  @Test(arguments: [7, 8, 9] as [UInt64])
  func `the sheet of six systems whose leader is cut off says how long each could not write`(seed: UInt64) throws {
    let names = ["etcd", "consul", "zookeeper", "cockroachdb", "spanner-group", "dynamodb"]
    let told = try names.map { try Told($0, seed: seed) }
    let runs = told.map { AlignedRun($0.facts.timeline, zero: $0.facts.cuts[0].stretch.from) }
    let compared = ComparedRuns(runs, labels: names, zero: "the cut", in: ProtocolCatalog.dialects)
    let claim = try #require(compared.headlineSentence?.claims.first { $0.kind == "differs between runs" })
    let stalls = zip(names, told.map(\.run)).map { name, run in
      let turns = run.turns(from: run.cuts[0].from, to: run.end) + [run.end]
      let length = zip(turns, turns.dropFirst()).reduce(0) { $0 + (run.writer(at: $1.0) == nil ? $1.1 - $1.0 : 0) }
      return Claim.Argument(name, .number(length))
    }
    #expect(claim.arguments.contains(.init("measure", .word("time-without-writes"))))
    #expect(claim.arguments.contains(.init("values", .counts(stalls))))
    for told in told {
      for claim in told.claims + told.lists {
        #expect(NaiveChecks.byKind[claim.kind]?(told.run, claim) ?? false, "\(told.command): \(claim)")
      }
    }
  }

  private func instant(_ claim: Claim?) -> Int? {
    guard case .time(let at?) = claim?.arguments.first(where: { $0.name == "at" })?.value else { return nil }
    return Int(at.microseconds)
  }

  /// What a node does before an instant, in order: the words of its lines that have nothing to do with times.
  private func deeds(of node: String, in run: NaiveRun, before end: Int) -> [[String?]] {
    run.events(on: node).filter { $0.time < end && !["timer", "note"].contains($0.kind) }
      .map { [$0.kind] + ["role", "item", "value", "to", "text"].map($0.text) }
  }

  private func holds(_ claim: Claim, _ runs: [NaiveRun]) -> Bool {
    func argument(_ name: String) -> Claim.Value? { claim.arguments.first { $0.name == name }?.value }
    switch claim.kind {
    case "are compared by": return argument("by") == .word("seeds") || argument("by") == .word("labels")
    case "differs between runs":
      guard case .word(let measure)? = argument("measure"), case .counts(let values)? = argument("values") else {
        return false
      }
      if NaiveMeasures.unjudged.contains(measure) { return true }
      return zip(values, runs).allSatisfy { value, run in
        value.value == .number(NaiveMeasures.byName[measure]?(run))
      }
    case "decide differently":
      guard case .parts(let parts)? = argument("decided") else { return false }
      return zip(parts, runs).allSatisfy { part, run in
        part.arguments.first?.value == .words(Set(run.honestDecisions.compactMap { $0.text("value") }).sorted())
      }
    case "convict differently":
      guard case .parts(let parts)? = argument("convicted") else { return false }
      return zip(parts, runs).allSatisfy { part, run in
        let suspects = run.events("detect").compactMap { $0.text("suspect") }
        return part.arguments.first?.value == .words(run.nodes.filter(suspects.contains))
      }
    case "happens":
      guard case .word(let kind)? = argument("event") else { return false }
      return runs.contains { run in run.events.contains { $0.kind == kind && $0.time == instant(claim) } }
    case "are runs of":
      return argument("scenario") == runs[0].header["source"]["scenario"].text.map(Claim.Value.word)
        && argument("seed") == .text(nil)
    case "are set to":
      guard case .word(let key)? = argument("setting") else { return false }
      return argument("values") == .words(runs.compactMap { $0.header["settings"][key].text })
    case "departs", "counts", "is on the axis": return true
    default: return false
    }
  }
}
