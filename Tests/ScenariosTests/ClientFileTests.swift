import Simulator
import Testing
import Timelines

@testable import Scenarios

/// Clients and delays as scenario files name them.
struct ClientFileTests {
  private func scenario(_ rest: String) throws(ScenarioError) -> Scenario {
    try Scenario(reading: "protocol: raft\nnodes: [A, B, C]\nduration: 2s\n\(rest)\n", file: "s.yaml", name: "s")
  }

  private func error(_ rest: String) -> String {
    do throws(ScenarioError) {
      _ = try scenario(rest)
      return "no error"
    } catch { return "\(error)" }
  }

  @Test func `a client is read with all that it has, and written as it was`() throws {
    let text = """
      clients:
        - {name: [c1, c2], asks: ["x={n}", get x], nodes: [B, A], beside: A, every: exponential 20ms, start: 100ms, count: 5,
           patience: 50ms, tries: 2, latency: 1ms..2ms, loss: 1/100}
        - {name: c3, asks: get x, after: 5ms}
      """
    let read = try scenario(text)
    var client = Client("c1", commands: ["x={n}", "get x"])
    client.nodes = ["B", "A"]
    client.neighbour = "A"
    client.pace = .every(.exponential(mean: .milliseconds(20)))
    (client.start, client.count, client.patience, client.tries) = (.milliseconds(100), 5, .milliseconds(50), 2)
    (client.latency, client.loss) = (.uniform(.milliseconds(1) ... .milliseconds(2)), Chance(1, outOf: 100))
    #expect(read.network.clients.count == 3)
    #expect(read.network.clients[0] == client)
    #expect(read.network.clients[2].pace == .after(.uniform(.milliseconds(5) ... .milliseconds(5))))
    #expect(try Scenario(reading: read.yaml(), file: "s.yaml", name: "s") == read)
  }

  @Test(arguments: [
    ("clients: [{asks: get x}]", "a client without 'name'"),
    ("clients: [{name: c}]", "a client without 'asks'"),
    ("clients: [{name: c, asks: []}]", "an empty list"),
    ("clients: [{name: A, asks: get x}]", "a second 'A'"),
    ("clients: [{name: c, asks: get x}, {name: c, asks: get x}]", "a second 'c'"),
    ("clients: [{name: c, asks: get x, beside: D}]", "the unknown node 'D'"),
    ("clients: [{name: c, asks: get x, every: 0ms}]", "no time at all"),
    ("clients: [{name: c, asks: get x, every: 5ms, after: 5ms}]", "'every' beside 'after'"),
    ("clients: [{name: c, asks: get x, tries: 0}]", "for tries"),
    ("clients: [{name: c, asks: get x, pause: 5ms}]", "the unknown key"),
    ("clients: {name: c}", "clients"),
    ("network: {latency: {fle: d.txt}}", "the unknown key"),
    ("network: {latency: {file: ''}}", "an empty name"),
  ])
  func `what is no client and no delay is an error with its place`(rest: String, expected: String) {
    let found = error(rest)
    #expect(found.hasPrefix("s.yaml:4:") && found.contains(expected), "\(found)")
  }

  @Test func `measured delays come from a file`() throws {
    let read = try scenario("network: {latency: {file: d.txt}}")
    #expect(read.delayFile == NamedFile(path: "d.txt", line: 4, column: 27))
    let list = try DelayList(reading: "# there\n12.1ms\n\n11ms # and back\n", file: "d.txt")
    #expect(list.text == "measured 12100us 11ms")
    var given = read
    try given.give(Override("latency", list.text))
    #expect(try given.run().events == read.run(overrides: [Override("latency", "measured 12.1ms 11ms")]).events)
  }

  @Test(arguments: [
    ("", "d.txt:1:1: found no delays; expected one a line, such as 12.1ms"),
    ("3ms\n12", "d.txt:2:1: found '12'; expected a delay with its unit, such as 12.1ms"),
    ("-3ms", "d.txt:1:1: found '-3ms'; expected a delay with its unit, such as 12.1ms"),
  ])
  func `what is no delay is an error with its place`(text: String, expected: String) {
    do throws(ScenarioError) {
      _ = try DelayList(reading: text, file: "d.txt")
      Issue.record("no error")
    } catch { #expect("\(error)" == expected) }
  }
}
