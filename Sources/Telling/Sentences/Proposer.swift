import Dialects
import Facts
import Timelines

/// After what a cut parts: "so A reaches only two of seven: no quorum", "but A still reaches three of five, a quorum".
struct Predicament: Sentence {
  /// Of a proposer.
  let company: Company
  let majority: Majority

  var hasQuorum: Bool { company.nodes.count >= majority.size }

  func told(in words: Wording) -> String {
    let (name, share) = (words.name(company.node), words.share(company.nodes.count, of: majority))
    if hasQuorum { return "but \(name) still reaches \(share), a quorum" }
    return company.nodes.count == 1 ? "so \(name) has no quorum" : "so \(name) reaches only \(share): no quorum"
  }
}

/// "Cut off from a quorum, A prepares twelve ballots in vain", "D is down; A still decides x in 40 ms."
struct BallotsUnderFault: Headline {
  /// All of one proposer, up to the decision.
  let ballots: [Ballot]
  let decision: Decision?
  /// As its second ballot begins, or as it decides in its first.
  let predicament: Predicament
  /// One cut or some crashes, all in force then.
  let cuts: [Cut]
  let outages: [Outage]

  func wordings(in words: Wording) -> [String] {
    let name = words.name(predicament.company.node)
    let missing = (0..<predicament.majority.nodeCount).map { NodeID($0) }.filter {
      !predicament.company.nodes.contains($0)
    }
    let share = words.share(missing.count, of: predicament.majority)
    let trouble = cuts.isEmpty ? "With \(share) down" : "Cut off from a quorum"
    guard let decision else {
      return ["\(trouble), \(name) \(words.stand.one) \(Wording.count(ballots.count, words.era)) in vain"]
    }
    let decides = "\(words.decide.one) \(words.value(decision.value))"
    guard predicament.hasQuorum else {
      return ["\(trouble), \(name) \(decides) only after \(cuts.isEmpty ? "a restart" : "the heal")"]
    }
    let state = "\(missing.count == 1 ? "is" : "are") \(cuts.isEmpty ? "down" : "cut off")"
    return ["\(words.opening(missing)) \(state); \(name) still \(decides) in \(decision.at - ballots[0].start)"]
  }
}

/// "A is cut off from a quorum; E has one, and decides y."
struct ProposersApart: Headline {
  let cut: Cut
  let decision: Decision
  /// Of the node that decides, and of the other proposer, as it does.
  let own: Predicament
  let rival: Predicament

  func wordings(in words: Wording) -> [String] {
    let decides = "\(words.decide.one) \(words.value(decision.value))"
    return [
      "\(words.name(rival.company.node)) is cut off from a quorum; \(words.name(decision.node)) has one, and \(decides)"
    ]
  }
}
