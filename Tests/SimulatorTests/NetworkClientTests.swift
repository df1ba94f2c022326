import Simulator
import Testing
import Timelines

/// Clients whose requests and responses travel on the network, 5 ms each way.
struct NetworkClientTests {
  private func client(_ command: String, asking nodes: [String], tries: Int = 1, name: String = "c") -> Client {
    var client = Client(name, commands: [command])
    (client.nodes, client.tries, client.count, client.patience) = (nodes, tries, 1, .milliseconds(30))
    return client
  }

  private func network(_ clients: [Client], rules: [NetworkRule] = []) -> Network {
    var network = exact
    (network.clients, network.rules) = (clients, rules)
    return network
  }

  /// What the clients of clerks see, with the millisecond.
  private func seen(_ clients: [Client], rules: [NetworkRule] = [], _ directives: [Directive] = []) -> [String] {
    let timeline = run(Clerk.self, nodes: ["A", "B", "C"], network: network(clients, rules: rules), directives).timeline
    return timeline.events.indices.filter { timeline.events[$0].kind == .operation }.map {
      "\(timeline.events[$0].time.microseconds / 1_000) \(timeline.operation(ofEvent: $0).phase.word)"
    }
  }

  private let unknown = OperationPhase.unknown.word

  @Test func `a client follows a referral at once, and asks the next node after a silence`() {
    #expect(seen([client("x=1", asking: ["C"])]) == ["0 invoke", "10 ok"])
    #expect(seen([client("x=1", asking: ["A"], tries: 2)]) == ["0 invoke", "20 ok"])
    #expect(seen([client("x=1", asking: ["B", "C"], tries: 2)]) == ["0 invoke", "40 ok"])
  }

  @Test func `a write has failed only if every attempt was turned away`() {
    #expect(seen([client("x=1", asking: ["A"])]) == ["0 invoke", "10 fail"])
    #expect(seen([client("x=1", asking: ["B"])]) == ["0 invoke", "30 \(unknown)"])
    #expect(seen([client("x=1", asking: ["B", "A"], tries: 2)]) == ["0 invoke", "40 \(unknown)"])
    let down = [Directive(at(1), .crash(.named("B")))]
    #expect(seen([client("x=1", asking: ["B", "A"], tries: 2)], down) == ["0 invoke", "40 fail"])
  }

  @Test func `a read without an answer has failed, since it changes nothing`() {
    #expect(seen([client("get x", asking: ["B"])]) == ["0 invoke", "30 fail"])
  }

  @Test func `a write whose request or refusal comes twice has failed all the same`() {
    let asker = [client("x=1", asking: ["A"])]
    #expect(seen(asker, rules: [NetworkRule(.init(type: "response"), .duplicate)]) == ["0 invoke", "10 fail"])
    // The client gives up at the first no, when the copy may still be carried out.
    #expect(seen(asker, rules: [NetworkRule(.init(type: "request"), .duplicate)]) == ["0 invoke", "10 \(unknown)"])
  }

  @Test func `a client is cut off with the node beside which it stands`() {
    let cut = [Directive(at(0), .partition([[.named("A")], [.others]]))]
    var asker = client("x=1", asking: ["C"])
    #expect(seen([asker], cut) == ["0 invoke", "10 ok"])
    asker.neighbour = "B"
    #expect(seen([asker], cut) == ["0 invoke", "10 ok"])
    asker.neighbour = "A"
    #expect(seen([asker], cut) == ["0 invoke", "30 \(unknown)"])
  }

  @Test(arguments: ["C", "B"])
  func `a request that is kept back follows the next one to the same node`(other: String) {
    var late = client("y=2", asking: [other], name: "d")
    late.start = .milliseconds(12)
    let hold = NetworkRule(.init(from: "c"), .hold(until: "request"))
    let network = network([client("x=1", asking: ["C"]), late], rules: [hold])
    let arrivals = run(Clerk.self, nodes: ["A", "B", "C"], network: network).timeline.times(.request, at: "C")
    #expect(arrivals == (other == "C" ? [17_000, 17_000] : []))
  }

  @Test func `a message that is kept back until a request arrives only where the request does`() {
    var asker = client("x=1", asking: ["B"])
    asker.start = .milliseconds(12)
    let network = network([asker], rules: [NetworkRule(.init(type: "ping"), .hold(until: "request"))])
    let timeline = run(Pinger.self, nodes: ["A", "B", "C"], network: network).timeline
    #expect(timeline.times(.receive, at: "B") == [17_000])
    #expect(timeline.times(.receive, at: "C").isEmpty)
  }
}
