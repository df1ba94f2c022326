import Facts
import Telling
import Timelines

/// A leader that is cut off, is asked by a client all the same, and steps down by itself.
///
/// Timers bring that about and no message does, so that it is enlarged on their scale: messages stand upright in it.
struct Abdication {
  let lead: Leadership
  /// From two rounds or so before the cut to shortly after the lead has ended.
  let window: ZoomWindow
  /// When the cut began.
  let cutOff: Instant
  /// Under which it has answered a read behind the cut.
  let lease: Lease?
  /// Whether the window has a request that comes after the lead: the overview has no room for both.
  let hasNextRequest: Bool

  /// In latencies: in a time that is shorter, messages are slanted enough to be followed.
  private static let shortest: Int64 = 40

  /// Nil where the headline is about another moment, or the time is short, or no small part of the run.
  init?(in story: DrawnRun) {
    let alone = story.facts.leaderships.first { if case .steppedDown(_, on: nil) = $0.ending { true } else { false } }
    let attempts = story.facts.requests.flatMap(\.attempts)
    guard story.allowsGist, let lead = alone, story.contains(lead.stretch.to),
      let cut = story.facts.cuts.first(where: {
        lead.stretch.from < $0.stretch.from && $0.stretch.holds(at: lead.stretch.to)
      }),
      story.facts.writable.contains(where: { $0.node == lead.node && $0.stretch.to == cut.stretch.from }),
      attempts.contains(where: { $0.node == lead.node && cut.stretch.from < $0.at && $0.at < lead.stretch.to }),
      story.caption.focus.map((cut.stretch.from...lead.stretch.to).contains) ?? true
    else { return nil }
    let length = lead.stretch.to - cut.stretch.from
    let third = Elapsed(microseconds: length.microseconds / 3)
    // What the headline is about is worth an enlargement that gains less.
    let parts: Int64 = story.caption.focus == nil ? 3 : 2
    guard length > story.typicalLatency * Self.shortest,
      length * parts < story.to - story.from || story.framesAbdication
    else { return nil }
    let before = min(max((story.heartbeatPeriod ?? third) * 2, third), length)
    let air = Elapsed(microseconds: length.microseconds / 6)
    // Who asks it soon afterwards would be taken for the one who has waited, if they did not stand side by side.
    let next = attempts.filter { $0.node == lead.node && $0.at > lead.stretch.to }.map(\.at).min()
      .flatMap { ($0 - lead.stretch.to) * 4 < length * 3 ? $0 : nil }
    (self.lead, cutOff, hasNextRequest) = (lead, cut.stretch.from, next != nil)
    let read = story.facts.requests.first { request in
      guard let answer = request.answered, request.succeeded else { return false }
      return answer.node == lead.node && (cut.stretch.from..<lead.stretch.to).contains(answer.at)
        && story.facts.isRead(request)
    }
    lease = read?.answered.flatMap { story.facts.lease(of: lead.node, at: $0.at) }
    // The end of a lease is shown unless it is far off.
    let expiry = lease.map(\.to).flatMap { $0 < lead.stretch.to + length ? $0 : nil }
    let ends = [lead.stretch.to + third, expiry.map { $0 + air }, next.map { $0 + third }].compactMap(\.self)
    window = ZoomWindow(from: max(cut.stretch.from - before, story.from), to: min(ends.max() ?? .never, story.to))
  }

  /// Whether it would be less than twice as large as in an overview, and is not the headline's moment: it would only repeat that.
  func isSeenWell(in story: DrawnRun, on time: TimeMap) -> Bool {
    story.framesAbdication || (window.to - window.from) * 2 > time.shownLength && story.caption.focus == nil
  }

  /// What the leader sends to the lanes beside it; of rounds whose crosses would touch, the first.
  func rounds(on lanes: [NodeID], in story: DrawnRun, _ time: TimeMap) -> [Arrow] {
    let sent = story.arrows.filter { arrow in
      arrow.source == lead.node && arrow.messageClass == .append && lanes.contains(arrow.target)
        && abs(lanes.way(of: arrow)) == 1 && window.contains(arrow.start) && window.contains(arrow.end)
    }
    return sent.reduce(into: []) { kept, arrow in
      let last = kept.last { $0.target == arrow.target }
      if last.map({ time.position(arrow.start) - time.position($0.start) > 9 }) ?? true { kept.append(arrow) }
    }
  }

  /// The remarks of an overview, and in any case why the leader steps down; nothing of what it does after the window,
  /// nor that a rival leads where the next remark says that two do.
  func remarks(of overview: Overview) -> [Callout] {
    let (story, chosen) = (overview.story, overview.callouts)
    guard story.facts.notes.isEmpty else { return chosen }
    let all = SpaceTimeFigure.callouts(story, overview.options)
    return all.enumerated().filter { index, callout in
      if callout.node == lead.node && callout.at == lead.stretch.to { return true }
      let isRepeated =
        all.dropFirst(index + 1).first.map { $0.at == callout.at && chosen.contains($0) } == true
        && story.facts.overlaps.contains { $0.stretch.from == callout.at }
      let isLater = callout.node == lead.node && callout.at > window.to && !story.isFault(at: callout.at)
      return chosen.contains(callout) && (callout.at == story.caption.focus || !isRepeated && !isLater)
    }.map(\.element)
  }
}

extension DrawnRun {
  /// Among more than three nodes, the time of its ``Abdication`` and of the election of the successor, where that is all that goes wrong and
  /// the headline is about no moment of it; else nil.
  ///
  /// An overview of the whole run would say little more than an enlargement of that time, and the election would be in neither.
  var aroundAbdication: DrawnRun? {
    guard nodes.count > 3, caption.focus == nil, facts.faults.count == 1, facts.leaderships.count == 2,
      facts.notes.isEmpty, let abdication = Abdication(in: self), abdication.lead == facts.leaderships[0]
    else { return nil }
    let (window, victory) = (abdication.window, facts.leaderships[1].stretch.from)
    let air = Elapsed(microseconds: (max(victory, window.to) - window.from).microseconds / 7)
    let end = max(window.to, victory + air)
    guard let earliest = afterFirstElection?.from, abdication.cutOff < victory, end < to else { return nil }
    // A request at the very beginning would stand on the first pill.
    let early = facts.requests.map { $0.at - air }.filter { window.from - air * 2 < $0 }
    var story = part(from: max(early.reduce(window.from, min), earliest), to: end)
    story.framesAbdication = true
    return story
  }
}

extension Panel {
  /// "cannot commit for 1.11 s", of the hollow ribbon of an ``Abdication``; nil of any other. A lease has a row, which says more.
  func words(ofTimeBehindCut stretch: Lane.Stretch) -> String? {
    guard let abdication = style.abdication, abdication.lease == nil, stretch.from == abdication.cutOff,
      stretch.to == abdication.lead.stretch.to
    else { return nil }
    return "\(story.wordsOfPowerless) for \(stretch.to - stretch.from)"
  }
}
