import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Words on messages: the rare first, every fan-out at least once, none on top of another.

extension Panel {
  func drawLabels(on canvas: inout Canvas, avoiding marks: [Rect]) -> [Int] {
    let unnamed = pills.filter { $0.rect == nil }
    let happenings = happenings(canvas)
    // Where messages have no words, notes have, and requests and milestones while they are few.
    let areRequestsFew = self.marks.count { $0.kind == .request } <= 6
    let areStepsNamed = story.showsGist && story.facts.milestones.count <= 3 && !story.framesAbdication
    let steps = areStepsNamed ? self.marks.filter(\.isMilestone) : remarked
    let flags =
      self.marks.filter { $0.kind == .note || $0.kind == .request && areRequestsFew } + steps
      + (style.hasBars ? [] : self.marks.filter { $0.kind == .diskFault }.prefix(4))
      + (areRequestsFew && (story.showsGist || story.sparesCrowds && axes.hasManyLanes)
        ? self.marks.filter(answersRead) : [])
    if style.labels == .none, unnamed.isEmpty, happenings.isEmpty, flags.isEmpty, measuredTimeouts.isEmpty,
      !story.isChronicle
    {
      return []
    }
    // In a story no line touches words; in a strip, words that are needed may cross one, never other words or a mark.
    let isStory = axes.orientation == .down
    var placer = LabelPlacer(
      obstacles: obstacles(marks), area: area, halo: style.paper,
      steepest: isStory || axes.hasManyLanes && !isLabelledGist ? 30 : isLabelledGist ? 4 : 14,
      tolerance: isLabelledGist ? 30 : isStory || axes.hasManyLanes ? 40 : 58,
      manner: manner)
    // Changes without room for a pill are named beside their bracket.
    var mayCrossLine = !isStory
    for pill in unnamed {
      guard let first = pill.changes.first, let last = pill.changes.last else { continue }
      let across = axes.across(pill.node)
      let bracket = axes.rect(along: first, last, across: across - style.ribbon, across + style.ribbon).inset(by: -2)
      // Before they cross a line, they stand beyond those that end at the change.
      let reaches =
        isStory
        ? [bracket]
        : [0.0, 8, 16].map { Rect(center: bracket.center, width: bracket.width + 2 * $0, height: bracket.height) }
      var text: Text?
      for reach in reaches where text == nil {
        text = placer.place(near: reach, [pill.words], color: canvas.theme.ink, on: canvas)
      }
      if text == nil, mayCrossLine {
        text = placer.place(
          beside: bracket, [pill.words], weight: .semibold, color: canvas.theme.ink, limit: 60, on: canvas)
        mayCrossLine = text == nil
      }
      if let text { canvas.add(.text(text), Tag(.label, node: story.timeline.name(pill.node)), in: .text) }
    }
    if style.labels != .none { drawStamps(with: &placer, on: &canvas) }
    // An enlargement has few suspicions, and those amid the messages that they set off: the first has its words above.
    let suspicion = story.showsGist ? self.marks.filter { $0.kind == .detection }.prefix(1) : []
    // A lease has its word at its row.
    let signs =
      style.labels == .none
      ? flags + suspicion : self.marks.filter { !$0.isMilestone || style.abdication?.lease == nil }
    // The first request stands at the edge of the plot, and its words have few places. A few, and tries, are what a picture is about.
    let early = signs.filter { !isStory && story.showsGist && $0.kind == .request }
      .prefix(story.facts.requests.count <= 4 || story.facts.requests.contains { $0.attempts.count > 1 } ? .max : 1)
    for mark in early { drawWords(of: mark, with: &placer, on: &canvas) }
    drawWordsOfEnclosures(with: &placer, on: &canvas)
    for happening in happenings {
      let (rect, words, color) = (happening.rect, happening.words, happening.color)
      let above =
        happening.startsAbove
        ? placer.place(fromAbove: rect, words[0], color: color, on: canvas)
        : happening.standsAbove ? placer.place(above: rect, words, color: color, on: canvas) : nil
      // Between the lanes of a story, "crashes" that has moved off its cross is read as said of a neighbour.
      let mayMove = happening.side == nil && !(isStory && color == canvas.theme.fail)
      let text =
        (happening.side == nil ? above : nil)
        ?? (mayMove
          ? placer.place(near: rect, words, color: color, on: canvas)
          : placer.place(beside: rect, words, weight: .semibold, color: color, towards: happening.side, on: canvas))
      if let text {
        canvas.add(.text(legible(text, canvas.theme)), Tag(.label, node: happening.node, style: "happening"), in: .text)
      }
    }
    let done = early + echoes
    // Two signs of one step that say the same say it once.
    var said: [NodeStep: Set<[String]>] = [:]
    func isNew(_ mark: MarkLayout) -> Bool {
      said[NodeStep(node: mark.node, at: mark.at), default: []].insert(mark.words).inserted || mark.kind == .request
    }
    // What a clock reads is said nowhere else.
    func isReading(_ mark: MarkLayout) -> Bool {
      if case .milestone(let rank) = mark.kind { story.dialect.milestones[rank].isReading } else { false }
    }
    for mark in signs.filter(isReading) + signs.filter({ !isReading($0) }) where !done.contains(mark) && isNew(mark) {
      drawWords(of: mark, with: &placer, on: &canvas)
    }
    // In a story every message has the first claim to its words.
    if !isStory { drawTimeouts(with: &placer, on: &canvas) }
    if style.labels == .none { return [] }
    let requests = requests(canvas.theme)
    let result = placer.place(requests, on: canvas)
    drawWordsAtCrosses(of: result.dropped, with: &placer, on: &canvas)
    drawSecondLines(below: result.placed, with: &placer, on: &canvas)
    drawBareTallies(of: requests.filter { result.dropped.contains($0.message) }, with: &placer, on: &canvas)
    drawWordsOfBackdrop(with: &placer, on: &canvas)
    if isStory { drawTimeouts(with: &placer, on: &canvas) }
    for placement in result.placed {
      // What it brings does not say what a message is called.
      let isCargo = arrows.contains { layout in
        let arrow = layout.arrow
        let values =
          (arrow.saysDetail || story.showsChains ? [arrow.detail] : []) + wordsWithCommit(of: arrow).suffix(1)
        return arrow.message == placement.message
          && (values + [cargo(of: arrow), story.dialect.short(arrow.term)]).contains(placement.text.string)
      }
      let tag = Tag(.label, message: placement.message, style: isCargo ? "cargo" : nil)
      canvas.add(.text(legible(placement.text, canvas.theme)), tag, in: .text)
    }
    return result.dropped
  }

