package import Facts
import Timelines

/// The words of a convergence figure: those of the run, as far as they are about what replicas hold.
package struct ConvergenceTelling {
  package let headline: String
  package let subtitle: String
  /// Nil where the lesson of the run will do.
  private let lesson: (any Sentence)?
  /// What is said of writes and conflicts, and of which key, if of one.
  private let contents: [(text: Prose, key: String?)]
  /// The same, where all of the run is seen: many faults leave them no room in its caption.
  private let reserve: [(sentence: any Sentence, callout: Callout)]
  /// The write that begins the difference of which the headline tells, for runs of which nothing else is said.
  private let parting: (sentence: WriteParts, callout: Callout)?

  /// So many remarks stand in one row below the picture.
  private static let mostRemarks = 3

  /// `store` and `caption` are those of `facts`.
  package init(_ store: Replication, of facts: RunFacts, _ caption: Caption) {
    let story = Story(facts)
    let usual = story.headline().sentence
    if store.divergences.isEmpty {
      let never = NeverApart(divergences: Count("divergences", 0))
      (lesson, headline) = (never, never.told)
    } else if let steady = AgreeAfterWrites(store), usual is TakesStep || usual is HashesFind || usual is AgreeWithin {
      (lesson, headline) = (steady, steady.title(in: story.words) ?? caption.headline)
    } else if usual is TakesStep || usual is HashesFind, !store.divergences.contains(where: \.stretch.isOpen) {
      // Of messages and hashes nothing is seen here.
      let agreement = AgreeWithin(divergences: store.divergences)
      (lesson, headline) = (agreement, agreement.title(in: story.words) ?? caption.headline)
    } else if let reunite = usual as? SidesReunite {
      // What stays in conflict is hatched, and has a remark.
      let plain = SidesReunite(reunion: reunite.reunion, conflict: nil)
      (lesson, headline) = (plain, plain.title(in: story.words) ?? caption.headline)
    } else {
      (lesson, headline) = (nil, caption.headline)
    }
    subtitle = caption.subtitle
    // When all agree stands in the row on top, what they hold in the rows, and one key that both sides write makes the point.
    let drafts = story.replicationRemarks().filter {
      !($0.sentence is AgreeAgain || $0.sentence is AgreeAfterHeal || $0.sentence is CompareTrees
        || $0.sentence is HeldApart)
        && !($0.sentence is WrittenOnBothSides && $0.weight < Weight.contest(0))
    }
    contents = drafts.map { (Callout($0, in: story.words).text, Self.key(of: $0.sentence, in: facts)) }
    reserve = story.run.isWhole && facts.shown == nil ? drafts.map { ($0.sentence, Callout($0, in: story.words)) } : []
    let sentence = lesson is AgreeAfterWrites ? nil : WriteParts(store, facts.outages)
    parting = sentence.map {
      ($0, Callout(Draft($0, at: $0.write.at, node: $0.write.node, Weight.agreeAgain), in: story.words))
    }
  }

  private static func key(of sentence: any Sentence, in facts: RunFacts) -> String? {
    switch sentence {
    case let told as GivesUpWrite: told.loss.key
    case let told as FindsConflict: told.conflict.key
    case let told as ConflictDecided: told.conflict.key
    case let told as WrittenOnBothSides: facts.text(told.second.key)
    default: nil
    }
  }

  /// The key of which a remark tells; nil where that is not one.
  package func key(of callout: Callout) -> String? { contents.first { $0.text == callout.text }?.key }

  /// Those that the rows do not say by themselves, in their order: all of the author and of broken rules, and the weightiest
  /// about contents and liars; without any, how the replicas come to differ.
  package func remarks(among callouts: [Callout]) -> [Callout] {
    let grave = callouts.filter { $0.weight >= Weight.moreBrokenRules }
    let others = callouts.filter {
      !grave.contains($0) && (contents.map(\.text).contains($0.text) || $0.weight >= Weight.equivocation(0))
    }
    let spare = reserve.map(\.callout).filter { one in
      !(grave + others).contains { $0.text.plain.contains(one.text.plain) }
    }
    let kept = (others + spare).sorted { $0.weight > $1.weight }.prefix(max(0, Self.mostRemarks - grave.count))
    if let parting, grave.isEmpty, kept.isEmpty { return [parting.callout] }
    return (callouts + spare).filter { grave.contains($0) || kept.contains($0) }.sorted { $0.at < $1.at }
  }

  /// What is said here and not of the run.
  package var sentences: [any Sentence] { [lesson, parting?.sentence].compactMap { $0 } + reserve.map(\.sentence) }
}

/// "All replicas hold the same throughout".
private struct NeverApart: Sentence {
  let divergences: Count

  var told: String { "All replicas hold the same throughout" }
}

/// "60 writes in 2.37 s; all agree 96 ms after the last one": how long they differ then tells of the clients, not of the
/// store.
private struct AgreeAfterWrites: Headline {
  let divergence: Replication.Divergence
  /// All, in order.
  let writes: [Replication.ClientWrite]

  private static let leastWrites = 12

  /// Nil unless many writes are taken in the longest divergence, and the last divergence is over and holds the last write.
  init?(_ store: Replication) {
    func isBusy(_ stretch: Stretch) -> Bool { store.writes.count { stretch.covers($0.at) } >= Self.leastWrites }
    guard let last = store.divergences.last, !last.stretch.isOpen, let write = store.writes.last,
      last.stretch.covers(write.at),
      store.divergences.map(\.stretch).max(by: { $0.length < $1.length }).map(isBusy) == true
    else { return nil }
    (divergence, writes) = (last, store.writes)
  }

  func wordings(in words: Wording) -> [String] {
    let last = writes.last?.at ?? divergence.stretch.from
    let taken = "\(Wording.digits(writes.count)) writes in \(last - (writes.first?.at ?? last))"
    return ["\(taken); all agree \(divergence.stretch.to - last) after the last one"]
  }
}

/// "A takes y=3, and the replicas differ for 255 ms.", "C takes x=1, and the replicas still differ at the end, when B is paused."
private struct WriteParts: Remark {
  let write: Replication.ClientWrite
  let divergence: Replication.Divergence
  /// Those that last to the end, if the divergence does.
  let outages: [Outage]

  /// Of the divergence that lasts to the end, or else of the longest; nil where no write begins it.
  init?(_ store: Replication, _ outages: [Outage]) {
    let all = store.divergences
    guard let told = all.first(where: \.stretch.isOpen) ?? all.max(by: { $0.stretch.length < $1.stretch.length }),
      let write = store.writes.first(where: { $0.at == told.stretch.from })
    else { return nil }
    (self.write, divergence) = (write, told)
    self.outages = told.stretch.isOpen ? Array(outages.filter(\.stretch.isOpen).prefix(2)) : []
  }

  func told(in words: Wording) -> Prose {
    let away = Wording.join(outages.map { "\(words.name($0.node)) is \($0.isDown ? "down" : "paused")" })
    let lasting =
      divergence.stretch.isOpen ? "still differ \(words.atTheEnd)" : "differ for \(divergence.stretch.length)"
    return say(
      "", "\(words.name(write.node)) takes \(words.request(write))",
      ", and the replicas \(lasting)\(away.isEmpty ? "" : ", when \(away)").")
  }
}
