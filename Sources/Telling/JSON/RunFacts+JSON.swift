public import Facts
import Timelines

extension RunFacts {
  /// The facts as a JSON text with a fixed order of keys, then what is said of them, each sentence with its claims.
  ///
  /// Times are whole microseconds since the start of the run and end in `_us`. Whatever still went on when the
  /// observation ended has that moment as its end and `"open": true`. Nodes are given by their full names, the network
  /// itself as null.
  public var json: String { JSONFacts(facts: self, story: Story(self)).value.text() + "\n" }

  /// What each of `sentences` claims, in the same form: a list of lists.
  package func json(claimedBy sentences: [any Sentence]) -> String {
    let json = JSONFacts(facts: self, story: Story(self))
    return JSONValue.array(sentences.map(json.claims)).text()
  }
}

private struct JSONFacts {
  @Boxed private(set) var facts: RunFacts
  let story: Story

  var value: JSONValue {
    let words = story.words
    let heading = story.headline()
    let summary = story.summary()
    let account = story.account()
    var members: [(key: String, value: JSONValue)] = [
      ("system", .string(facts.header.system)),
      ("nodes", .array(facts.nodes.map(JSONValue.string))),
      ("end_us", .time(facts.end)),
      ("leaders", list(facts.leaderships)),
      ("messages", object(facts.messages)),
      ("elections", list(facts.elections)),
      ("pre_candidacies", list(facts.preCandidacies)),
      ("crashes", list(facts.outages.filter { $0.kind == .crash })),
      ("pauses", list(facts.outages.filter { $0.kind == .pause })),
      ("partitions", list(facts.cuts)),
      ("violations", list(facts.violations)),
      ("leaderless", list(facts.leaderless.map { Vacancy($0) })),
      ("overlaps", list(facts.overlaps)),
      ("longest_silence", facts.longestSilence.map { object($0) } ?? .null),
      ("spreads", .array(facts.spreads.map { JSONSpread(facts: facts, spread: $0).value })),
      ("decisions", list(facts.decisions)),
      ("commits", list(facts.commitments)),
      ("requests", list(facts.requests)),
      ("liars", list(facts.liars)),
      ("equivocations", list(facts.equivocations)),
      ("detections", list(facts.detections)),
      ("notices", list(facts.notices)),
      ("replication", facts.replication?.value(in: facts) ?? .null),
      ("headline", .string(words.opened(heading.text))),
      ("subtitle", .string(words.opened(summary.told(in: words)))),
      ("callouts", .array(story.remarks(under: heading.lesson).map(remark))),
      ("alt", .string(words.text(of: account))),
      ("claims", claims(heading.sentence, summary, account)),
    ]
    // A run without stops says nothing of them, as before there were any.
    let stops = facts.outages.filter { $0.kind == .stop }
    if !stops.isEmpty { members.append(("stops", list(stops))) }
    if facts.hasRoles { members += absences }
    if !facts.leaderUnknown.isEmpty {
      members.append(("leader_unknown", list(facts.leaderUnknown.map(UntoldLead.init))))
    }
    if !facts.clocks.isEmpty { members.append(("clocks", list(facts.clocks))) }
    if !facts.handovers.isEmpty { members.append(("handovers", list(facts.handovers))) }
    if !facts.diskFaults.isEmpty { members.append(("disk_faults", list(facts.diskFaults))) }
    if !facts.milestones.isEmpty { members.append(("milestones", list(facts.milestones))) }
    if !facts.notes.isEmpty { members.append(("notes", list(facts.notes))) }
    if !facts.hindrances.isEmpty { members.append(("hindrances", list(facts.hindrances))) }
    let changes = facts.membershipChanges
    if !changes.isEmpty { members.append(("member_changes", list(Array(changes)))) }
    return .object(members)
  }

  /// For how long nobody led, at least and at most, and for how long nothing tells whether anybody did.
  private var absences: [(key: String, value: JSONValue)] {
    func sum(_ lengths: [Elapsed]) -> JSONValue {
      .time(Instant(microseconds: lengths.reduce(0) { $0 + $1.microseconds }))
    }
    return [
      ("leaderless_us", sum(facts.leaderless.map(\.length))),
      ("leaderless_least_us", sum(facts.leaderless.map(\.lengths.lowerBound))),
      ("leaderless_most_us", sum(facts.leaderless.map(\.lengths.upperBound))),
      ("unknown_us", sum(facts.leaderUnknown.map(\.length))),
      ("unknown_least_us", sum(facts.leaderUnknown.map(\.lengths.lowerBound))),
      ("unknown_most_us", sum(facts.leaderUnknown.map(\.lengths.upperBound) + [facts.unprovenEnd])),
    ]
  }

  private func object(_ fact: some Fact) -> JSONValue { .object(JSONValue.arguments(of: fact.claim, in: facts)) }
  private func list(_ facts: [some Fact]) -> JSONValue { .array(facts.map { object($0) }) }

  private func remark(_ draft: Draft) -> JSONValue {
    let callout = Callout(draft, in: story.words)
    return .object([
      ("at_us", .time(callout.at)), ("node", callout.node.map { .string(facts.name($0)) } ?? .null),
      ("text", .string(callout.text.plain)), ("claims", claims(of: draft.sentence)),
    ])
  }

  // MARK: Claims

  /// What headline, subtitle and the sentences of the description claim.
  private func claims(_ headline: any Sentence, _ summary: any Sentence, _ account: [any Description]) -> JSONValue {
    .object([
      ("headline", claims(of: headline)), ("subtitle", claims(of: summary)),
      ("alt", .array(account.map(claims))),
    ])
  }

  func claims(of sentence: any Sentence) -> JSONValue {
    .array(
      sentence.claims.map { claim in
        .object([("claim", .string(claim.kind))] + JSONValue.arguments(of: claim, in: facts))
      })
  }
}