  private var manner: LabelPlacer.Manner {
    let isSparse = penWeight == .gist || story.showsKeyMessages
    guard axes.orientation == .right else {
      return isSparse || axes.hasManyLanes && penWeight == .full ? .sparse : .dense
    }
    return isSparse || !style.isOverview && arrows.count <= 12 ? .level : .dense
  }

  /// Without a gist: the first step or suspicion of each wording of which a remark tells, and where nodes disagree, the first
  /// decision for each value.
  private var remarked: [MarkLayout] {
    guard !story.showsGist, !story.facts.isImported, story.timeline.nodes.count > 3, !style.hasBars else { return [] }
    var said: Set<[String]> = []
    return marks.filter { mark in
      let isWanted =
        mark.kind == .decision ? story.dissent != nil : isTold(mark) && (mark.isMilestone || mark.kind == .detection)
      return isWanted && said.insert(mark.words).inserted
    }
  }

  /// Whether a remark tells of its step; of several milestones of one step, whether one has its words.
  func isTold(_ mark: MarkLayout) -> Bool {
    let remarks = story.caption.callouts.filter { $0.at == mark.at && $0.node == mark.node }
    guard mark.isMilestone, !remarks.isEmpty else { return !remarks.isEmpty }
    let quoted = marks.filter { other in
      other.isMilestone && other.at == mark.at && other.node == mark.node
        && remarks.contains { other.words.contains(where: $0.text.plain.contains) }
    }
    return quoted.isEmpty || quoted.contains(mark)
  }

