import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; every message is drawn; the busiest part is enlarged below.
struct StripForm {
  private let overview: Overview
  private let story: DrawnRun
  private let zoomed: ZoomPanel?
  private let votes: VoteMatrix?
  /// Routine that the overview leaves out when there is much of it: replies, and what the end of the run cuts off.
  private let hiddenRoutine: [Arrow]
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
    // What was lost on its way has a place that the table cannot show.
    let lost = tabled.count > Self.many ? [] : arrows.filter { $0.isLost && !$0.isDoomed }.map(\.message)
    hiddenVotes = tabled.subtracting(lost)
    let routine = arrows.count > Self.many ? Self.routine(in: overview, isEnlarged: zoomed != nil) : []
    hiddenRoutine = routine.filter { !tabled.contains($0.message) }
  }

  private static func routine(in overview: Overview, isEnlarged: Bool) -> [Arrow] {
    let story = overview.story
    let isSteep = Double(story.typicalLatency.microseconds) * overview.time.scale < ArrowLayouter.steep
    // Many grants side by side are a blot, and the ribbon of the leader says that they came.
    let areVotes = story.dialect.capabilities.hasVotes && !story.seen.elections.isEmpty
    let hidesGrants = isEnlarged && isSteep && areVotes && overview.order.count > 3
    let hidesReplies = story.hasRoutineReplies
    return overview.arrows.filter { arrow in
      switch arrow.messageClass {
      // Cut off, it would be a fragment without a meaning.
      case .append: arrow.fate == .onItsWay
      case .ok: arrow.fate == .onItsWay || hidesReplies && arrow.isRoutine
      case .yes: hidesReplies && hidesGrants && arrow.fate == .received && arrow.lie == nil
      default: false
      }
    }
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let (top, rows) = overview.drawHead(on: &canvas)
    let discs = Discs(overview.callouts, enlarged: [zoomed?.shown].compactMap { $0 })
    let frame = overview.frame(gap: RightFrame.overviewGap(overview.order.count, isEnlarged: zoomed != nil))
    let hidden = hiddenVotes.union((hiddenRoutine + ticks.arrows).map(\.message))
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
      panels, votes: votes, own: ([], ticks.legend(until: story.to, canvas.theme) + leftOut), from: end, on: &canvas)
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

  /// What the overview does not draw, as an entry of the legend: "not in the overview: 82 routine replies, 6 granted votes".
  private var leftOut: [Page.LegendEntry] {
    let (grants, routine) = (
      hiddenRoutine.filter { $0.messageClass == .yes }, hiddenRoutine.filter { $0.messageClass != .yes }
    )
    let vote = story.dialect.words[.vote]
    let isReplies = routine.allSatisfy { $0.messageClass == .ok }
    let parts = [
      (
        Set(routine.map(\.message)).count,
        isReplies ? ("routine reply", "routine replies") : ("routine message", "routine messages")
      ),
      (Set(grants.map(\.message)).count, ("granted \(vote.one)", "granted \(vote.many)")),
      (hiddenVotes.count, ("message of the table", "messages of the table")),
    ].filter { $0.0 > 0 }.map { count, noun in "\(count.formattedWithSeparators) \(count == 1 ? noun.0 : noun.1)" }
    guard !parts.isEmpty else { return [] }
    let words = "\(zoomed == nil ? "not drawn" : "not in the overview"): \(parts.joined(separator: ", "))"
    return [Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }]
  }
}
