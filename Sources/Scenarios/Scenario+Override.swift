public import Protocols
import Simulator
import Timelines

extension Scenario {
  /// Those of the keys of every scenario that can be given to drawn runs, too.
  static let machineKeys = ["disk", "service"] + MachineFlaw.allCases.map(\.rawValue)

  /// Every key that ``apply(_:)`` knows, in the order in which they are documented.
  public func keys() throws(ScenarioError) -> [String] {
    CommonSetting.all.map(\.name) + (try entry().settings.map(\.name))
  }

  /// The protocol that this scenario runs.
  public func entry() throws(ScenarioError) -> ProtocolEntry {
    if let entry = ProtocolCatalog.entry(named: system) { return entry }
    throw .unknownSystem(found: system, suggestion: nearestWord(to: system, among: ProtocolCatalog.entries.map(\.name)))
  }

  /// Replaces one part of the scenario.
  public mutating func apply(_ override: Override) throws(ScenarioError) {
    let value = override.value
    guard let common = CommonSetting.all.first(where: { $0.name == override.key }) else {
      return try applySetting(override)
    }
    func bad(_ expected: String = common.expected) -> ScenarioError {
      .badValue(key: override.key, found: value, expected: expected)
    }
    switch override.key {
    case "nodes":
      let limit = try entry().nodeLimit
      guard let found = nodeNames(value, upTo: limit) else {
        throw bad("a number from 1 to \(limit) or different names such as A,B,C")
      }
      nodes = Int(value) == nil ? found : keepingOwnNames(in: letteredIfNamed(found))
    case "seed":
      guard let found = UInt64(value) else { throw bad() }
      seed = found
    case "duration":
      guard let found = elapsed(value), found > .zero else { throw bad() }
      duration = found
    case "latency":
      guard let found = Delay(reading: value) else { throw bad() }
      network.latency = found
    case "loss":
      guard let found = chance(value) else { throw bad() }
      network.loss = found
    case "duplication":
      guard let found = chance(value) else { throw bad() }
      network.duplication = found
    case "disk", "service":
      guard let found = Delay(reading: value) else { throw bad() }
      if override.key == "disk" { network.machines.disk = found } else { network.machines.service = found }
    case "until": events.append(Directive(.when(try happening(value), after: .zero), .stop))
    default:
      guard let flaw = MachineFlaw(rawValue: override.key), let isOn = flaw.isOn(value) else { throw bad() }
      network.machines[keyPath: flaw.flag] = isOn
    }
  }

  /// More than 26 nodes have `numbers`. Where the scenario speaks of a node by its letter, they go on from Z with AA, AB … instead.
  private func letteredIfNamed(_ numbers: [String]) -> [String] {
    let alphabet = nodeNames("26", upTo: 26) ?? []
    guard namedNodes().contains(where: { alphabet.contains($0.name) }) else { return numbers }
    func letters(_ place: Int) -> String { (place < 26 ? "" : letters(place / 26 - 1)) + alphabet[place % 26] }
    return numbers.indices.map(letters)
  }

  /// As many nodes as `letters`. Where the scenario speaks of a node that has a name of its own among lettered ones, as of the manager `TM`,
  /// such names stay, before the letters or after them.
  private func keepingOwnNames(in letters: [String]) -> [String] {
    let lettered = Set(nodeNames("\(nodes.count)", upTo: 26) ?? [])
    let (own, first) = (nodes.filter { !lettered.contains($0) }, nodes.firstIndex(where: lettered.contains))
    guard let first, own.count < letters.count, letters[0] == "A",
      namedNodes().contains(where: { own.contains($0.name) })
    else { return letters }
    var names = own
    names.insert(contentsOf: letters.filter { !own.contains($0) }.prefix(letters.count - own.count), at: first)
    return names
  }

  /// What ends the run: a sentence as after `when:`, or `violation` for a broken rule.
  private func happening(_ text: String) throws(ScenarioError) -> Happening {
    if text == "violation" { return Happening(.violation) }
    do throws(PhraseError) { return try Happening.reading(text, nodes: nodes) } catch {
      throw .badValue(key: "until", found: text, expected: error.expected)
    }
  }

  private mutating func applySetting(_ override: Override) throws(ScenarioError) {
    guard let key = try entry().settings.first(where: { $0.name == override.key }) else {
      let known = try keys()
      throw .unknownKey(
        found: override.key, suggestion: nearestWord(to: override.key, among: known), known: known)
    }
    let value = try key.parse(override.value)
    settings.removeAll { $0.key == key.name }
    settings.append(Setting(key.name, value))
  }
}
