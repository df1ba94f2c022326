import Dialects
import Facts
import Scenes
import Telling
import Timelines

extension Legend {
  /// The kinds of messages that are drawn and of which none is labelled.
  static func messageEntries(_ panels: [Panel], labelled: Set<Int>, _ theme: Theme) -> [Page.LegendEntry] {
    // Of some nothing is seen but their crosses, or a speck at the end of the page.
    let layouts = panels.flatMap(\.arrows).filter { layout in
      layout.pieces.contains { $0.length > (layout.arrow.fate == .onItsWay ? 12 : 4) }
    }
    let refusals = layouts.map(\.arrow).filter { $0.messageClass == .no }
    let namesRefusals = !refusals.isEmpty && !refusals.contains { labelled.contains($0.message) }
    return MessageClass.allCases.compactMap { kind in
      var drawn = layouts.filter { $0.arrow.messageClass == kind && !$0.arrow.isTelling && $0.arrow.lie == nil }
      // Other messages are dashed in an overview and solid in its enlargement: a label there does not speak for them.
      // Nor may they be taken for the refusals that the legend names, which are dashed and grey as well.
      if kind == .other, panels.count > 1, panels[0].story.showsGist || namesRefusals {
        let above = drawn.filter { layout in panels[0].arrows.contains { $0.arrow == layout.arrow } }
        let lone = above.filter { layout in !panels[1].arrows.contains { $0.arrow == layout.arrow } }
        if !lone.isEmpty, namesRefusals || !above.contains(where: { labelled.contains($0.arrow.message) }) {
          drawn = lone
        }
      }
      let ofKind = drawn.map(\.arrow)
      guard var sample = ofKind.first, !ofKind.contains(where: { labelled.contains($0.message) }) else { return nil }
      sample.provenance = .logged
      let weight = panels.first?.penWeight ?? .fine
      sample = panels.first { $0.arrows.contains { $0.arrow == drawn[0].arrow } }?.look(of: sample) ?? sample
      var pen = Panel.Pen(sample, weight == .overview ? .fine : weight, theme: theme)
      let holder = kind == .other ? panels.first { $0.arrows.contains { $0.arrow == drawn[0].arrow } } : nil
      let own = (holder ?? panels[0]).pen(for: drawn[0], theme)
      if panels[0].story.isChronicle { (pen.color, pen.head) = (own.color, own.head) }
      if kind == .other, [[], Panel.Pen.dashOfOther].contains(own.dash) {
        (pen.color, pen.dash) = (own.color, own.dash)
      }
      // There colours tell values, and heads tell kinds.
      if panels.allSatisfy({ $0.usualValue != nil }) { pen.color = theme.append }
      return messageEntry(words(of: ofKind), pen, hasHead: drawn.contains(where: \.reachesTarget), theme)
    }
  }

  /// The bold acknowledgement, where none has found room to say what it is.
  static func quorumEntries(_ panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    let isSaid = canvas.items.contains { item in
      if item.tag.style == "tally of ok" { return true }
      guard case .text(let text) = item.shape, item.tag.kind == .label, text.string.contains(": ") else { return false }
      return panels.contains { panel in
        panel.arrows.contains { $0.arrow.message == item.tag.message && panel.completesQuorum($0.arrow) }
      }
    }
    return panels.filter { $0.stressesAcknowledgements && !isSaid }.flatMap { panel in
      panel.arrows.filter { $0.arrow.messageClass == .ok && panel.completesQuorum($0.arrow) }.map {
        messageEntry("completes the quorum", panel.pen(for: $0, canvas.theme), hasHead: true, canvas.theme)
      }
    }.suffix(1)
  }

  /// "no: log behind", where decisive refusals have found no room for their reason, and all have the same.
  static func reasonEntries(_ panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    guard let panel = panels.first, panel.decisive != nil else { return [] }
    let labels = canvas.items.compactMap { item -> String? in
      if case .text(let text) = item.shape, item.tag.kind == .label { text.string } else { nil }
    }
    let bare = panel.arrows.filter { layout in
      layout.arrow.messageClass == .no
        && (layout.arrow.detail.isEmpty || !labels.contains { $0.hasSuffix(layout.arrow.detail) })
    }
    guard let first = bare.first, (1...DecisiveArrows.longestReason).contains(first.arrow.detail.count),
      bare.allSatisfy({ $0.arrow.detail == first.arrow.detail })
    else { return [] }
    let words = "\(first.arrow.short): \(first.arrow.detail)"
    return [messageEntry(words, panel.pen(for: first, canvas.theme), hasHead: first.reachesTarget, canvas.theme)]
  }

