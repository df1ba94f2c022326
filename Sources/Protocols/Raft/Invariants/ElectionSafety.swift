public import Simulator
public import Timelines

/// "Election Safety: at most one leader can be elected in a given term" (Raft, Figure 3), over the whole run: a leader
/// that has crashed or stepped down still counts.
public struct ElectionSafety: Invariant {
  public var name: String { "Election Safety" }

  /// The first leader of each term, and those after it that have been reported.
  private var leaders: [Term: [NodeID]] = [:]
  /// The leader that was looked at last: most steps are of the same one.
  private var latest: (node: NodeID, term: Term)?

  /// Begins with no leader in any term; every run needs one of its own.
  public init() {}

  public mutating func check(_ programs: [Raft], changed node: NodeID, names: [String]) -> String? {
    guard programs[Int(node.index)].role == .leader else { return nil }
    let term = programs[Int(node.index)].stored.currentTerm
    if let latest, latest == (node, term) { return nil }
    latest = (node, term)
    let known = leaders[term] ?? []
    if known.contains(node) { return nil }
    leaders[term] = known + [node]
    guard let first = known.first else { return nil }
    return "\(names[Int(first.index)]) and \(names[Int(node.index)]) both lead \(term)"
  }
}
