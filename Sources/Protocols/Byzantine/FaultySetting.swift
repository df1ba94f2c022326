import Simulator
import Timelines

extension SettingKey {
  /// How many faulty nodes a protocol is built for. Drawn runs leave it alone, since a protocol that is built for fewer than there
  /// are promises nothing.
  static let faulty = SettingKey(
    "faulty", "how many faulty nodes it is built for; 0 for as many as n > 3f allows", standard: .integer(0),
    limits: 0...333
  ).undrawn
}

extension RunPlan {
  /// The f for which a protocol of the plan is built.
  var faulty: Int {
    guard case .integer(let given) = value(of: .faulty), given > 0 else { return (nodes.count - 1) / 3 }
    return given
  }
}
