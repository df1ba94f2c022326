import Dialects
import Facts
import Timelines

/// The world line of one node inside a window: what it was, when.
struct Lane {
  enum Condition: Hashable {
    case up(Role)
    case crashed
    /// Ended cleanly.
    case stopped
    /// While nothing is known of the node, such as before its first event.
    case unknown
    case paused
    /// One thing after the other, too quickly for the axis.
    case crowded
    /// In the middle of something that its role does not say: see ``Stage``.
    case staged(StateLook)
  }

  struct Stretch: Hashable {
    var condition: Condition
    var from: Instant
    var to: Instant
    /// Whether how it ends or began is only inferred.
    var provenance: Provenance
    /// Whether it has its role by what others say, and no line of its own tells it.
    var isConcluded = false
    /// Of a crowded, a staged or an unproven one: what happens in it, from the longest form to the shortest.
    var words: [String] = []
    /// Of a staged one: the value or the era that it is about; may be empty.
    var detail = ""
    /// Of a staged one: whether it is what its node makes of others.
    var isOpinion = false
    /// Of a candidate: whether it gives way to others in between, none of which it hears as a leader.
    var isOnAndOff = false
    /// Of a leader: whether no write can commit at it, or where that is not known, whether it has no majority.
    var isPowerless = false
    /// Of a leader: whether logs leave open that it is not elected yet, or that a fault has struck already.
    var isUnproven = false

    /// Whether its ribbon has the full colour, on which no line of that colour is seen.
    var isSolid: Bool {
      condition == .staged(.ruling) || condition == .up(.leader) && !isConcluded && !isPowerless && !isUnproven
    }
  }

  let node: NodeID
  /// As they are drawn.
  var stretches: [Stretch] = []
  /// Those in which it is down, crowded or not.
  private(set) var outages: [Stretch] = []
  /// What stands on a pill: a term, or the word of a state that only the run's own system knows.
  struct Change {
    var at: Instant
    var term = Term.unknown
    var word = ""
    /// Whether it was so when the window begins.
    var isBefore = false

    /// "t2", "prepared".
    func words(in dialect: Dialect) -> String { word.isEmpty ? dialect.short(term) : word.tamed(to: 24) }
  }

  /// The term that the node was in when the window begins, then every change; of nodes without terms their states.
  var terms: [Change] = []

  /// The lane as it is drawn on an axis.
  ///
  /// - Parameter tellsPower: whether a lead is set off where a fault has left it unable to commit.
  init(_ node: NodeID, in story: DrawnRun, on time: TimeMap, tellsPower: Bool = false) {
    self.init(node, in: story)
    outages = stretches.filter(\.condition.isDown)
    if story.isChronicle { stretches = chronicled(in: story, on: time) }
    // A new leader may need a round before it can commit: that is no weakness.
    if story.enlargesChronicle {
      stretches = stretches.flatMap { $0.from > story.from ? [$0] : parted($0, in: story, on: time) }
    }
    if story.showsGist || tellsPower, !story.isChronicle, !story.enlargesChronicle {
      stretches = stretches.flatMap { partedByFaults($0, in: story, on: time) }
    }
    joinCrowds(in: story, on: time)
  }

