public import Timelines

/// Clients drawn from a stream.
public enum RandomClients {
  /// Up to fifteen requests within `duration`, most of them to the leader.
  public static func directives(nodes: [String], duration: Elapsed, _ stream: inout Prng) -> [Directive] {
    (0..<stream.draw(below: 16)).map { _ in
      let names = ["x", "y"]
      let name = names[stream.draw(below: names.count)]
      let command = stream.happens(Chance(1, outOf: 2)) ? "\(name)+=1" : "\(name)=\(stream.draw(below: 10))"
      let node: NodeReference =
        stream.happens(Chance(3, outOf: 4)) ? .leader : .named(nodes[stream.draw(below: nodes.count)])
      return Directive(.at(.zero + stream.draw(in: .zero...duration)), .request(command, to: node))
    }
  }

  /// One transaction at the first node, and up to three crashes while it may be under way, most of which end again.
  @Sendable
  public static func transaction(nodes: [String], duration: Elapsed, _ stream: inout Prng) -> [Directive] {
    let start = Instant.zero + stream.draw(in: .zero...Elapsed(microseconds: duration.microseconds / 2))
    let crashes = (0..<stream.draw(below: 4)).flatMap { _ -> [Directive] in
      let node = NodeReference.named(nodes[stream.draw(below: nodes.count)])
      let fall = start + stream.draw(in: .zero ... .milliseconds(stream.happens(Chance(2, outOf: 3)) ? 80 : 400))
      let back = Directive(.at(fall + stream.draw(in: .milliseconds(1) ... .milliseconds(500))), .restart(node))
      return [Directive(.at(fall), .crash(node))] + (stream.happens(Chance(3, outOf: 4)) ? [back] : [])
    }
    return [Directive(.at(start), .request("transfer", to: .named(nodes[0])))] + crashes
  }

  /// Reads that may be stale: up to fifteen at any node, and one at each of the first leaders that is new.
  public static func reads(nodes: [String], duration: Elapsed, _ stream: inout Prng) -> [Directive] {
    let anywhere = (0..<stream.draw(below: 16)).map { _ in
      let node = NodeReference.named(nodes[stream.draw(below: nodes.count)])
      let command = stream.happens(Chance(1, outOf: 2)) ? "get x" : "get y"
      return Directive(.at(.zero + stream.draw(in: .zero...duration)), .request(command, to: node))
    }
    return anywhere
      + (2...4).map {
        Directive(.when(.becomes(.leader, occurrence: $0), after: .microseconds(50)), .request("get x", to: .leader))
      }
  }
}
