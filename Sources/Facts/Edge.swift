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
    for (index, event) in timeline.events.enumerated() {
      guard let bounds = timeline.bounds(ofEvent: index) else { continue }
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
    for index in leaderships.indices { bound(&leaderships[index].stretch, of: leaderships[index].node) }
    for index in writable.indices {
      bound(&writable[index].stretch, of: writable[index].node)
      // A cut ends it as well, and is no event of the node.
      let stretch = writable[index].stretch
      let edges = [stretch.from, stretch.to].map { known[Place(at: $0, node: .network)] }
      writable[index].stretch.begins = stretch.begins ?? edges[0]
      writable[index].stretch.ends = stretch.ends ?? (stretch.isOpen ? nil : edges[1])
    }
    for index in outages.indices { bound(&outages[index].stretch, of: outages[index].node) }
    for index in cuts.indices { bound(&cuts[index].stretch, of: .network) }
    for index in overlaps.indices {
      // It began when the last of them came to lead, and was over when the first gave up.
      let stretch = overlaps[index].stretch
      let leaders = leaderships.filter { overlaps[index].leaders.contains($0.node) }
      overlaps[index].stretch.begins = leaders.first { $0.stretch.from == stretch.from }?.stretch.begins
      overlaps[index].stretch.ends =
        stretch.isOpen ? nil : leaders.first { $0.stretch.to == stretch.to }?.stretch.ends
    }
    for index in leaderless.indices {
      bound(&leaderless[index])
      leaderless[index].reach(into: untold, besides: leaderships.map(\.stretch))
    }
  }
}

extension RunFacts {
  /// Nobody waits longer for a leader before it stands: the most that etcd allows.
  private static let longestTimeout = Elapsed.seconds(50)

  /// A leader that still holds itself for one when another is elected had lost its majority before: logs do not say when, only that it was
  /// after its last write, and no longer ago than nodes wait for a leader.
  mutating func boundReplacedWriters() {
    guard case .imported = header.source else { return }
    for index in writable.indices.dropLast() where writable[index].stretch.ends == nil {
      let (writer, next) = (writable[index], writable[index + 1])
      let to = writer.stretch.to
      let heldOn = leaderships.contains { $0.node == writer.node && $0.term == writer.term && $0.stretch.to > to }
      guard heldOn, next.node != writer.node, next.term.isKnown, next.term > writer.term,
        next.stretch.from - to <= tolerance
      else { continue }
      let lastWrite = requests.filter { $0.succeeded && ($0.answered?.at ?? .never) <= to }.map(\.at).max()
      let earliest = max(
        writer.stretch.from, lastWrite ?? .zero, max(.zero + Self.longestTimeout, to) - Self.longestTimeout)
      if earliest < to { writable[index].stretch.ends = earliest...to }
    }
  }
}

extension Stretch {
  /// What borders on time of which nothing is known may have begun or ended in it.
  ///
  /// While anyone is known to lead it was over, whatever is not known of others.
  mutating func reach(into untold: [Stretch], besides known: [Stretch]) {
    if let before = untold.first(where: { $0.to == from }) {
      let last = known.map(\.to).filter { $0 <= from }.max() ?? before.from
      begins = max(before.from, last)...from
    }
    if let after = untold.first(where: { $0.from == to }) {
      let next = known.map(\.from).filter { $0 >= to }.min() ?? after.to
      ends = to...min(after.to, next)
    }
  }
}
