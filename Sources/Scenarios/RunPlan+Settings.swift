import Protocols
import Simulator
import Timelines

extension RunPlan {
  /// Everything that is in force in a run of the plan, as an override would write it: time, network, and every setting of
  /// the protocol whether it was given, drawn or is the standard one.
  func settingsInForce(of entry: ProtocolEntry) -> [Header.Parameter] {
    var settings = [
      Header.Parameter(key: "duration", value: text(duration)),
      Header.Parameter(key: "latency", value: text(network.latency)),
      Header.Parameter(key: "loss", value: text(network.loss)),
      Header.Parameter(key: "duplication", value: text(network.duplication)),
    ]
    if network.isOrdered { settings.append(Header.Parameter(key: "order", value: "sent")) }
    if network.sending > .zero { settings.append(Header.Parameter(key: "bandwidth", value: rate(network.sending))) }
    if let queue = network.queue { settings.append(Header.Parameter(key: "queue", value: "\(queue)")) }
    if let bursts = network.bursts {
      settings.append(Header.Parameter(key: "bursts", value: "\(text(bursts.every)), \(text(bursts.last))"))
    }
    settings += network.machines.pairs.map { Header.Parameter(key: $0.key, value: $0.value) }
    let clients = network.clients.map { client in
      let pairs = client.pairs.map { "\($0.key) \($0.value.joined(separator: ", "))" }
      return "\(client.name): \(pairs.joined(separator: "; "))"
    }
    if !clients.isEmpty { settings.append(Header.Parameter(key: "clients", value: clients.joined(separator: " | "))) }
    settings += network.rules.map { Header.Parameter(key: "rule", value: $0.phrase) }
    settings += entry.settings.map { Header.Parameter(key: $0.name, value: value(of: $0).asOverride) }
    return settings
  }
}

extension Machines {
  /// What differs from machines that need no time, as a file writes it.
  var pairs: [(key: String, value: String)] {
    var pairs: [(String, String)] = []
    if let service { pairs.append(("service", text(service))) }
    if let disk { pairs.append(("disk", text(disk))) }
    if !slow.isEmpty { pairs.append(("slow", slow.map { "\($0.node): \($0.times)" }.joined(separator: ", "))) }
    pairs += MachineFlaw.allCases.filter { self[keyPath: $0.flag] }.map { ($0.rawValue, $0.words.wrong) }
    return pairs
  }
}

extension SettingValue {
  /// As an override writes it: ``SettingKey/parse(_:)`` reads it back to an equal value.
  var asOverride: String {
    switch self {
    case .elapsed(let elapsed): text(elapsed)
    case .elapsedRange(let range): text(range)
    case .elapsedRangeOfNodes(let ranges):
      ranges.map { "\($0.node):\(text($0.range))" }.joined(separator: ",")
    case .optionalElapsedRange(let range): range.map { text($0) } ?? "off"
    case .logsOfNodes(let logs):
      logs.map { "\($0.node):\($0.terms.map { "\($0)" }.joined(separator: " "))" }.joined(separator: ",")
    case .nodes(let nodes): nodes.joined(separator: ",")
    case .choice(let word): word
    case .words(let words): words.joined(separator: ",")
    case .integer(let number): "\(number)"
    case .chance(let chance): text(chance)
    case .node(let name): name ?? ""
    case .edges(let edges): edges.map { "\($0.first)--\($0.second)" }.joined(separator: ",")
    case .wordsOfNodes(let nodes):
      nodes.map { "\($0.node):\($0.words.joined(separator: "+"))" }.joined(separator: ",")
    }
  }
}
