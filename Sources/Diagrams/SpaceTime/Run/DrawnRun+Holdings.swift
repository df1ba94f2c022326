import Dialects
import Facts
import Timelines

// What the replicas of a store hold is what its messages are about, as the term is in an election.

extension DrawnRun {
  /// More changes, and longer words, would hide the lanes.
  private static let mostHoldings = (changes: 24, letters: 14)

  /// The same with a pill wherever a replica comes to hold another value: "x=1", "{milk, tea}". Unchanged where nodes have terms or states, where a disk or a crash may have lost a value,
  /// and where the pills would be too many or too long.
  var withHoldings: DrawnRun {
    guard dialect.capabilities.has(.registers) || dialect.capabilities.has(.records), !facts.hasRoles, states.isEmpty,
      stamps == nil, facts.liars.isEmpty, facts.diskFaults.isEmpty
    else { return self }
    if localEvents(until: to).contains(where: { timeline.key(ofEvent: $0.0, thatIs: .lost) != nil }) { return self }
    let all = localEvents(until: to).filter { $0.event.kind == .learn }
    guard (1...Self.mostHoldings.changes).contains(all.count), Set(all.map(\.event.label)).count == 1 else {
      return self
    }
    var holdings: [NodeID: [(at: Instant, word: String)]] = [:]
    for (index, event) in all {
      guard let value = timeline.value(ofEvent: index).map(timeline.text) else { return self }
      let word = value.hasPrefix("{") ? value : "\(timeline.text(event.label))=\(value)"
      guard word.count <= Self.mostHoldings.letters else { return self }
      holdings[event.node, default: []].append((event.time, word))
    }
    var story = self
    (story.states, story.showsHoldings) = (holdings, true)
    return story
  }
}
