import Facts
import Telling
import Timelines

// Which remarks an overview has.

extension Overview {
  /// The five that matter most, one more for a second and a third takeover, what the headline presupposes, and all that the author wrote. What the strip shows is not said again, nor are the start and the prelude told.
  /// Where a remark counts the faults that others have not told, all stay.
  static func weightiest(of callouts: [Callout], in story: DrawnRun) -> [Callout] {
    guard story.facts.outages.count <= 4, !story.isChronicle else { return callouts }
    let prelude = story.endOfPrelude
    func weight(_ callout: Callout) -> Int { story.isCommitBeforeReturn(callout) ? 0 : story.weight(of: callout) }
    let ranked = callouts.indices.filter { index in
      !callouts[index].tellsVacancy && !callouts[index].isAuthors && !story.isPremise(callouts[index])
        && (callouts[index].at > story.from || story.firstFault == story.from || story.keepsEnds)
        && (prelude.map { callouts[index].at > $0 } ?? true)
    }
    .sorted { (weight(callouts[$1]), $0) < (weight(callouts[$0]), $1) }
    let takeovers =
      story.caption.isAboutIncidents || !story.facts.membershipChanges.isEmpty ? story.facts.leaderships.count - 1 : 0
    // Who annotates a run reads it closely.
    let kept = ranked.prefix(!story.facts.notes.isEmpty ? 8 : (2...3).contains(takeovers) ? 4 + takeovers : 5)
    return callouts.indices.filter { kept.contains($0) || callouts[$0].isAuthors || story.isPremise(callouts[$0]) }.map
    { callouts[$0] }
  }

  /// The same without the remarks on what a passage spares, but for that which the headline is about.
  func withoutRemarks(sparedBy passage: Passage) -> Overview {
    // That a winner and its rivals have asked for votes goes without saying where these are not enlarged.
    func isImplied(_ callout: Callout) -> Bool {
      !passage.window.contains(callout.at) && !callout.isAuthors && !callout.tellsLoss
        && !story.isFault(at: callout.at)
        && story.facts.elections.contains { election in
          guard case .won(let winner, let at) = election.outcome else { return false }
          return (winner == callout.node || election.candidacies.count > 1)
            && election.candidacies.contains { $0.start == callout.at }
            && callouts.contains { $0.at == at && $0.weight > callout.weight }
        }
    }
    let told = callouts.filter { $0.at == story.caption.focus || !(passage.spares($0, in: story) || isImplied($0)) }
    // Nor is the vote that elects it named, where the next remark says that it leads.
    let kept = told.indices.filter { index in
      let at = told[index].at
      return index == told.count - 1 || told[index + 1].at != at || passage.window.contains(at)
        || told[index].isAuthors || told[index + 1].isAuthors
        || !story.facts.overlaps.contains { $0.stretch.from == at }
    }
    return with(kept.map { told[$0] })
  }

  /// The same without the remarks on commits that have no part in the deposition after a heal, where five others are left.
  var withoutCommitsBeforeReturn: Overview {
    let others = callouts.filter { !story.isCommitBeforeReturn($0) }
    return others.count < 5 ? self : with(others)
  }

  /// The same without a sixth remark that all have decided, where ribbons show that.
  var withoutRemarkOnAgreement: Overview {
    guard story.showsOutcomes, callouts.count > 5, let last = callouts.last, last.node == nil, !last.isAuthors,
      story.facts.decided.count == story.facts.nodes.count, last.at == story.facts.decided.last?.at
    else { return self }
    return with(callouts.dropLast())
  }

  /// The same without the remarks on messages of which none is among `drawn`.
  func explaining(only drawn: [Arrow]) -> Overview { with(callouts.filter { !$0.explainsNone(of: drawn) }) }

  /// The same with remarks that name no message which is not among `drawn`.
  func telling(of drawn: [Arrow]) -> Overview {
    with(
      explaining(only: drawn).callouts.map { callout in
        var callout = callout
        if !drawn.contains(where: { $0.end == callout.at }) { callout.text = callout.brief ?? callout.text }
        return callout
      })
  }

  func nodes(namedIn remarks: [Callout]) -> [NodeID] {
    order.filter { node in remarks.contains { $0.text.names(story.timeline.name(node)) } }
  }
}

extension Prose {
  /// Whether a name is one of its words, as in "F’s yes".
  func names(_ name: String) -> Bool { plain.split { " ’,.:".contains($0) }.contains { $0 == name } }
}
