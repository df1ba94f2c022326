import Timelines

/// What a mapping file says: how the lines of a system's logs are framed and what its sentences mean.
struct Mapping: Sendable {
  var name: String
  /// One line for the list of importers.
  var title: String
  /// What the header calls the system when no line tells its version.
  var system: String
  /// What the system calls things, for the header.
  var dialect: Header.Dialect?
  var framings: [Framing] = []
  /// What other tools put before a line: `n1  | `. Tried only when no framing takes the whole line.
  var prefixes: [Pattern] = []
  /// Unframed lines that belong to the line before them.
  var continuations: [Pattern] = []
  var messages: [String: MessageKind] = [:]
  /// Whether messages of a node to itself are events; most systems print them as a matter of form.
  var keepsSelfMessages = false
  /// What stands for a peer that the node does not know yet.
  var unknownPeers = Set<String>()
  var identities: [Identity] = []
  var rules: [Rule] = []
  /// Finds in a sentence which of the groups on its node it is about, where the framing does not tell.
  var group: Pattern?
  /// What whoever looks at the timeline has to know, because lines of this form do not tell it.
  var remark: String?

  /// Whether lines tell of several groups with leaders of their own.
  var hasGroups: Bool { group != nil || framings.contains { $0.group != nil } }
  /// Whether lines tell what their nodes know of each other.
  var hasClocks: Bool { framings.contains { $0.clock != nil } }
  /// Whether lines are told when they are over, or by whom they are asked, so that their order is not that of their times.
  var hasSpans: Bool { rules.contains { $0.emits.contains { $0.kind == .span } } }
  /// Whether some rule says whose line it is.
  var namesNodes: Bool { rules.contains { $0.node != nil } }

  /// Whether a leader prints that it has lost its majority, which it does soon.
  var tellsOfLostQuorum: Bool {
    rules.contains { rule in
      rule.emits.contains { emit in
        emit.says.contains { saying in
          if case .single(let template) = saying.template { template.constant == "heard-no-majority" } else { false }
        }
      }
    }
  }

  /// Whether nodes print whom they follow.
  var tellsOfLeaders: Bool { rules.contains { $0.emits.contains { $0.kind == .leader } } }
  /// Whether nodes ask each other for votes, be it outside the logs at hand.
  var hasVotes: Bool { messages.values.contains(.ask) }
}

/// How messages of one type are drawn.
enum MessageKind: String, CaseIterable, Sendable {
  case ask, yes, no, append, ok, client, gossip, other
  /// Yes or no, as the line says.
  case answer

  /// The class of a message with this verdict.
  func messageClass(_ verdict: Verdict) -> MessageClass {
    switch self {
    case .answer: verdict == .yes ? .yes : verdict == .no ? .no : .other
    case .ok: verdict == .no ? .no : .ok
    default: MessageClass.allCases.first { $0.word == rawValue } ?? .other
    }
  }
}

/// What an answer says.
enum Verdict: String, CaseIterable, Sendable {
  case yes, no, unknown

  /// Whether both can be said of one message.
  func agrees(with other: Verdict) -> Bool { self == .unknown || other == .unknown || self == other }
}

/// One way in which lines are written: where the time, the sentence and the fields stand.
struct Framing: Sendable {
  enum Form: Sendable {
    /// One JSON object a line; the paths of its time, sentence and node.
    case json(time: FieldPath?, message: FieldPath, node: FieldPath?)
    /// A pattern with the group `message`, and perhaps `time` and `node`; its other groups are fields.
    case regex(Pattern, time: Int?, message: Int, node: Int?)
  }

  var name: String
  var form: Form
  var time: TimeReader.Format = .date
  /// How times are written, where no format has them.
  var pattern: TimePattern?
  /// The field that says which of the groups on its node a line is about.
  var group: FieldPath?
  /// The field with the vector clock of the line, by the names of nodes.
  var clock: FieldPath?
  /// How many lines of the file it takes at a time.
  var lineCount = 1
  /// Offset in seconds of times that name no zone; nil leaves it to the options.
  var zone: Int?
  /// The unit of the times when it is coarser than its digits tell, in microseconds.
  var resolution: Int64?
  /// Fields without which a JSON object is something else.
  var required: [FieldPath] = []
  /// Whether the sentence carries `key=value` fields.
  var pairs = false
}

/// A condition on one field.
struct Condition: Sendable {
  var field: FieldPath
  var allowed: [[UInt8]]
  /// What other fields say, for values that have to be equal.
  var same: [Template] = []
}

/// Which lines something applies to. It never changes, and is a class only so that trying it on a line counts one reference.
final class Selector: Sendable {
  /// Pairs of lists of numbers: the first has to come before the second, compared place by place.
  typealias Order = (left: [Template], right: [Template])

  /// The field that is matched; nil is the sentence.
  let field: FieldPath?
  /// The whole sentence, literally.
  let text: [[UInt8]]
  let pattern: Pattern?
  let conditions: [Condition]
  let less: Order?

