import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; a message is a line, a tick, or counted in the legend; one part is enlarged below.
struct StripForm {
  private let overview: Overview
  private let story: DrawnRun
  private let zoomed: ZoomPanel?
  private let votes: VoteMatrix?
  /// Routine that the overview leaves out when there is much of it: replies, and what the end of the run cuts off.
  private let hiddenRoutine: [Arrow]
  /// Votes of won elections that would be a blot.
  private let hiddenVictories: [Arrow]
  /// Votes and requests for them that stand in the matrix instead.
  private let hiddenVotes: Set<Int>
  private let ticks: RoundTicks

  /// More messages than these hide each other.
  private static let many = 60

  init(_ overview: Overview) {
    let arrows = overview.arrows
    (self.overview, story) = (overview, overview.story)
    let busiest = overview.options.enlargements ? ZoomWindow.busiest(in: overview) : nil
    let zoomed = busiest.flatMap(overview.enlargement)
    ticks = RoundTicks(overview)
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    self.zoomed = zoomed?.sparing(votes)
    let tabled = zoomed == nil ? [] : votes?.messages ?? []
    // Of a loss by chance, a copy or a lie the table says nothing.
    let singular = arrows.filter { $0.isLost && !$0.isDoomed || $0.isDuplicate || $0.lie != nil }
    hiddenVotes = tabled.subtracting(singular.map(\.message))
    let isMany = arrows.count > Self.many
    hiddenRoutine = isMany ? Self.routine(in: overview) : []
    hiddenVictories =
      isMany && zoomed != nil ? Self.votesOfVictories(in: overview).filter { !tabled.contains($0.message) } : []
  }

  private static func routine(in overview: Overview) -> [Arrow] {
    let hidesReplies = overview.story.hasRoutineReplies
    return overview.arrows.filter { arrow in
      // Cut off, it would be a fragment without a meaning.
      let isCutOff = arrow.fate == .onItsWay && (arrow.messageClass == .ok || arrow.messageClass == .append)
      return isCutOff || hidesReplies && arrow.messageClass == .ok && arrow.isRoutine
    }
  }

  /// Of elections that were won all but the winner's requests, where they would stand upright side by side: a blot, and the leader's
  /// ribbon says how it went.
  private static func votesOfVictories(in overview: Overview) -> [Arrow] {
    let story = overview.story
    guard overview.order.count > 3, story.dialect.capabilities.hasVotes,
      Double(story.typicalLatency.microseconds) * overview.time.scale < ArrowLayouter.steep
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

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let (top, rows) = overview.drawHead(on: &canvas)
    let discs = Discs(overview.callouts, enlarged: [zoomed?.shown].compactMap { $0 })
    let frame = overview.frame(gap: RightFrame.overviewGap(overview.order.count, isEnlarged: zoomed != nil))
    let hidden = hiddenVotes.union((hiddenRoutine + hiddenVictories + ticks.arrows).map(\.message))
    let arrows = overview.arrows.filter { !hidden.contains($0.message) }
    let style = overview.style(
      ribbon: Metrics.rightRibbon, labels: zoomed != nil ? .none : story.hasRoutineReplies ? .rare : .all,
      hasBars: false, below: top)
    let (panel, bottom) = frame.drawPanel(
      style, arrows, discs.above, from: rows, shade: zoomed?.shown, ticks: ticks, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom - 26, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      [zoomed].compactMap { $0 }, under: frame, discs.inside, from: bottom, overview.page, on: &canvas)
    let panels = [panel] + enlarged
    let height = overview.drawFoot(
      panels, votes: votes, own: ([], ticks.legend(canvas.theme) + leftOut), from: end, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels, given: arrows), panels: panels)
  }

  /// What the overview leaves out is drawn all the same when the enlargement shows it.
  private func account(_ panels: [Panel], given arrows: [Arrow]) -> Scene.MessageAccount {
    var account = story.account(of: panels, with: arrows)
    let folded = story.selfMessages.count { overview.time.isTornOut($0.at) }
    account.drawn -= folded
    let ticked = Set(ticks.arrows.map(\.message)).subtracting(panels.flatMap(\.arrows).map(\.arrow.message)).count
    account.texture = ticked
    account.folded += folded - ticked
    return account
  }

  /// What the overview does not draw, for the legend: "not in the overview: 82 routine replies, 6 messages of won elections".
  private var leftOut: [Page.LegendEntry] {
    func counted(_ messages: some Sequence<Int>, _ one: String, _ many: String) -> [String] {
      let count = Set(messages).count
      return count == 0 ? [] : ["\(count.formattedWithSeparators) \(count == 1 ? one : many)"]
    }
    let election = story.dialect.words[.election]
    let what = hiddenRoutine.allSatisfy { $0.messageClass == .ok } ? ("reply", "replies") : ("message", "messages")
    let parts =
      counted(hiddenRoutine.map(\.message), "routine \(what.0)", "routine \(what.1)")
      + counted(hiddenVictories.map(\.message), "message of a won \(election.one)", "messages of won \(election.many)")
      + counted(hiddenVotes, "message of the table", "messages of the table")
    let lines =
      overview.options.width < 660 || parts.count > 2 || parts.isEmpty ? parts : [parts.joined(separator: ", ")]
    let opening = zoomed == nil ? "not drawn" : overview.options.width < 400 ? "not above" : "not in the overview"
    return lines.map { Page.LegendEntry(words: "\(opening): \($0)", swatchWidth: -7) { _, _ in } }
  }
}