  /// The lane with all its stretches, however short, and without ``outages``.
  init(_ node: NodeID, in story: DrawnRun) {
    self.node = node
    var condition = Condition.up(.member)
    var role = Role.member
    var began = story.from
    // A simulated node is up from the start, whether it says so or not.
    let isImported = if case .simulated = story.timeline.header.source { false } else { true }
    if isImported, let first = story.firstSeen[node], first > story.from {
      began = min(first, story.to)
      stretches.append(Stretch(condition: .unknown, from: story.from, to: began, provenance: .logged))
    }
    var provenance = Provenance.logged
    var isConcluded = false
    /// Whether no line of its own tells the role that it has.
    var isUnprinted = false
    var term = Term.unknown

    /// What a node is that runs. One of which others only say that it does not lead may be gone.
    func running(_ role: Role, isConcluded: Bool) -> Condition {
      role == .unknown || role == .follower && isConcluded ? .unknown : .up(role)
    }
    func close(at instant: Instant) -> Stretch? {
      // A node that is back at once has been down all the same.
      guard instant > began || condition.isDown && instant == began && instant > story.from else { return nil }
      return Stretch(condition: condition, from: began, to: instant, provenance: provenance, isConcluded: isConcluded)
    }
    var startTerm: Term?
    for event in story.nodeEvents[node] ?? [] where event.time <= story.to {
      var next = condition
      switch event.kind {
      case .state:
        role = event.role
        isUnprinted = story.concluded[node]?.contains(event.time) ?? false
        if condition != .paused { next = running(role, isConcluded: isUnprinted) }
        // A replica that comes back without a disk has no term until others tell it one.
        if !isImported, !event.term.isKnown, role == .preCandidate {
          term = .unknown
          if event.time <= story.from || stretches.allSatisfy(\.condition.isDown) { startTerm = nil }
        }
        if event.term.isKnown, event.term != term {
          term = event.term
          if event.time <= story.from { startTerm = term } else { terms.append(Change(at: event.time, term: term)) }
        }
      // What is down already cannot go down.
      case .crash: next = condition.isDown ? condition : .crashed
      case .stop: next = condition.isDown ? condition : .stopped
      case .pause: next = .paused
      case .restart: next = .up(.follower)
      case .resume: next = running(role, isConcluded: isUnprinted)
      default: continue
      }
      guard next != condition else { continue }
      if let stretch = close(at: event.time) { stretches.append(stretch) }
      condition = next
      provenance = event.provenance
      isConcluded = event.kind == .state && isUnprinted
      began = max(event.time, began)
    }
    if let last = close(at: story.to) {
      stretches.append(last)
    } else if condition.isDown || condition == .paused {
      // It fell at the last instant: its mark stands at the end of the lane.
      stretches.append(Stretch(condition: condition, from: story.to, to: story.to, provenance: provenance))
    }
    if isImported { endLeadAtLastProof(in: story) }
    // A node that is down when the window begins has no term to show until it is back.
    let isDown = stretches.first?.condition.isDown ?? false
    // Who has no log may have left it long ago.
    if let startTerm, stretches.first?.condition != .unknown, !(isImported && hasLeft(startTerm, in: story)),
      let at = isDown ? restarts.first.map({ firstWord(of: startTerm, from: $0, in: story) }) : story.from
    {
      terms.insert(Change(at: at, term: startTerm, isBefore: true), at: 0)
    }
    if terms.isEmpty { terms = Self.states(story.states[node] ?? [], from: story.from, to: story.to) }
  }

  /// Whether, before the window, it has come to follow a leader of a higher term than the last that its log has named.
  private func hasLeft(_ term: Term, in story: DrawnRun) -> Bool {
    guard let last = story.nodeEvents[node]?.last(where: { $0.kind == .state && $0.time <= story.from }),
      last.role == .follower, !story.facts.cuts.contains(where: { $0.stretch.holds(at: story.from) })
    else { return false }
    return story.facts.leaderships.contains { $0.term > term && $0.node != node && $0.stretch.holds(at: last.time) }
  }

  /// When a node that is back says that it is still in `term`: in a log that may be a little after its restart.
  private func firstWord(of term: Term, from restart: Instant, in story: DrawnRun) -> Instant {
    let word = story.nodeEvents[node]?.first { $0.kind == .state && $0.time >= restart && $0.term.isKnown }
    return word.flatMap { $0.term == term && $0.time <= story.to ? $0.time : nil } ?? restart
  }

  /// A leader that nobody has missed may be dead: nothing is known of it after its last sign of life.
  private mutating func endLeadAtLastProof(in story: DrawnRun) {
    guard let lead = stretches.last, lead.condition == .up(.leader),
      let proof = story.facts.leaderships.last(where: { $0.node == node })?.unprovenFrom, proof < lead.to
    else { return }
    stretches[stretches.count - 1].to = proof
    if proof < lead.from { stretches.removeLast() }
    stretches.append(Stretch(condition: .unknown, from: max(proof, lead.from), to: lead.to, provenance: .inferred))
  }

