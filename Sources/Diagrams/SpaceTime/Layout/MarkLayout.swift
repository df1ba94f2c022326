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
    /// A client finds the node down, and has no answer from it.
    case miss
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

  /// Whether it is a decision that a node makes as it comes back: it stands in the ring of the restart, which grows for it.
  var isInRing = false

  var isMilestone: Bool { if case .milestone = kind { true } else { false } }

  /// The marks of a panel. Every index of a replicated log is named at the first node that commits it, every decided value at the
  /// first node that decides it.
  static func marks(
    in story: DrawnRun, _ axes: Axes, _ style: Panel.Style, on lanes: [NodeID: Lane], beside pills: [PillLayout],
    _ restarts: [(node: NodeID, rect: Rect)], _ arrows: [Arrow]
  ) -> [MarkLayout] {
    /// How far from the middle of its lane the arrow of a client ends: at the line, the ribbon, a pill that is broader, or the bars.
    func edge(at sign: Sign) -> Double {
      let isOnRibbon = lanes[sign.node]?.stretches.contains {
        $0.condition.isRibbon && $0.from <= sign.at && sign.at <= $0.to
      }
      guard axes.orientation == .down else {
        let along = axes.time.position(sign.at)
        let bars = style.skyline[sign.node]?.filter { $0.along.overlaps((along - 9)...(along + 9)) }
        // Between the close lanes of a gist it would float.
        let isBare =
          (story.showsKeyMessages || style.labels == .all) && isOnRibbon != true
          && !pills.contains { $0.rect?.inset(by: -14).contains(axes.point(sign.at, sign.node)) ?? false }
        return max(isBare ? 1 : style.ribbon, bars?.map(\.height).max() ?? 0)
      }
      let place = axes.point(sign.at, sign.node)
      let pill = pills.lazy.compactMap(\.rect).first { $0.inset(by: -9).contains(place) }
      // An answer may leave from the sign of a decision.
      let isAtSign = sign.kind == .response(succeeded: true)
      return max(isOnRibbon == true || isAtSign ? style.ribbon : 0, (pill?.width ?? 0) / 2)
    }
    var decided: Set<LabelID> = []
    var marks: [MarkLayout] = []
    let signs = Signs(story, isOverview: style.isOverview, hasClients: style.hasClients)
    let discs = signs.marked.filter { $0.kind == .violation || $0.kind == .equivocation }
    /// The answer that breaks a rule leaves from the rim of the sign that says so; so it is with the request upon which a liar lies.
    func rim(at sign: Sign) -> Double {
      let disc = discs.first {
        $0.node == sign.node && abs(axes.time.position($0.at) - axes.time.position(sign.at)) < 2 * $0.kind.radius
      }
      return max(edge(at: sign), disc?.kind.radius ?? 0)
    }
    func isEnlarged(_ sign: Sign) -> Bool { style.leftToEnlargement?.contains(sign.at) ?? false }
    func isToldByRefusal(_ step: Sign) -> Bool {
      story.showsGist && axes.orientation == .right && !style.hasBars
        && signs.marked.contains { $0.kind == .response(succeeded: false) && $0.at == step.at && $0.node == step.node }
    }
    for sign in signs.marked
    where !axes.time.isFolded(sign.at) && !(style.labels != .none && story.spares(sign, beside: arrows)) {
      switch sign.kind {
      case .request where isEnlarged(sign), .response where isEnlarged(sign), .milestone where isEnlarged(sign):
        continue
      case .request, .response:
        let event = story.timeline.events[sign.source]
        let words = words(ofClient: event, isDecided: decided.contains(event.label), story)
        // In a fan of slanted lines a slanted response would be one more.
        let isLevel =
          (story.showsKeyMessages || story.mayRearrange && axes.orientation == .down) && sign.kind != .request
          && (axes.orientation == .down || style.labels == .all)
          && arrows.contains { $0.source == sign.node && $0.start == sign.at }
          && (story.showsChains || !marks.contains { $0.at == sign.at && $0.node == sign.node && $0.outside != nil })
        var mark = outer(sign.kind, event, shortened(words, story), axes, rim(at: sign), isLevel: isLevel, after: marks)
        // What is shortened anyway may as well be short enough to find a place.
        if mark.words.first ?? words != words {
          mark.words += [12, 8].map { story.seen.longValues.abridged(words, toward: $0) }
        }
        marks.append(story.mayRearrange && mark.isBetterOpposite(among: arrows, axes) ? mark.mirrored(axes) : mark)
      case .milestone where isToldByRefusal(sign): continue
      case _ where !style.hasBars && story.isLeftToRibbon(sign, on: lanes[sign.node]): continue
      case .miss: marks.append(miss(sign, axes, edge(at: sign)))
      default:
        if sign.kind == .decision { decided.insert(story.timeline.events[sign.source].label) }
        marks.append(inner(sign, story, style, axes))
      }
    }
    return settled(marks, beside: pills, restarts, axes, on: lanes, among: arrows)
  }

  /// - Parameter isDecided: whether its text is a value that has been decided; a no may name the value that has won instead.
  private static func words(ofClient event: Event, isDecided: Bool, _ story: DrawnRun) -> String {
    let text = story.timeline.text(event.label)
    if event.kind == .request { return text }
    if text.isEmpty { return event.succeeded ? "ok" : "failed" }
    // In the words of its request, an answer would seem to be another one.
    if event.succeeded, !story.facts.isImported, story.echoesRequest(event) { return "ok" }
    return !event.succeeded && isDecided ? "no, \(text)" : text
  }

  private static func inner(_ sign: Sign, _ story: DrawnRun, _ style: Panel.Style, _ axes: Axes) -> MarkLayout {
    let (point, size) = (axes.point(sign.at, sign.node), 2 * sign.kind.radius)
    var mark = MarkLayout(
      kind: sign.kind, at: sign.at, node: sign.node, point: point, rect: Rect(center: point, width: size, height: size),
      words: words(ofFact: sign, story, style) ?? words(ofEvent: sign, story).map { shortened($0, story) }, outside: nil
    )
    if mark.isMilestone { mark.bounds = story.facts.milestones[sign.source].bounds }
    return mark
  }

  /// Nil for a sign whose words its event has.
  private static func words(ofFact sign: Sign, _ story: DrawnRun, _ style: Panel.Style) -> [String]? {
    let (facts, timeline) = (story.facts, story.timeline)
    switch sign.kind {
    case .equivocation: return []
    case .hindrance:
      let hindrance = facts.hindrances[sign.source]
      let word = Wording.short(hindrance.kind)
      return hindrance.count > 1 ? ["\(word) ×\(hindrance.count)", word] : [word]
    case .milestone(let rank):
      guard let word = story.dialect.milestones[rank].word else {
        return [shortened(timeline.text(facts.milestones[sign.source].text), story)]
      }
      let objects = objects(of: word, at: sign, story)
      if !objects.isEmpty { return [shortened("\(word) \(objects.joined(separator: ", "))", story), word] }
      // "declares D dead" says more than "declares dead".
      let milestone = facts.milestones[sign.source]
      let deed = timeline.text(milestone.text).prefix { !":,".contains($0) }
      return milestone.peer != nil && deed.count <= 28 ? [String(deed), word] : [word]
    case .note: return style.quotesNotes ? [Wording.tame(timeline.text(facts.notes[sign.source].text), limit: 32)] : []
    case .voters:
      // "A B C", or "A B C + C D E" in a joint configuration.
      let halves = timeline.membership(ofEvent: sign.source).halves
      let names = halves.map { $0.map(timeline.name).joined(separator: " ") }.joined(separator: " + ")
      let counts =
        halves.map { "\($0.count)" }.joined(separator: " + ") + (halves.joined().count == 1 ? " voter" : " voters")
      return names.count > 24 ? [counts] : [names, halves.count > 1 ? "joint" : counts]
    default: return nil
    }
  }

  /// The values that follow the word of a milestone in the notes of its step: x=1 of "delivers x=1 as number 1".
  private static func objects(of word: String, at sign: Sign, _ story: DrawnRun) -> [Substring] {
    let milestones = story.facts.milestones
    let ofInstant = milestones[milestones.partitioningIndex { $0.at >= sign.at }...].prefix { $0.at == sign.at }
    return ofInstant.filter { $0.node == sign.node }.compactMap { milestone in
      let text = story.timeline.text(milestone.text)
      let object = text.dropFirst(word.count + 1).prefix { !" :,".contains($0) }
      return text.hasPrefix(word + " ") && object.contains(where: \.isNumber) ? object : nil
    }
  }

  private static func words(ofEvent sign: Sign, _ story: DrawnRun) -> [String] {
    let (timeline, event) = (story.timeline, story.timeline.events[sign.source])
    let text = timeline.text(event.label)
    switch sign.kind {
    case .commit where sign.isFirst:
      let (entry, verb) = (timeline.entries[event.entry], story.dialect.words[.commit])
      let value = timeline.text(entry.value)
      return [value.isEmpty ? "\(verb.many) \(entry.index)" : "\(value) \(verb.done)", verb.many]
    case .decision where sign.isFirst:
      // Among the fans of two phases, the value alone would be taken for the name of a message.
      return ["\(story.dialect.words[.decide].one) \(text)"] + (story.hasTwoPhases ? [] : [text])
    case .detection:
      let suspect = timeline.name(event.suspect)
      let isProven = !timeline.evidence(ofEvent: sign.source).isEmpty
      return [isProven ? "\(suspect) lies" : "\(story.dialect.words[.suspect].one) \(suspect)"]
    case .doubt: return ["who lies?"]
    case .diskFault: return timeline.diskNote(ofEvent: sign.source).map { [Wording.short($0)] } ?? []
    case .sync: return [text]
    default: return []
    }
  }

  private static func outer(
    _ kind: Kind, _ event: Event, _ text: String, _ axes: Axes, _ ribbon: Double, isLevel: Bool,
    after others: [MarkLayout]
  ) -> MarkLayout {
    let along = axes.time.position(event.time)
    let across = axes.across(event.node)
    let isRequest = kind == .request
    let edge = axes.point(along: along + (isRequest ? -3 : isLevel ? -1 : 3), across: across - ribbon - 2)
    // Several clients at one instant are told apart by the slant of their arrows.
    let beside = others.lazy.reversed().prefix { $0.at == event.time }
      .filter { $0.node == event.node && $0.outside != nil && ($0.kind == .request) == isRequest }.prefix(4)
    let slant = isLevel ? -1 : 12 + 9 * Double(beside.count)
    // At the end of the plot a response goes straight out.
    let reach = isRequest ? max(-slant, axes.time.start - along) : min(slant, axes.time.end - along - 3)
    let far = axes.point(along: along + reach, across: across - ribbon - 20)
    return MarkLayout(
      kind: kind, at: event.time, node: event.node, point: edge, rect: Segment(edge, far).bounds.inset(by: -3),
      words: text.isEmpty ? [] : [text], outside: far)
  }

  /// A cross at the tip of the request.
  private static func miss(_ sign: Sign, _ axes: Axes, _ edge: Double) -> MarkLayout {
    let (along, across) = (axes.time.position(sign.at), axes.across(sign.node))
    let point = axes.point(along: along + 2, across: across - max(edge, 4) - 1)
    return MarkLayout(
      kind: .miss, at: sign.at, node: sign.node, point: point, rect: Rect(center: point, width: 7, height: 7),
      words: [],
      outside: point)
  }

  private static func shortened(_ text: String, _ story: DrawnRun) -> String {
    story.seen.longValues.tamed(text, to: 24)
  }
}

extension MarkLayout.Kind {
  /// Half of the size of its sign on a lane.
  fileprivate var radius: Double {
    switch self {
    case .milestone, .voters, .request, .response, .miss: 4.5
    case .commit: 5
    case .sync: 6
    case .decision, .hindrance, .diskFault, .note: 6.5
    case .detection, .doubt: 7.5
    case .equivocation: 8
    case .violation: 9
    }
  }

  /// Of its words, and of its bars.
  func color(_ theme: Theme) -> Color {
    switch self {
    case .request, .response(succeeded: true): theme.client
    case .response(succeeded: false), .miss, .violation, .equivocation, .detection, .doubt, .diskFault: theme.fail
    case .sync, .milestone, .voters, .note: theme.ink
    case .commit, .decision: theme.yes
    case .hindrance: theme.ask
    }
  }
}

extension DrawnRun {
  /// Whether an answer has the words of its request. O(requests).
  fileprivate func echoesRequest(_ answer: Event) -> Bool {
    facts.requests.contains { $0.number == answer.number && $0.text == answer.label }
  }
}
