import Dialects
import Facts
import Timelines

/// "A and B convict a node that is left out."
struct AccuseAnother: Headline {
  let conviction: Conviction

  func wordings(in words: Wording) -> [String] {
    ["\(words.opening(conviction.nodes)) \(words.accuse.form(conviction.nodes.count)) a node that is left out"]
  }
}

/// "A and C decide “x” by 52 ms."
struct SomeDecide: Headline {
  /// Of one value, in order of time.
  let decisions: [Decision]

  func wordings(in words: Wording) -> [String] {
    let (nodes, last) = (Set(decisions.map(\.node)).sorted(), decisions[decisions.count - 1])
    let who = "\(words.opening(nodes)) \(words.decide.form(nodes.count))"
    return ["\(who) “\(words.text(last.value, limit: 16))” by \(words.instant(last.at))", who]
  }
}

/// "B finds concurrent writes of x."
struct MeetsConflict: Headline {
  let conflict: Replication.WriteConflict

  func wordings(in words: Wording) -> [String] {
    ["\(words.name(conflict.node)) finds concurrent writes of \(words.text(conflict.key, limit: 16))"]
  }
}

/// "Not all five replicas agree at the end": those that are drawn may.
struct NotAllAgree: Headline {
  let divergence: Replication.Divergence
  let replicas: Count

  func wordings(in words: Wording) -> [String] {
    ["Not all of the \(Wording.count(replicas.number, "replica")) agree \(words.atTheEnd)"]
  }
}
