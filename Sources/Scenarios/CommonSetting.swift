import Simulator

/// A key that every scenario has, whatever its protocol: `--set nodes=5`.
package struct CommonSetting: Sendable {
  package let name: String
  /// What it does, in one line.
  package let summary: String
  /// What holds where the scenario does not say.
  package let usual: String
  /// What can be given, with an example.
  package let expected: String

  private init(_ name: String, _ summary: String, usual: String, _ expected: String) {
    (self.name, self.summary, self.usual, self.expected) = (name, summary, usual, expected)
  }

  private static let chance = "a chance such as 1% or 1/100"

  /// In the order in which they are documented.
  package static let all: [CommonSetting] = [
    .init(
      "nodes", "how many nodes there are, or their names", usual: "the scenario's",
      "a number, or different names such as A,B,C"),
    .init("seed", "the number from which all chance is drawn", usual: "7", "a whole number such as 7"),
    .init("duration", "when the run ends at the latest", usual: "the scenario's", "a time above zero such as 2s"),
    .init("latency", "how long a message is on its way", usual: "5ms..15ms", Delay.example),
    .init("loss", "how likely a message is lost", usual: "0%", chance),
    .init("duplication", "how likely a message arrives twice", usual: "0%", chance),
    .init("disk", "how long a write to disk takes", usual: "no time", Delay.example),
    .init("service", "how long a node works at each message, timer and request", usual: "no time", Delay.example),
    .init(
      "answers", "whether nodes answer before their disk has written", usual: MachineFlaw.answers.words.right,
      MachineFlaw.answers.expected),
    .init(
      "corruption", "what a node does that finds a corrupt write", usual: MachineFlaw.corruption.words.right,
      MachineFlaw.corruption.expected),
    .init(
      "until", "what ends the run early", usual: "nothing", "violation, or an event such as 'a node becomes leader'"),
  ]
}