  /// Of more than three suspicions that all say the same, or steps or waits for a disk among many lanes, those after the first that no remark tells of.
  private var echoes: [MarkLayout] {
    let steps = story.milestoneRanks.sorted().filter { !story.dialect.milestones[$0].isReading }.map(
      MarkLayout.Kind.milestone)
    let kinds: [MarkLayout.Kind] =
      [.detection, .doubt] + (axes.hasManyLanes ? [.sync] : []) + (axes.lanes.count > 5 ? steps : [])
    return kinds.flatMap { kind -> [MarkLayout] in
      let alike = marks.filter { $0.kind == kind }.sorted { $0.at < $1.at }
      guard alike.count > 3, alike.allSatisfy({ $0.words == alike[0].words }) else { return [] }
      // The first wait is the leader's, whose ribbon may leave no room: the last has words too.
      return alike.dropFirst().dropLast(kind == .sync ? 1 : 0).filter { mark in
        !story.caption.callouts.contains { $0.at == mark.at }
      }
    }
  }

  /// Whether it is the answer to a read, which says what was read, or that nothing was.
  func answersRead(_ mark: MarkLayout) -> Bool {
    [.response(succeeded: true), .response(succeeded: false)].contains(mark.kind)
      && isRead(answeredAt: mark.at)
  }

  /// The text in ink where it stands on the tint of a message.
  func legible(_ text: Text, _ theme: Theme) -> Text {
    let box = OrientedBox(text)
    guard
      (causesOfViolations + evidence + lies + rivals + deposing).flatMap(\.pieces).contains(where: {
        box.distance(to: $0) < 5.5
      })
    else {
      return text
    }
    var text = text
    for index in text.runs.indices { text.runs[index].color = theme.ink }
    return text
  }

  /// The signs of crashes, stops, restarts and pauses on the lanes.
  private var signs: [Rect] {
    lanes.sorted { $0.key < $1.key }.flatMap { node, lane -> [Rect] in
      let across = axes.across(node)
      func sign(_ instant: Instant, _ offset: Double, _ size: Double) -> Rect {
        Rect(center: axes.point(along: axes.time.position(instant) + offset, across: across), width: size, height: size)
      }
      return lane.stretches.flatMap { stretch -> [Rect] in
        switch stretch.condition {
        case .crashed, .stopped: [sign(stretch.from, 0, 16), sign(stretch.to, 0, 13)]
        case .paused where stretch.from > story.from: [sign(stretch.from, 2.5, 15)]
        default: []
        }
      }
    }
  }

