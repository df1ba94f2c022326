import Facts
import Telling
import Timelines

/// What clients did in the window of a picture, and the order that explains it.
struct ClientHistory {
  @Boxed private(set) var facts: RunFacts
  let window: ClosedRange<Instant>
  /// Those that reach into the window, as they were invoked.
  let operations: [ClientOperation]
  /// What stands before the rows of each client.
  var labels: [String: String] = [:]
  let telling: OperationsTelling
  /// Of the whole run. None where there are several registers: each has an order of its own.
  let effects: [Linearization.Effect]
  /// The number of the operation that no order explains.
  let obstacle: Int?

  init(_ facts: RunFacts, in window: ClosedRange<Instant>) {
    let all = facts.operations
    (self.facts, self.window) = (facts, window)
    operations = all.filter { $0.reaches(into: window, end: facts.end) }
    let isOne = Set(all.map(\.key)).count == 1
    let linearization = isOne ? Linearization(of: all) : .otherFunction("")
    telling = OperationsTelling(
      isOne ? all : operations, linearization, facts, isPart: window != Instant.zero...facts.end)
    effects = linearization.effects(of: all)
    obstacle =
      if case .impossible(let place, _) = linearization { all[place].number } else { telling.unexplained?.number }
  }

  /// When its client has stopped waiting for it, with an answer or without.
  func end(of operation: ClientOperation) -> Instant {
    operation.completed ?? operation.events.dropFirst().first.map { facts.timeline.events[$0].time } ?? facts.end
  }

  /// For each of the effects, from when until when the order lets it happen; where it can, not while nobody commits.
  private var leeways: (earliest: [Double], latest: [Double]) {
    var earliest = effects.map(\.operation.invoked)
    var latest = effects.map { $0.operation.completed ?? facts.end }
    func precedeSuccessors() {
      for place in effects.indices.dropLast().reversed() { latest[place] = min(latest[place], latest[place + 1]) }
    }
    precedeSuccessors()
    let unwritable = facts.unwritable
    for place in effects.indices {
      earliest[place] = max(earliest[place], earliest[max(place - 1, 0)])
      let near = unwritable[unwritable.partitioningIndex { $0.to > earliest[place] }...]
      guard let gap = near.first, gap.from < latest[place] else { continue }
      if gap.to < latest[place] {
        earliest[place] = gap.to
      } else if earliest[place] < gap.from {
        latest[place] = gap.from
      }
    }
    precedeSuccessors()
    return (earliest.map { Double($0.microseconds) }, latest.map { Double($0.microseconds) })
  }

  /// For each of the effects an instant within its operation, in their order: near the middle of its leeway, and `gap` from its
  /// neighbours as far as that allows. In microseconds, with fractions: the steps of a history without a clock are one apart.
  func instants(gap: Double) -> [Double] {
    let (earliest, latest) = leeways
    let middles = zip(earliest, latest).map { $0 + ($1 - $0) / 2 }
    var times = middles
    for _ in 0..<Self.relaxations {
      for place in times.indices {
        let before = place > 0 ? times[place - 1] : earliest[place] - gap
        let after = place + 1 < times.count ? times[place + 1] : latest[place] + gap
        let room = min(gap, (after - before) / 2)
        // On the very edge of a bar it would seem to lie outside.
        let edge = min(gap / 5, (latest[place] - earliest[place]) / 2)
        let apart = min(max(middles[place], before + room), after - room)
        times[place] = min(max(min(max(apart, earliest[place] + edge), latest[place] - edge), before), after)
      }
    }
    return times
  }

  /// Enough for a push to go through a dozen neighbours and come back.
  private static let relaxations = 40

  /// What stands in a row: what one client did one after the other. Who did several things at once has several rows.
  struct Row {
    var client: String
    var operations: [ClientOperation]
  }

  /// Clients by their numbers where they have some, else in the order in which they began.
  var clients: [String] {
    var known: Set<String> = []
    let names = operations.map(client).filter { known.insert($0).inserted }
    return names.allSatisfy { Int($0) != nil } ? names.sorted { (Int($0) ?? 0) < (Int($1) ?? 0) } : names
  }

  private func client(of operation: ClientOperation) -> String {
    operation.process ?? (operation.node == .network ? "" : facts.name(operation.node))
  }

  /// One row at least for each client. An operation takes its row until `end`.
  func rows(of shown: [ClientOperation], until end: (ClientOperation) -> Instant) -> [Row] {
    let groups = Dictionary(grouping: shown, by: client)
    return clients.flatMap { name -> [Row] in
      var rows = [Row(client: name, operations: [])]
      for operation in groups[name] ?? [] {
        if let place = rows.firstIndex(where: { $0.operations.last.map { end($0) <= operation.invoked } ?? true }) {
          rows[place].operations.append(operation)
        } else {
          rows.append(Row(client: name, operations: [operation]))
        }
      }
      return rows
    }
  }
}

extension ClientOperation {
  /// What is never completed lasts until `end`.
  func reaches(into window: ClosedRange<Instant>, end: Instant) -> Bool {
    invoked <= window.upperBound && completed ?? end >= window.lowerBound
  }
}
