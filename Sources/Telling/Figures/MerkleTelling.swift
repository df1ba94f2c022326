package import Facts
import Timelines

/// Chooses the sentences of a picture of two hash trees.
package struct MerkleTelling {
  private let words: Wording
  private let exchange: Exchange
  private let lesson: HashesFind
  private let onlySender: NodeID?
  private let lies: [FalsifiedExchange]
  private let others: Count
  private let sharedName: SharedName?
  package let bill: Bill

  package init(_ exchange: Exchange, _ facts: RunFacts) {
    words = Wording(facts).abbreviated(to: 16)
    self.exchange = exchange
    bill = Bill(exchange, facts)
    sharedName = facts.sharedName
    let store = facts.contentsOfReplicas()
    onlySender = facts.onlySender(in: exchange)
    lesson = HashesFind(exchange: exchange, isPartial: store?.isPartial ?? false, isOneWay: onlySender != nil)
    lies = exchange.lies(in: facts.timeline)
    let compared = (store?.exchanges ?? []).count { $0.comparison == .merkle && $0.hashesCompared > 0 }
    others = Count("other comparisons of trees", max(0, compared - 1))
  }

  package var headline: String { lesson.wordings(in: words)[0] }

  package var subtitle: String {
    words.opened(TreesCompared(exchange: exchange).told(in: words))
      + (lesson.isPartial ? " The trees are over the keys that both keep." : "")
      + (onlySender.map { " Only \(words.name($0)) sends records." } ?? "") + " Only compared pairs are drawn."
      + (sharedName.map { " " + words.told($0) } ?? "")
  }

  /// What stands over the bill.
  package var price: Prose { cost.told(in: words) }
  private var cost: ExchangeCosts { ExchangeCosts(bill: bill, isComplete: exchange.isComplete) }

  private func remarks(isNamed: Bool) -> [any Remark] {
    var remarks: [any Remark] = [HashesCompared(exchange: exchange)]
    if exchange.differingLeaves > 0 { remarks.append(LeavesDiffer(exchange: exchange)) }
    if !exchange.crossed.isEmpty { remarks.append(RecordsCrossed(exchange: exchange, isNamed: isNamed)) }
    if !exchange.isComplete { remarks.append(ExchangeCutShort(exchange: exchange)) }
    remarks += lies.map(ExchangeFalsified.init)
    if others.number > 0 { remarks.append(OtherComparisons(others: others)) }
    return remarks
  }

  /// What was compared, what it found, what crossed. `isNamed` when the keys stand in the picture.
  package func notes(isNamed: Bool) -> [Prose] { remarks(isNamed: isNamed).map { $0.told(in: words) } }

  /// For readers who cannot see the picture.
  package var description: String {
    let keys = exchange.keys.map { words.text($0, limit: 16) }
    let more = keys.count > 12 ? " and \(keys.count - 12) more." : "."
    let crossed = keys.isEmpty ? "" : " Keys that crossed: \(keys.prefix(12).joined(separator: ", "))\(more)"
    return
      "\(headline). \(subtitle) \(notes(isNamed: true).map(\.plain).joined(separator: " ")) \(price.plain)\(crossed)"
  }

  /// All that is said beside the trees.
  package var sentences: [any Sentence] {
    [lesson, TreesCompared(exchange: exchange), cost] + remarks(isNamed: false)
  }
}
