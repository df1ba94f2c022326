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
    let (story, arrows) = (overview.story, overview.arrows)
    (self.overview, self.story) = (overview, story)
    // Where one value is decided, every acceptance counts; without votes for a leader, they are a phase of their own.
    let isPhase = story.dialect.capabilities.has(.slots) && !story.dialect.capabilities.hasVotes
    // Nor is it routine what happens once or twice.
    let isRepeated = arrows.count { $0.messageClass == .append } > 3 * (overview.order.count - 1)
    let areRepliesRoutine = !story.dialect.capabilities.has(.decree) && !isPhase && isRepeated
    hiddenRoutine = arrows.filter { arrow in
      // Cut off, it would be a fragment without a meaning.
      let isCutOff = arrow.fate == .onItsWay && (arrow.messageClass == .ok || arrow.messageClass == .append)
      return arrows.count > Self.many && (isCutOff || areRepliesRoutine && arrow.messageClass == .ok && arrow.isRoutine)
    }
    let busiest = overview.options.enlargements ? ZoomWindow.busiest(in: overview) : nil
    zoomed = overview.enlargements(of: [busiest].compactMap { $0 }).first
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    let tabled = votes?.messages ?? []
    hiddenVotes = zoomed != nil && tabled.count > Self.many ? tabled : []
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let (top, rows) = overview.drawHead(on: &canvas)
    let discs = Discs(overview.callouts, enlarged: [zoomed?.shown].compactMap { $0 })
    let frame = overview.frame(gap: RightFrame.overviewGap(overview.order.count))
    let hidden = hiddenVotes.union(hiddenRoutine.map(\.message))
    let arrows = overview.arrows.filter { !hidden.contains($0.message) }
    let style = overview.style(
      ribbon: Metrics.rightRibbon, labels: zoomed == nil ? .rare : .none, hasBars: false, below: top)
    let plot = frame.drawPanel(style, arrows, discs.above, from: rows, shade: zoomed?.shown, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: plot.1 - 26, on: &canvas)
    let plots = [plot, zoomed?.draw(under: frame, discs.inside.joined(), from: plot.1, overview.page, on: &canvas)]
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

  /// What the overview does not draw, as entries of the legend.
  private var leftOut: [Page.LegendEntry] {
    let count = Set(hiddenRoutine.map(\.message)).count
    let what = hiddenRoutine.allSatisfy { $0.messageClass == .ok } ? ("reply", "replies") : ("message", "messages")
    let routine =
      "routine \(count == 1 ? what.0 + " is" : what.1 + " are") not drawn\(zoomed == nil ? "" : " in the overview")"
    let parts = [
      (count, routine),
      (
        hiddenVotes.count,
        "\(story.dialect.words[.vote].many) and requests for them are in the table, not in the overview"
      ),
    ]
    return parts.filter { $0.0 > 0 }.map { count, words in
      Page.LegendEntry(words: "\(count.formattedWithSeparators) \(words)", swatchWidth: -7) { _, _ in }
    }
  }
}
