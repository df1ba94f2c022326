import Dialects
import Facts
import Telling
import Timelines

// To scale, the messages of a commit or a store are a few upright bursts. What they leave behind lasts, and is a ribbon.

extension DrawnRun {
  /// Among more, a replica would be behind and up to date by turns.
  private static let mostRequests = 4

  /// The same with ribbons for how its one transaction has ended at each node, or for which replica lacks a write; nil of any other run.
  var withOutcomes: DrawnRun? {
    guard facts.diskFaults.isEmpty, facts.liars.isEmpty, !facts.hasRoles,
      let ribbons = showsHoldings ? freshness : endsOfTransaction
    else { return nil }
    var story = self
    story.stages = stages.filter { $0.look != .done && (!showsHoldings || $0.look == .trying) } + ribbons
    (story.showsOutcomes, story.showsGist, story.allowsGist) = (true, false, false)
    return story
  }

  /// From each decision on, and before that the wait of each participant of two phases. Nil unless nodes commit or abort, each once at most.
  private var endsOfTransaction: [Stage]? {
    let (decided, good) = (facts.decided, dialect.capabilities.goodEnd)
    guard facts.requests.count == 1, !decided.isEmpty, Set(decided.map(\.node)).count == decided.count,
      !dialect.capabilities.has(.decree), facts.decisions.count <= 2,
      facts.transaction != nil || decided.allSatisfy({ [good, RunFacts.abort].contains(timeline.text($0.value)) })
    else { return nil }
    let prepared = dialect.words[.prepare].done
    let waits = (hasOnlyVotes ? facts.transaction?.prepared ?? [] : []).flatMap { vote in
      timesUndecided(of: vote.node, since: vote.at).map {
        Stage(of: vote.node, from: $0.from, to: $0.to, .trying, ["\(prepared): has to wait", prepared])
      }
    }
    return waits
      + decided.map {
        let value = text($0.value, limit: 16)
        let look = timeline.text($0.value) == good ? StateLook.done : .plain
        return Stage(of: $0.node, from: $0.at, to: to, look, ["\(dialect.words[.decide].done) \(value)", value])
      }
  }

  /// In the order of their answers.
  var acknowledgedWrites: [(request: ClientRequest, at: Instant)] {
    facts.requests.filter { $0.succeeded && !facts.isRead($0) }.compactMap { write in write.answered.map { (write, $0.at) } }
      .sorted { $0.at < $1.at }
  }

  /// Of each replica from its first copy on: whether it has the last write that is acknowledged, or a later one. Nil unless a few requests read
  /// and write one key, each write with a value of its own.
  private var freshness: [Stage]? {
    let words = Wording(facts)
    let writes = facts.requests.filter { !facts.isRead($0) }
    guard facts.requests.count <= Self.mostRequests, Set(facts.requests.map(\.key)).count == 1,
      writes.allSatisfy(words.isWrite), Set(writes.compactMap(\.value)).count == writes.count
    else { return nil }
    let acknowledged = acknowledgedWrites
    let copies = localEvents.filter { $0.event.kind == .learn }
    return nodes.flatMap { node -> [Stage] in
      let own = copies.filter { $0.event.node == node }
      let first = own.first?.event.time ?? .never
      let turns = Set(own.map(\.event.time) + acknowledged.map(\.at).filter { $0 > first }).sorted()
      return zip(turns, turns.dropFirst() + [to]).reduce(into: []) { stages, span in
        let copy = own.last { $0.event.time <= span.0 }.flatMap { timeline.value(ofEvent: $0.index) }
        let values = copy.map(words.siblings) ?? []
        let held = writes.filter { $0.value.map { values.contains(timeline.text($0)) } == true }
        let lacked = acknowledged.last { write, at in
          at <= span.0 && !held.contains { $0.at >= write.at }
        }
        let stage =
          lacked.map { Stage(of: node, from: span.0, to: span.1, .plain, ["lacks \(text($0.request.text, limit: 16))"]) }
          ?? Stage(of: node, from: span.0, to: span.1, .probing, ["up to date"])
        if stages.last?.words == stage.words { stages[stages.count - 1].to = stage.to } else { stages.append(stage) }
      }
    }
  }
}
