import Simulator
import Timelines

extension FailureDetector {
  private static let heartbeat = SettingKey(
    "heartbeat", "how often the first node says that it is there", standard: .elapsed(.milliseconds(50)))
  private static let rule = SettingKey(
    "detector", "when it is suspected: after a fixed time, or by φ with intervals that are normal or exponential",
    standard: .choice("normal"), words: Rule.allCases.map(\.rawValue))
  private static let timeout = SettingKey(
    "timeout", "the fixed time; φ has it until it has seen ten intervals", standard: .elapsed(.milliseconds(150)))
  private static let phi = SettingKey(
    "phi", "the threshold: one error in 10^φ heartbeats", standard: .integer(8), limits: 1...12)
  private static let window = SettingKey(
    "window", "how many of the last intervals φ goes by", standard: .integer(1_000), limits: 10...1_000_000
  ).undrawn

  static let entry = {
    var entry = ProtocolEntry(
      folder: "FailureDetector", name: "failure-detector",
      summary: "heartbeats of the first node, and who suspects it: by a timeout, or by the φ accrual detector",
      settings: [heartbeat, rule, timeout, phi, window], scenarios: ["phi-accrual"]
    ) { plan in
      let settings = Settings(
        heartbeat: plan.elapsed(heartbeat),
        rule: Rule.allCases.first { plan.value(of: rule) == .choice($0.rawValue) } ?? .timeout,
        timeout: plan.elapsed(timeout), phi: plan.number(phi), window: plan.number(window))
      return plan.run(FailureDetector.self, named: "failure-detector", settings)
    }
    entry.clockwork = Clockwork(period: heartbeat) { $0 - 1 }
    entry.clients = { _, _, _ in [] }
    return entry
  }()
}
