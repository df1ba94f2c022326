package import Timelines

extension Commitment: Fact {
  /// The claim `is committed`: the entry, who first knew of it, and whose logs held it at that moment.
  public var claim: Claim {
    Claim(
      "is committed",
      [
        .init("index", .number(index)), .init("term", .term(term)), .init("value", .text(value)),
        .init("at", .time(at)), .init("node", .node(node)), .init("holders", .nodes(holders)),
        .init("down_holders", .nodes(downHolders)),
      ])
  }
}

extension ClientRequest: Fact {
  /// The claim `is asked for`: `answered` is null without an answer, `attempts` counts how often a node was asked; `since` and `told`
  /// are what the client saw, and null where the run does not tell that. `arrived` is before `at` where it has lain at a node.
  public var claim: Claim {
    Claim(
      "is asked for",
      [
        .init("number", .number(number)), .init("text", .text(text)), .init("at", .time(at)),
        .init("answered", .time(answered?.at)), .init("succeeded", .flag(succeeded)),
        .init("attempts", .number(attempts.count)), .init("since", .time(wait?.from)),
        .init("told", .time(wait?.until)), .init("arrived", .time(arrival)),
      ])
  }
}

extension Overwriting: Fact {
  /// The claim `is overwritten`: `gone` says that no log holds the old entry at the end.
  public var claim: Claim {
    Claim(
      "is overwritten",
      [
        .init("index", .number(index)), .init("node", .node(node)), .init("at", .time(at)), .init("old", .text(old)),
        .init("new", .text(new)), .init("gone", .flag(isGone)), .init("holders", .nodes(holders)),
      ])
  }
}

extension LogsRepaired: Fact {
  package var claim: Claim {
    Claim(
      "repairs", [.init("node", .node(leader)), .init("at", .time(at)), .init("nodes", .nodes(nodes))])
  }
}

extension UncommittedEntry: Fact {
  /// The claim `is not committed`: `holders` are all whose logs held the entry at any time.
  public var claim: Claim {
    Claim(
      "is not committed",
      [
        .init("index", .number(index)), .init("value", .text(value)), .init("at", .time(at)),
        .init("holders", .nodes(holders)),
      ])
  }
}

extension Decision: Fact {
  /// The claim `decides`: that of one node, when it took the value for decided.
  public var claim: Claim {
    Claim(
      "decides",
      [.init("at", .time(at)), .init("node", .node(node)), .init("value", .text(value)), .init("term", .term(term))])
  }
}

extension Command: Claimable {
  package var claims: [Claim] {
    request.claims + commitment.claims + [
      Claim("takes effect", [.init("copies", .number(copies)), .init("once", .flag(tookEffectOnce))])
    ]
  }
}

extension InheritedCommand: Claimable {
  package var claims: [Claim] { command.claims + fall.claims }
}

extension Transaction: Fact {
  /// The claim `prepares`: `first` is when the first node was prepared, `refuser` the first that could not commit, `alone` whether
  /// somebody who was prepared ended it before the manager did.
  public var claim: Claim {
    Claim(
      "prepares",
      [
        .init("manager", .node(manager)), .init("prepared", .nodes(prepared.map(\.node))),
        .init("first", .time(prepared.first?.at)), .init("lost", .flag(prepared.first?.lostAt != nil)),
        .init("refuser", .node(refuser)), .init("inquirer", .node(inquirer)), .init("alone", .flag(endsWithoutManager)),
      ])
  }
}

extension UnheardDecision: Claimable {
  package var claims: [Claim] { [decision.claim, Claim("still wait", [.init("nodes", .nodes(nodes))])] }
}

extension Wait: Claimable {
  package var claims: [Claim] {
    outage.claims + [
      Claim("waits", [.init("nodes", .nodes(nodes)), .init("since", .time(since)), .init("until", .time(until))])
    ]
  }
}

/// A client that asks for something again.
package struct Retry: Fact {
  package let node: NodeID
  package let at: Instant

  package init(_ attempt: ClientRequest.Attempt) { (node, at) = (attempt.node, attempt.at) }

  package var claim: Claim { Claim("is asked again", [.init("node", .node(node)), .init("at", .time(at))]) }
}

extension ClientRequest.Attempt: Fact {
  /// The claim `answers`, made of the attempt that was answered: who answered the client, and when.
  public var claim: Claim { Claim("answers", [.init("at", .time(at)), .init("node", .node(node))]) }
}
