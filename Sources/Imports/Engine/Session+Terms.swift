import Timelines

extension Session {
  /// A node may say that it leads a moment before it says in which term: that is one lead.
  mutating func findTermsOfPromotions() {
    for node in sequences.indices {
      let roles = indices(of: .role, on: node)
      for (first, next) in zip(roles, roles.dropFirst())
      where drafts[first].term == nil && drafts[next].time - drafts[first].time < Self.minimumSilence
        && drafts[first][.role] == Role.leader.word && drafts[next][.role] == Role.leader.word
      {
        drafts[first].term = drafts[next].term
      }
    }
  }

  /// Where a leader or candidate steps down in a line without a term, it has that of the message just received, if that is newer (Raft §5.1).
  /// Later lines without a term keep that one.
  mutating func findTermsOfStepDowns() {
    for node in sequences.indices
    where indices(of: .role, on: node).contains(where: { drafts[$0].provenance == .inferred }) {
      var (heard, stands, taken) = (Int?.none, false, Int?.none)
      for index in indices(of: .role, .receive, on: node) {
        guard drafts.kind(at: index) == .role else {
          heard = index
          continue
        }
        let draft = drafts[index]
        defer { (heard, stands) = (nil, [Role.leader.word, Role.candidate.word].contains(draft[.role])) }
        guard draft.provenance == .inferred, let term = draft.term else {
          taken = nil
          continue
        }
        if stands, draft[.role] == Role.follower.word, let receipt = heard.map({ drafts[$0] }),
          draft.time - receipt.time <= Self.moment
        {
          taken = receipt.term ?? taken
        }
        drafts[index].term = max(term, taken ?? term)
      }
    }
  }
}
