import Facts
import Scenes
import Telling
import Timelines

/// A leader that is cut off, is asked by a client all the same, and steps down by itself.
///
/// Timers bring that about and no message does, so that it is enlarged on their scale: messages stand upright in it.
struct Abdication {
  let lead: Leadership
  /// From two rounds or so before the cut to shortly after the lead has ended.
  let window: ZoomWindow
  /// When the last message has reached the leader.
  let lastHeard: Instant?

  /// In latencies: in a time that is shorter, messages are slanted enough to be followed.
  private static let shortest: Int64 = 40

  /// Nil where the headline is about another moment, or the time is short, or no small part of the run.
  init?(in story: DrawnRun) {
    let alone = story.facts.leaderships.first { if case .steppedDown(_, on: nil) = $0.ending { true } else { false } }
    let attempts = story.facts.requests.flatMap(\.attempts)
    guard story.showsGist, let lead = alone, story.contains(lead.stretch.to),
      let cut = story.facts.cuts.first(where: {
        lead.stretch.from < $0.stretch.from && $0.stretch.holds(at: lead.stretch.to)
      }),
      attempts.contains(where: { $0.node == lead.node && cut.stretch.from < $0.at && $0.at < lead.stretch.to }),
      story.caption.focus.map((cut.stretch.from...lead.stretch.to).contains) ?? true
    else { return nil }
    let length = lead.stretch.to - cut.stretch.from
    let third = Elapsed(microseconds: length.microseconds / 3)
    guard length > story.typicalLatency * Self.shortest, length * 3 < story.to - story.from else { return nil }
    let before = min(max((story.heartbeatPeriod ?? third) * 2, third), length)
    // Whoever asks next is another tale.
    let next = attempts.map(\.at).filter { $0 > lead.stretch.to }.min() ?? .never
    self.lead = lead
    window = ZoomWindow(
      from: max(cut.stretch.from - before, story.from),
      to: min(lead.stretch.to + third, next - .microseconds(1), story.to))
    lastHeard = story.arrows.filter { $0.target == lead.node && $0.fate == .received && $0.end <= lead.stretch.to }
      .map(\.end).max()
  }

  /// What the leader sends to the lanes beside it.
  func rounds(on lanes: [NodeID], in story: DrawnRun) -> [Arrow] {
    story.arrows.filter { arrow in
      arrow.source == lead.node && arrow.messageClass == .append && lanes.contains(arrow.target)
        && abs(lanes.way(of: arrow)) == 1 && window.contains(arrow.start) && window.contains(arrow.end)
    }
  }
}

extension Panel {
  /// Measures in the ribbon of the leader of an ``Abdication`` how long it has heard nothing, where there is room for the words.
  func drawSilence(on canvas: inout Canvas) {
    guard let abdication = style.abdication, let heard = abdication.lastHeard, story.contains(heard),
      let lane = lanes[abdication.lead.node]
    else { return }
    let (end, theme) = (abdication.lead.stretch.to, canvas.theme)
    let (from, to, y) = (axes.time.position(heard), axes.time.position(end) - 3, axes.across(lane.node))
    let words = "hears nothing for \(end - heard)"
    let width = canvas.width(words, size: Metrics.roleSize, weight: .semibold)
    // The word of its role stands at the head of the ribbon.
    let blocked = taken(on: lane) + [axes.time.start...axes.time.start + 76]
    guard from < to, !blocked.contains(where: { $0.contains(from) }),
      let room = Intervals.longestGap(in: from...to, without: blocked), room.upperBound - room.lowerBound > width + 30
    else { return }
    let (middle, tag) = ((room.lowerBound + room.upperBound) / 2, Tag(.decoration, style: "silence"))
    let lines = Intervals.gaps(in: from...to, without: blocked + [(middle - width / 2 - 6)...(middle + width / 2 + 6)])
      .map { Path.line(Point($0.lowerBound, y), Point($0.upperBound, y)) }
    for line in lines + [from, to].map({ .line(Point($0, y - 4), Point($0, y + 4)) }) {
      canvas.stroke(line, theme.onSolid, width: 1, tag, in: .lane)
    }
    canvas.text(
      words, size: Metrics.roleSize, weight: .semibold, color: theme.onSolid, at: Point(middle, y + 4), anchor: .middle,
      Tag(.roleWord, node: story.timeline.name(lane.node), style: "silence"))
  }
}
