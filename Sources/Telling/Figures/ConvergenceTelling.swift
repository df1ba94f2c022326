package import Facts
package import Timelines

/// The words of a convergence figure: those of the run, as far as they are about what replicas hold.
package struct ConvergenceTelling {
  package let headline: String
  package let subtitle: String
  /// Nil where the lesson of the run will do.
  private let lesson: (any Sentence)?
  /// From the end of a fault, or the last write, until all agree, in the difference that matters most, and "192 ms after the heal".
  package let recovery: (stretch: Stretch, words: String)?
  /// The difference that matters most, and the instant of it that does; nil where the headline is about all writes alike, or a broken rule.
  package let focus: (stretch: Stretch, at: Instant)?
  /// The key that the headline is about, where it is of the copies of one.
  package private(set) var chiefKey: LabelID?
  /// The writes that the headline counts, where it is about nothing else.
  package let losses: [LostWrite]
  /// How many lost writes have a remark whatever else is told: all or none.
  private let toldLosses: Int
  /// What is said of writes and conflicts.
  private let contents: [Told]
  /// The same, where all of the run is seen: many faults leave them no room in its caption.
  private let reserve: [Told]
  /// How the difference that matters most ends, and the write that it was waiting for.
  private let course: [Told]
  /// Whether the headline rests on the first of these, and on no remark of the run.
  private let needsCourse: Bool

  /// A remark, and the key of which it tells, if of one.
  private struct Told {
    let sentence: any Sentence
    let callout: Callout
    let key: String?

    init(_ draft: Draft, in story: Story) {
      (sentence, callout) = (draft.sentence, Callout(draft, in: story.words))
      key =
        switch draft.sentence {
        case let told as GivesUpWrite: told.loss.key
        case let told as WriteIsLost: told.loss.key
        case let told as FindsConflict: told.conflict.key
        case let told as ConflictDecided: told.conflict.key
        case let told as WrittenOnBothSides: story.facts.text(told.second.key)
        case let told as WriteParts: story.facts.text(told.write.key)
        case let told as TakesWriteAlong: story.facts.text(told.write.key)
        case let told as WriteIsMissed: story.facts.text(told.write.key)
        case let told as CatchesUpLast: story.facts.text(told.catchUp.key)
        case let told as CopiesDiffer: story.facts.text(told.apart.key)
        case let told as ReachNoCopy: story.facts.text(told.misses[0].key)
        case let told as KeptBeside: story.facts.text(told.write.key)
        case let told as MissesCopy: story.facts.text(told.miss.key)
        case let told as LosesLastCopy: story.facts.text(told.loss.key)
        case let told as HeldApart: story.facts.text(told.holdings[0].key)
        case let told as StaleRead: told.missed.read.key
        case let told as ReadOfStandIns: told.missed.read.key
        case let told as StandInsAcknowledge: told.write.access.map { story.facts.text($0.key) }
        default: nil
        }
    }
  }

  /// So many remarks stand in one row below the picture.
  private static let mostRemarks = 3
  /// Up to so many lost writes have a remark each.
  private static let mostLosses = 9

  /// `store` and `caption` are those of `facts`. Where a `part` is enlarged, the remarks tell of that.
  package init(
    _ store: Replication, of facts: RunFacts, _ caption: Caption, enlarging part: ClosedRange<Instant>? = nil
  ) {
    if facts.hasQuorumsOfCopies {
      self.init(ofCopies: store, Story(facts), caption, enlarging: part)
    } else {
      self.init(ofExchanges: store, Story(facts), caption, enlarging: part)
    }
  }

  /// Of a store with quorums: the longest differences between the copies of a key, what mends them, and what a client reads meanwhile.
  private init(ofCopies store: Replication, _ story: Story, _ caption: Caption, enlarging part: ClosedRange<Instant>?) {
    let copies = Copies(of: story.facts)
    let all = copies.differences
    let own = story.headline(on: copies, in: store)
    (lesson, headline) = (own, own?.title(in: story.words) ?? caption.headline)
    subtitle = caption.subtitle
    let loss = (own as? LosesLastCopy)?.loss
    let fatal = loss.flatMap { loss in all.first { $0.key == loss.key && $0.stretch.covers(loss.at) } }
    focus = (fatal.map { [$0] } ?? all).lazy.compactMap(\.amongRunning).first.map { apart in
      // Where other keys are settled soon after, that is seen too.
      let whole = store.divergences.map(\.stretch).first {
        $0.from <= apart.from && apart.to <= $0.to && $0.length * 2 < apart.length * 3
      }
      return (whole ?? apart, apart.to)
    }
    chiefKey =
      loss?.key ?? (own as? StandInsAcknowledge)?.write.access?.key ?? (own as? ReachNoCopy)?.misses[0].key
      ?? all.first?.key
    course = story.remarks(on: copies, in: part).map { Told($0, in: story) }
    recovery = nil
    (losses, toldLosses, contents, reserve, needsCourse) = ([], 0, [], [], !all.isEmpty)
  }

  private init(
    ofExchanges store: Replication, _ story: Story, _ caption: Caption, enlarging part: ClosedRange<Instant>?
  ) {
    let facts = story.facts
    let usual = story.headline().lesson
    let reunion = (usual as? SidesReunite)?.reunion ?? (usual as? WritesLost)?.reunion
    let losses = (usual as? WritesLost)?.losses ?? []
    let chief =
      reunion?.divergence ?? store.divergence(withMostOf: losses) ?? store.divergences.first(where: \.stretch.isOpen)
      ?? store.longestDivergence(preferring: facts.faults)
    let after = chief.flatMap(facts.reconvergence).flatMap { reunion != nil || store.isHeldUp(by: $0) ? $0 : nil }
    let own =
      story.lastingDifference(in: store, insteadOf: usual)
      ?? Self.headline(of: store, story, insteadOf: usual, after: after)
    (lesson, headline) = (own, own?.title(in: story.words).map { story.words.opened($0) } ?? caption.headline)
    // Beside lost writes the headline has it only where there is one heal.
    recovery =
      usual is WritesLost && reunion == nil
      ? nil : after.map { ($0.stretch, story.words.since($0)) } ?? (own as? AgreeAfterLastWrite)?.measured
    subtitle = caption.subtitle
    self.losses = reunion == nil ? losses : []
    focus = (own is AgreeAfterWrites || !facts.violations.isEmpty ? nil : chief?.stretch).map { whole in
      // Beside a replica that stays down, the others part and agree several times.
      let pieces = whole.isOpen ? facts.differences(in: store).filter { $0.from >= whole.from } : []
      let apart =
        pieces.reversed().max { losses.map(\.at).count(where: $0.covers) < losses.map(\.at).count(where: $1.covers) }
        ?? whole
      return (apart, (reunion == nil ? losses : []).map(\.givenUp).filter(apart.covers).max() ?? apart.to)
    }
    // When all agree stands in the row on top, what they hold in the rows, and one key that both sides write makes the point, as one conflict does.
    let all = story.replicationRemarks(in: part)
    let found = all.filter { $0.sentence is FindsConflict }
    // What comes to light once the fault is over has most to do with it.
    let late = found.filter { after?.stretch.covers($0.at) == true }
    let conflict = (late.isEmpty ? found : late).max { $0.weight < $1.weight }?.sentence as? FindsConflict
    let drafts = all.filter { ($0.sentence as? FindsConflict).map { $0.conflict == conflict?.conflict } ?? true }.filter
    {
      !($0.sentence is AgreeAgain || $0.sentence is AgreeAfterHeal || $0.sentence is CompareTrees
        || $0.sentence is HeldApart || $0.sentence is GivesUpWrite && !losses.isEmpty)
        && !($0.sentence is WrittenOnBothSides && $0.weight < Weight.contest(0))
    }
    let isWhole = story.run.isWhole && facts.shown == nil
    toldLosses = isWhole && losses.count <= Self.mostLosses ? losses.count : 0
    // What the headline counts is told outside of the enlargement too, where that leaves room.
    let inside = losses.filter { part?.contains($0.at) ?? true }
    let counted = (inside + losses.filter { part?.contains($0.at) == false }).prefix(max(toldLosses, Self.mostRemarks))
      .map {
        Draft(GivesUpWrite(loss: $0), at: $0.givenUp, node: $0.loser, Weight.lostWrite)
      }
    // An enlargement of lost writes has only their keys.
    func isSeen(_ told: Told) -> Bool {
      guard let part else { return true }
      return part.contains(told.callout.at)
        && (reunion != nil || inside.isEmpty || inside.contains { $0.key == told.key })
    }
    contents = (drafts + counted).map { Told(isWhole ? Self.atItsMark($0) : $0, in: story) }.filter {
      isSeen($0) || $0.sentence is WriteIsLost || $0.sentence is GivesUpWrite
    }
    reserve = isWhole ? contents : []
    let isAside = own is AgreeAfterWrites || own is LostToRivals || usual is OnlyDownDiffer
    let whole = (isAside ? nil : chief).map { Self.course(of: $0, store, after: after, in: story) } ?? []
    let missed =
      ((own as? MissesWrites)?.remark(in: part) ?? (own as? TakesWriteAlong)?.remark).map { [Told($0, in: story)] }
      ?? []
    course = missed + whole.filter(isSeen)
    needsCourse = !course.isEmpty && !(usual is WritesLost || own is SidesReunite && part == nil)
  }

  /// A write that loses to another is told where it is taken: the row of who discards it need never show it.
  private static func atItsMark(_ draft: Draft) -> Draft {
    guard let loss = (draft.sentence as? GivesUpWrite)?.loss, !loss.winner.isEmpty else { return draft }
    return Draft(WriteIsLost(loss: loss), at: loss.at, node: loss.node, draft.weight)
  }

  /// Nil where the `usual` one will do. Of messages and hashes nothing is seen here.
  private static func headline(of store: Replication, _ story: Story, insteadOf usual: Any, after: Reconvergence?) -> (
    any Headline
  )? {
    guard let last = store.divergences.last else {
      return NeverApart(divergences: Count("divergences", 0), hasWrites: !store.writes.isEmpty)
    }
    if let reunite = usual as? SidesReunite {
      // The time since a heal says nothing while a later fault keeps them apart.
      if let after, after.stretch.from != reunite.reunion.cut.stretch.to { return AgreeAfterFault(after: after) }
      // What stays in conflict is hatched, and has a remark.
      return SidesReunite(reunion: reunite.reunion, conflict: nil, laterWrite: reunite.laterWrite)
    }
    if let lost = usual as? WritesLost, lost.reunion == nil, !lost.losses.contains(where: \.winner.isEmpty) {
      return LostToRivals(losses: lost.losses)
    }
    guard usual is TakesStep || usual is HashesFind || usual is AgreeWithin, !last.stretch.isOpen else { return nil }
    if let steady = AgreeAfterWrites(store) { return steady }
    if let after { return AgreeAfterFault(after: after) }
    if let longest = store.divergences.max(by: { $0.stretch.length < $1.stretch.length }),
      !store.divergences[0].stretch.isEarlier,
      let conflict = store.conflicts.last(where: { $0.leavesSiblings && longest.stretch.covers($0.at) }),
      // A later write may replace them.
      !store.writes.contains(where: { $0.at > conflict.at })
    {
      return AgreeOnSiblings(conflict: conflict, longest: longest)
    }
    if story.run.isWhole, story.facts.faults.contains(where: { last.stretch.covers($0.to) }),
      let write = store.writes.last, last.stretch.covers(write.at)
    {
      return AgreeAfterLastWrite(write: write, divergence: last)
    }
    return AgreeWithin(divergences: store.divergences)
  }

  /// Who catches up last, and the last write of the key that it lacked, or of a key that differs to the end.
  private static func course(
    of divergence: Replication.Divergence, _ store: Replication, after: Reconvergence?, in story: Story
  ) -> [Told] {
    let (facts, isOpen) = (story.facts, divergence.stretch.isOpen)
    var drafts: [Draft] = []
    let histories = isOpen ? KeyHistory.all(in: facts) : []
    // Where those that run differ too, a replica that is down is not why.
    let contested = histories.filter { facts.differences(in: $0).last?.isOpen == true }
    var keys = (contested.isEmpty ? histories.filter { $0.apart.last?.isOpen == true } : contested).map(\.key)
    if let last = facts.catchUp(ending: divergence) {
      keys = [last.key]
      drafts.append(Draft(CatchesUpLast(catchUp: last, after: after), at: last.at, node: last.node, Weight.agreeAgain))
    }
    if let write = store.writes.last(where: { divergence.stretch.covers($0.at) && keys.contains($0.key) }) {
      let isAmongRunning = !contested.isEmpty && facts.nodes.count - facts.lastingFalls.count > 1
      let away = facts.outages.filter {
        isOpen && $0.stretch.to >= facts.end && !(isAmongRunning && $0.isDown)
      }
      let sentence = WriteParts(
        write: write, divergence: divergence, outages: Array(away.prefix(2)),
        cut: isOpen ? facts.cutAtEnd : nil)
      drafts.append(Draft(sentence, at: write.at, node: write.node, Weight.agreeAgain))
    }
    return drafts.map { Told($0, in: story) }
  }

  /// The key of which a remark tells; nil where that is not one.
  package func key(of callout: Callout) -> String? {
    (contents + course).first { $0.callout.text == callout.text }?.key
  }

  /// Those that the rows do not say by themselves, in their order: all of the author and of broken rules, and the weightiest
  /// about contents and liars; where these leave room, how the chief difference comes and goes.
  package func remarks(among callouts: [Callout]) -> [Callout] {
    // Of copies, more is said here than the run does at the same instant.
    let retold = chiefKey == nil || lesson == nil ? [] : course.map(\.callout.at)
    let callouts = callouts.filter { $0.isAuthors || !retold.contains($0.at) }
    let grave = callouts.filter { $0.weight >= Weight.moreBrokenRules }
    let others = callouts.filter {
      !grave.contains($0) && (contents.map(\.callout.text).contains($0.text) || $0.weight >= Weight.equivocation(0))
    }
    let spare = reserve.map(\.callout).filter { one in
      !(grave + others).contains { $0.text.plain.contains(one.text.plain) }
    }
    let least =
      toldLosses == 0
      ? 0
      : toldLosses + others.count { $0.weight >= Weight.lostWrite && !reserve.map(\.callout.text).contains($0.text) }
    // What the author has written displaces nothing.
    let most = Self.mostRemarks + grave.count(where: \.isAuthors)
    let room = max(least, most - grave.count - (needsCourse ? 1 : 0))
    let kept = (others + spare).sorted { $0.weight > $1.weight }.prefix(room)
    let told = (callouts + spare).filter { grave.contains($0) || kept.contains($0) }
    let further = course.map(\.callout).filter { one in !told.contains { $0.at == one.at } }
    return (told + further.prefix(max(0, most - told.count))).sorted { $0.at < $1.at }
  }

  /// What is said here and not of the run.
  package var sentences: [any Sentence] { [lesson].compactMap { $0 } + (course + reserve).map(\.sentence) }
}

