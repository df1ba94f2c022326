import Timelines

extension RunFacts {
  /// The leaderships without the time in which their nodes were paused: who is paused leads nobody. One that was paused
  /// comes in several parts; all are ordered by their start. O(leaderships + pauses of leaders), sorted.
  package var leadershipsAwake: [Leadership] {
    let pauses = Dictionary(grouping: outages.filter { $0.kind == .pause }, by: \.node)
    if pauses.isEmpty { return leaderships }
    return leaderships.flatMap { leadership in
      let own = pauses[leadership.node] ?? []
      let during = own[own.partitioningIndex { $0.stretch.to > leadership.stretch.from }...].prefix {
        $0.stretch.from < leadership.stretch.to
      }
      return leadership.parts(without: during.map(\.stretch))
    }.enumerated().sorted { left, right in
      left.element.stretch.from == right.element.stretch.from
        ? left.offset < right.offset : left.element.stretch.from < right.element.stretch.from
    }.map(\.element)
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