  private func requests(_ theme: Theme) -> [LabelPlacer.Request] {
    // In an enlargement much routine traffic of one kind is named once.
    let isBusy = axes.orientation == .right && !story.showsKeyMessages && arrows.count(where: \.arrow.isRoutine) > 16
    var named: Set<String> = []
    let (explained, lost) = (explainedRefusals, lostCanvass.map(\.arrow))
    let wanted = arrows.filter { layout in
      if style.labels != .none, isCovered(layout) { return false }
      switch style.labels {
      case .all where style.abdication != nil: return layout.arrow == arrows.last { !$0.arrow.isLost }?.arrow
      case .all where isLabelledGist && layout.arrow.isDoomed && !layout.arrow.isAnswer:
        // The rounds of two leaders differ in their terms.
        let term = layout.arrow.messageClass == .append ? " \(layout.arrow.term)" : ""
        return layout.visible.length > 16 && named.insert(layout.arrow.type + term).inserted
      case .all where isBusy && layout.arrow.isRoutine:
        return layout.visible.length > 16 && named.insert(layout.arrow.type).inserted
      case .all: return layout.visible.length > 16 && !explained.contains(layout.arrow)
      case .rare where decisive != nil: return layout.visible.length > 16 && !lost.contains(layout.arrow)
      case .rare where story.followsAcceptor:
        return layout.visible.length > 16
          && (layout.arrow.messageClass == .no || named.insert(layout.arrow.type).inserted)
      case .rare: return !layout.arrow.isRoutine && layout.arrow.messageClass != .ok && layout.visible.length > 16
      case .none: return false
      }
    }
    // Text on a tint is ink. The words of an answer may come to stand on the tint of another message.
    var tinted = Set((causesOfViolations + lies + rivals + deposing).map(\.arrow.message))
    if !evidence.isEmpty || !lies.isEmpty {
      tinted.formUnion(arrows.filter { $0.arrow.messageClass == .ok }.map(\.arrow.message))
    }
    let held =
      isLabelledGist ? story.facts.adversary.map { story.dialect.word(ofType: story.timeline.text($0.held)) } : nil
    return inOrderOfLabels(wanted).map { layout in
      let arrow = layout.arrow
      let (pen, cargo) = (pen(for: layout, theme), cargo(of: arrow))
      let (tellsLoss, isOverdue) = (arrow.isLost && !isLikeItsFan(arrow), story.isOverdue(arrow))
      let isEvident = tellsLoss && axes.isEvident(arrow)
      let decides = completesQuorum(arrow) || tallies[arrow.message] != nil
      let decisiveWords =
        (style.isOverview || arrows.count <= 8 ? decisive : nil)?.words(of: arrow, on: axes.lanes, style) ?? []
      let tally = tallies[arrow.message].map { "\(arrow.type): \($0)" }
      // Without its value, the last promise would seem to report none.
      let name = arrow.short + (report(of: arrow).map { " " + $0 } ?? "")
      // A pre-vote asks about a later term than the one that it carries.
      let isPreVote =
        arrow.messageClass == .ask
        && story.facts.preCandidacies.contains { $0.node == arrow.source && $0.start == arrow.start }
      let words = arrow.words(
        target: story.timeline.name(arrow.target), tellsLoss: tellsLoss, isEvident: isEvident,
        withTerm: style.labelsWithTerm && (!isPreVote || story.facts.isImported), carrying: cargo, in: story.dialect)
      // Among the requests of an enlargement a bare "x1" would not be known for an answer.
      let whole =
        isLabelledGist && arrow.isAnswer
        ? words.filter { $0 != cargo }
        : plain(withValue(words, of: arrow), of: arrow).map { $0 == report(of: arrow) ? arrow.short : $0 }
      // Between the close lanes of a story, that stands on a second line.
      let isToAll = standsForBroadcast(arrow) && (axes.orientation == .right || !axes.hasManyLanes)
      let toAll = isToAll ? whole.prefix(2).filter { $0 != cargo }.map { $0 + " to all" } : []
      return LabelPlacer.Request(
        message: arrow.message, kind: look(of: arrow).messageClass.word, fan: labelledFan(arrow),
        words: self.words(of: arrow, called: words[0], whereHeld: held) + self.words(ofDeposing: arrow)
          + [reason(ofSpentVote: arrow)].compactMap { $0.map { "\(arrow.short): \($0)" } }
          + (isOverdue ? ["\(words[0]), too late", "too late"] : [])
          + (decides && !(story.dialect.capabilities.has(.decree) && !cargo.isEmpty)
            ? [tally ?? "\(name): \(quorum(completedBy: arrow))"] : [])
          + decisiveWords + story.words(ofNewsIn: arrow) + toAll
          + wordsWithCommit(of: arrow) + (whole.isEmpty ? words : whole),
        segment: layout.visible, half: pen.width / 2, pieces: drawnPieces(layout),
        group: .init(
          messageClass: arrow.messageClass, type: arrow.type,
          traits: [
            tellsLoss, arrow.isUnread, arrow.isTelling, isEvident, decides || !decisiveWords.isEmpty, qualifies(arrow),
            toAll.isEmpty, isOverdue,
          ],
          fan: cargo.isEmpty ? nil : fan(arrow)),
        name: cargo.isEmpty ? arrow.type : cargo, weight: pen.labelWeight,
        color: arrow.isTelling || tinted.contains(arrow.message) ? theme.ink : pen.color,
        need: need(of: arrow, carrying: cargo),
        twins: twins(of: arrow, carrying: cargo),
        sides: !isLabelledGist ? (0, 3) : arrow.isAnswer ? (9, 0) : (0, 9),
        isOfReceiver: tally != nil || decides && axes.orientation == .down,
        namesTarget: isHiddenLoss(layout),
        secondLine: axes.orientation == .down ? qualifier(of: arrow) ?? report(of: arrow) : nil)
    }
  }

