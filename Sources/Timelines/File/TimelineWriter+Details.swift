// What an event says beyond its plain numbers, after what its kind says.

extension TimelineWriter {
  mutating func putDetails(of event: Event, _ index: Int) {
    switch event.kind {
    case .violation: put(",\"rule\":", text: timeline.details.codes.row(of: index, from: &cursors.codes))
    default: put(",\"code\":", text: timeline.details.codes.row(of: index, from: &cursors.codes))
    }
    if let grounds = timeline.details.grounds[index] {
      put(",\"peer\":", node: grounds.peer)
      if event.kind == .decide { put(",\"index\":", number: timeline.details.indices[index]) }
      put(",\"because\":", number: grounds.because.map { Int($0.index) })
    } else if event.kind == .decide {
      put(",\"index\":", number: timeline.details.indices[index])
    }
    // An operation has written its own.
    if event.kind != .operation, let subject = timeline.details.subjects.row(of: index, from: &cursors.subjects) {
      put(",\"function\":", text: subject.function.value)
      put(",\"key\":", text: subject.key.value)
      put(",\"value\":", text: subject.value.value)
    }
    put(",\"bytes\":", number: timeline.details.sizes[index])
    put(",\"waited\":", number: timeline.details.waits[index].map { Int($0.microseconds) })
    if let answers = timeline.details.answers[index] {
      if event.kind != .learn { put(",\"counted\":", nodes: answers.counted) }
      if !answers.voters.isEmpty { put(",\"voters\":", nodes: answers.voters) }
    }
    if let writes = timeline.details.concurrences[index] {
      if event.kind == .note {
        put(",\"here\":", texts: writes.here)
        put(",\"arrived\":", texts: writes.arrived)
      }
      put(",\"kept\":", texts: writes.kept)
    }
  }

  mutating func putGroupAndBounds(_ index: Int) {
    put(",\"group\":", text: timeline.details.groups[index])
    guard let bounds = timeline.details.bounds.row(of: index, from: &cursors.bounds) else { return }
    put(",\"bounds\":[")
    put(bounds.lowerBound.microseconds)
    put(",")
    put(bounds.upperBound.microseconds)
    put("]")
  }
}