extension Replication {
  /// False of a replica that is back, but neither the last to catch up nor a writer of what that one lacked.
  fileprivate func isHeldUp(by after: Reconvergence) -> Bool {
    guard case .outage(let outage) = after.obstacle, outage.node != after.catchUp.node else { return true }
    return writes.contains { $0.node == outage.node && $0.key == after.catchUp.key && $0.at <= outage.stretch.to }
  }

  /// One in which any of the `faults` ends counts for twice its length.
  fileprivate func longestDivergence(preferring faults: [Stretch]) -> Divergence? {
    let weighed = divergences.map { one in
      (one, one.stretch.length * (faults.contains { one.stretch.covers($0.to) } ? 2 : 1))
    }
    return weighed.max { $0.1 < $1.1 }?.0
  }

  /// That in which most of them are given up, the longest of equals; nil without any.
  fileprivate func divergence(withMostOf losses: [LostWrite]) -> Divergence? {
    let counted = divergences.map { one in (count: losses.count { one.stretch.covers($0.givenUp) }, divergence: one) }
    return counted.filter { $0.count > 0 }.max {
      ($0.count, $0.divergence.stretch.length) < ($1.count, $1.divergence.stretch.length)
    }?.divergence
  }
}

/// "A takes x=2, which is lost to the concurrent 3."
private struct WriteIsLost: Remark {
  let loss: LostWrite