  /// Whether its texts and its pattern alone decide.
  var isUnconditional: Bool { conditions.isEmpty && less == nil }

  init(field: FieldPath?, text: [[UInt8]], pattern: Pattern?, conditions: [Condition], less: Order?) {
    self.field = field
    self.text = text
    self.pattern = pattern
    self.conditions = conditions
    self.less = less
  }
}

/// Ties the names that a system gives a node to the node. A class for the same reason.
final class Identity: Sendable {
  let selector: Selector
  /// What the node is called in other lines.
  let id: Template
  /// The node: its name in the files. Nil is the node of the line.
  let node: Template?
  /// What people call the node, for nodes that have no file of their own.
  let name: Template?
  /// Another id of the same node, such as its address.
  let also: Template?
  /// Whether every match in the field counts, not only the first.
  let scan: Bool
  /// Whether the line shows that the node takes part, so that it is one even where its log is missing.
  let isMember: Bool

  init(selector: Selector, id: Template, node: Template?, name: Template?, also: Template?, scan: Bool, isMember: Bool)
  {
    (self.selector, self.id, self.node, self.name, self.also) = (selector, id, node, name, also)
    (self.scan, self.isMember) = (scan, isMember)
  }
}

/// A sentence and what it says happened.
struct Rule: Sendable {
  var name: String
  /// Whose line it is; nil leaves that to the framing and to the file.
  var node: Template?
  /// What tells nodes of one name apart, such as their hosts.
  var host: Template?
  var selector: Selector
  var emits: [Emit]
  /// Where the rule stands in its file.
  var line: Int
  /// The names of rules of which one takes a line in every whole log in which this one does.
  var companions: [String] = []
}

/// One event that a sentence stands for. A class for the same reason as a ``Selector``.
final class Emit: Sendable {
  let kind: EmitKind
  let values: SmallTable<Attribute, Template>
  /// Fields of the timeline file, in its order.
  let says: [FieldSaying]
  /// Conditions of this event alone.
  let conditions: [Condition]
  /// The texts that are the same in every line, and the others, among which is the term.
  let constants: [(attribute: Attribute, text: String)]
  let variables: [(attribute: Attribute, template: Template)]
  /// Whether its key is the same for all its messages.
  let hasCommonKey: Bool

  init(
    kind: EmitKind, values: SmallTable<Attribute, Template> = [:], says: [FieldSaying] = [],
    conditions: [Condition] = []
  ) {
    (self.kind, self.values, self.says, self.conditions) = (kind, values, says, conditions)
    constants = values.pairs.compactMap { key, template in key == .term ? nil : template.constant.map { (key, $0) } }
    variables = values.pairs.filter { $0.key == .term || $0.value.constant == nil }.map { ($0.key, $0.value) }
    hasCommonKey = values[.key]?.constant != nil
  }
}

/// The attributes that events of a mapping can have.
enum Attribute: String, CaseIterable, Sendable {
  case role, term, reason, change, leader, name, type, to, from, key, detail, verdict, merge, state, peer, text, spent
  case ok, by, expected, index, value, cause, clean, stale, ahead, id, parent, kind, until, rule, after, heard
}

/// The kinds of events that a mapping can emit.
enum EmitKind: String, CaseIterable, Sendable {
  case start, stopping, stop, role, term, leader, timeout, send, receive, link, member, client, note, late, log, reason
  case system, setting, membership, transfer, decide, learn, retire, operation, clock, span, violation
  case sendFailed = "send-failed"

  /// The attributes an event of this kind must have, and those it may have.
  var attributes: (required: [Attribute], optional: [Attribute]) {
    switch self {
    case .start: ([], [.reason, .after])
    case .stopping: ([], [.reason])
    case .stop: ([], [.reason, .clean])
    case .role: ([.role], [.term, .reason])
    case .term: ([.term], [.reason])
    case .leader: ([.change], [.leader, .term])
    case .timeout: ([], [.name, .term, .by, .expected])
    case .send: ([.type, .to], [.term, .key, .detail, .verdict])
    case .receive: ([.type], [.from, .term, .key, .detail, .verdict, .merge, .cause])
    case .sendFailed: ([.to], [.type, .detail])
    case .link: ([.state, .peer], [.name, .stale, .by, .heard, .clean])
    case .member: ([.state, .peer], [.reason])
    case .client: ([.text], [.spent, .ok])
    case .note: ([.text], [])
    case .late: ([], [.by, .expected, .to])
    case .log: ([.change, .index], [.term, .value])
    case .reason: ([], [.text])
    case .system: ([.name], [])
    case .setting: ([.name, .value], [])
    case .clock: ([.peer, .ahead], [])
    case .span: ([.id, .name], [.parent, .kind, .spent, .until, .ok])
    case .violation: ([.text], [.rule])
    case .membership, .transfer, .decide, .learn, .retire, .operation: ([], [])
    }
  }
}