  /// "no-op: a new leader’s empty entry", where key messages are labelled with that and no client has asked for it.
  static func fillerEntries(_ panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    guard let story = panels.first?.story, story.showsGist, case let filler = story.dialect.capabilities.filler,
      !filler.isEmpty, !story.facts.requests.contains(where: { story.timeline.text($0.text).contains(filler) })
    else { return [] }
    let isWritten = canvas.items.contains { item in
      if case .text(let text) = item.shape, item.tag.kind == .label { text.string.contains(filler) } else { false }
    }
    return isWritten ? [.note("\(filler): a new \(story.dialect.word(.leader))’s empty entry")] : []
  }

  /// "heartbeat, AppendEntries": what the messages are called, the most frequent first.
  static func words(of arrows: [Arrow]) -> String {
    var messages: [String: Set<Int>] = [:]
    for arrow in arrows { messages[arrow.kindWord, default: []].insert(arrow.message) }
    let words = messages.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.key)
    return words.prefix(2).joined(separator: ", ") + (words.count > 2 ? " and others" : "")
  }

  private static func messageEntry(
    _ words: String, _ pen: Panel.Pen, hasHead: Bool, _ theme: Theme
  ) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 26) { canvas, point in
      let (start, tip) = (Point(point.x, point.y + 4), Point(point.x + 26, point.y - 4))
      let unit = (tip - start) * (1 / (tip - start).length)
      canvas.stroke(
        .line(start, tip - unit * pen.lineEnd), pen.color, width: pen.width, dash: pen.dash, Tag(.legend), in: .mark)
      if hasHead { pen.drawHead(at: tip, along: unit, paper: theme.paper, Tag(.legend), on: &canvas) }
    }
  }

  /// "no messages, so no lanes: E, F, G".
  static func entry(ofIdleNodesIn story: DrawnRun) -> [Page.LegendEntry] {
    guard !story.idleNodes.isEmpty else { return [] }
    let names = story.idleNodes.map { story.timeline.name($0) }.joined(separator: ", ")
    let who = names.count <= 20 ? names : "\(story.idleNodes.count) nodes"
    let lanes = story.idleNodes.count == 1 ? "lane" : "lanes"
    return [Page.LegendEntry(words: "\(story.noMessages), so no \(lanes): \(who)", swatchWidth: -7) { _, _ in }]
  }

  /// ", mostly “heartbeat” or “ok”": the one or two kinds that are more than two thirds of them; else nothing.
  static func mainKinds(of arrows: [Arrow]) -> String {
    let kinds = Dictionary(grouping: arrows, by: \.kindWord).map { (word: $0.key, count: $0.value.count) }
      .sorted { ($1.count, $0.word) < ($0.count, $1.word) }
    let main = kinds.prefix(kinds.count > 2 && kinds[0].count * 3 > arrows.count * 2 ? 1 : 2)
    guard arrows.count > 2, main.map(\.count).reduce(0, +) * 3 > arrows.count * 2 else { return "" }
    return ", \(main.count == kinds.count ? "all" : "mostly") " + main.map { "“\($0.word)”" }.joined(separator: " or ")
  }

  /// Counts the messages that a picture leaves out: "not drawn: the start and 412 messages"; where it leaves out nothing else, it says which.
  ///
  /// - Parameter lacksAnswers: whether a node is seen to be asked, and not to answer.
  static func entry(
    counting arrows: [Arrow], of facts: RunFacts, besides others: [String], opening: String, lacksAnswers: Bool = false
  ) -> [Page.LegendEntry] {
    let count = Set(arrows.map(\.message)).count
    // The subtitle of a window counts what is sent in it, which may be less.
    let earlier = count > facts.messages.sent ? Set(arrows.filter { $0.start < facts.begin }.map(\.message)).count : 0
    let which =
      lacksAnswers
      ? ", \(count == 1 ? "a late answer" : "late answers among them")" : others.isEmpty ? mainKinds(of: arrows) : ""
    let rest =
      (earlier == 0 ? "" : ", \(earlier.formattedWithSeparators) of them sent earlier")
      + (earlier == 0 || lacksAnswers ? which : "")
    let parts = others + (count == 0 ? [] : [Wording.count(count, "message", digits: true) + rest])
    guard let last = parts.last else { return [] }
    let list = parts.count == 1 ? last : parts.dropLast().joined(separator: ", ") + " and " + last
    return [Page.LegendEntry(words: "\(opening): \(list)", swatchWidth: -7) { _, _ in }]
  }
}
