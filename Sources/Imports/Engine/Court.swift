/// What a node is by what others hold for their leader.
enum Standing: Hashable {
  case leads(term: Int?)
  case follows
  case unknown
}

/// What all nodes hold for their leader at one time.
struct Court {
  var beliefs: [Session.Belief]
  /// Whom all others have lost.
  var isAlone: [Bool]
  /// Whose log has ended: what it says of itself counts no more.
  var hasEnded: [Bool]
  /// Who is known to have fallen since its log ended.
  private var isDead: [Bool]
  /// When each of them said so.
  private var heard: [Int64]
  /// Since when the last thing that was heard may have been true.
  private(set) var earliest = Int64.max

  /// Whether nodes are seen to stand for election. Where a lock or a monitor makes leaders, nobody needs the others to become one.
  private let needsMajority: Bool

  /// Whether they do at all. Then a node that holds itself for the leader may have been replaced without knowing it.
  private let hasVotes: Bool

  init(nodes: Int, needsMajority: Bool, hasVotes: Bool) {
    (self.needsMajority, self.hasVotes) = (needsMajority, hasVotes)
    beliefs = Array(repeating: .unseen, count: nodes)
    isAlone = Array(repeating: false, count: nodes)
    hasEnded = Array(repeating: false, count: nodes)
    isDead = Array(repeating: false, count: nodes)
    heard = Array(repeating: .min, count: nodes)
  }

  mutating func hear(_ view: Session.View) {
    earliest = view.earliest
    guard let observer = view.observer else { return }
    if view.hasEnded {
      hasEnded[observer] = true
      return
    }
    if view.isAlone == nil, hasEnded[observer] { isDead[observer] = true }
    let doesNotLead: Bool
    if let isAlone = view.isAlone {
      self.isAlone[observer] = isAlone
      doesNotLead = isAlone
      if isAlone, hasEnded[observer] { beliefs[observer] = .unseen }
    } else {
      beliefs[observer] = view.belief
      heard[observer] = view.time
      // Who hears from it has found it again, whether or not a line says so.
      if case .leader(let leader, _) = view.belief, view.isFirstHand { isAlone[leader] = false }
      doesNotLead = if case .leader(observer, _) = view.belief { false } else { view.belief != .unseen }
    }
    // Those who follow it still follow nobody until they say so: neither its return nor the end of its log makes it lead again.
    // Of two lines with one stamp nobody knows which was first: a node leads in the second in which it stood.
    for other in beliefs.indices where doesNotLead && other != observer && heard[other] < view.time {
      if case .leader(observer, _) = beliefs[other] { beliefs[other] = .nobody }
    }
  }

  func standing(of node: Int) -> Standing {
    var (others, term, isFollowed) = (0, Int?.none, false)
    for (observer, belief) in beliefs.enumerated() {
      switch belief {
      case .leader(node, _) where observer == node && hasEnded[node]: break
      case .leader(node, let led):
        // Who has lost it follows nobody, whether it knows that or not.
        if isAlone[node] {
          others += 1
        } else {
          isFollowed = true
          term = led.map { max($0, term ?? $0) } ?? term
        }
      case .unseen: break
      case .notItself: if observer == node, !hasEnded[node] { return .follows }
      case .nobody, .leader:
        if observer == node {
          if !hasEnded[node] { return .follows }
        } else if !hasEnded[observer] || isDead[observer] {
          // Whom it followed at the end of its log says nothing of later.
          others += 1
        }
      }
    }
    if isFollowed { return .leads(term: term) }
    if !needsMajority {
      let isAnotherFollowed = beliefs.enumerated().contains { observer, belief in
        if case .leader(let leader, _) = belief { leader != node && (leader != observer || !hasVotes) } else { false }
      }
      return isAnotherFollowed ? .follows : .unknown
    }
    // Without them no majority is left. Logs that speak of two nodes are those of a part of a cluster.
    let size = max(beliefs.count, 3)
    return others + (size / 2 + 1) > size ? .follows : .unknown
  }
}
