package import Timelines

/// Where what a node takes up may have lain there for long: as it wakes, and once its disk has slowed down.
package struct Delays {
  private let wakings: [Instant: [Outage]]
  private let slowSince: [NodeID: Instant]

  package init(_ outages: [Outage], _ disks: [DiskFault]) {
    wakings = Dictionary(grouping: outages.filter { $0.kind == .pause }, by: \.stretch.to)
    slowSince = Dictionary(disks.filter { $0.kind == .slow }.map { ($0.node, $0.at) }, uniquingKeysWith: min)
  }

  package func mayPrecede(_ instant: Instant, on node: NodeID) -> Bool {
    slowSince[node] ?? .never < instant || wakings[instant]?.contains { $0.node == node } == true
  }
}
