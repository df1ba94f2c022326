public import Timelines

/// What happens to one message on its way.
public enum Verdict: Hashable, Sendable {
  /// It takes its usual way, and no later rule is asked.
  case pass
  /// It arrives after a delay of this kind instead of the network's; later rules may still drop it.
  case delay(Delay)
  /// It is kept back until its target has received the next message of this type, of a later term if they have terms, and arrives right after it; at the latest when the
  /// rule's ``MessageMatch/sent`` ends. So an adversary delays every message and none for ever (Fischer, Lynch and Paterson 1985).
  case hold(until: String)
  /// It does not arrive. The drop is recorded when it would have arrived.
  case drop(DropCause)
  /// It arrives twice.
  case duplicate

  /// It arrives after a delay from this range, every microsecond of which is equally likely.
  public static func deliver(after range: ClosedRange<Elapsed>) -> Verdict { .delay(.uniform(range)) }
}

/// A verdict for the messages that match: the delay of one link, the loss of one vote.
///
/// ```swift
/// NetworkRule(.init(type: "RequestVoteReply", class: .yes, from: "C", to: "A", occurrence: 1), .drop(.loss))
/// ```
public struct NetworkRule: Hashable, Sendable {
  /// Which messages it is about. They are counted whether or not ``chance`` lets the verdict happen.
  public var match: MessageMatch
  /// How likely the verdict is for each message that matches, drawn from a stream that rules alone use.
  public var chance: Chance
  /// What becomes of such a message. Later rules are asked as well, unless this is ``Verdict/pass``.
  public var verdict: Verdict

  /// For every message that matches, unless `chance` says otherwise.
  public init(_ match: MessageMatch, chance: Chance = .always, _ verdict: Verdict) {
    self.match = match
    self.chance = chance
    self.verdict = verdict
  }

  /// Whether it loses whatever goes its way in its time, of any kind; or nineteen of twenty at least.
  var losesAll: Bool {
    [.drop(.loss), .drop(.overflow)].contains(verdict) && 20 * Int(chance.numerator) >= 19 * Int(chance.denominator)
      && match == MessageMatch(from: match.source, to: match.target, sent: match.sent)
  }

  /// Every message from `source` to `target` takes `latency`.
  public static func link(from source: String, to target: String, latency: ClosedRange<Elapsed>) -> NetworkRule {
    NetworkRule(MessageMatch(from: source, to: target), .deliver(after: latency))
  }
}

/// Which messages a rule is about. What is nil does not matter.
public struct MessageMatch: Hashable, Sendable {
  /// The protocol's word for it, such as `RequestVote`; `request` or `response` between a client and a node.
  public var type: String?
  /// What it is for; tells replies that grant from those that refuse where both have one type.
  public var messageClass: MessageClass?
  /// The name of the node or client that sends it, which must be one of the run.
  public var source: String?
  /// The name of the node or client that it is for, which must be one of the run.
  public var target: String?
  /// The term, ballot or epoch that the message carries.
  public var term: Term?
  /// Counted from 1 among the messages that match all the rest: only this one.
  public var occurrence: Int?
  /// When it is sent.
  public var sent: ClosedRange<Instant>?

  /// Without arguments: every message.
  public init(
    type: String? = nil, class messageClass: MessageClass? = nil, from source: String? = nil, to target: String? = nil,
    term: Term? = nil, occurrence: Int? = nil, sent: ClosedRange<Instant>? = nil
  ) {
    self.type = type
    self.messageClass = messageClass
    self.source = source
    self.target = target
    self.term = term
    self.occurrence = occurrence
    self.sent = sent
  }
}

/// A rule with its names looked up, and how many messages it has matched so far.
@usableFromInline struct ActiveRule: Sendable {
  @usableFromInline let rule: NetworkRule
  let source: NodeID?
  let target: NodeID?
  var matched = 0

  init(_ rule: NetworkRule, nodes: Timeline, clients: [Client]) {
    func find(_ name: String?) -> NodeID? {
      guard let name else { return nil }
      if let node = nodes.node(named: name) { return node }
      guard let client = clients.firstIndex(where: { $0.name == name }) else {
        preconditionFailure("a network rule names \(name), which is neither a node nor a client of the run")
      }
      return Client.address(of: client, after: nodes.nodes.count)
    }
    self.rule = rule
    source = find(rule.match.source)
    target = find(rule.match.target)
  }

  /// Whether it lets messages of some kind through for good on the way of `message`, at `time`.
  func sparesSome(like message: Message, sentAt time: Instant) -> Bool {
    rule.verdict == .pass && rule.match.occurrence == nil && source ?? message.source == message.source
      && target ?? message.target == message.target && rule.match.sent?.contains(time) ?? true
  }

  /// Whether `message`, sent at `time`, is one that this rule is about. Counts it if so.
  mutating func matches(_ message: Message, of kind: MessageKind, sentAt time: Instant) -> Bool {
    let match = rule.match
    guard match.type.map({ $0 == kind.type }) ?? true,
      match.messageClass.map({ $0 == kind.messageClass }) ?? true,
      source.map({ $0 == message.source }) ?? true,
      target.map({ $0 == message.target }) ?? true,
      match.term.map({ $0 == message.term }) ?? true,
      match.sent.map({ $0.contains(time) }) ?? true
    else { return false }
    matched += 1
    return match.occurrence.map { $0 == matched } ?? true
  }
}
