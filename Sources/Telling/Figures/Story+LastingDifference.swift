import Facts
import Timelines

// Above a convergence figure whose replicas end apart: what stands in their way.

extension Story {
  /// Nil where the `usual` headline is about something else, or no one thing is in the way.
  func lastingDifference(in store: Replication, insteadOf usual: Any) -> (any Headline)? {
    // What befalls replicas that are not shown is not told.
    guard facts.shown == nil else { return nil }
    if let down = usual as? OnlyDownDiffer, down.outages.count == 1, let outage = down.outages.first,
      !outage.stretch.isEarlier
    {
      if let write = store.writes.last(where: { $0.node == outage.node }),
        let unheard = facts.unheard(write.node, from: write.at)
      {
        return TakesWriteAlong(outage: outage, write: write, unheard: unheard)
      }
      let missed = store.writes.filter { $0.at >= outage.stretch.from && $0.node != outage.node }
      return missed.isEmpty ? nil : MissesWrites(outage: outage, writes: missed, agreeing: down.agreeing)
    }
    guard let apart = usual as? StillDiffer, !store.divergences.isEmpty else { return nil }
    if let cut = facts.cutAtEnd {
      let isAlone = facts.cuts.count { $0.stretch.to >= facts.end } == 1 && cut.isComplete(among: facts.nodes.count)
      return DifferAcrossCut(apart: apart, cut: cut, namesSide: isAlone && cut.sides.count == 2 && !cut.oneWay)
    }
    if !facts.lastingFalls.isEmpty, facts.differences(in: store).last?.isOpen != true {
      return OnlyFallenLag(apart: apart, outages: facts.lastingFalls)
    }
    guard let write = store.writes.last, write.at < facts.end, facts.faults.allSatisfy({ $0.to <= write.at }) else {
      return nil
    }
    return DifferAfterWrite(apart: apart, write: write)
  }
}

extension RunFacts {
  /// One that lasts, or else one that heals in the last instant.
  var cutAtEnd: Cut? { cuts.first(where: \.stretch.isOpen) ?? cuts.first { $0.stretch.to >= end } }
}

/// "C is down for the last five writes; the other two agree". It may lack earlier ones too.
struct MissesWrites: Headline {
  let outage: Outage
  /// All since it went down; one at least.
  let writes: [Replication.ClientWrite]
  let agreeing: Count

  func wordings(in words: Wording) -> [String] {
    let last = writes.count == 1 ? "write" : Wording.count(writes.count, "write")
    let misses =
      "is down for the last \(last); the other \(Wording.word(agreeing.number)) agree"
    return ["\(words.name(outage.node)) \(misses)", "One replica \(misses)"]
  }

  /// On the first of them in a part of the run.
  func remark(in part: ClosedRange<Instant>?) -> Draft? {
    writes.first { part?.contains($0.at) ?? true }.map {
      Draft(WriteIsMissed(write: $0, outage: outage), at: $0.at, node: $0.node, Weight.agreeAgain)
    }
  }
}

/// "C takes z=1, and crashes before anybody hears of it".
struct TakesWriteAlong: Headline, Remark {
  let outage: Outage
  let write: Replication.ClientWrite
  let unheard: UnheardNode

  var remark: Draft { Draft(self, at: write.at, node: write.node, Weight.agreeAgain) }

  func wordings(in words: Wording) -> [String] {
    [words.request(write), "a write"].map {
      "\(words.name(write.node)) takes \($0), and \(words.falls(outage)) before anybody hears of it"
    }
  }

  func told(in words: Wording) -> Prose {
    say("", "\(words.name(write.node)) takes \(words.request(write))", ". From then on, no message of its own arrives.")
  }
}

/// "A takes x=1. C is down, and cannot be told."
struct WriteIsMissed: Remark {
  let write: Replication.ClientWrite
  let outage: Outage

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(write.node)) takes \(words.request(write))",
      ". \(words.name(outage.node)) is down, and cannot be told.")
  }
}

/// "C stays cut off, and two keys still differ at the end", "Two keys still differ as the cut heals, at 1.93 s".
private struct DifferAcrossCut: Headline {
  let apart: StillDiffer
  let cut: Cut
  let namesSide: Bool

  func wordings(in words: Wording) -> [String] {
    guard cut.stretch.isOpen else { return ["\(apart.stillDiffer) as the cut heals, \(words.atTheEnd)"] }
    guard namesSide, apart.isCut, let side = cut.sides.min(by: { $0.count < $1.count }), side.count <= 2 else {
      return apart.wordings(in: words)
    }
    let who = "\(words.list(side.sorted())) \(side.count == 1 ? "stays" : "stay") cut off"
    return ["\(who), and \(apart.stillDiffer.lowercased()) \(words.atTheEnd)"] + apart.wordings(in: words)
  }
}

/// "Two keys still differ at 3 s: B and C have been down".
private struct OnlyFallenLag: Headline {
  let apart: StillDiffer
  /// Some end just then.
  let outages: [Outage]

  func wordings(in words: Wording) -> [String] {
    let who = "\(words.list(outages.map(\.node).sorted())) \(outages.count == 1 ? "has" : "have")"
    return ["\(apart.stillDiffer) \(words.atTheEnd): \(who) been down"] + apart.wordings(in: words)
  }
}

/// "Two keys still differ at the end, 120 ms after the last write".
private struct DifferAfterWrite: Headline {
  let apart: StillDiffer
  let write: Replication.ClientWrite

  func wordings(in words: Wording) -> [String] {
    ["\(apart.stillDiffer) \(words.atTheEnd), \(apart.divergence.stretch.to - write.at) after the last write"]
  }
}

extension StillDiffer {
  /// "Two keys still differ".
  fileprivate var stillDiffer: String {
    "\(Wording.capitalised(Wording.count(keys.number, "key"))) still \(keys.number == 1 ? "differs" : "differ")"
  }
}
