import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The bands above and below a story that stand for the prelude and the epilogue of its run, and say what these hold.
struct StoryEnds {
  /// Longest first; empty where the story begins, or ends, with its run.
  private var before: [String] = []
  private var after: [String] = []

  init(of story: DrawnRun, in whole: DrawnRun) {
    // Where nothing has happened yet, the axis says all.
    if story.from > whole.from, story.from != whole.endOfSilence {
      let length = "the first \(story.from - whole.from)"
      let leads = whole.facts.leaderships.filter { $0.stretch.from < story.from }.map { lead in
        let term = lead.term.isKnown ? " " + whole.dialect.short(lead.term) : ""
        let name = Wording.called(whole.timeline.name(lead.node))
        guard lead.stretch.from > whole.from else { return "\(name) \(whole.dialect.words[.lead].one)\(term)" }
        return "\(name) becomes \(whole.dialect.word(.leader))\(term.isEmpty ? "" : " of" + term)"
      }
      let count = whole.arrows.count { $0.start < story.from }
      let sent = count == 0 ? story.noMessages : Wording.count(count, "message", digits: true)
      let opening = "\(length): \(leads.isEmpty ? sent : leads.joined(separator: ", "))"
      let done = whole.caption.isAboutIncidents ? whole.commands { $0 < story.from } : 0
      let commands = done == 0 ? [] : [Wording.count(done, "command")]
      before = commands.flatMap { ["\(opening); \($0) committed", "\(length): \($0) committed"] } + [opening, length]
    }
    if story.to < whole.to {
      let (length, count) = ("the last \(whole.to - story.to)", whole.arrows.count { $0.start > story.to })
      // Some may still arrive.
      let messages =
        count == 0
        ? "no more messages are sent" : "\(count.formattedWithSeparators) more \(count == 1 ? "message" : "messages")"
      let deeds = Self.deeds(after: story.to, in: whole)
      let isSilent = !whole.arrows.contains { $0.end > story.to }
      let counted = isSilent ? story.noMessages : messages
      let asked = whole.facts.hasRoles ? 0 : whole.facts.requests.count { $0.at > story.to }
      let all = (asked == 0 ? [] : [Wording.count(asked, "more request")]) + deeds
      // As many as have room, and that there are others.
      let lists = all.indices.reversed().map { last in
        all[...last].joined(separator: ", ") + (last == all.count - 1 ? "" : ", and more")
      }
      // "E is back" would seem to be so all that time.
      let later = whole.caption.callouts.filter { $0.at > story.to }
      let isOneFault = all.count == 1 && later.count == 1 && whole.isFault(at: later[0].at) && !later[0].standsForOthers
      let dated =
        isOneFault
        ? ["\(all[0]) at \(Wording(whole.facts).instant(later[0].at, inMilliseconds: true))"] : []
      after =
        (dated + lists.prefix(1)).map { "\(length), not drawn: \($0)" } + lists.map { "\(length): \($0)" }
        + ["\(counted) in \(length)", length]
    }
  }

  /// What the remarks after an instant tell, each once. A command that the picture has not shown goes without its name.
  private static func deeds(after end: Instant, in whole: DrawnRun) -> [String] {
    var known: Set<String> = []
    let commands = whole.commands { $0 > end }
    let isFirst = !whole.facts.requests.contains { $0.at <= end }
    let commits =
      commands > 1
      ? "\(Wording.word(commands)) \(isFirst ? "" : "more ")commands are"
      : isFirst ? "a command is" : "another command is"
    let told = whole.caption.callouts.filter { $0.at > end }.map { callout in
      var strong = callout.text.spans.filter(\.isStrong).map(\.text).joined()
      if ["All ", "Every ", "Both ", "The "].contains(where: strong.hasPrefix) {
        strong = strong.prefix(1).lowercased() + strong.dropFirst()
      }
      let isCommit = whole.facts.commitments.contains { $0.at == callout.at }
      let words = isCommit ? "\(commits) committed" : strong + (callout.standsForOthers ? ", and is not the last" : "")
      return (at: callout.at, words: words)
    }
    // Routine commands may have no remark.
    let next = whole.facts.commitments.first { $0.at > end && whole.isCommand($0) }
    let routine = whole.caption.routineRequests.isEmpty ? nil : next.map { (at: $0.at, words: "\(commits) committed") }
    return (told + [routine].compactMap(\.self)).sorted { $0.at < $1.at }.map(\.words)
      .filter { known.insert($0).inserted }
  }

  /// What the band above takes, with room for the first pills.
  var roomAbove: Double { before.isEmpty ? 0 : Metrics.downRepeatFold + 6 }

  /// Where the band below stands; nil where there is none.
  func band(below panel: Panel) -> Rect? { after.isEmpty ? nil : band(from: panel.axes.time.end + 2, panel) }

  private func band(from y: Double, _ panel: Panel) -> Rect {
    Rect(minX: panel.area.minX - 2, minY: y, maxX: panel.breadth.far - 14, maxY: y + Metrics.downRepeatFold)
  }

  /// Draws the bands that belong to a column of the story, and returns the y below all of it.
  func draw(at panel: Panel, isFirst: Bool, isLast: Bool, on canvas: inout Canvas) -> Double {
    let (time, height) = (panel.axes.time, Metrics.downRepeatFold)
    if isFirst { draw(before, from: time.start - 12 - height, panel, on: &canvas) }
    guard isLast, !after.isEmpty else { return time.end }
    draw(after, from: time.end + 2, panel, on: &canvas)
    return time.end + 2 + height
  }

  private func draw(_ words: [String], from y: Double, _ panel: Panel, on canvas: inout Canvas) {
    let band = band(from: y, panel)
    guard let text = words.first(where: { canvas.width($0, size: Metrics.smallSize) <= band.width - 12 }) ?? words.last
    else { return }
    canvas.fill(.rect(band), canvas.theme.panel, Tag(.panel, style: "left out"), in: .band)
    canvas.text(
      text, size: Metrics.smallSize, color: canvas.theme.muted, at: band.center + Point(0, 4), anchor: .middle,
      Tag(.foldText, style: "left out"))
  }
}

extension DrawnRun {
  /// Signs that are so many latencies apart have a tear between them.
  private static let latenciesOfTear: Int64 = 2

  /// The story of a ``LongChain`` up to its last line, its last fault and the step of its headline, where only single signs follow, each between
  /// two tears: the band below tells of those. Nil where they are fewer than three, or the headline is about no single step.
  var withoutShreddedEnd: DrawnRun? {
    guard !keepsEnds, let focus = caption.focus, let line = chosen?.map(\.end).max() else { return nil }
    let needed = facts.faults.map(\.from) + facts.detections.map(\.at) + facts.decided.map(\.at) + [focus]
    let last = needed.filter(contains).reduce(line, max)
    let later = (drawnInstants + told.map(\.at)).filter { $0 > last && $0 < to }.sorted()
    let gaps = zip([last] + later, later).filter { $1 - $0 > typicalLatency * Self.latenciesOfTear }
    guard gaps.count >= 3 else { return nil }
    return part(from: from, to: gaps[0].0 + Elapsed(microseconds: typicalLatency.microseconds / 2))
  }

  /// How many entries that clients have asked for are committed at such instants.
  func commands(committed fits: (Instant) -> Bool) -> Int {
    facts.commitments.count { fits($0.at) && isCommand($0) }
  }

  fileprivate func isCommand(_ commitment: Commitment) -> Bool {
    commitment.value != .empty && !isFiller(commitment.value)
  }
}
