import Dispatch
import Synchronization
import Timelines

/// Work on several threads whose results arrive as if there were one.
package enum Parallel {
  /// Makes the values numbered `0..<count` on `threads` threads, and hands them to `take` in this order, on the calling thread.
  ///
  /// At most eight values for each thread are made ahead, so that a slow taker does not fill the memory. When `take` throws no
  /// more are begun. `make` has the caller's `EventLimit`, and no other task-local value.
  package static func forEach<Value: Sendable>(
    of count: Int, threads: Int, make: @escaping @Sendable (Int) -> Value, take: (Value) throws -> Void
  ) rethrows {
    let threads = min(threads, count, 4 * Sweep.processors)
    guard threads > 1 else {
      for number in 0..<count { try take(make(number)) }
      return
    }
    let belt = Belt<Value>(count: count, places: 8 * threads)
    let (group, most) = (DispatchGroup(), EventLimit.current)
    for _ in 0..<threads {
      // A queue of its own gets a thread of its own, also while others wait: `make` may itself work in parallel.
      DispatchQueue(label: "worldline.worker").async(group: group) {
        EventLimit.$current.withValue(most) {
          while let number = belt.claim() { belt.put(make(number), number) }
        }
      }
    }
    defer {
      belt.stop()
      group.wait()
    }
    for number in 0..<count { try take(belt.remove(number)) }
  }
}

/// A ring of places, which many threads fill in any order and one empties in order.
///
/// No more numbers are claimed and not yet removed than there are places, and they are consecutive: no two share a place.
private final class Belt<Value: Sendable>: Sendable {
  private let state: Mutex<(unclaimed: Range<Int>, values: [Int: Value])>
  /// Counts the places that are free.
  private let room = DispatchSemaphore(value: 0)
  /// For each place, signalled when its value is there.
  private let filled: [DispatchSemaphore]

  init(count: Int, places: Int) {
    state = Mutex((unclaimed: 0..<count, values: [:]))
    filled = (0..<places).map { _ in DispatchSemaphore(value: 0) }
    for _ in 0..<places { room.signal() }
  }

  /// Waits for a free place; returns the number of the next value to make, or nil when there is none.
  func claim() -> Int? {
    room.wait()
    let number = state.withLock { $0.unclaimed.popFirst() }
    // Whoever waits next is to learn of the end, too.
    if number == nil { room.signal() }
    return number
  }

  func put(_ value: Value, _ number: Int) {
    state.withLock { $0.values[number] = value }
    filled[number % filled.count].signal()
  }

  /// Waits for the value, and frees its place.
  func remove(_ number: Int) -> Value {
    filled[number % filled.count].wait()
    guard let value = state.withLock({ $0.values.removeValue(forKey: number) }) else {
      preconditionFailure("the place of value \(number) was filled with another")
    }
    room.signal()
    return value
  }

  /// Nothing more is claimed.
  func stop() {
    state.withLock { $0.unclaimed = 0..<0 }
    room.signal()
  }
}
