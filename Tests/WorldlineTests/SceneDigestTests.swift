import CairoRenderer
import Foundation
import Testing

/// Every picture of the lists, and every scenario, shows what `output/scenes.txt` has noted; `make gallery` notes it anew.
///
/// They are tried a few at a time and by topic, so that a change shows soon, and one topic can be asked for.
@Suite(
  .enabled(if: Program.drawsLikeTheGallery, "the scenes were noted with other libraries than \(Renderer.libraries)"))
struct SceneDigestTests {
  /// A picture belongs to the first topic whose pattern its command has.
  private enum Topic: String, CaseIterable {
    case inkStudies = "^sketch"
    case manyRuns = "^(sweep|science)"
    case comparisons = "^compare"
    case logs = "^draw"
    case figures = "--figure"
    case flaws = "flaws="
    case raft = "^run raft"
    case gossip = "^run (gossip|store|swim|attested)"
    case others = ""
  }

  /// The name and the command of each picture, as a line of a list.
  private static let lines: [String] = {
    let text = ["gallery", "more-pictures"].map { Program.text(of: "examples/\($0).txt") }.joined()
    let listed = text.split(separator: "\n").filter { !$0.hasPrefix("#") && $0.contains(": ") }.map(String.init)
    let names = Set(listed.map { $0.prefix { $0 != ":" && $0 != " " } })
    return listed + ((try? Program.scenarios()) ?? []).filter { !names.contains($0[...]) }.map { "\($0): run \($0)" }
  }()

  private static let noted = Set(Program.text(of: "output/scenes.txt").split(separator: "\n"))

  /// Lists of a few pictures each.
  private static func lists(of topic: Topic) -> [[String]] {
    let own = lines.filter { line in
      let command = line.drop { $0 != ":" }.dropFirst(2)
      return topic
        == Topic.allCases.first { $0 == .others || command.range(of: $0.rawValue, options: .regularExpression) != nil }
    }
    return stride(from: 0, to: own.count, by: 6).map { Array(own[$0...].prefix(6)) }
  }

  private func expectNoted(_ lines: [String]) throws {
    let scratch = try Scratch()
    let list = try scratch.write(lines.map { $0 + "\n" }.joined(), to: "list.txt")
    let outcome = try Program.run(["gallery", list, "--scenes", scratch.path("scenes.txt"), "--trust"])
    try #require(outcome.status == 0, "\(outcome.errors)")
    let found = try String(contentsOf: scratch.file("scenes.txt"), encoding: .utf8).split(separator: "\n")
    let stale = found.filter { !Self.noted.contains($0) }
    #expect(found.count >= lines.count && stale.isEmpty, "make gallery: \(stale) show something else")
  }

  @Test func `nothing is noted that is not drawn`() {
    #expect(Self.noted.count == Self.lines.count + Self.lines.count { $0.contains("dark]: ") })
  }

  @Test(arguments: lists(of: .inkStudies)) func `ink studies`(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .manyRuns)) func `many runs`(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .comparisons)) func comparisons(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .logs)) func `real logs`(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .figures)) func `other figures`(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .flaws)) func `broken rules`(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .raft)) func raft(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .gossip)) func gossip(_ list: [String]) throws { try expectNoted(list) }
  @Test(arguments: lists(of: .others)) func `other protocols`(_ list: [String]) throws { try expectNoted(list) }
}
