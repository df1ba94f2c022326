import Testing
import Timelines

@testable import Simulator

struct NodeClockTests {
  @Test func `a clock goes on from what it shows when its rate changes or its hands are moved`() {
    var clock = NodeClock()
    clock.setRate(ClockRate(3, per: 2), at: .milliseconds(10))
    #expect(clock.reading(at: .milliseconds(20)) == .milliseconds(25))
    clock.step(by: .milliseconds(-7), at: .milliseconds(20))
    #expect(clock.reading(at: .milliseconds(22)) == .milliseconds(21))
    clock.setRate(.exact, at: .milliseconds(22))
    #expect(clock.reading(at: .milliseconds(30)) == .milliseconds(29))
  }

  @Test func `a wait is rounded up, so that no timer runs out early`() {
    var clock = NodeClock()
    clock.setRate(ClockRate(3, per: 2), at: .zero)
    let waits = (0...6).map { clock.realTime(of: Elapsed(microseconds: $0)).microseconds }
    #expect(waits == [0, 1, 2, 2, 3, 4, 4])
  }
}
