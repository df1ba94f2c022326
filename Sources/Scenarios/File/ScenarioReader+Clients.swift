import Simulator
import StrictYAML
import Timelines

extension ScenarioReader {
  static let clientKeys = [
    "name", "asks", "nodes", "beside", "after", "every", "start", "count", "patience", "tries", "latency", "loss",
  ]
  private static let example = "{name: c1, asks: [\"x={n}\", get x], after: 20ms}"

  /// What stands under `clients`: one for each name.
  func clients(_ items: [Node], nodes: [String]) throws(ScenarioError) -> [Client] {
    var clients: [Client] = []
    for item in items {
      let map = try ScenarioMap(item, file: file, expected: "a client such as \(Self.example)")
      try map.allow(Self.clientKeys)
      let names = try texts(map, "name", "the name of a client, or a list of them")
      let model = try client(map, nodes: nodes)
      for (name, node) in names {
        guard !clients.contains(where: { $0.name == name }), !nodes.contains(name) else {
          throw error(node, "a second '\(name)'", "a name that no other client and no node has")
        }
        var client = model
        client.name = name
        clients.append(client)
      }
    }
    return clients
  }

  private func client(_ map: ScenarioMap, nodes: [String]) throws(ScenarioError) -> Client {
    var client = Client(
      "", commands: try texts(map, "asks", "what it asks for, such as [\"x={n}\", get x]").map(\.text))
    if let delay = try delay(map, "after") { client.pace = .after(delay) }
    if let delay = try delay(map, "every") {
      guard map["after"] == nil else { throw map.error("'every' beside 'after'", expected: "one of them") }
      guard delay != .uniform(.zero ... .zero) else {
        throw error(map["every"] ?? map.node, "no time at all", "a time above zero for every")
      }
      client.pace = .every(delay)
    }
    if let start = try time(map, "start") { client.start = start }
    client.count = try value(map, "count", "how many operations it begins, such as 10,", number)
    if let patience = try time(map, "patience") {
      guard patience > .zero else { throw error(map["patience"] ?? map.node, "no time at all", "a time above zero") }
      client.patience = patience
    }
    if let tries = try value(map, "tries", "how often it asks for one thing, such as 3,", number) {
      client.tries = tries
    }
    client.latency = try delay(map, "latency")
    client.loss = try chance(map, "loss")
    if let beside = map["beside"] { client.neighbour = try name(beside, among: nodes) }
    for node in try map.list("nodes") { client.nodes.append(try name(node, among: nodes)) }
    return client
  }

  private func number(_ text: String) -> Int? { wholeNumber(text).flatMap { $0 > 0 ? $0 : nil } }

  /// A text, or a list of at least one.
  private func texts(
    _ map: ScenarioMap, _ key: String, _ expected: String
  ) throws(ScenarioError) -> [(text: String, node: Node)] {
    guard let value = map[key] else {
      throw map.error("a client without '\(key)'", expected: "\(expected), as in \(Self.example)")
    }
    let items = value.list ?? [value]
    var texts: [(text: String, node: Node)] = []
    for item in items {
      guard let text = item.text, !trimmed(text).isEmpty else {
        throw error(item, ScenarioMap.describe(item), expected)
      }
      texts.append((text, item))
    }
    guard !texts.isEmpty else { throw error(value, "an empty list", expected) }
    return texts
  }
}

extension Client {
  /// Its keys as a file writes them, but for the name; those with standard values are left out.
  var pairs: [(key: String, value: [String], isList: Bool)] {
    let standard = Client(name, commands: commands)
    var pairs = [("asks", commands, true)]
    if !nodes.isEmpty { pairs.append(("nodes", nodes, true)) }
    func add(_ key: String, _ value: String?) { if let value { pairs.append((key, [value], false)) } }
    add("beside", neighbour)
    switch pace {
    case .after(let delay): add("after", pace == standard.pace ? nil : text(delay))
    case .every(let delay): add("every", text(delay))
    }
    add("start", start == .zero ? nil : text(start))
    add("count", count.map { "\($0)" })
    add("patience", patience == standard.patience ? nil : text(patience))
    add("tries", tries == standard.tries ? nil : "\(tries)")
    add("latency", latency.map { text($0) })
    add("loss", loss.map { text($0) })
    return pairs
  }
}
