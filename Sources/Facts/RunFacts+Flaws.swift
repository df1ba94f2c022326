import Dialects
import Timelines

extension RunFacts {
  /// The mistakes that are built into the program of a simulated run, by their words in the setting `flaws`.
  package var flaws: [String] {
    header.settings.last { $0.key == "flaws" }?.value.split(separator: ",").map(String.init) ?? []
  }

  /// How many liars its protocol is made for among its nodes; nil where the dialect does not say.
  package var toleratedLiars: Int? {
    try? dialect.faulty?.number(nodes: nodes.count, settings: header.settings.map { ($0.key, $0.value) })
  }

  /// Whether a flaw lets half of the nodes or fewer commit, so that two leaders can.
  package var maySplitBrain: Bool { !flaws.isEmpty && 2 * commitQuorum <= nodes.count }

  /// How many of all nodes commit an entry.
  package var commitQuorum: Int { dialect.quorums(.commit, of: timeline)[nodes.count] }
}
