public import Dialects
public import Timelines

extension RunFacts {
  /// Derives what is asked from the events of `timeline`, in one pass.
  ///
  /// Nothing is assumed about the protocol but what its dialect says: a timeline without roles has no leaderships, elections
  /// or leaderless stretches, and is described by its messages and faults. Without a library every run is spoken of in the
  /// plain dialect. O(events + messages + nodes per cut).
  public init(of timeline: Timeline, in library: DialectLibrary = .plain, asking kinds: FactKinds = .all) {
    self.init(of: timeline, in: library.dialect(of: timeline.header), asking: kinds)
  }

  /// The same in a dialect that is known.
  public init(of timeline: Timeline, in dialect: Dialect, asking kinds: FactKinds = .all) {
    self.init()
    self.dialect = dialect
    source = FactSource(dialect.spoken(timeline))
    let timeline = source.timeline
    FactPasses.note()
    var trackers = Trackers(source, dialect, kinds)
    for (index, event) in timeline.events.enumerated() { trackers.absorb(event, index, in: timeline, into: &self) }
    trackers.finish(into: &self)
  }
}

extension Timeline {
  /// How far apart the events of one step of a node may be stamped: a log prints a line for each of them, in turn.
  package var tolerance: Elapsed {
    if case .imported = header.source { .milliseconds(2) } else { .zero }
  }
}

extension Stretch {
  /// What `stretches` leave uncovered from `begin` until `end`; `stretches` are ordered by `from` and may overlap.
  package static func gaps(between stretches: [Stretch], from begin: Instant = .zero, until end: Instant) -> [Stretch] {
    var gaps: [Stretch] = []
    var covered = begin
    // One that is over at once, such as a lead given up in the instant in which it began, parts nothing.
    for stretch in stretches where stretch.from < stretch.to {
      if stretch.from > covered { gaps.append(Stretch(from: covered, to: stretch.from)) }
      covered = max(covered, stretch.to)
    }
    if covered < end { gaps.append(Stretch(from: covered, to: end, isOpen: true)) }
    return gaps
  }

  /// The same without what lies in `untold`.
  static func gaps(
    between stretches: [Stretch], from begin: Instant = .zero, until end: Instant, knowingNothingOf untold: [Stretch]
  ) -> [Stretch] {
    let known = untold.isEmpty ? stretches : (stretches + untold).sorted { $0.from < $1.from }
    return gaps(between: known, from: begin, until: end)
  }
}

extension RunFacts {
  /// Stretches in which nobody is seen to lead, and somebody could have: neither with a leader nor ``leaderless``.
  public var leaderUnknown: [Stretch] {
    hasRoles ? unaccounted(leadershipsAwake.map(\.stretch) + leaderless) : []
  }

  /// Stretches in which nothing tells whether a write could commit: neither ``writable`` nor ``unwritable``.
  public var writesUnknown: [Stretch] {
    hasRoles && dialect.capabilities.hasVotes ? unaccounted(writable.map(\.stretch) + unwritable) : []
  }

  private func unaccounted(_ stretches: [Stretch]) -> [Stretch] {
    if untold.isEmpty { return [] }
    var gaps = Stretch.gaps(between: stretches.sorted { $0.from < $1.from }, from: begin, until: end)
    // The last line of the logs may tell it.
    if let last = gaps.indices.last, stretches.contains(where: { $0.from == end }) { gaps[last].isOpen = false }
    return gaps.filter { $0.length > tolerance }
  }
}
