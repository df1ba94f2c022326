public import Timelines

/// How the links between nodes behave: delays, random loss and duplication, and rules for particular messages.
public struct Network: Hashable, Sendable {
  /// The delay of every message, drawn anew for each.
  public var latency: Delay
  /// The chance that a message does not arrive, drawn anew for each; its drop has the cause `loss`.
  public var loss: Chance
  /// The chance that a message arrives a second time, after a delay of its own.
  public var duplication: Chance
  /// Whether messages from one node to another arrive in the order in which they were sent, as over TCP.
  public var isOrdered = false
  /// For how long one message occupies the line of the node that sends it; those behind it wait. Zero for lines without limit. A message
  /// takes it ``MessagePayload/size`` times.
  public var sending = Elapsed.zero
  /// How many messages may wait for a line; more are dropped as `overflow`. Nil for any number.
  public var queue: Int?
  /// Times in which a link loses everything.
  public var bursts: Bursts?
  /// What the nodes run on.
  public var machines = Machines()
  /// Who asks the nodes for something, beside what directives ask.
  public var clients: [Client] = []
  /// Applied in order to every message that matches; see ``NetworkRule``.
  public var rules: [NetworkRule]

  /// Every message arrives once unless told otherwise.
  public init(latency: Delay, loss: Chance = .never, duplication: Chance = .never, rules: [NetworkRule] = []) {
    self.latency = latency
    self.loss = loss
    self.duplication = duplication
    self.rules = rules
  }

  /// Unless told otherwise every message arrives once, after 5 to 15 ms, every microsecond equally likely.
  public init(
    latency: ClosedRange<Elapsed> = .milliseconds(5) ... .milliseconds(15), loss: Chance = .never,
    duplication: Chance = .never, rules: [NetworkRule] = []
  ) {
    self.init(latency: .uniform(latency), loss: loss, duplication: duplication, rules: rules)
  }

  /// Whether something has to be known of each link or line.
  @usableFromInline var hasLinks: Bool { isOrdered || sending > .zero || bursts != nil }
}
