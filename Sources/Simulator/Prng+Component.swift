public import Timelines

extension Prng {
  /// Who draws. Every component has a stream of its own, so that what one draws never shifts what another draws.
  public enum Component: Hashable, Sendable {
    /// The delays of messages.
    case latency
    /// Which messages are lost.
    case loss
    /// Which messages arrive twice.
    case duplication
    /// The chances of ``NetworkRule``s.
    case rules
    /// The instants and victims of faults.
    case faults
    /// How long clients wait, and what they ask.
    case clients
    /// How long what one client of the network sends and hears takes, and whether it arrives.
    case client(Int)
    /// What a run is like whose very plan is drawn: how many nodes, which network, which settings.
    case plan
    /// What the nodes of a run begin with, where that is drawn.
    case inputs
    /// How long machines need.
    case machines
    /// Which nodes are neighbours.
    case topology
    /// The bursts of one direction of a link.
    case link(NodeID, NodeID)
    /// The keys with which nodes sign.
    case keys
    /// What the program on this node draws, such as its timeouts, and how it lies if it is a traitor.
    case node(NodeID)

    /// The number that tells this stream from the others; never change one, or every committed run changes.
    var number: UInt64 {
      switch self {
      case .latency: 1
      case .loss: 2
      case .duplication: 3
      case .rules: 4
      case .faults: 5
      case .clients: 6
      case .plan: 7
      case .inputs: 8
      case .machines: 9
      case .topology: 20
      case .keys: 21
      case .client(let index): 1 << 41 + UInt64(index)
      case .link(let source, let target): 1 << 40 + UInt64(source.index) << 20 + UInt64(target.index)
      case .node(let node): 1_000 + UInt64(node.index)
      }
    }
  }

  /// The stream of `component` in the run with this seed.
  public init(seed: UInt64, component: Component) {
    var mixer = SplitMix64(state: seed)
    var ofComponent = SplitMix64(state: mixer.next() ^ (component.number &* 0xD6E8_FEB8_6659_FD93))
    self.init(seed: ofComponent.next())
  }
}