  func told(in words: Wording) -> Prose {
    let winner =
      loss.winner == "deleted" ? "a concurrent deletion" : "the concurrent \(words.text(loss.winner, limit: 24))"
    return say(
      "\(words.name(loss.node)) takes ", "\(words.text(loss.text, limit: 24)), which is lost", " to \(winner).")
  }
}

/// "All replicas hold the same throughout".
private struct NeverApart: Headline {
  let divergences: Count
  let hasWrites: Bool

  func wordings(in words: Wording) -> [String] {
    ["All replicas hold the same throughout\(hasWrites ? "" : ": none takes a write")"]
  }
}

/// "Concurrent writes to x are kept, and all agree within 522 ms".
private struct AgreeOnSiblings: Headline {
  let conflict: Replication.WriteConflict
  let longest: Replication.Divergence

  func wordings(in words: Wording) -> [String] {
    [" to \(words.text(conflict.key, limit: 160))", ""].map {
      "Concurrent writes\($0) are kept, and all agree within \(longest.stretch.length)"
    }
  }
}

/// "All agree 386 ms after the last write", where no fault is what they wait for in the end.
private struct AgreeAfterLastWrite: Headline {
  /// Both the last.
  let write: Replication.ClientWrite
  let divergence: Replication.Divergence

  var measured: (stretch: Stretch, words: String) {
    (Stretch(from: write.at, to: divergence.stretch.to), "\(divergence.stretch.to - write.at) after the last write")
  }

