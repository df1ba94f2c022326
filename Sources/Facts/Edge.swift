public import Timelines

/// When something began or was over, as exactly as it is known.
public struct Edge: Hashable, Sendable {
  /// The instant that is told and drawn.
  public var at: Instant
  /// Between which instants it lies; nil when ``at`` is exact.
  public var bounds: ClosedRange<Instant>?
  /// Lies before what is seen of the run, at whose first instant it is told: no length from here is exact.
  public fileprivate(set) var isEarlier = false

  /// An edge at an instant, exact without bounds around it.
  public init(_ at: Instant, bounds: ClosedRange<Instant>? = nil) {
    self.at = at
    self.bounds = bounds
  }

  fileprivate var range: ClosedRange<Instant> { bounds ?? at...at }
}

extension Stretch {
  /// When it began.
  public var start: Edge {
    var edge = Edge(from, bounds: begins)
    edge.isEarlier = isEarlier
    return edge
  }

  /// When it was over.
  public var finish: Edge { Edge(to, bounds: ends) }

  /// From one edge to a later one.
  public init(_ start: Edge, _ finish: Edge) {
    self.init(from: start.at, to: finish.at)
    (begins, ends, isEarlier) = (start.bounds, finish.bounds, start.isEarlier)
  }

  /// How long it lasted, at least and at most.
  public var lengths: ClosedRange<Elapsed> {
    let least = max(.zero, finish.range.lowerBound - start.range.upperBound)
    return least...max(least, finish.range.upperBound - start.range.lowerBound)
  }
}

/// Where an event stands.
private struct Place: Hashable {
  var at: Instant
  var node: NodeID
}

extension RunFacts {
  /// Gives stretches the bounds of the events at which they begin and end.
  mutating func findBounds() {
    // A log prints lines one after the other for what happens at once.
    let moment = tolerance
    if moment > .zero { leaderless.removeAll { $0.length <= moment } }
    let timeline = source.timeline
    if timeline.boundedEvents.isEmpty, untold.isEmpty { return }
    // At one instant the crash of one node may be uncertain, and what another does not.
    var known: [Place: ClosedRange<Instant>] = [:]
    var shared: [Instant: ClosedRange<Instant>] = [:]
    let unproven = timeline.unmissedLeaders
    for (index, event) in timeline.events.enumerated() {
      guard let bounds = timeline.bounds(ofEvent: index), !timeline.isNotMissed(event: index) else { continue }
      let place = Place(at: event.time, node: event.node)
      known[place] = known[place] ?? bounds
      if event.node != .network { shared[event.time] = shared[event.time] ?? bounds }
    }
    func bound(_ stretch: inout Stretch, of node: NodeID? = nil) {
      func bounds(_ instant: Instant) -> ClosedRange<Instant>? {
        node.map { known[Place(at: instant, node: $0)] } ?? shared[instant]
      }
      stretch.begins = bounds(stretch.from)
      stretch.ends = stretch.isOpen ? nil : bounds(stretch.to)
    }
    for index in leaderships.indices {
      let (node, stretch) = (leaderships[index].node, leaderships[index].stretch)
      bound(&leaderships[index].stretch, of: node)
      if stretch.isOpen, let since = unproven[node], since < stretch.to {
        leaderships[index].stretch.ends = max(since, stretch.from)...stretch.to
      }
    }
    for index in writable.indices {
      bound(&writable[index].stretch, of: writable[index].node)
      // A cut ends it as well, and is no event of the node.
      let stretch = writable[index].stretch
      let edges = [stretch.from, stretch.to].map { known[Place(at: $0, node: .network)] }
      writable[index].stretch.begins = stretch.begins ?? edges[0]
      writable[index].stretch.ends = stretch.ends ?? (stretch.isOpen ? nil : edges[1])
    }
    for index in outages.indices { bound(&outages[index].stretch, of: outages[index].node) }
    for index in cuts.indices {
      bound(&cuts[index].stretch, of: .network)
      cuts[index].stretch.mayBeginBeforeLogs = cuts[index].stretch.begins?.lowerBound == .zero
    }
    let (begun, ended) = (
      Dictionary(grouping: leaderships, by: \.stretch.from), Dictionary(grouping: leaderships, by: \.stretch.to)
    )
    for index in overlaps.indices {
      // It began when the last of them came to lead, and was over when the first gave up.
      let (stretch, leaders) = (overlaps[index].stretch, overlaps[index].leaders)
      overlaps[index].stretch.begins = begun[stretch.from]?.first { leaders.contains($0.node) }?.stretch.begins
      overlaps[index].stretch.mayBeginBeforeLogs = stretch.from == .zero
      overlaps[index].stretch.ends =
        stretch.isOpen ? nil : ended[stretch.to]?.first { leaders.contains($0.node) }?.stretch.ends
    }
    let borders = UntoldBorders(untold, besides: leaderships.map(\.stretch))
    for index in leaderless.indices {
      bound(&leaderless[index])
      borders.widen(&leaderless[index])
    }
  }
}