  /// Its words without those that would give one type of message several names in a story of many nodes.
  private func plain(_ words: [String], of arrow: Arrow) -> [String] {
    // The ribbons of a witness say the value, and its remarks call messages by their names.
    if story.witness != nil {
      return words.filter { $0 == "\(arrow.type) \(arrow.detail)" } + [arrow.type] + words.suffix(1)
    }
    let pillsSayTerm = axes.orientation == .down && story.showsGist && axes.hasManyLanes && !style.labelsWithTerm
    guard pillsSayTerm, arrow.messageClass == .ask, !arrow.isLost else { return words }
    return words.filter { $0 != "\(arrow.short) \(story.dialect.short(arrow.term))" }
  }

  private func need(of arrow: Arrow, carrying cargo: String) -> LabelPlacer.Need {
    if speaksForItself(arrow) || story.isDuel && arrow.isAnswer && !cargo.isEmpty { return .always }
    // Of a round that has left before the page begins only scraps are seen, too close together for words.
    return axes.orientation == .right && arrow.messageClass == .append && arrow.start < story.from ? .never : .onceInFan
  }

  /// For a message of the type that an adversary holds back. Its refusal would seem to answer what has come with it.
  private func words(of arrow: Arrow, called name: String, whereHeld type: String?) -> [String] {
    guard arrow.type == type, arrow.landing - arrow.start > story.typicalLatency * 4 else { return [] }
    let isRefused = arrows.contains { $0.arrow.messageClass == .no && $0.arrow.departure == arrow.arrival }
    return (isRefused ? ["\(name), held back and refused"] : []) + ["\(name), held back"]
  }

  /// The line without the part that the head takes.
  private func drawnPieces(_ layout: ArrowLayout) -> [Segment] {
    guard layout.reachesTarget, let last = layout.pieces.last else { return layout.pieces }
    let pen = Pen(look(of: layout.arrow), penWeight, theme: .light)
    guard last.length > pen.length else { return layout.pieces.count > 1 ? layout.pieces.dropLast() : layout.pieces }
    return layout.pieces.dropLast() + [Segment(last.start, last.end.toward(last.start, by: pen.lineEnd / last.length))]
  }

  /// The back and both wings of a head, with the width of their lines.
  private func headEdges(_ layout: ArrowLayout) -> [Segment] {
    let flight = layout.flight.end - layout.flight.start
    guard flight.length > 0 else { return [] }
    // In a story, the answer that completes a quorum has a larger head than its kind.
    let pen =
      axes.orientation == .down ? pen(for: layout, .light) : Pen(look(of: layout.arrow), penWeight, theme: .light)
    let unit = flight * (1 / flight.length)
    let side = Point(-unit.y, unit.x) * (pen.half + 0.7)
    let (tip, back) = (layout.visible.end, layout.visible.end - unit * pen.length)
    return [Segment(back + side, back - side), Segment(back + side, tip), Segment(back - side, tip)]
  }

