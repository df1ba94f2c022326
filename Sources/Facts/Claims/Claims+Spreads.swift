import Timelines

extension Spread: Fact {
  /// How far it got; who told whom is left out.
  public var claim: Claim {
    Claim(
      "spreads",
      [
        .init("what", .text(what)), .init("from", .time(stretch.from)), .init("to", .time(stretch.to)),
        .init("half", .time(half)), .init("nodes", .nodes(nodes)),
      ])
  }
}

extension Replication.Divergence: Fact {
  /// The claim `replicas differ`: `most_keys` is the largest number of keys that differed at once.
  public var claim: Claim {
    Claim(
      "replicas differ",
      stretch.arguments() + [
        .init("most_keys", .number(mostKeys)), .init("keys", .texts(keys)),
      ])
  }
}

extension Replication.ClientWrite: Fact {
  /// The claim `is written`: the request of a client, when its replica took it.
  public var claim: Claim {
    Claim(
      "is written",
      [.init("at", .time(at)), .init("node", .node(node)), .init("key", .text(key)), .init("text", .text(text))])
  }
}

extension Replication.WriteConflict: Fact {
  /// The claim `is in conflict`: what the replica held, what arrived, and what became of both.
  public var claim: Claim {
    Claim(
      "is in conflict",
      [
        .init("at", .time(at)), .init("node", .node(node)), .init("key", .word(key)), .init("values", .word(values)),
        .init("verdict", .word(verdict)),
      ])
  }
}

extension Exchange: Fact {
  /// The claim `is compared`: what one exchange compared, found to differ and sent; `records` are those that arrived.
  public var claim: Claim {
    Claim(
      "is compared",
      [
        .init("number", .number(number)), .init("initiator", .node(initiator)), .init("peer", .node(peer)),
        .init("from", .time(stretch.from)), .init("to", .time(stretch.to)),
        .init("comparison", .word(comparison.rawValue)),
        .init("hashes_compared", .number(hashesCompared)), .init("digests_compared", .number(digestsCompared)),
        .init("leaves", .number(leafCount)), .init("differing_leaves", .number(differingLeaves)),
        .init("keys", .words(keys)), .init("records", .number(crossed.count)), .init("news", .number(news)),
        .init("messages", .number(messages.count)), .init("bytes", .number(bytes)),
        .init("complete", .flag(isComplete)),
        .init("missing", .number(missing)), .init("refused", .number(refused)), .init("lost", .number(lost)),
      ])
  }
}

extension Reunion: Claimable {
  package var claims: [Claim] {
    cut.claims + divergence.claims + contested.flatMap { $0.first.claims + $0.second.claims }
  }
}

extension Misled: Fact {
  /// The claim `is told otherwise`: `liar` is who sent the falsified message with which that version began.
  public var claim: Claim {
    Claim(
      "is told otherwise",
      [
        .init("node", .node(node)), .init("version", .text(version)), .init("at", .time(at)),
        .init("liar", .senders([lie])),
      ])
  }
}

extension SpreadFacts: Claimable {
  package var claims: [Claim] {
    var claims = [
      Claim(
        "an item spreads",
        spread.claim.arguments + [
          .init("sources", .nodes(sources)), .init("unreached", .nodes(unreached)),
          .init("unreached_but_up", .nodes(unreachedAlive)), .init("sent", .number(traffic.sent)),
          .init("told_new", .number(traffic.useful)), .init("told_newer", .number(traffic.updates)),
          .init("already_knew", .number(traffic.repeated)), .init("did_not_take_it", .number(traffic.unheeded)),
          .init("lost", .number(traffic.lostInAll)),
        ])
    ]
    claims += (misled + misnumbered).claims
    if !renumbered.isEmpty {
      claims.append(
        Claim("take a false number", [.init("item", .text(spread.what)), .init("nodes", .nodes(renumbered))]))
    }
    if let barrier { claims += barrier.cut.claims }
    return claims
  }
}

/// The seed of a simulated run.
public struct Seed: Hashable, Fact {
  /// What all chance of the run was drawn from.
  public var number: UInt64

  /// A seed as the header of a simulated run has it.
  public init(number: UInt64) { self.number = number }

  /// The claim `has the seed`: as a text, since not every reader of JSON holds whole numbers of 64 bits.
  public var claim: Claim { Claim("has the seed", [.init("seed", .word("\(number)"))]) }
}

extension SpreadMethod: Fact {
  /// The claim `goes by`: `fanout` is null where nodes do not keep to one.
  public var claim: Claim {
    let kinds: [Kind: String] = [.directMail: "mail", .push: "push", .pull: "pull", .pushPull: "push-pull"]
    return Claim(
      "goes by",
      [
        .init("method", .word(kinds[kind] ?? "other")), .init("fanout", .number(fanout)),
        .init("mails_first", .flag(mailsFirst)), .init("missed_by_mail", .number(missedByMail)),
        .init("stops", .flag(stop != nil)),
      ])
  }
}
