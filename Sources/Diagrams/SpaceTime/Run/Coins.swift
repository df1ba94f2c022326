import Facts
import Timelines

/// Where nodes toss coins, a run goes on until enough of them hold one value. The pill of a round then says what its node holds.
struct Coins {
  private let tossed: Set<Round>
  /// What a node tells the others as it begins a round.
  private var values: [Round: String] = [:]
  /// The value that is decided, or else the first that is told.
  private let prevailing: String?

  private struct Round: Hashable {
    var node: NodeID
    var term: Term
  }

  /// A pill has room for so many letters of a value.
  private static let longestValue = 3

  /// Nil for a run without a toss. O(events).
  init?(of facts: RunFacts) {
    let tosses = Set(facts.tosses.map { NodeStep(node: $0.node, at: $0.at) })
    guard !tosses.isEmpty else { return nil }
    let timeline = facts.timeline
    tossed = Set(
      timeline.events.filter { $0.kind == .state && tosses.contains($0.step) }.map {
        Round(node: $0.node, term: $0.term)
      })
    let told = timeline.messages.filter { $0.messageClass == .ask && $0.lie == nil && $0.detail != .empty }
    prevailing = (facts.decided.first?.value ?? told.first?.detail).map(timeline.text)
    guard told.allSatisfy({ timeline.text($0.detail).count <= Self.longestValue }) else { return }
    for message in told.reversed() {
      values[Round(node: message.source, term: message.term)] = timeline.text(message.detail)
    }
  }

  /// Nil where the node says nothing in that round.
  func value(of node: NodeID, in term: Term) -> String? { values[Round(node: node, term: term)] }

  /// Whether a node begins a round with a toss.
  func isTossed(by node: NodeID, in term: Term) -> Bool { tossed.contains(Round(node: node, term: term)) }

  /// Whether a value has to die out before nodes can decide.
  func isRival(_ value: String) -> Bool { value != prevailing }
}

extension DrawnRun {
  /// Whether the pills of its overview say all that its messages would, but for those that go wrong.
  var isToldByCoins: Bool { coins != nil && CausalChains.apply(to: self) }
}
