// Replicated logs held against each other, at the end of what is seen.

extension NaiveChecks {
  static let logs: [String: Check] = [
    "is followed": { run, claim in
      guard let node = claim["node"].text else { return false }
      let leader = leader(of: run)
      return claim["at_us"].number == run.end && claim["entries"].number == log(of: node, in: run).count
        && claim["leader"].text == leader?.node && claim["term"].number == leader?.term
        && (leader == nil ? run.nodes.allSatisfy { !isNewer($0, than: node, in: run) } : node == leader?.node)
    },
    "follows": { run, claim in
      guard let node = claim["node"].text, let whom = claim["whom"].text else { return false }
      let difference = difference(of: node, from: whom, in: run)
      return claim["at_us"].number == run.end && indices(claim["differs"]) == difference.differs
        && indices(claim["lacks"]) == difference.lacks
    },
    "lacks what is committed": { run, claim in
      guard let node = claim["node"].text else { return false }
      let own = log(of: node, in: run)
      let contradicted = run.nodes.flatMap { other -> [Int] in
        let (log, last) = (
          log(of: other, in: run), run.events("commit", on: other).compactMap { $0.number("index") }.max() ?? 0
        )
        return zip(1..., zip(log, own)).filter { index, pair in
          (run.hasSlots ? index == last : index <= last) && pair.0?.value != nil && pair.1?.value != nil
            && pair.0?.value != pair.1?.value
        }.map(\.0)
      }
      if keepers(in: run).contains(node) {
        return claim["at_us"].number == run.end && !contradicted.isEmpty
          && indices(claim["entries"]) == Set(contradicted).sorted()
      }
      return claim["at_us"].number == run.end
        && keepers(in: run).contains { keeper in
          let difference = difference(of: node, from: keeper, in: run)
          let lost = (difference.differs + difference.lacks).sorted().filter { $0 <= committed(in: run) }
          return !lost.isEmpty && indices(claim["entries"]) == lost
        }
    },
    "is held by a majority": { run, claim in
      guard let index = claim["index"].number, index > 0 else { return false }
      func entry(of node: String) -> NaiveRun.Entry? {
        let log = log(of: node, in: run)
        return index <= log.count ? log[index - 1] : nil
      }
      let told = NaiveRun.Entry(term: claim["term"].number, value: claim["value"].text)
      let holders = run.nodes.count { entry(of: $0) == told }
      return claim["at_us"].number == run.end && holders == claim["holders"].number
        && claim["of"] == .number(run.nodes.count)
        && holders > run.nodes.count / 2 && claim["leader"].text == leader(of: run)?.node
        && claim["leader"].text.map { entry(of: $0) != told } ?? false
    },
    "is committed up to": { run, claim in
      guard let index = claim["index"].number, index >= 0 else { return false }
      let holders = claim["holders"].texts
      return claim["at_us"].number == run.end && index == committed(in: run)
        && (index == 0 ? run.nodes : keepers(in: run)).contains { keeper in
          return holders
            == run.nodes.filter { node in
              let difference = difference(of: node, from: keeper, in: run)
              return log(of: keeper, in: run).count >= index
                && (difference.differs + difference.lacks).allSatisfy { $0 > index }
            }
        }
    },
  ]

  private static func log(of node: String, in run: NaiveRun) -> [NaiveRun.Entry?] {
    let entries = run.logsAtEnd[node] ?? [:]
    return (entries.keys.max().map { Array(1...$0) } ?? []).map { entries[$0] }
  }

  /// Where a log is a prefix, all behind the first entry that differs is void; a slot stands for itself, and its value counts.
  private static func difference(
    of node: String, from other: String, in run: NaiveRun
  ) -> (differs: [Int], lacks: [Int]) {
    let (own, its) = (log(of: node, in: run), log(of: other, in: run))
    let all = Array(1..<max(own.count, its.count) + 1)
    func entry(_ log: [NaiveRun.Entry?], _ index: Int) -> NaiveRun.Entry? { index <= log.count ? log[index - 1] : nil }
    if run.hasSlots {
      let unequal = all.filter { entry(own, $0)?.value != entry(its, $0)?.value }
      return (unequal.filter { entry(own, $0) != nil }, unequal.filter { entry(own, $0) == nil })
    }
    // A witness has an entry without its command.
    let same = zip(own, its).prefix { one, other in
      one == other
        || one != nil && other != nil && one?.term == other?.term && (one?.value == nil || other?.value == nil)
    }.count
    return (all.filter { same < $0 && $0 <= own.count }, all.filter { own.count < $0 })
  }

  /// All numbers of a list of ranges; nil for anything else.
  private static func indices(_ ranges: JSON) -> [Int]? {
    let ends = ranges.list.map { $0.list.compactMap(\.number) }
    guard ends.allSatisfy({ $0.count == 2 && $0[0] <= $0[1] }) else { return nil }
    return ends.flatMap { $0[0]...$0[1] }
  }

  private static func committed(in run: NaiveRun) -> Int {
    run.events("commit").compactMap { $0.number("index") }.max() ?? 0
  }

  /// Who knows that all of it is committed.
  private static func keepers(in run: NaiveRun) -> [String] {
    run.nodes.filter { node in run.events("commit", on: node).contains { $0.number("index") == committed(in: run) } }
  }

  /// Who leads the newest term that anybody has led, unless that is over.
  private static func leader(of run: NaiveRun) -> NaiveRun.Lead? {
    guard let newest = run.leads.compactMap(\.term).max() else { return nil }
    return run.leads.filter { $0.term == newest }.max { $0.from < $1.from }.flatMap { $0.isOpen ? $0 : nil }
  }

  /// Whether a node's log is more up to date (Raft §5.4.1).
  private static func isNewer(_ node: String, than other: String, in run: NaiveRun) -> Bool {
    let (own, its) = (log(of: node, in: run), log(of: other, in: run))
    let terms = [own, its].map { ($0.last ?? nil)?.term ?? 0 }
    return terms[0] > terms[1] || terms[0] == terms[1] && own.count > its.count
  }
}
