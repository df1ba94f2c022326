import Foundation
import Sweeps
import Synchronization
import Testing

struct ParallelTests {
  @Test(arguments: [0, 1, 5, 3_000], [1, 2, 7])
  func `values are taken in order, however long each takes`(count: Int, threads: Int) {
    var taken: [Int] = []
    Parallel.forEach(of: count, threads: threads) { number in
      if number % 97 == 0 { usleep(500) }
      return number
    } take: {
      taken.append($0)
    }
    #expect(taken == Array(0..<count))
  }

  @Test func `little is made ahead of a slow taker, and nothing after its error`() {
    struct Enough: Error {}
    final class Counter: Sendable { let made = Atomic(0) }
    let counter = Counter()
    #expect(throws: Enough.self) {
      try Parallel.forEach(of: 1_000_000, threads: 2) { _ in
        counter.made.add(1, ordering: .relaxed).newValue
      } take: { _ in
        usleep(50_000)
        throw Enough()
      }
    }
    let made = counter.made.load(ordering: .relaxed)
    #expect(made <= 8 * 2 + 2)
  }
}
