import Facts
import Timelines

extension RunFacts {
  /// Divergences, conflicts and what the exchanges cost, for the report in words.
  func replicationLines(_ words: Wording) -> [[String]] {
    guard let store = replication else { return [] }
    var rows = store.divergences.map { divergence in
      let rounds = Wording.count(store.rounds(from: divergence.stretch.from, to: divergence.stretch.to), "round")
      let keys =
        "up to \(Wording.count(divergence.mostKeys, "key")) at once, \(Wording.digits(divergence.keys.count)) in all"
      return [
        "diverged", span(divergence.stretch, words), "\(Wording.length(of: divergence.stretch)), \(rounds), \(keys)",
      ]
    }
    rows += store.conflicts.map { conflict in
      [
        "concurrent", words.text(conflict.key, limit: 32),
        "\(words.text(conflict.values, limit: 48)) on \(words.name(conflict.node)) at \(conflict.at), "
          + words.text(conflict.verdict, limit: 48),
      ]
    }
    let cut = store.exchanges.count { !$0.isComplete }
    rows.append([
      "exchanges", Wording.digits(store.exchanges.count), cut == 0 ? "" : "\(Wording.digits(cut)) not finished",
    ])
    rows.append(["hashes compared", Wording.digits(store.hashesCompared), ""])
    let wholes = store.wholes == 0 ? "" : "and all of a replica \(Wording.times(store.wholes))"
    rows.append(["records sent", Wording.digits(store.recordsCrossed), wholes])
    rows.append(["payload", "\(Wording.digits(store.bytes)) B", ""])
    return rows
  }
}
