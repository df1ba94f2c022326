import Testing
import Timelines

@testable import Simulator

struct EventQueueTests {
  private func timer(at time: Int64, _ sequence: Int) -> Pending {
    Pending(.timer, at: Instant(microseconds: time), sequence: UInt64(sequence), slot: 0)
  }

  private func drain(_ queue: inout EventQueue) -> [UInt64] {
    var drained: [UInt64] = []
    while let first = queue.popFirst(upTo: .never) { drained.append(first.sequence) }
    return drained
  }

  /// Delays of up to 2 µs are mostly ties; those of 50 bits reach the ninth wheel.
  @Test(arguments: [1, 7, 14, 50])
  func `the queue gives what a sorted list gives, however adding and removing take turns`(bits: Int) {
    var prng = Prng(seed: 7)
    var (queue, sorted, now) = (EventQueue(), [Pending](), Int64(0))
    func delay() -> Int64 { Int64(prng.draw(below: 1 << prng.draw(below: bits + 1))) }
    for sequence in 0..<3_000 {
      if prng.happens(Chance(3, outOf: 5)) {
        let pending = timer(at: now + delay(), sequence)
        queue.push(pending)
        sorted.insert(pending, at: sorted.firstIndex { pending.time < $0.time } ?? sorted.count)
      } else {
        let end = Instant(microseconds: now + delay())
        let expected = sorted.first.map { $0.time <= end } == true ? sorted.removeFirst() : nil
        #expect(queue.popFirst(upTo: end)?.sequence == expected?.sequence)
        now = expected?.time.microseconds ?? now
      }
      #expect(queue.nextTime == sorted.first?.time)
    }
    #expect(sorted.count > 64)
    #expect(drain(&queue) == sorted.map(\.sequence))
  }

  @Test func `the last instant that there is has its place`() {
    var queue = EventQueue()
    for (sequence, time) in [Int64.max, 0, Int64.max - 1].enumerated() { queue.push(timer(at: time, sequence)) }
    #expect(drain(&queue) == [1, 2, 0])
    #expect(MemoryLayout<Pending>.stride == 24)
  }

  @Test func `a copy of a queue goes its own way`() {
    var queue = EventQueue()
    for sequence in 0..<64 { queue.push(timer(at: Int64(100 * sequence), sequence)) }
    var (longer, drained) = (queue, queue)
    longer.push(timer(at: 50, 64))
    #expect(drain(&drained) == Array(0..<64))
    #expect(drain(&queue) == Array(0..<64))
    #expect(drain(&longer) == [0, 64] + Array(1..<64))
  }
}
