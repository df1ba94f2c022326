import Dialects
import Facts
import Scenarios
import Telling
import Testing
import Timelines

/// The line under the headline of a rumor and of anti-entropy: the rule by which nodes stop is the one that was set, and the
/// numbers are those of the run.
struct SpreadSubtitleTests {
  private func run(_ name: String, seed: UInt64, _ overrides: [String]) throws -> (subtitle: String, spread: Spread) {
    let timeline = try ScenarioCatalog.scenario(named: name).run(
      seed: seed, overrides: overrides.map { try Override(parsing: $0) })
    let facts = RunFacts(of: timeline, in: library)
    let spread = try #require(facts.widestSpread)
    let told = facts.telling(
      of: spread, by: SpreadMethod(of: spread, in: timeline, told: library.dialect(of: timeline.header)))
    return (told.subtitle, spread)
  }

  @Test(arguments: [
    (["k=1"], "and stops when it tells one that knew."), (["k=2"], "and stops after two in a row that knew."),
    (["k=3"], "and stops after three in a row that knew."),
    (["feedback=blind", "k=2"], "and stops after two tellings."),
    (["feedback=blind", "k=4"], "and stops after four tellings."),
    (["stop=coin", "k=2"], "and stops with a chance of one in two at each telling in vain."),
  ])
  func `how nodes stop is read off the run as it was set`(settings: [String], expected: String) throws {
    for seed in 0..<25 as Range<UInt64> {
      let (subtitle, _) = try run("gossip-rumor", seed: seed, settings + ["nodes=\(5 + seed * seed / 3)"])
      #expect(
        subtitle.hasPrefix("Rumor mongering by push: each round, a node that knows tells one other node, " + expected))
    }
  }

  @Test(arguments: ["push", "pull", "push-pull"])
  func `residue and traffic are counted from the run`(strategy: String) throws {
    for seed in 0..<25 as Range<UInt64> {
      let (subtitle, spread) = try run("gossip-rumor", seed: seed, ["strategy=\(strategy)", "nodes=100"])
      guard spread.nodes.count > 20 else { continue }
      let missed = 100 - spread.nodes.count
      #expect(subtitle.contains(missed == 0 ? "All know, " : " \(missed) % are left out, "), "\(subtitle)")
      let sent = spread.traffic.sent
      let rate = "\(sent / 100).\(sent % 100 < 10 ? "0" : "")\(sent % 100)"
      #expect(subtitle.contains(", at \(rate) tellings a node."), "\(subtitle)")
    }
  }

  @Test(arguments: [
    ("pull", "nodes that do not know ask one other node"), ("push", "nodes that know tell one other node"),
  ])
  func `anti-entropy says what mends the mail`(strategy: String, deed: String) throws {
    for seed in 0..<10 as Range<UInt64> {
      let (subtitle, _) = try run("gossip-anti-entropy", seed: seed, ["strategy=\(strategy)"])
      #expect(subtitle.hasPrefix("Mail to all, and anti-entropy: each round, \(deed). "), "\(subtitle)")
    }
  }

  @Test(arguments: ["gossip-push", "gossip-pull", "gossip-push-pull"])
  func `of a simple epidemic nobody is said to stop`(name: String) throws {
    for seed in 0..<20 as Range<UInt64> {
      let (subtitle, _) = try run(name, seed: seed, [])
      #expect(!subtitle.contains("stop") && !subtitle.contains("left out"), "\(subtitle)")
    }
  }
}
