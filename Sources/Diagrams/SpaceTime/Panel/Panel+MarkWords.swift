import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Words at the marks of clients, commits and decisions.

extension Panel {
  func drawWords(of mark: MarkLayout, with placer: inout LabelPlacer, on canvas: inout Canvas) {
    let (words, theme) = (words(of: mark), canvas.theme)
    let color =
      isDissent(mark)
      ? theme.ink : isStale(mark) ? theme.fail : isUnwanted(mark) ? theme.muted : self.color(of: mark.kind, theme)
    guard !words.isEmpty else { return }
    let isLeading = story.showsGist && axes.orientation == .right && mark.kind == .request
    // Above the answer to an earlier request, a command would seem to be acknowledged.
    let rivals = marks.filter {
      axes.orientation == .right && mark.kind == .request && $0.kind != .request && $0.outside != nil
        && $0.node == mark.node && $0.at < mark.at
    }.map(\.rect)
    var text =
      side(ofAnswer: mark).flatMap {
        placer.place(beside: mark.rect, words, weight: .semibold, color: color, towards: $0, on: canvas)
      }
      ?? placer.place(
        beside: mark.rect, words, weight: .semibold, color: color, isLeading: isLeading, rivals: rivals, on: canvas)
    // What a read answers may be the whole point.
    let isNeeded =
      story.showsGist ? axes.orientation == .right || mark.kind == .commit : story.showsChains && answersRead(mark)
    if text == nil, isNeeded {
      text = placer.place(near: mark.rect, words, color: color, rivals: rivals, on: canvas)
    }
    // A broad pill pushes the arrow of a client towards the axis: its words stand beyond the pill, or the first of them alone.
    if text == nil, mark.kind == .request, story.showsHoldings, axes.orientation == .down,
      let pill = pills.lazy.compactMap(\.rect).first(where: { $0.inset(by: -9).contains(mark.point) })
    {
      let verb = [String(words[0].prefix { $0 != " " })]
      text =
        placer.place(near: pill, words, color: color, on: canvas)
        ?? placer.place(near: mark.rect, words + verb, color: color, on: canvas)
    }
    var lines = [text].compactMap(\.self)
    // Between close lanes, what a remark or a client is about may still have room on two lines.
    if lines.isEmpty, axes.orientation == .down, story.sparesCrowds,
      mark.isMilestone && isTold(mark) || mark.kind == .request
    {
      lines = placer.place(stacked: words[0], beside: mark.rect, color: color, on: canvas)
    }
    for line in lines {
      canvas.add(.text(legible(line, canvas.theme)), Tag(.label, node: story.timeline.name(mark.node)), in: .text)
    }
  }

  /// Where the words of an answer to a client are best read as its own; nil where any side will do. Of a transaction, in a story: below its arrow, since beyond the lane
  /// they would be taken for those of the decision. Soon after another refusal: behind it.
  private func side(ofAnswer mark: MarkLayout) -> Point? {
    guard mark.kind != .request, let outside = mark.outside else { return nil }
    if axes.orientation == .down { return story.hasTwoPhases ? Point(outside.x < mark.point.x ? -1 : 1, 1) : nil }
    let followsAnother = marks.contains {
      ($0.kind, $0.node) == (.response(succeeded: false), mark.node) && (1..<120).contains(mark.point.x - $0.point.x)
    }
    return followsAnother && style.labels == .all ? Point(1, 0) : nil
  }

