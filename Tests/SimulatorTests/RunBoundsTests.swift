import Simulator
import Testing
import Timelines

/// How a run begins and where its observation ends.
struct RunBoundsTests {
  @Test func `a run is observed up to its planned end, and is quiet if nothing is left to happen`() {
    let (idle, busy) = (run(Clerk.self).timeline.header, run(Counter.self, for: .milliseconds(95)).timeline.header)
    #expect(idle.end == .milliseconds(100) && idle.isQuiet == true)
    #expect(busy.end == .milliseconds(95) && busy.isQuiet == false)
  }

  @Test func `a stop ends the observation, whether or not more would have happened`() {
    let stop = [Directive(at(25), .stop)]
    #expect(run(Clerk.self, stop).timeline.header.end == .milliseconds(25))
    #expect(run(Counter.self, stop).timeline.header.end == .milliseconds(25))
  }

  @Test func `a run ends with the step that takes it beyond the limit of events`() {
    let timeline = EventLimit.$current.withValue(3) { run(Dicer.self, nodes: ["A"]).timeline }
    #expect(timeline.events.count == 4 && timeline.header.end == .milliseconds(40))
  }

  @Test func `a link works until its first burst`() {
    var network = exact
    network.bursts = Bursts(every: .seconds(100_000), last: .seconds(100_000))
    let timeline = run(Pinger.self, network: network, for: .milliseconds(40)).timeline
    #expect(timeline.times(.receive, at: "B") == [15_000, 25_000, 35_000])
  }
}
