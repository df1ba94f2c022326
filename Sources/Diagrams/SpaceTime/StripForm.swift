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

  /// More messages than these hide each other.
  private static let many = 60

  init(_ overview: Overview) {
    let arrows = overview.arrows
    (self.overview, story) = (overview, overview.story)
    let busiest = overview.options.enlargements ? ZoomWindow.busiest(in: overview) : nil
    let zoomed = busiest.flatMap { overview.enlargement(of: $0) }
    hiddenRoutine = arrows.count > Self.many ? Self.routine(in: overview, isEnlarged: zoomed != nil) : []
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    self.zoomed = zoomed?.sparing(votes)
    let tabled = votes?.messages ?? []
    // Requests share a trunk; they give way only when they are many.
    let answers = arrows.filter { $0.messageClass != .ask && !$0.isLost }.map(\.message)
    let spared = zoomed == nil ? [] : tabled.count > Self.many ? tabled : tabled.intersection(answers)
    hiddenVotes = spared.subtracting(hiddenRoutine.map(\.message))
  }

  private static func routine(in overview: Overview, isEnlarged: Bool) -> [Arrow] {
    let story = overview.story
    let isSteep = Double(story.typicalLatency.microseconds) * overview.time.scale < ArrowLayouter.steep
    // Many grants side by side are a blot, and the ribbon of the leader says that they came.
    let hidesGrants = isEnlarged && isSteep && overview.order.count > 3
    let hidesReplies = story.hasRoutineReplies
    return overview.arrows.filter { arrow in
      switch arrow.messageClass {
      // Cut off, it would be a fragment without a meaning.
      case .append: arrow.fate == .onItsWay
      case .ok: arrow.fate == .onItsWay || hidesReplies && arrow.isRoutine
      case .yes: hidesReplies && hidesGrants && arrow.fate == .received && arrow.lie == nil && !arrow.isTelling
      default: false
      }
    }
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let (top, rows) = overview.drawHead(on: &canvas)
    let discs = Discs(overview.callouts, enlarged: [zoomed?.shown].compactMap { $0 })
    let frame = overview.frame(gap: RightFrame.overviewGap(overview.order.count, isEnlarged: zoomed != nil))
    let hidden = hiddenVotes.union(hiddenRoutine.map(\.message))
    let arrows = overview.arrows.filter { !hidden.contains($0.message) }
    let style = overview.style(
      ribbon: Metrics.rightRibbon, labels: zoomed == nil ? .rare : .none, hasBars: false, below: top)
    let plot = frame.drawPanel(style, arrows, discs.above, from: rows, shade: zoomed?.shown, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: plot.1 - 26, on: &canvas)
    let plots = [plot, zoomed?.draw(under: frame, discs.inside[0], from: plot.1, overview.page, on: &canvas)]
      .compactMap { $0 }
    let panels = plots.map(\.0)
    let height = overview.drawFoot(
      panels, votes: votes, own: ([], leftOut), from: plots[plots.count - 1].1, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels, given: arrows), panels: panels)
  }

  /// What the overview leaves out is drawn all the same when the enlargement shows it.
  private func account(_ panels: [Panel], given arrows: [Arrow]) -> Scene.MessageAccount {
    var account = story.account(of: panels, with: arrows)
    let folded = story.selfMessages.count { overview.time.isTornOut($0.at) }
    account.drawn -= folded
    account.folded += folded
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
      (hiddenVotes.count, ("other message of the table", "other messages of the table")),
    ].filter { $0.0 > 0 }.map { count, noun in "\(count.formattedWithSeparators) \(count == 1 ? noun.0 : noun.1)" }
    guard !parts.isEmpty else { return [] }
    let words = "\(zoomed == nil ? "not drawn" : "not in the overview"): \(parts.joined(separator: ", "))"
    return [Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }]
  }
}
