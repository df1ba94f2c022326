import Simulator
import StrictYAML
import Timelines

extension ScenarioReader {
  static let machineKeys = ["service", "disk", "slow"] + MachineFlaw.allCases.map(\.rawValue)

  /// `{disk: 5ms..15ms, service: 100us, slow: {C: 10}}`
  func machines(_ node: Node, nodes: [String]) throws(ScenarioError) -> Machines {
    let map = try ScenarioMap(node, file: file, expected: "a table such as {disk: 5ms..15ms, service: 100us}")
    try map.allow(Self.machineKeys)
    var machines = Machines(service: try delay(map, "service"), disk: try delay(map, "disk"))
    for flaw in MachineFlaw.allCases {
      if let isOn = try value(map, flaw.rawValue, flaw.expected, flaw.isOn) { machines[keyPath: flaw.flag] = isOn }
    }
    guard let slow = map["slow"] else { return machines }
    let expected = "nodes with how many times as long they take, such as {C: 10}"
    guard let pairs = slow.table else { throw error(slow, ScenarioMap.describe(slow), expected) }
    for (key, times) in pairs {
      let name = try name(key, among: nodes)
      guard let number = times.text.flatMap(wholeNumber), number > 0 else {
        throw error(times, ScenarioMap.describe(times), expected)
      }
      machines.slow.append(.init(name, times: number))
    }
    return machines
  }
}

/// Mistakes that machines can make under any protocol; raw values are their keys.
enum MachineFlaw: String, CaseIterable {
  case answers
  case corruption

  var words: (right: String, wrong: String) { self == .answers ? ("written", "early") : ("stops", "dropped") }
  var flag: WritableKeyPath<Machines, Bool> { self == .answers ? \.answersEarly : \.dropsCorrupt }
  var expected: String { "\(words.right) or \(words.wrong)" }

  /// Nil for a text that is neither of its words.
  func isOn(_ text: String) -> Bool? { text == words.wrong ? true : text == words.right ? false : nil }
}

extension DiskCondition {
  private static let slowly = "slow by "

  init?(reading text: String) {
    let lag = text.hasPrefix(Self.slowly) ? elapsed(String(text.dropFirst(Self.slowly.count))) : nil
    if let lag, lag > .zero {
      self = .slow(by: lag)
    } else if let known = [Self.full, .sound, .corrupt].first(where: { $0.text == text }) {
      self = known
    } else {
      return nil
    }
  }

  /// As a file writes it.
  var text: String {
    switch self {
    case .slow(let lag): Self.slowly + Scenarios.text(lag)
    case .full: "full"
    case .sound: "sound"
    case .corrupt: "corrupt"
    }
  }
}