  /// All that words must not cover, and these `marks`.
  func obstacles(_ marks: [Rect]) -> LabelPlacer.Obstacles {
    var obstacles = LabelPlacer.Obstacles(mayCoverFaintLines: clearedLines == nil)
    for layout in arrows {
      let arrow = layout.arrow
      let half = pen(for: layout, .light).width / 2
      for segment in layout.pieces + layout.ghosts {
        let line = LabelPlacer.Line(
          segment: segment, half: half, message: arrow.message, kind: look(of: arrow).messageClass.word, fan: fan(arrow)
        )
        obstacles.messages.insert(line, within: segment.bounds)
      }
      for edge in layout.reachesTarget ? headEdges(layout) : [] {
        obstacles.heads.insert((edge, arrow.message), within: edge.bounds)
      }
      if let cross = layout.cross {
        let size = 2 * cross.radius + 5
        obstacles.crosses.insert([Rect(center: cross.at, width: size, height: size)])
        if axes.orientation == .down, !arrow.isDoomed { obstacles.losses.append((cross.at, arrow.message)) }
      }
      if let end = layout.unknownEnd { obstacles.texts.insert([Rect(center: end, width: 9, height: 12)]) }
    }
    // Words on a pale line would be taken for its own.
    for (arrow, pieces) in backdrop.map({ ($0.arrow, $0.pieces) }) + stubs.map({ ($0.arrow, [$0.line]) }) {
      for segment in pieces {
        let line = LabelPlacer.Line(segment: segment, half: 0.5, message: arrow.message, kind: "", fan: fan(arrow))
        if hasFaintBackdrop {
          obstacles.faintLines.insert(line, within: segment.bounds)
        } else {
          obstacles.messages.insert(line, within: segment.bounds)
        }
      }
    }
    obstacles.solids.insert(solids + outageLengths.map(\.rect))
    // The handle of a magnifying glass reaches beyond its lens.
    let glasses = self.marks.filter { $0.kind == .detection || $0.kind == .doubt }
    obstacles.crosses.insert(glasses.map { Rect(center: $0.point + Point(7, 7), width: 6, height: 6) })
    obstacles.crosses.insert(brackets.flatMap(\.points).map { Rect(center: $0, width: 2, height: 2) })
    obstacles.crosses.insert(
      marks + signs + self.marks.map(\.rect) + waits.map(\.bounds) + signsOfBackdrop + edgesOfEnclosures)
    return obstacles
  }

  /// Pills and their brackets, walls, folds, lanes and their tints.
  private var solids: [Rect] {
    let bars = walls.flatMap { wall in
      let (near, far) = (wall.across.lowerBound, wall.across.upperBound)
      // The strokes at the ends of a wall reach beyond it.
      return [axes.rect(of: wall)]
        + [wall.along.lowerBound, wall.along.upperBound].map {
          axes.rect(along: $0 - 1, $0 + 1, across: near - Metrics.wallEnd, far + Metrics.wallEnd)
        }
    }
    let folds = axes.time.folds.map {
      axes.rect(along: $0.start, $0.end, across: min(breadth.near, style.tearsFrom ?? .infinity), breadth.far).inset(
        by: -2.6)
    }
    let lines = axes.lanes.flatMap { node in
      (lanes[node]?.stretches ?? []).map { stretch in
        let (across, half) = (axes.across(node), stretch.condition.isRibbon ? style.ribbon : 0.8)
        return axes.rect(
          along: axes.time.position(stretch.from), axes.time.position(stretch.to), across: across - half, across + half)
      }
    }
    let brackets = pills.filter(\.isBracket).map { pill in
      let (across, half) = (axes.across(pill.node), style.ribbon + 1.3)
      return axes.rect(along: pill.changes.first ?? 0, pill.changes.last ?? 0, across: across - half, across + half)
    }
    var bands =
      briefLeads + dotsOfVotes + preparedBands + timeoutBands + queueBands + [leaseBand?.rect].compactMap(\.self)
    bands += quietStages.map(\.rect)
    bands += whiskers.flatMap { [$0.line.bounds.inset(by: -0.6)] + [$0.room].compactMap(\.self) }
    return pills.compactMap { $0.rect?.inset(by: -1) } + brackets + bars + folds + lines + bands + boxesOfChurn
  }
}
