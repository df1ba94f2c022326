import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Something that happened on one lane and is no message: a client's request, its response, a commit, a decision, a
/// broken rule.
struct MarkLayout: Hashable {
  enum Kind: Hashable {
    case request
    case response(succeeded: Bool)
    case commit
    case decision
    case violation
    /// A liar tells different things at once.
    case equivocation
    /// A liar is found out.
    case detection
    /// Somebody lies, and nobody can say who.
    case doubt
    /// A node complains of something while it runs.
    case hindrance
    /// What the node answers now has waited for a write to its disk.
    case sync
    /// Something goes wrong with its disk, or comes right again.
    case diskFault
    /// A step that the dialect names, by its row there.
    case milestone(rank: Int)
    /// The node counts other voters from here on.
    case voters
    /// The author has written something of it.
    case note
  }

  var kind: Kind
  var at: Instant
  var node: NodeID
  /// On the lane, or beside it.
  var point: Point
  /// What it covers.
  var rect: Rect
  /// From the preferred to the shortest; empty when it needs none.
  var words: [String]
  /// Where the arrow of a request begins, or that of a response ends.
  var outside: Point?
  /// How many broken rules one sign stands for.
  var count = 1
  /// Between which instants the node knows the time to lie.
  var bounds: ClosedRange<Instant>?

  /// The marks of a panel in order of time. Every index of a replicated log is named at the first node that commits it,
  /// every decided value at the first node that decides it.
  static func marks(
    in story: DrawnRun, _ axes: Axes, _ style: Panel.Style, beside pills: [PillLayout],
    _ restarts: [(node: NodeID, rect: Rect)]
  ) -> [MarkLayout] {
    let isOverview = style.isOverview
    /// How far from the middle of its lane the arrow of a client ends: at the ribbon, or at a pill that is broader.
    func edge(at event: Event) -> Double {
      guard axes.orientation == .down else { return style.ribbon }
      let place = axes.point(event.time, event.node)
      let pill = pills.lazy.compactMap(\.rect).first { $0.inset(by: -9).contains(place) }
      return max(style.ribbon, (pill?.width ?? 0) / 2)
    }
    let marksCommits = !isOverview || !story.hasBurstOfRequests
    var named: Set<Int> = []
    var decided: Set<LabelID> = []
    var marks: [MarkLayout] = []
    for equivocation in story.facts.equivocations
    where equivocation.isHeard && story.contains(equivocation.at) && axes.lanes.contains(equivocation.liar)
      && !axes.time.isFolded(equivocation.at)
    {
      marks.append(inner(.equivocation, equivocation.at, equivocation.liar, [], 8, axes))
    }
    for hindrance in story.facts.hindrances
    where story.contains(hindrance.stretch.from) && axes.lanes.contains(hindrance.node)
      && !axes.time.isFolded(hindrance.stretch.from)
    {
      let word = Wording.short(hindrance.kind)
      let words = hindrance.count > 1 ? ["\(word) ×\(hindrance.count)", word] : [word]
      marks.append(inner(.hindrance, hindrance.stretch.from, hindrance.node, words, 6.5, axes))
    }
    marks += milestones(in: story, axes) + voters(in: story, axes) + notes(in: story, axes, style)
    for (index, event) in story.localEvents where axes.lanes.contains(event.node) && !axes.time.isFolded(event.time) {
      let text = story.timeline.text(event.label)
      switch event.kind {
      case .request where style.hasClients:
        marks.append(outer(.request, event, text, axes, edge(at: event), after: marks))
      case .response where style.hasClients:
        // A no may name the value that has won instead.
        let refusal = decided.contains(event.label) ? "no, \(text)" : text
        let words = event.succeeded ? (text.isEmpty ? "ok" : text) : (text.isEmpty ? "failed" : refusal)
        marks.append(outer(.response(succeeded: event.succeeded), event, words, axes, edge(at: event), after: marks))
      case .commit where marksCommits:
        let entry = story.timeline.entries[event.entry]
        let isFirst = named.insert(entry.index).inserted
        guard isFirst || !isOverview else { continue }
        let value = story.timeline.text(entry.value)
        let verb = story.dialect.words[.commit]
        let words =
          isFirst ? [value.isEmpty ? "\(verb.many) \(entry.index)" : "\(value) \(verb.done)", verb.many] : []
        marks.append(inner(.commit, event, words, 5, axes))
      case .decide:
        let isFirst = decided.insert(event.label).inserted
        let words = ["\(story.dialect.words[.decide].one) \(text)", text]
        marks.append(inner(.decision, event, isFirst ? words : [], 6.5, axes))
      case .violation: marks.append(inner(.violation, event, [], 9, axes))
      case .detect:
        let suspect = story.timeline.name(event.suspect)
        let isProven = !story.timeline.evidence(ofEvent: index).isEmpty
        let words = isProven ? "\(suspect) lies" : "\(story.dialect.words[.suspect].one) \(suspect)"
        marks.append(inner(.detection, event, [words], 7.5, axes))
      case .note where story.timeline.evidence(ofEvent: index).count > 1:
        marks.append(inner(.doubt, event, ["who lies?"], 7.5, axes))
      case .note:
        guard let code = story.timeline.code(ofEvent: index), let note = DiskNote(rawValue: story.timeline.text(code))
        else { continue }
        if note != .synced {
          marks.append(inner(.diskFault, event, [Wording.short(note)], 6.5, axes))
        } else if !isOverview {
          marks.append(inner(.sync, event, [text], 6, axes))
        }
      default: continue
      }
    }
    return settled(marks, beside: pills, restarts, axes)
  }

