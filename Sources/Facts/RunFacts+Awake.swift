import Timelines

extension RunFacts {
  /// The leaderships without the time in which their nodes were paused: who is paused leads nobody. One that was paused
  /// comes in several parts; all are ordered by their start. O(leaderships + pauses of leaders), sorted.
  package var leadershipsAwake: [Leadership] {
    let pauses = Dictionary(grouping: outages.filter { $0.kind == .pause }, by: \.node)
    if pauses.isEmpty { return leaderships }
    let parts = leaderships.flatMap { leadership -> [Leadership] in
      let own = pauses[leadership.node] ?? []
      let first = own.partitioningIndex { $0.stretch.to > leadership.stretch.from }
      let during = own[first...].prefix { $0.stretch.from < leadership.stretch.to }
      return leadership.parts(without: during.map(\.stretch))
    }
    return parts.sorted { $0.stretch.from < $1.stretch.from }
  }

  /// Whether it is a pause that a crash or a stop ends: its node does not wake from it. O(outages).
  package func isCutShort(_ outage: Outage) -> Bool {
    outage.kind == .pause
      && outages.contains { $0.node == outage.node && $0.isDown && $0.stretch.from == outage.stretch.to }
  }
}

extension Leadership {
  /// What `pauses`, one after the other, leave of it.
  fileprivate func parts(without pauses: [Stretch]) -> [Leadership] {
    var parts: [Leadership] = []
    var rest = self
    for pause in pauses {
      if rest.stretch.from < pause.from {
        var part = rest
        part.stretch.to = pause.from
        part.stretch.isOpen = false
        parts.append(part)
      }
      if pause.isOpen || pause.to >= stretch.to { return parts }
      rest.stretch.from = pause.to
    }
    return parts + [rest]
  }
}
