import Simulator
public import Timelines

/// Storms that end: after two seconds enough nodes run, the network is whole, and clocks and disks work. What promises progress has to
/// make it then.
public enum Recovery {
  /// When the faults are over.
  public static let calm = Instant.zero + .seconds(2)
  /// What a client asks every node for in the calm.
  public static let command = "done=1"

  /// The plan of seed `seed`. `settings` are not drawn but given.
  public static func plan(of entry: ProtocolEntry, seed: UInt64, settings: [Setting] = []) -> RunPlan {
    var plan = Storm.plan(of: entry, seed: seed, settings: settings)
    // Timeouts that are drawn too wildly for the network are no fault that ends.
    plan.settings = plan.settings.filter { drawn in
      guard let key = entry.settings.first(where: { $0.name == drawn.key }) else { return true }
      return switch key.standard {
      case .elapsed, .elapsedRange, .optionalElapsedRange: settings.contains(drawn)
      default: true
      }
    }
    plan.duration = .seconds(20)
    let losesMessages = entry.liveness?.needsEveryMessage != true
    plan.network = calming(plan.network, losesMessages: losesMessages)
    plan.directives.removeAll { !belongsToStorm($0, losesMessages: losesMessages) }
    let spare = entry.liveness?.spare(plan.nodes.count) ?? 0
    let mortal = (entry.liveness?.isDiskless == true ? plan.nodes.prefix(spare) : plan.nodes[...]).map(
      NodeReference.named)
    plan.directives.removeAll { directive in
      if case .crash(let node) = directive.action {
        mortal.count < plan.nodes.count && !mortal.contains(node)
      } else {
        false
      }
    }
    plan.directives += mending(plan, spare: spare, of: mortal).map { Directive(.at(calm), $0) }
    plan.directives += plan.nodes.enumerated().map { place, node in
      Directive(.at(calm + .seconds(5) + .milliseconds(100) * Int64(place)), .request(command, to: .named(node)))
    }
    entry.assume(&plan)
    return plan
  }

  /// Records a violation of the rule `Liveness` at the end of a run of `plan` that has not made the progress which its protocol promises.
  /// A run that was stopped early is not judged.
  public static func judge(_ run: inout Timeline, of plan: RunPlan, _ entry: ProtocolEntry) {
    guard let liveness = entry.liveness, run.header.end == .zero + plan.duration else { return }
    let down = Set(plan.directives.filter { $0.moment == .at(calm) }.map(\.action))
    let nodes = run.nodeIDs.filter { plan.lies[$0] == nil && !down.contains(.crash(.named(run.name($0)))) }
    guard let first = nodes.first, !liveness.isKept(run, nodes) else { return }
    run.recordViolation("Liveness: \(liveness.failure)", rule: "Liveness", at: run.header.end, node: first)
  }

  /// The delays and losses of the storm until the calm, and a good network from then on.
  private static func calming(_ rough: Network, losesMessages: Bool) -> Network {
    var network = Network(latency: .milliseconds(1) ... .milliseconds(15), duplication: rough.duplication)
    let before = MessageMatch(sent: .zero...calm)
    network.rules = [NetworkRule(before, .delay(rough.latency))]
    if losesMessages, !rough.loss.isNever {
      network.rules.append(NetworkRule(before, chance: rough.loss, .drop(.loss)))
    }
    network.isOrdered = rough.isOrdered
    network.machines.service = rough.machines.service
    if rough.machines.disk != nil { network.machines.disk = .uniform(.milliseconds(1) ... .milliseconds(5)) }
    return network
  }

  private static func belongsToStorm(_ directive: Directive, losesMessages: Bool) -> Bool {
    guard case .at(let instant) = directive.moment, instant < calm else { return false }
    return switch directive.action {
    // Nothing mends that.
    case .setDisk(_, .corrupt): false
    case .crash, .partition, .setDisk(_, .full): losesMessages
    default: true
    }
  }

  /// All is put right, but that up to `spare` of the `mortal` nodes, less the liars, are down for good.
  private static func mending(_ plan: RunPlan, spare: Int, of mortal: [NodeReference]) -> [Action] {
    var stream = Prng(seed: plan.seed, component: .faults)
    var mortal = mortal
    let lost = (0..<stream.draw(below: max(0, spare - plan.lies.count) + 1)).map { _ in
      mortal.remove(at: stream.draw(below: mortal.count))
    }
    let others = plan.nodes.map(NodeReference.named).filter { !lost.contains($0) }
    return [.heal] + lost.map(Action.crash)
      + others.flatMap { [.setDisk($0, .sound), .restart($0), .resume($0), .setClockRate($0, .exact)] }
  }
}
