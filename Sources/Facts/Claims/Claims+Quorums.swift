import Timelines

extension Quorum: Fact {
  /// The claim `decides with a quorum`: `late` said yes too, but were not heard in time. That of a read or a write is
  /// `answers with a quorum`, that of a round `ends a round`, and that of a manager that still waits `has not decided`.
  public var claim: Claim {
    if let access {
      return Claim(
        "answers with a quorum",
        [
          .init("function", .word(kind.rawValue)), .init("since", .time(access.since)), .init("at", .time(at)),
          .init("node", .node(decider)), .init("key", .text(access.key)), .init("value", .text(value)),
          .init("members", .nodes(members)), .init("holders", .nodes(access.holders)),
        ])
    }
    if kind == .round {
      return Claim(
        "ends a round",
        [
          .init("at", .time(at)), .init("node", .node(decider)), .init("deed", .text(value)),
          .init("answers", .text(answers)),
          .init("members", .nodes(members)), .init("voters", .sides(voters)),
        ])
    }
    if isOpen {
      return Claim(
        "has not decided",
        [
          .init("until", .time(at)), .init("node", .node(decider)), .init("members", .nodes(members)),
          .init("late", .nodes(late)),
        ])
    }
    return Claim(
      "decides with a quorum",
      [
        .init("decision", .word(kind.rawValue)), .init("at", .time(at)), .init("until", .time(until)),
        .init("count", .number(count)), .init("node", .node(decider)), .init("term", .term(term)),
        .init("members", .nodes(members)), .init("late", .nodes(late)), .init("value", .text(value)),
        .init("index", .number(index)), .init("before", .number(before)),
      ] + (voters.isEmpty ? [] : [.init("voters", .sides(voters))]))
  }
}

extension QuorumOverlap: Fact {
  /// The pair is given by the places of both in the list, from 1 on.
  public var claim: Claim {
    Claim(
      "quorums overlap",
      [
        .init("first", .number(pair.map { $0.first + 1 })), .init("second", .number(pair.map { $0.second + 1 })),
        .init("shared", .nodes(shared)), .init("least", .number(least)), .init("common", .nodes(common)),
        .init("different", .number(distinct)), .init("quorums", .sides(members)),
      ])
  }
}
