extension EventKind {
  /// The keys that a line of this kind must have.
  package var requiredKeys: FieldKeys {
    switch self {
    case .send: FieldKeys(.t, .event, .node, .message, .to)
    case .receive: FieldKeys(.t, .event, .node, .message)
    case .drop: FieldKeys(.t, .event, .node, .message, .cause)
    case .state: FieldKeys(.t, .event, .node, .role)
    case .timer: FieldKeys(.t, .event, .node, .phase)
    case .append, .truncate, .commit: FieldKeys(.t, .event, .node, .index)
    case .learn, .retire: FieldKeys(.t, .event, .node, .item)
    case .decide: FieldKeys(.t, .event, .node, .value)
    case .detect: FieldKeys(.t, .event, .node, .suspect)
    case .request: FieldKeys(.t, .event, .node, .number)
    case .response: FieldKeys(.t, .event, .node, .number, .succeeded)
    case .crash, .restart, .pause, .resume, .stop, .clock: FieldKeys(.t, .event, .node)
    case .partition: FieldKeys(.t, .event, .sides)
    case .heal: FieldKeys(.t, .event, .partition)
    case .note, .violation: FieldKeys(.t, .event, .text)
    case .transfer: FieldKeys(.t, .event, .node, .to)
    case .membership: FieldKeys(.t, .event, .node, .voters)
    case .operation: FieldKeys(.t, .event, .phase, .number)
    }
  }

  /// The further keys that a line of this kind may have.
  package var optionalKeys: FieldKeys { optionalKeysOfFormat1.union(optionalKeysOfFormat2) }

  /// Those that format 1 knew; empty for kinds that it did not know.
  var optionalKeysOfFormat1: FieldKeys {
    let always = FieldKeys(.provenance, .at)
    switch self {
    case .send: return always.union(FieldKeys(.type, .class, .term, .detail, .lie))
    case .receive, .drop: return always.union(FieldKeys(.from, .type, .class, .term, .detail, .lie))
    case .state: return always.union(FieldKeys(.term, .reason))
    case .timer: return always.union(FieldKeys(.name))
    case .append, .truncate, .commit: return always.union(FieldKeys(.term, .value))
    case .learn: return always.union(FieldKeys(.version))
    case .decide: return always.union(FieldKeys(.term))
    case .detect: return always.union(FieldKeys(.reason, .evidence))
    case .request, .response: return always.union(FieldKeys(.text))
    case .crash, .restart, .pause, .resume: return always.union(FieldKeys(.reason))
    case .partition: return always.union(FieldKeys(.oneWay, .reason))
    case .heal: return always
    case .note: return always.union(FieldKeys(.node, .evidence))
    case .violation: return always.union(FieldKeys(.node))
    case .retire, .clock, .stop, .transfer, .membership, .operation: return []
    }
  }

  private var optionalKeysOfFormat2: FieldKeys {
    let always = FieldKeys(.provenance, .at, .bounds, .group)
    switch self {
    // The code of a drop is the drop's own, see `TimelineReader.readContent`.
    case .send, .drop: return always.union(.content).union(FieldKeys(.like))
    case .receive: return always.union(.content).union(FieldKeys(.like, .waited))
    case .state: return always.union(FieldKeys(.code, .peer, .because))
    case .learn: return always.union(FieldKeys(.value, .bytes, .voters, .kept))
    case .decide: return always.union(FieldKeys(.index, .because))
    case .detect, .crash, .restart, .pause, .resume: return always.union(FieldKeys(.code))
    case .request: return always.union(FieldKeys(.function, .key, .value, .waited))
    case .response: return always.union(FieldKeys(.code, .key, .value, .counted, .voters))
    case .note: return always.union(.writes).union(FieldKeys(.code, .key, .counted, .voters))
    case .violation: return always.union(FieldKeys(.rule))
    case .timer, .append, .truncate, .commit, .partition, .heal: return always
    case .retire: return always.union(FieldKeys(.version))
    case .clock: return always.union(FieldKeys(.offset, .rate))
    case .stop: return always.union(FieldKeys(.reason, .code))
    case .transfer: return always.union(FieldKeys(.term))
    case .membership: return always.union(FieldKeys(.learners, .outgoing, .index, .term))
    case .operation: return always.union(FieldKeys(.node, .function, .key, .value, .process))
    }
  }
}
