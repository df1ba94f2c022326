import Timelines

/// What a field of the timeline file holds, and so what a mapping can write there.
enum FieldForm: Hashable, Sendable {
  /// A whole number from 0 to this one.
  case number(upTo: Int)
  case term, text, word, code, node, nodes, position, entries, phase, bounds
  /// The message that was received on the line.
  case received

  /// What a mapping should have written, for errors.
  var expected: String {
    switch self {
    case .number: "a whole number, such as '{index}'"
    case .term: "a term, such as '{term}'"
    case .text: "a text, such as '{key}'"
    case .word: "a word of 1 to 64 characters"
    case .code: "a word of 1 to 64 characters without spaces, such as timeout"
    case .node: "a node's id, such as '{from}'"
    case .nodes: "ids of nodes: a text that holds them, or a list"
    case .position: "an index and its term: ['{index}', '{term}']"
    case .entries: "entries as [['{index}', '{term}', '{value}']], or {count: '{n}', after: '{index}'}"
    case .phase: "one of " + OperationPhase.allCases.map(\.word).joined(separator: ", ")
    case .bounds: "a length of time such as 5ms, or two times: ['{from}', '{to}']"
    case .received: "true: because of the message that the line before it in emit receives"
    }
  }

  /// What the places of a list hold: of ``position`` and of a row of ``entries``.
  var places: [FieldForm] {
    switch self {
    case .position: [.number(upTo: Self.largest), .term]
    case .entries: [.number(upTo: Self.largest), .term, .text]
    default: []
    }
  }

  /// The largest number of the timeline file.
  static let largest = 1 << 53
}

extension FieldKey {
  /// What a mapping writes for it; nil for keys that mappings cannot write.
  var form: FieldForm? {
    switch self {
    case .index, .commit, .match, .bytes: .number(upTo: FieldForm.largest)
    case .version, .request, .number: .number(upTo: Int(UInt32.max))
    case .term, .asked, .promised: .term
    case .key, .value, .function, .process, .item: .text
    case .group: .word
    case .code: .code
    case .vote, .peer, .to: .node
    case .voters, .learners: .nodes
    case .last, .previous: .position
    case .entries: .entries
    case .phase: .phase
    case .bounds: .bounds
    case .because: .received
    default: nil
    }
  }
}

/// The fields of the timeline file that a kind of event can say.
struct FieldChoice {
  var required: [FieldKey] = []
  var optional: [FieldKey] = []

  var all: [FieldKey] { required + optional }
}

extension EmitKind {
  /// Whether its attributes are fields of the timeline file; other kinds have those under `says`.
  var hasFieldsAsAttributes: Bool { attributes.required.isEmpty && !fields.required.isEmpty }

  var fields: FieldChoice { FieldChoice(required: requiredFields, optional: optionalFields) }

  var requiredFields: [FieldKey] {
    switch self {
    case .membership: [.voters]
    case .transfer: [.to]
    case .decide: [.value]
    case .learn, .retire: [.item]
    case .operation: [.phase]
    default: []
    }
  }

  private var optionalFields: [FieldKey] {
    let always: [FieldKey] = [.group, .bounds]
    switch self {
    case .send, .receive:
      return [
        .index, .last, .previous, .commit, .match, .entries, .vote, .asked, .promised, .code, .peer, .request, .key,
        .value, .version, .bytes,
      ] + always
    case .role, .term: return [.code, .peer, .because] + always
    case .reason: return [.code, .peer, .because]
    case .start, .stopping, .stop, .member: return [.code] + always
    case .note, .leader, .link, .late, .sendFailed: return [.code, .key] + always
    case .client: return [.function, .key, .value, .code] + always
    case .log, .timeout: return always
    case .system, .setting, .clock, .span, .violation: return []
    case .membership: return [.learners, .index, .term] + always
    case .transfer: return [.term] + always
    case .decide: return [.term, .index, .because] + always
    case .learn: return [.version, .value, .bytes] + always
    case .retire: return [.version] + always
    case .operation: return [.number, .function, .key, .value, .process] + always
    }
  }
}