  /// The words of a mark; in a gist "try 2: x+=1" before those of a request that a client makes more than once.
  func words(of mark: MarkLayout) -> [String] {
    guard let first = mark.words.first, !stageSays(mark) else { return [] }
    if let defeat = words(ofDefeat: mark, saying: first) { return defeat }
    if isStale(mark) { return words(ofAnswer: mark, saying: "\(first), stale") + ["\(first): stale"] + mark.words }
    if isUnwanted(mark) { return ["\(first), too late", "too late", "late"] }
    if repeatsRequest(mark) { return ["ok"] }
    if let wait = longWait(before: mark) { return ["\(first), waited \(wait)", "\(first), waited"] + mark.words }
    // The answer to the client and the broadcast of that step both say what is decided.
    if story.hub != nil, mark.kind == .decision, marks.contains(where: { $0.outside != nil && $0.at == mark.at }) {
      return []
    }
    // So does the bare word of a commit, beside messages of that name.
    if story.witness != nil, mark.kind == .commit { return [first] }
    if story.hasTwoPhases, axes.orientation == .down, mark.kind == .response(succeeded: true) {
      return mark.words + ["ok"]
    }
    guard story.showsGist else { return words(ofAnswer: mark, saying: first) + mark.words }
    // Between the close lanes of a story one word is better than none.
    let isLong = axes.orientation == .down && first.contains(" ")
    func isTold(_ other: MarkLayout) -> Bool {
      other.kind == .commit && story.caption.callouts.contains { $0.at == other.at }
    }
    switch mark.kind {
    case .request:
      let attempt = story.facts.retriedRequests.lazy.compactMap { request in
        request.attempts.firstIndex { $0.at == mark.at && $0.node == mark.node }
      }.first
      return (attempt.map { ["try \($0 + 1): \(first)", "try \($0 + 1)"] } ?? []) + mark.words
        + (isLong ? [String(first.prefix { $0 != " " })] : [])
    case .response(succeeded: false) where style.labels == .none: return ["refused"]
    case .response(succeeded: false) where isLabelledGist:
      let isEvident = first.hasPrefix("no, ") || story.facts.transaction == nil && !story.facts.decided.isEmpty
      return isEvident ? [first] : ["refused: \(first)", "refused"]
    // "D leads" alone would not be known for an answer.
    case .response(succeeded: false) where story.facts.hasRoles && !first.hasPrefix("no") && !first.contains("refus"):
      return ["no: \(first)"] + mark.words
    case .response(succeeded: true) where isLong: return mark.words + ["ok"]
    // A remark in the margin says it, of this one or of one like it.
    case .commit where !style.quotesNotes && marks.contains(where: isTold): return []
    // The bare value would stand beside that of the answer to the client.
    case .decision where first.contains(" ") && marks.contains { $0.outside != nil && $0.at == mark.at }: return [first]
    default: return mark.words
    }
  }

  /// A log has one line for a request and its answer, and so the same words for both.
  private func repeatsRequest(_ mark: MarkLayout) -> Bool {
    story.facts.isImported && mark.kind == .response(succeeded: true)
      && marks.contains { $0.kind == .request && $0.node == mark.node && $0.words.first == mark.words.first }
  }

  /// Whether it is a success in a step that answers only clients who wait no longer.
  func isUnwanted(_ mark: MarkLayout) -> Bool {
    guard mark.kind == .response(succeeded: true) else { return false }
    let answered = story.facts.requests.filter { $0.answered?.at == mark.at && $0.answered?.node == mark.node }
    return !answered.isEmpty && answered.allSatisfy { $0.wait?.givenUp ?? .never < mark.at }
  }

  func isRead(answeredAt instant: Instant) -> Bool {
    story.facts.requests.contains { $0.answered?.at == instant && story.facts.isRead($0) }
  }

  /// Whether it is the answer to a stale read, and the only one of its instant, where the headline is about such a read.
  func isStale(_ mark: MarkLayout) -> Bool {
    guard mark.kind == .response(succeeded: true), let focus = story.caption.focus,
      [focus, mark.at].allSatisfy(isRead(answeredAt:))
    else { return false }
    let answers = story.facts.staleReads.map(\.read.completed)
    return answers.contains(focus) && answers.contains(mark.at)
      && story.facts.requests.count { $0.answered?.at == mark.at } == 1
  }

  /// "no: x has won", of the answer to a client whose value has lost, among many lanes or in a gist with words; nil for any other mark.
  private func words(ofDefeat mark: MarkLayout, saying text: String) -> [String]? {
    // The ends of a transaction are no rivals.
    guard mark.kind == .response(succeeded: false), isLabelledGist || story.mayRearrange && style.labels == .all,
      !story.hasTwoPhases, story.facts.transaction == nil,
      let decided = story.facts.decided.first.map({ story.timeline.text($0.value) }), text == "no, \(decided)",
      decided != story.dialect.words[.abort].many
    else { return nil }
    return ["no: \(decided) has won", "\(decided) has won", "\(decided) won", text]
  }

  /// What an answer to a client says before its bare words, in a plot with room for it: that it is a refusal, or to which request, if
  /// that is off the plot or not the last that its node has got.
  private func words(ofAnswer mark: MarkLayout, saying text: String) -> [String] {
    guard axes.orientation == .right, !story.facts.isImported else { return [] }
    if mark.kind == .response(succeeded: false), style.labels != .none {
      return text.contains("refus") || text.hasPrefix("no, ") ? [] : ["refused: \(text)"]
    }
    guard mark.kind == .response(succeeded: true) else { return [] }
    let answered = story.facts.requests.filter { $0.answered?.at == mark.at && $0.answered?.node == mark.node }
    guard answered.count == 1, let asked = answered[0].attempts.last?.at else { return [] }
    let isOvertaken = marks.contains { $0.kind == .request && $0.node == mark.node && asked < $0.at && $0.at < mark.at }
    guard isOvertaken || answered[0].at < story.from && style.labels != .none else { return [] }
    let request = story.timeline.text(answered[0].text)
    return request == text ? [] : ["\(story.seen.longValues.tamed(request, to: 16)): \(text)"]
  }
}