  func wordings(in words: Wording) -> [String] { ["All agree \(measured.words)"] }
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

/// "A takes y=3, and all agree 255 ms later.", "C takes x=1, and the replicas still differ at the end, when B is paused."
private struct WriteParts: Remark {
  let write: Replication.ClientWrite
  let divergence: Replication.Divergence
  /// Those that last to the end, if the divergence does.
  let outages: [Outage]
  let cut: Cut?

  func told(in words: Wording) -> Prose {
    let away = Wording.join(
      Dictionary(grouping: outages) { !$0.stretch.isOpen ? "only just back" : $0.isDown ? "down" : "paused" }
        .sorted { $0.key < $1.key }.map {
          "\(words.list($1.map(\.node).sorted())) \($1.count == 1 ? "is" : "are") \($0)"
        }
        + (cut.map { [$0.stretch.isOpen ? "the network is cut" : "the cut heals"] } ?? []))
    // Where nothing keeps them apart, there may just not have been the time.
    let since = away.isEmpty && write.at < divergence.stretch.to ? ", \(divergence.stretch.to - write.at) later" : ""
    let lasting =
      divergence.stretch.isOpen
      ? "the replicas still differ \(words.atTheEnd)\(since)" : "all agree \(divergence.stretch.to - write.at) later"
    return say(
      "", "\(words.name(write.node)) takes \(words.request(write))",
      ", and \(lasting)\(away.isEmpty ? "" : ", when \(away)").")
  }
}

/// "Two acknowledged writes are lost to concurrent ones".
private struct LostToRivals: Headline {
  let losses: [LostWrite]