extension RunFacts {
  /// Nobody waits longer for a leader before it stands: the most that etcd allows.
  private static let longestTimeout = Elapsed.seconds(50)

  /// Bounds the times at which, by logs, leaders and their power end with the writes that were done.
  mutating func boundByWrites() {
    guard isImported else { return }
    let writes = DoneWrites(of: self)
    boundReplacedWriters(by: writes)
    for (index, gap) in leaderless.enumerated() {
      leaderless[index].begins = writes.narrowed(gap.begins, around: gap.from)
    }
    for (index, writer) in writable.enumerated() where !writer.stretch.isOpen {
      writable[index].stretch.ends = writes.narrowed(writer.stretch.ends, around: writer.stretch.to)
    }
  }

  /// A leader that still holds itself for one when another is elected, or whose log is missing, had lost its majority before: logs do not say when, only that it was
  /// after its last write, and no longer ago than nodes wait for a leader.
  private mutating func boundReplacedWriters(by writes: DoneWrites) {
    let leads = Dictionary(grouping: leaderships, by: \.term)
    for index in writable.indices.dropLast() where writable[index].stretch.ends == nil {
      let (writer, next) = (writable[index], writable[index + 1])
      let to = writer.stretch.to
      guard next.node != writer.node, next.term.isKnown, next.term > writer.term, next.stretch.from - to <= tolerance,
        leads[writer.term]?.contains(where: { $0.node == writer.node && ($0.stretch.to > to || $0.ending == .unseen) })
          ?? false
      else { continue }
      let lastWrite = writes.lastAsked(doneBy: to)
      let earliest = max(
        writer.stretch.from, lastWrite ?? .zero, max(.zero + Self.longestTimeout, to) - Self.longestTimeout)
      if earliest < to { writable[index].stretch.ends = earliest...to }
    }
  }
}

/// A write that is done proves that somebody led, and could commit, after it was asked for: no time without begins earlier.
struct DoneWrites {
  /// In the order of their answers, each with the latest instant at which it or one before it was asked for.
  private var writes: [(asked: Instant, done: Instant)]

  /// None of a simulated run, which needs no proofs. O(writes × log writes).
  init(of facts: RunFacts) {
    let requests = facts.isImported ? facts.requests.filter { $0.succeeded && !facts.isRead($0) } : []
    writes = requests.compactMap { request in request.answered.map { (asked: request.at, done: $0.at) } }
      .sorted { $0.done < $1.done }
    for index in writes.indices.dropFirst() { writes[index].asked = max(writes[index].asked, writes[index - 1].asked) }
  }

  /// When the last one was asked for that is done by an instant. O(log writes).
  func lastAsked(doneBy instant: Instant) -> Instant? {
    writes[..<writes.partitioningIndex { $0.done > instant }].last?.asked
  }

  /// The bounds of an `edge` at which writes become impossible.
  func narrowed(_ bounds: ClosedRange<Instant>?, around edge: Instant) -> ClosedRange<Instant>? {
    guard let bounds, let asked = lastAsked(doneBy: edge) else { return bounds }
    return min(max(bounds.lowerBound, asked), bounds.upperBound)...bounds.upperBound
  }
}

/// What borders on time of which nothing is known may have begun or ended in it.
///
/// While anyone is known to lead it was over, whatever is not known of others.
struct UntoldBorders {
  private let untold: [Stretch]
  private let starts: [Instant]
  private let ends: [Edge]

  /// - Parameter untold: in order, and apart from each other.
  init(_ untold: [Stretch], besides known: [Stretch]) {
    self.untold = untold
    (starts, ends) =
      untold.isEmpty ? ([], []) : (known.map(\.from).sorted(), known.map(\.finish).sorted { $0.at < $1.at })
  }

  /// O(log stretches).
  func widen(_ gap: inout Stretch) {
    let (from, to) = (gap.from, gap.to)
    if let before = untold[untold.partitioningIndex { $0.to >= from }...].first, before.to == from {
      let last = ends[..<ends.partitioningIndex { $0.at > from }].last ?? Edge(before.from)
      // A leader that ends at that very instant has bounds of its own.
      if last.at < from || gap.begins == nil {
        gap.begins = (last.at < before.from ? before.from : last.range.lowerBound)...from
      }
    }
    if let after = untold[untold.partitioningIndex { $0.from >= to }...].first, after.from == to {
      let next = starts[starts.partitioningIndex { $0 >= to }...].first ?? after.to
      gap.mayGoOn = after.isOpen && next == after.to
      if next > to || gap.ends == nil { gap.ends = to...min(after.to, next) }
    }
  }
}
