import Facts
import Scenes
import Timelines

/// What stands in the discs of nodes: their names, without letters that all begin with when the rest are numbers. Where one
/// of them fits no disc, all have numbers instead, which a key explains.
struct NodeNames {
  /// What all discs leave out.
  private(set) var prefix: String
  private(set) var isNumbered = false
  private var byNode: [NodeID: (words: String, size: Double)] = [:]

  init(_ data: SpreadData, canvas: Canvas) {
    let all = data.nodes.map { data.timeline.name($0).tamed(to: 64) }
    prefix = Self.commonPrefix(all)
    var words = all.map { String($0.dropFirst(prefix.count)) }
    let fit = words.allSatisfy { !$0.isEmpty && NodeDisc.size(for: $0, canvas) <= SpreadMetrics.largestDisc }
    if !fit || Set(words).count < words.count {
      (prefix, isNumbered) = ("", true)
      words = all.indices.map { "\($0 + 1)" }
    }
    for (node, words) in zip(data.nodes, words) { byNode[node] = (words, NodeDisc.size(for: words, canvas)) }
  }

  func words(for node: NodeID) -> String { byNode[node]?.words ?? "" }

  /// The disc that the name of a node needs.
  func size(_ node: NodeID) -> Double { byNode[node]?.size ?? SpreadMetrics.disc }

  /// The largest disc that a name needs.
  var largest: Double { byNode.values.map(\.size).max() ?? SpreadMetrics.disc }

  /// "n" of "n1", "n2", "n17"; empty unless every rest is a number.
  private static func commonPrefix(_ names: [String]) -> String {
    guard names.count > 1, let first = names.first, first.utf8.count < 64 else { return "" }
    let letters = first.prefix { !$0.isNumber }
    guard !letters.isEmpty, names.allSatisfy({ $0.hasPrefix(letters) }) else { return "" }
    let rests = names.map { $0.dropFirst(letters.count) }
    return rests.allSatisfy { !$0.isEmpty && $0.allSatisfy(\.isNumber) } ? String(letters) : ""
  }
}
