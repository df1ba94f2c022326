import Timelines

/// When a node's own lines do not tell what it is, and what others told of it last.
struct Untold {
  private let node: Int
  /// Its own lines tell what it is from the first of these times to the second.
  let first: Int64
  private let last: Int64
  private var standing: Standing?
  /// What it was by its own last word, where that is a leader.
  private var isLeading: Bool
  /// Whether the time after its last line has begun.
  private var hasEnded = false
  /// For how long other logs go on after it.
  private let rest: Int64
  /// When its first own line says that it does not lead; nil where none does.
  private(set) var end: Int64?

  init(of node: Int, in session: Session, isComplete: Bool) {
    self.node = node
    let own = session.indices(of: .start, .role, on: node).lazy.map { session.drafts[$0] }
    let roles = own.filter { $0.kind == .role && $0[.role] != Role.unknown.word }
    // A process that starts leads nobody before it says so.
    let start = own.first
    let known = start?.kind == .start ? start?.time : roles.first?.time
    first = roles.isEmpty ? .max : isComplete ? .min : known ?? .max
    last = session.lives[node].last
    rest = last == .min ? .max : session.latest() - last
    end = roles.first.flatMap { $0[.role] == Role.leader.word ? nil : $0.time }
    isLeading = roles.last?[.role] == Role.leader.word
  }

  /// Whether it leads by its last word, which nobody has contradicted.
  func leadsOn(at time: Int64, isDown: [(start: Int64, end: Int64)]) -> Bool {
    isLeading && time > last && !isDown.covers(time)
  }

  /// It has fallen, and is nothing of what it was.
  mutating func forget() { standing = nil }

  /// What the node is from `time` on, where that is news. `isLed` is whether another one leads.
  mutating func change(
    at time: Int64, _ told: Standing, isLed: Bool, isDown: [(start: Int64, end: Int64)]
  ) -> Standing? {
    var told = told
    if time >= first {
      guard time > last, !isDown.covers(time) else { return nil }
      if !hasEnded { (hasEnded, standing) = (true, isLeading ? .leads(term: nil) : nil) }
      // A log that falls silent may be a quiet one: a leader leads on while others follow it, and whoever they do not follow is none.
      if told == .unknown, isLed, !isLeading { told = .follows }
      if isLeading, told != .follows { return nil }
      // Of a moment between the last lines of two logs nothing need be said.
      if standing == nil,
        told == .follows && rest < Session.minimumSilence || told == .unknown && rest < Session.Life.silence
      {
        return nil
      }
      if case .leads = told { isLeading = true } else { isLeading = false }
    }
    guard told != standing else { return nil }
    standing = told
    return told
  }
}