  /// Every change from one state to another that the page shows, and the one before it.
  private static func states(_ states: [(at: Instant, word: String)], from: Instant, to: Instant) -> [Change] {
    var changes: [Change] = []
    for state in states where state.at <= to && state.word != changes.last?.word {
      if state.at <= from { changes = [] }
      changes.append(Change(at: max(state.at, from), word: state.word, isBefore: state.at <= from))
    }
    return changes
  }

  /// The lane with some of its terms; the states of a node that has no terms stay.
  func keeping(_ style: Panel.Style, beside arrows: [Arrow], in story: DrawnRun) -> Lane {
    guard style.terms != .all else { return self }
    let elections = style.terms == .own ? story.facts.elections : []
    let stands = elections.flatMap(\.candidacies).filter { $0.node == node }
    let successions = style.isOfPostMortem ? story.facts.successions : []
    let handedOver = Set(successions.filter { $0.old.node == node }.map(\.old.stretch.to))
    var lane = self
    lane.terms = terms.filter { change in
      switch style.terms {
      case _ where !change.word.isEmpty: true
      // Who hands over and stops has no room for the term in between, which its successor shows.
      case .ofCandidates where handedOver.contains(change.at): false
      case .ofCandidates:
        // A leader that is deposed as it wakes has no ribbon there.
        stretches.contains { $0.condition.isRibbon && $0.from <= change.at && change.at <= $0.to }
          || story.facts.leaderships.contains { $0.node == node && $0.stretch.to == change.at }
      case .own:
        stands.contains { $0.start == change.at }
          || !style.isOverview && arrows.contains { $0.target == node && $0.end == change.at }
          || style.isOverview && story.followsAcceptor && stands.isEmpty && change.at > story.from
      case .all, .none: false
      }
    }
    // A lane that tells a term would seem to stay in it.
    let mustEnd =
      style.isOverview ? style.terms == .ofCandidates : style.terms != .none && lane.terms.last?.isBefore == false
    if mustEnd, story.showsGist, let told = lane.terms.last, let last = terms.last, told.at < last.at {
      lane.terms.append(last)
    }
    return lane
  }

  /// Its stretches, of which that of a candidate ends where it stands again.
  var stretchesByTerm: [Stretch] {
    stretches.flatMap { whole -> [Stretch] in
      let again = terms.map(\.at).filter { whole.condition == .up(.candidate) && whole.from < $0 && $0 < whole.to }
      return zip([whole.from] + again, again + [whole.to]).map { from, to in
        var part = whole
        (part.from, part.to) = (from, to)
        return part
      }
    }
  }

  /// The instants at which it came back from a crash or stop.
  var restarts: [Instant] {
    zip(stretches, stretches.dropFirst()).filter { $0.condition.isDown && !$1.condition.isDown }.map(\.1.from)
  }
}

extension Lane.Condition {
  var isDown: Bool { self == .crashed || self == .stopped }

  var isRibbon: Bool {
    switch self {
    case .up(.leader), .up(.candidate), .up(.preCandidate), .crowded, .staged: true
    default: false
    }
  }
}

extension DrawnRun {
  /// Whether some node of a log follows a leader to its end, and no line names its term meanwhile: its last pill is out of date then.
  var hasUnloggedTerms: Bool {
    facts.isImported && facts.cuts.isEmpty
      && facts.leaderships.prefix(Episodes.detailed).contains { lead in
        nodeEvents.contains { node, events in
          let states = events.prefix { $0.time <= lead.stretch.to }.filter { $0.kind == .state }
          return states.last?.role == .follower && states.last?.time ?? .zero > lead.stretch.from
            && states.last { $0.term.isKnown }?.term ?? lead.term < lead.term
        }
      }
  }
}
