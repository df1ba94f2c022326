package import Timelines

/// How long messages take and how long nodes wait, as far as the settings in force say it.
package struct Pace: Hashable, Fact {
  package var heartbeat: Elapsed
  package var timeout: ClosedRange<Elapsed>
  package var latency: ClosedRange<Elapsed>

  package init?(of header: Header) {
    func setting(_ key: String) -> ClosedRange<Elapsed>? {
      header.setting(key).flatMap(elapsedRange)
    }
    guard let heartbeat = setting("heartbeat"), let timeout = setting("electionTimeout"),
      let latency = setting("latency")
    else { return nil }
    self.heartbeat = heartbeat.upperBound
    self.timeout = timeout
    self.latency = latency
  }

  /// The longest time between two heartbeats that a node may have to wait, though the leader is well and every one arrives.
  package var longestGap: Elapsed { heartbeat + latency.upperBound - latency.lowerBound }
  /// Whether a node may time out in that time.
  package var isTooSlow: Bool { longestGap >= timeout.lowerBound }
  /// Whether every node times out between two heartbeats.
  package var isHopeless: Bool { heartbeat - (latency.upperBound - latency.lowerBound) >= timeout.upperBound }
  /// Whether a vote may take as long as the next candidate waits (Raft §5.6 asks for much less).
  package var isTooFar: Bool { latency.upperBound * 2 >= timeout.lowerBound }

  package var claim: Claim {
    func number(_ length: Elapsed) -> Claim.Value { .number(Int(length.microseconds)) }
    return Claim(
      "is set",
      [
        .init("heartbeat_us", number(heartbeat)), .init("longest_gap_us", number(longestGap)),
        .init("shortest_timeout_us", number(timeout.lowerBound)),
        .init("longest_timeout_us", number(timeout.upperBound)),
        .init("longest_latency_us", number(latency.upperBound)),
      ])
  }
}

/// How long messages are set to take between nodes that are far from each other.
package struct Distance: Hashable, Fact {
  package let latency: ClosedRange<Elapsed>

  /// Nil within a site, where a message takes milliseconds, where some take their own time, and where the settings do not say.
  package init?(of header: Header) {
    guard let setting = header.settings.first(where: { $0.key == "latency" }),
      let latency = elapsedRange(setting.value),
      latency.lowerBound >= .milliseconds(20),
      !header.settings.contains(where: { $0.key == "rule" && $0.value.hasPrefix("deliver ") })
    else { return nil }
    self.latency = latency
  }

  package var claim: Claim {
    Claim(
      "messages take",
      [
        .init("shortest_us", .number(Int(latency.lowerBound.microseconds))),
        .init("longest_us", .number(Int(latency.upperBound.microseconds))),
      ])
  }
}

/// A node that was set to lie and had no occasion.
package struct IdleLiar: Hashable, Fact {
  package var node: NodeID
  package var claim: Claim { Claim("would lie", [.init("node", .node(node))]) }
}

/// Nobody signs what it says, so that nobody can prove who said it.
package struct Unsigned: Hashable, Fact {
  package init?(of header: Header) {
    guard header.settings.contains(where: { $0.key == "signatures" && $0.value == "off" }) else { return nil }
  }

  package var claim: Claim { Claim("is unsigned", []) }
}

extension RunFacts {
  /// Nodes that the settings in force make liars, and that falsified no message in the whole run; of a part of it nobody can say
  /// that.
  package var idleLiars: [IdleLiar] {
    guard begin == .zero, end >= header.end, let setting = header.settings.first(where: { $0.key == "lies" }),
      !setting.value.isEmpty
    else { return [] }
    let named = setting.value.split(separator: ",").compactMap { $0.split(separator: ":").first.map { trimmed($0) } }
    let lied = Set(timeline.messages.lazy.filter { $0.lie != nil }.map(\.source))
    return nodeIDs.filter { node in
      named.contains(timeline.name(node)) && !lied.contains(node) && shown?.contains(node) ?? true
    }.map(IdleLiar.init)
  }
}
