package import Timelines

/// On which nodes the keys of a store lie.
package struct Placement: Hashable, Sendable {
  private let all: [NodeID]
  /// Of the keys that do not lie on all. Only looked up.
  private var some: [LabelID: [NodeID]] = [:]

  /// O(events).
  package init(_ timeline: Timeline) {
    all = timeline.nodeIDs
    var named: [LabelID: Set<NodeID>] = [:]
    for (index, event) in timeline.events.enumerated() where event.kind == .learn {
      if let keepers = timeline.keepers(ofEvent: index) { named[event.label, default: []].formUnion(keepers) }
    }
    some = named.filter { $1.count < timeline.nodes.count }.mapValues { $0.sorted() }
  }

  var isPartial: Bool { !some.isEmpty }

  /// In the order of the nodes.
  package func keepers(of key: LabelID) -> [NodeID] { some[key] ?? all }

  /// Whether it is a `learn` of a node that should hold the key. What a stand-in is left with is no copy that anybody keeps up to date.
  package func changesCopy(_ event: Event) -> Bool {
    event.kind == .learn && some[event.label]?.contains(event.node) ?? true
  }
}
