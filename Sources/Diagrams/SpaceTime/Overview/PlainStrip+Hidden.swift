import Dialects
import Facts
import Scenes
import Telling
import Timelines

// The messages that an overview without a gist has no use for, and how its legend counts them.

extension PlainStrip {
  static func routine(in overview: Overview) -> [Arrow] {
    let hidesReplies = overview.story.hasRoutineReplies
    return overview.arrows.filter { arrow in
      // Cut off, it would be a fragment without a meaning.
      let isCutOff = arrow.fate == .onItsWay && (arrow.messageClass == .ok || arrow.messageClass == .append)
      return isCutOff || hidesReplies && arrow.messageClass == .ok && arrow.isRoutine
    }
  }

  /// Of elections that were won all but the winner's requests, where they would stand upright side by side: a blot, and the leader's
  /// ribbon says how it went.
  static func votesOfVictories(in overview: Overview) -> [Arrow] {
    let story = overview.story
    guard story.dialect.capabilities.hasVotes,
      overview.slant < ArrowLayouter.steep
    else { return [] }
    // A pre-vote comes before the candidacy, and a late vote after the victory.
    let reach = story.typicalLatency * 4
    return story.seen.elections.flatMap { election -> [Arrow] in
      guard case .won(let winner, let at) = election.outcome else { return [] }
      let (during, candidates) = ((min(election.start, at) - reach)...(at + reach), election.candidates)
      return overview.arrows.filter { arrow in
        guard during.contains(arrow.start), arrow.fate == .received, arrow.lie == nil, !arrow.isDuplicate else {
          return false
        }
        return switch arrow.messageClass {
        case .yes, .no: candidates.contains(arrow.target)
        case .ask: arrow.source != winner && candidates.contains(arrow.source)
        default: false
        }
      }
    }
  }

  /// What the overview does not draw, for the legend: "not in the overview: 82 routine replies, 6 messages of won elections".
  static func legend(
    counting hidden: (routine: [Arrow], victories: [Arrow], votes: Set<Int>, allToAll: Set<Int>), in overview: Overview,
    isEnlarged: Bool
  ) -> [Page.LegendEntry] {
    func counted(_ messages: some Sequence<Int>, _ one: String, _ many: String) -> [String] {
      let count = Set(messages).count
      return count == 0 ? [] : ["\(count.formattedWithSeparators) \(count == 1 ? one : many)"]
    }
    let dialect = overview.story.dialect
    let election = dialect.words[dialect.capabilities.has(.decree) ? .era : .election]
    let what =
      hidden.routine.allSatisfy { $0.messageClass == .ok }
      ? ("routine reply", "routine replies")
      : hidden.routine.allSatisfy { [.append, .ok].contains($0.messageClass) }
        ? ("routine message", "routine messages") : ("message", "messages")
    let parts =
      counted(hidden.routine.map(\.message), what.0, what.1)
      + counted(hidden.victories.map(\.message), "message of a won \(election.one)", "messages of won \(election.many)")
      + counted(hidden.votes, "message of the table", "messages of the table")
      + counted(hidden.allToAll, "message from all to all", "messages from all to all")
    let lines =
      overview.options.width < 660 || parts.count > 2 || parts.isEmpty ? parts : [parts.joined(separator: ", ")]
    let opening = StripForm.opening(of: overview, isEnlarged: isEnlarged)
    return lines.map { Page.LegendEntry(words: "\(opening): \($0)", swatchWidth: -7) { _, _ in } }
  }
}