  func wordings(in words: Wording) -> [String] {
    if losses.count == 1 { return ["An acknowledged write is lost to a concurrent one"] }
    return [Wording.capitalised("\(Wording.count(losses.count, "acknowledged write")) are lost to concurrent ones")]
  }
}

/// "C is the last to catch up, 192 ms after the heal."
private struct CatchesUpLast: Remark {
  let catchUp: CatchUp
  let after: Reconvergence?

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(catchUp.node)) is the last to catch up",
      after.map { ", \(words.since($0, isNamed: true))." } ?? "."
    )
  }
}

/// "All agree again 120 ms after C is back", "All agree again 192 ms after the heal at 4.2 s".
private struct AgreeAfterFault: Headline {
  let after: Reconvergence

  func wordings(in words: Wording) -> [String] {
    let which = after.isOnly ? "" : " at \(words.instant(after.stretch.from))"
    let (since, plain) = (
      "All agree again \(words.since(after))\(which)", "All agree again at \(words.instant(after.stretch.to))"
    )
    // The one that is back would seem to be the one that is waited for.
    guard case .outage(let outage) = after.obstacle, outage.node != after.catchUp.node else { return [since, plain] }
    let last = "; \(words.name(after.catchUp.node)) is the last"
    return [since + last, plain + last, plain]
  }
}

extension Wording {
  /// "192 ms after the heal", "120 ms after C is back"; the last replica is "it" where it `isNamed` already.
  fileprivate func since(_ after: Reconvergence, isNamed: Bool = false) -> String {
    guard case .outage(let outage) = after.obstacle else { return "\(after.stretch.length) after the heal" }
    let who = isNamed && outage.node == after.catchUp.node ? "it" : name(outage.node)
    return "\(after.stretch.length) after \(who) \(outage.isDown ? "is back" : "wakes")"
  }
}
