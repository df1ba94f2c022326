package import Timelines

/// Nodes that a cut of one direction keeps from hearing any leader, and whose higher terms get through.
package struct Disruption: Hashable, Claimable {
  package let cut: Cut
  /// The leaders that step down while it lasts, each on a message of such a node; at least one.
  package let deposed: [Leadership]
  package let messages: [Message]

  package var claims: [Claim] { cut.claims + deposed.claims + messages.claims }
}

extension Episodes {
  /// Nil where the cut is of both directions, or those who are deaf depose nobody.
  package func disruption(by cut: Cut) -> Disruption? {
    let falls = facts.leaderships.prefix(Self.detailed).compactMap { lead -> (Leadership, Message)? in
      guard cut.oneWay, cut.stretch.holds(at: lead.stretch.to), case .steppedDown(let term, let id?) = lead.ending,
        term > lead.term, case let message = facts.message(id), cut.separates(lead.node, from: message.source),
        // Where the deaf have a majority, or a leader already, it is the old leader that is cut off.
        !keepsMajority(message.source, during: cut),
        !facts.leaderships.contains(where: { $0.term > lead.term && $0.stretch.from <= lead.stretch.to })
      else { return nil }
      return (lead, message)
    }
    return falls.isEmpty ? nil : Disruption(cut: cut, deposed: falls.map(\.0), messages: falls.map(\.1))
  }
}
