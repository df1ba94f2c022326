public import Timelines

/// What surrounds the nodes of a run that goes in rounds: who runs, which links are cut, what is lost on the way, and
/// what the plan does to all of that.
///
/// A driver of rounds moves it on with ``next(upTo:)``, asks it what becomes of each message, and records both itself.
/// Rounds have no latencies and no clocks of nodes: delays and clock rates of the plan change nothing. There are no
/// leaders, so that what is done to the leader is done to nobody.
public struct RoundWorld {
  /// Something that a directive brings about, at its instant.
  public struct Change: Hashable, Sendable {
    /// When the plan has it, which may be before the instant up to which a driver asks.
    public let time: Instant
    /// What is different from now on.
    public let kind: Kind

    /// Only what makes a difference: to crash a node that is down is no change.
    public enum Kind: Hashable, Sendable {
      /// The node is down; it ran or was paused before.
      case crash(NodeID)
      /// The node was down and runs again.
      case restart(NodeID)
      /// The node ran and is frozen; a driver keeps what arrives until it resumes.
      case pause(NodeID)
      /// The node was paused and runs again.
      case resume(NodeID)
      /// The network falls into these sides, beside the cuts that there are.
      case cut(Partition)
      /// The cut with this index among all cuts of the run, from 0.
      case heal(Int)
      /// A client asks; requests are numbered from 1.
      case request(String, number: Int, NodeID)
      /// The author remarks on a node, or on the network.
      case note(String, NodeID)
      /// The observation ends here instead of at its planned end.
      case stop
    }
  }

  /// What the network does with a message.
  public struct Passage: Hashable, Sendable {
    /// Why it will not arrive, or nil.
    public var cause: DropCause?
    /// Whether it arrives twice; means nothing when it does not arrive.
    public var isDuplicated = false
  }

  /// Whether nothing is ever lost, doubled, cut or stopped, so that nobody needs to ask.
  public let isCalm: Bool

  let names: [String]
  let network: Network
  let directives: [Directive]
  var conditions: [Condition]
  var cuts: [ActiveCut] = []
  var rules: [ActiveRule]
  var queue = EventQueue()
  var sequence: UInt64 = 0
  var now = Instant.zero
  /// Changes that are due, the last first.
  var due: [Change] = []
  var cutCount = 0
  var requestCount = 0
  var watches = Watches()
  var lossStream: Prng
  var duplicationStream: Prng
  var ruleStream: Prng

  /// The world before the first round: all nodes run, and nothing has been done yet. Names must be different.
  public init(nodes: [String], network: Network, directives: [Directive], seed: UInt64) {
    names = nodes
    self.network = network
    self.directives = directives
    isCalm = network.loss.isNever && network.duplication.isNever && network.rules.isEmpty && directives.isEmpty
    conditions = [Condition](repeating: .running, count: nodes.count)
    let timeline = Timeline(nodes: nodes)
    rules = network.rules.map { ActiveRule($0, nodes: timeline, clients: []) }
    lossStream = Prng(seed: seed, component: .loss)
    duplicationStream = Prng(seed: seed, component: .duplication)
    ruleStream = Prng(seed: seed, component: .rules)
    for (index, directive) in directives.enumerated() {
      switch directive.moment {
      case .at(let instant): enqueue(index, at: instant)
      case .when(let happening, let delay): watches.add(directive: index, waitingFor: happening, after: delay)
      }
    }
  }

  // MARK: Who runs

  /// Whether the node with this index is neither down nor paused.
  public func isRunning(_ node: Int) -> Bool { conditions[node] == .running }
  /// Whether the node with this index is frozen; false when it is down.
  public func isPaused(_ node: Int) -> Bool { conditions[node] == .paused }

  // MARK: Messages

  /// What becomes of `message`, which leaves at `time`. Asked once for each message, in order.
  public mutating func passage(of message: Message, _ kind: MessageKind, at time: Instant) -> Passage {
    var passage = Passage(cause: lossStream.happens(network.loss) ? .loss : nil)
    passage.isDuplicated = duplicationStream.happens(network.duplication)
    rules: for index in rules.indices where rules[index].matches(message, of: kind, sentAt: time) {
      guard ruleStream.happens(rules[index].rule.chance) else { continue }
      switch rules[index].rule.verdict {
      case .pass: break rules
      case .delay(let after): _ = ruleStream.draw(from: after)
      // Whole rounds pass between what is sent and the next that arrives.
      case .hold: continue
      case .drop(let cause): passage.cause = cause
      case .duplicate: passage.isDuplicated = true
      }
    }
    if isCut(from: Int(message.source.index), to: Int(message.target.index)) { passage.cause = .partition }
    return passage
  }

  /// Whether a cut stops messages from `source` to `target` now.
  public func isCut(from source: Int, to target: Int) -> Bool {
    cuts.contains { $0.separates(NodeID(source), from: NodeID(target)) }
  }
}
