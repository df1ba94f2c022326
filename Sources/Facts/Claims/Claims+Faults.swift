public import Timelines

extension Outage: Fact {
  /// The claim `crashes`, `stops` or `pauses`: `led_term` is null unless the node led at that moment.
  public var claim: Claim {
    let kinds: [Kind: String] = [.crash: "crashes", .stop: "stops", .pause: "pauses"]
    return Claim(
      kinds[kind] ?? kind.rawValue,
      [.init("node", .node(node))] + stretch.arguments("at", "until") + [
        .init("led_term", .term(ledTerm)), .init("provenance", .word(provenance.word)),
      ])
  }
}

extension Cut: Fact {
  /// The claim `is cut`: `lost` counts the messages that died at the cut.
  public var claim: Claim {
    Claim(
      "is cut",
      [.init("sides", .sides(sides))] + stretch.arguments() + [
        .init("one_way", .flag(oneWay)), .init("lost", .number(lost)), .init("provenance", .word(provenance.word)),
      ])
  }
}

extension Violation: Fact {
  /// The claim `breaks a rule`, in the words of the run.
  public var claim: Claim {
    Claim("breaks a rule", [.init("at", .time(at)), .init("node", .node(node)), .init("text", .word(text))])
  }
}

extension MessageCounts: Fact {
  /// The claim `messages`: how many there were, and under `lost` a count for every cause, 0 included.
  public var claim: Claim {
    Claim(
      "messages",
      [
        .init("sent", .number(sent)), .init("received", .number(received)), .init("duplicated", .number(duplicated)),
        .init("lost", .counts(DropCause.allCases.map { .init($0.word, .number(lost(to: $0))) })),
        .init("unreceived", .number(unreceived)), .init("unsent", .number(unsent)),
      ])
  }
}

extension Message: Fact {
  /// The claim `message`: who sent what to whom, and nothing of what became of it.
  public var claim: Claim {
    Claim(
      "message",
      [
        .init("source", .node(source)), .init("target", .node(target)), .init("type", .text(type)),
        .init("class", .word(messageClass.word)), .init("term", .term(term)), .init("detail", .text(detail)),
      ])
  }
}

extension Fall: Claimable {
  package var claims: [Claim] {
    outage.claims + next.claims + [
      Claim("elections without a winner", [.init("split", .number(split)), .init("failed", .number(failed))])
    ]
  }
}

extension Division: Claimable {
  package var claims: [Claim] {
    cut.claims + leader.claims + rival.claims + returning.claims
      + (leader.map { leader in
        [
          Claim(
            "reaches",
            [.init("node", .node(leader.node)), .init("at", .time(cut.stretch.from)), .init("nodes", .nodes(reach))]
              + (reachesNonVoters ? [.init("and_non_voters", .flag(true))] : []))
        ]
      } ?? [])
  }
}

/// The running nodes with which a node can exchange messages at an instant, itself included, where all nodes vote.
package struct Company: Hashable, Claimable {
  package let node: NodeID
  package let at: Instant
  package let nodes: [NodeID]

  package init(of node: NodeID, at instant: Instant, in facts: RunFacts) {
    (self.node, at, nodes) = (node, instant, facts.reach(of: node, at: instant))
  }

  package var claims: [Claim] {
    [Claim("reaches", [.init("node", .node(node)), .init("at", .time(at)), .init("nodes", .nodes(nodes))])]
  }
}

extension Return: Claimable {
  package var claims: [Claim] {
    [Claim("deposes", [.init("node", .node(node)), .init("leader", .node(deposed.node))])] + message.claims
      + deposed.claims + cut.claims
  }
}

extension Loss: Fact {
  /// The claim `is lost`: the message by its number, at the instant at which it would have arrived.
  public var claim: Claim {
    Claim(
      "is lost", [.init("at", .time(at)), .init("message", .messages([message])), .init("cause", .word(cause.word))])
  }
}

/// What is seen of a run.
public struct Span: Hashable, Fact {
  /// Zero, unless what is told is a part that begins later.
  public var begin: Instant
  /// The end of that part, or of the observation.
  public var end: Instant
  /// When the whole observation ends.
  public var runEnd: Instant

  /// The part that `facts` see of their run, or all of it.
  public init(of facts: RunFacts) {
    begin = facts.begin
    end = facts.end
    runEnd = facts.header.end
  }

  /// From ``begin`` to ``end``, however long the run is.
  public var length: Elapsed { end - begin }
  /// Whether the run is told from zero to the end of the observation.
  public var isWhole: Bool { begin == .zero && end == runEnd }
  /// The claim `is observed`: `of` is when the whole observation ends.
  public var claim: Claim {
    Claim("is observed", [.init("from", .time(begin)), .init("until", .time(end)), .init("of", .time(runEnd))])
  }
}
