import Dialects
import Facts
import Telling
import Testing
import Timelines

/// What stands beside a state machine, held against the lines of the run.
struct StateTruthTests {
  private static let seeds: Range<UInt64> = 0..<40

  @Test(arguments: TruthTests.protocols)
  func `every number beside a state machine is that of the run`(name: String) throws {
    var judged = 0
    for (seed, isPart) in Self.seeds.flatMap({ [($0, false), ($0, true)] }) {
      let told = try Told("\(name)-swarm", seed: seed, isPart: isPart)
      let facts = told.facts
      let timeline = ReplicaRun(of: facts, on: facts.nodeIDs)?.timeline ?? facts.timeline
      guard let machine = facts.dialect.machine(of: timeline) else { continue }
      let window = Stretch(from: facts.begin, to: facts.end)
      let history = StateHistory(
        of: timeline, in: facts.dialect, machine: machine, nodes: timeline.nodeIDs, window: window)
      let steps = NaiveMachine(told.run, of: told.run.family, hasItems: timeline.events.contains { $0.kind == .learn })
        .steps
      let claims = history.sentences.flatMap(\.claims)
      #expect(!claims.isEmpty, "\(told.command)")
      for claim in claims {
        judged += 1
        #expect(holds(claim, steps, told.run), "\(told.command): \(claim.kind) \(claim.arguments)")
        #expect(!holds(exaggerated(claim), steps, told.run), "\(told.command): a false \(claim.kind) passes")
      }
    }
    #expect(judged > 100)
  }

  /// The claim with every number of it made false.
  private func exaggerated(_ claim: Claim) -> Claim {
    Claim(
      claim.kind,
      claim.arguments.map { argument in
        guard case .number(let number?) = argument.value else { return argument }
        return Claim.Argument(argument.name, .number(number + 1_000_000))
      })
  }

  private func holds(_ claim: Claim, _ steps: [NaiveMachine.Step], _ run: NaiveRun) -> Bool {
    func value(_ name: String) -> Claim.Value? { claim.arguments.first { $0.name == name }?.value }
    func word(_ name: String) -> String? { if case .word(let word) = value(name) { word } else { nil } }
    func number(_ name: String) -> Int? { if case .number(let number) = value(name) { number } else { nil } }
    switch claim.kind {
    case "enter a state":
      let entries = steps.filter { $0.to == word("state") }
      return number("times") == entries.count && number("nodes") == Set(entries.map(\.node)).count
    case "changes state":
      let times = steps.count { $0.from == word("from") && $0.to == word("to") }
      // One cause of several.
      return word("cause") == nil ? number("times") == times : isSome(number("times"), of: times)
    case "comes back in a state":
      return isSome(number("times"), of: run.events("restart").count { $0.time >= run.begin })
    case "is paused in a state":
      return isSome(
        number("times"), of: run.events("pause").count { $0.time >= run.begin } * NaiveMachine.replicas(in: run).count)
    case "goes down in a state":
      let falls = run.events.indices.filter { place in
        let event = run.events[place]
        return event.kind == word("how") && event.time >= run.begin && !run.isDown(event.node ?? "", before: place)
      }
      let hosts = NaiveMachine.replicas(in: run).map(\.node)
      return isSome(
        number("times"), of: falls.reduce(0) { sum, fall in sum + hosts.count { $0 == run.events[fall].node } })
    case "counts":
      let isAboutNodes = word("what") == "nodes"
      return number("number") == (isAboutNodes ? run.nodes.count : steps.count { $0.from != nil && $0.from != $0.to })
    default: return false
    }
  }

  private func isSome(_ part: Int?, of whole: Int) -> Bool { part.map { 0 < $0 && $0 <= whole } ?? false }
}