  private static func milestones(in story: DrawnRun, _ axes: Axes) -> [MarkLayout] {
    story.facts.milestones.filter {
      story.contains($0.at) && axes.lanes.contains($0.node) && !axes.time.isFolded($0.at)
    }
    .map { milestone in
      let word = story.dialect.milestones[milestone.rank].word ?? shortened(story.timeline.text(milestone.text))
      var mark = inner(.milestone(rank: milestone.rank), milestone.at, milestone.node, [word], 4.5, axes)
      mark.bounds = milestone.bounds
      return mark
    }
  }

  private static func notes(in story: DrawnRun, _ axes: Axes, _ style: Panel.Style) -> [MarkLayout] {
    story.facts.notes.compactMap { note in
      guard let node = note.node, story.contains(note.at), axes.lanes.contains(node), !axes.time.isFolded(note.at)
      else { return nil }
      let words = Wording.tame(story.timeline.text(note.text), limit: 32)
      return inner(.note, note.at, node, style.quotesNotes ? [words] : [], 6.5, axes)
    }
  }

  /// Where a node of a simulated run goes over to other voters: "A B C", or "A B C + C D E" in a joint configuration.
  private static func voters(in story: DrawnRun, _ axes: Axes) -> [MarkLayout] {
    guard case .simulated = story.timeline.header.source else { return [] }
    return story.localEvents.compactMap { index, event in
      guard event.kind == .membership, event.time > .zero, axes.lanes.contains(event.node),
        !axes.time.isFolded(event.time)
      else { return nil }
      let halves = story.timeline.membership(ofEvent: index).halves
      let before = story.facts.membership(of: event.node, at: event.time - .microseconds(1)).halves
      if halves == before { return nil }
      let names = halves.map { $0.map(story.timeline.name).joined(separator: " ") }.joined(separator: " + ")
      let counts =
        halves.map { "\($0.count)" }.joined(separator: " + ") + (halves.joined().count == 1 ? " voter" : " voters")
      return inner(.voters, event.time, event.node, names.count > 24 ? [counts] : [names, counts], 4.5, axes)
    }
  }

  private static func inner(
    _ kind: Kind, _ event: Event, _ words: [String], _ radius: Double, _ axes: Axes
  ) -> MarkLayout {
    inner(kind, event.time, event.node, words.map(shortened), radius, axes)
  }

  private static func inner(
    _ kind: Kind, _ at: Instant, _ node: NodeID, _ words: [String], _ radius: Double, _ axes: Axes
  ) -> MarkLayout {
    let point = axes.point(at, node)
    return MarkLayout(
      kind: kind, at: at, node: node, point: point, rect: Rect(center: point, width: 2 * radius, height: 2 * radius),
      words: words, outside: nil)
  }

  private static func outer(
    _ kind: Kind, _ event: Event, _ text: String, _ axes: Axes, _ ribbon: Double, after others: [MarkLayout]
  ) -> MarkLayout {
    let along = axes.time.position(event.time)
    let across = axes.across(event.node)
    let isRequest = kind == .request
    let edge = axes.point(along: along + (isRequest ? -3 : 3), across: across - ribbon - 2)
    // Several clients at one instant are told apart by the slant of their arrows.
    let beside = others.lazy.reversed().prefix { $0.at == event.time }
      .filter { $0.node == event.node && $0.outside != nil && ($0.kind == .request) == isRequest }.prefix(4)
    let slant = 12 + 9 * Double(beside.count)
    // At the end of the plot a response goes straight out.
    let reach = isRequest ? max(-slant, axes.time.start - along) : min(slant, axes.time.end - along - 3)
    let far = axes.point(along: along + reach, across: across - ribbon - 20)
    return MarkLayout(
      kind: kind, at: event.time, node: event.node, point: edge, rect: Segment(edge, far).bounds.inset(by: -3),
      words: text.isEmpty ? [] : [shortened(text)], outside: far)
  }

  private static func shortened(_ text: String) -> String {
    text.count > 24 ? String(text.prefix(23)) + "…" : text
  }
}
