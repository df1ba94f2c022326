public import Timelines

/// The directives that wait for something to happen.
@usableFromInline struct Watches: Sendable {
  @usableFromInline struct Watch: Sendable {
    let directive: Int
    let delay: Elapsed
    var progress: HappeningProgress
  }

  @usableFromInline var open: [Watch] = []
  /// Events before this index have been compared with them.
  private var watched = 0

  @inlinable var isEmpty: Bool { open.isEmpty }

  mutating func add(directive: Int, waitingFor happening: Happening, after delay: Elapsed) {
    open.append(Watch(directive: directive, delay: delay, progress: HappeningProgress(happening)))
  }

  /// The directives whose happening is among the events since the last call, in the order of those; they wait no more.
  @usableFromInline
  mutating func takeDue(in timeline: borrowing Timeline) -> [(directive: Int, happened: Instant, delay: Elapsed)] {
    var due: [(directive: Int, happened: Instant, delay: Elapsed)] = []
    while watched < timeline.events.count {
      let event = timeline.events[watched]
      watched += 1
      for index in 0..<open.count where open[index].progress.isCompleted(by: event, in: timeline) {
        due.append((open[index].directive, event.time, open[index].delay))
      }
    }
    if !due.isEmpty { open.removeAll(where: \.progress.isComplete) }
    return due
  }
}
