import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The row "writes: A can commit in t1 / nobody / not known / B t2", whatever the dialect asks, on top of a picture whose time runs right: availability
/// at a glance.
struct LeaderStrip {
  @Boxed private(set) var story: DrawnRun
  let time: TimeMap
  /// Whether its leaders are the nodes of the lanes, on their axis: not of another run, nor above an enlargement.
  var isOfLanes = true
  let placed: [(block: Block, row: Int)]
  let crowds: [(crowd: Crowding<Block>.Crowd, row: Int)]

  struct Block {
    var from: Instant
    var to: Instant
    var words: [String]
    var isStale = false
    var isNone = false
    /// Whether nothing tells the answer.
    var isUnknown = false
    /// Whether the answer changed in it, and nothing tells when.
    var isUnproven = false
    /// Whether it is the time before the first leader, in a picture of what went wrong later.
    var isStartUp = false
    /// How long a standstill has lasted, with what is not proven of it; nil where its own words do not time it.
    var length: String?
    /// Since when it may have lasted, where that length reaches back before it.
    var earliest: Instant?
    /// Of the one that stands for a ``Churn``: what its standstills are called, and how long they are in all.
    var total: (name: String, length: Elapsed)?
    /// Who is said to lead.
    var leader: String?
    /// Whose lead it tells of.
    var node: NodeID?
  }

  init(story: DrawnRun, time: TimeMap) {
    self.story = story
    self.time = time
    let answers =
      story.dialect.strip.map { Self.withDoubts(Self.untilLastProof(Self.answers(to: $0, story), story), story) } ?? []
    // What is so all the time needs no strip, unless it says who.
    let isNews = answers.contains { $0.isNone } || answers.contains { !$0.words.isEmpty && !$0.isNone }
    // Who is appointed, and leads all the time without any fault, says so on its lane.
    let facts = story.facts
    let isGiven =
      answers.count == 1 && facts.faults.isEmpty && facts.begin == .zero && facts.shown == nil && !facts.isImported
      && facts.leaderships.map(\.stretch.from) == [.zero]
    let blocks =
      isNews && !isGiven
      ? Self.joining(story.churn, in: answers.filter { $0.from < story.to && story.from < $0.to }) : []
    let crowding = Crowding(blocks, most: RowCapacity.alone, in: story.window, place: time.position) {
      Stretch(from: $0.from, to: $0.to)
    }
    // On the scale of faults a second leader of a moment would be a stray line.
    let placed = Self.placed(crowding.singles).filter {
      !story.isChronicle && !story.showsDecisive || $0.row == 0
        || time.position($0.block.to) - time.position($0.block.from) >= 6
    }
    self.placed = placed
    // Beside a leader that lasts, those that come and go have a row of their own.
    crowds = crowding.crowds.map { crowd in
      let beside = placed.filter { $0.block.from < crowd.stretch.to && crowd.stretch.from < $0.block.to }.map(\.row)
      return (crowd, (0...).first { !beside.contains($0) } ?? 0)
    }
  }

  /// With one block for all that lie in `churn`.
  private static func joining(_ churn: Churn?, in blocks: [Block]) -> [Block] {
    guard let churn else { return blocks }
    let name = blocks.first { $0.isNone && $0.from == churn.from }?.words.last ?? ""
    let total = (name, churn.standstills.map(\.length).reduce(Elapsed.zero, +))
    return blocks.filter { $0.from < churn.from || churn.to < $0.to }
      + [Block(from: churn.from, to: churn.to, words: ["on and off"], isNone: true, total: total)]
  }

  private static func answers(to strip: Strip, _ story: DrawnRun) -> [Block] {
    let facts = story.facts
    func nobody(_ gaps: [Stretch], called word: String = strip.nobody) -> [Block] {
      gaps.map { standstill($0, of: $0, called: word, in: story) }
    }
    func unknown(_ gaps: [Stretch]) -> [Block] {
      gaps.map { Block(from: $0.from, to: $0.to, words: ["not known", "?"], isUnknown: true) }
    }
    func name(_ node: NodeID, _ term: Term) -> [String] {
      let name = story.timeline.name(node)
      guard term.isKnown else { return [name] }
      let era = story.dialect.short(term)
      return (story.showsGist ? ["\(Wording.called(name)) in \(era)"] : []) + [
        "\(Wording.called(name))\(Wording.called(name) == name ? "" : ",") \(era)", name,
      ]
    }
    switch strip.asks {
    case .writer:
      guard !facts.leaderships.isEmpty || story.showsDecisive && facts.failedStartUp != nil else { return [] }
      let unproven = facts.writesUnproven
      func proven(_ stretch: Stretch) -> [Stretch] {
        let near = unproven[unproven.partitioningIndex { $0.to > stretch.from }...].prefix { $0.from < stretch.to }
        return Stretch.gaps(between: Array(near), from: stretch.from, until: stretch.to)
      }
      let writers = facts.writable.flatMap { writer -> [Block] in
        let (node, term) = (story.timeline.name(writer.node), story.dialect.short(writer.term))
        let sentence =
          "\(Wording.called(node)) can \(story.dialect.words[.commit].many)\(writer.term.isKnown ? " in \(term)" : "")"
        let words = [sentence] + name(writer.node, writer.term)
        return proven(writer.stretch).map {
          Block(from: $0.from, to: $0.to, words: words, leader: node, node: writer.node)
        }
      }
      let standstills = facts.unwritable.flatMap { gap in
        proven(gap).map { standstill($0, of: gap, called: strip.nobody, in: story) }
      }
      return writers + standstills + unknown(facts.writesUnknown)
        + unproven.map { stretch in
          // Who has no proven part on the page, or only a speck, is named here.
          let writers = facts.writable[facts.writable.partitioningIndex { $0.stretch.to > stretch.from }...]
            .prefix { $0.stretch.from < stretch.to }
            .filter {
              !proven($0.stretch).contains { (min($0.to, story.to) - max($0.from, story.from)) * 20 > stretch.length }
            }
          // Of several, the one whose time it mostly is.
          let (from, to) = (max(stretch.from, story.from), min(stretch.to, story.to))
          let writer = writers.max {
            min($0.stretch.to, to) - max($0.stretch.from, from) < min($1.stretch.to, to) - max($1.stretch.from, from)
          }
          let words =
            writer.map { name($0.node, $0.term) }.map { ["\($0[0]), or \(strip.nobody)"] + $0.map { $0 + "?" } } ?? [""]
          return Block(from: stretch.from, to: stretch.to, words: words, isUnproven: true)
        }
    case .leader:
      guard !facts.leaderships.isEmpty else { return [] }
      let leads = facts.leadershipsAwake.flatMap { lead -> [Block] in
        let whole = Block(
          from: lead.stretch.from, to: lead.stretch.to, words: name(lead.node, lead.term), node: lead.node)
        guard let stale = lead.staleFrom, stale < lead.stretch.to else { return [whole] }
        var (before, after) = (whole, whole)
        before.to = stale
        after.from = max(stale, lead.stretch.from)
        after.isStale = true
        after.words = ["\(story.timeline.name(lead.node)) stale", "stale", ""]
        return stale > lead.stretch.from ? [before, after] : [after]
      }
      // A leader without a majority is of no use, and the row shows that time where it is known.
      let weakness = story.isChronicle ? Episodes(of: facts).chronicle?.weakness : story.seen.weakness
      let isWindow = !facts.isImported && (story.seen.begin > .zero || story.seen.end < facts.header.end)
      let stale = story.showsDecisive || !facts.isImported ? story.seen.timesOfStaleLeaders : nil
      if let weak = weakness?.stretches ?? (facts.isImported ? nil : stale) {
        let vacancies = weak.filter { gap in facts.leaderless.contains { $0.from <= gap.from && gap.to <= $0.to } }
        let lack = "none with a \(facts.supermajority == nil ? "majority" : "quorum")"
        let inPower = story.leadsInPower.map {
          Block(from: $1.from, to: $1.to, words: name($0.node, $0.term), node: $0.node)
        }
        // Another headline may count the time in which several lead.
        let outlived = weakness == nil && !isWindow && !story.showsDecisive ? leads.filter(\.isStale) : []
        return inPower + outlived
          + nobody(facts.leaderless.filter(\.isStartUp) + vacancies)
          + nobody(weak.filter { !vacancies.contains($0) }, called: lack)
      }
      if let stale {
        return leads.filter { !$0.isStale } + nobody(facts.leaderless.filter(\.isStartUp))
          + unknown(facts.leaderUnknown)
          + nobody(stale, called: "none with a majority")
      }
      let told =
        leads.filter { !$0.isStale }.map { Stretch(from: $0.from, to: $0.to) } + facts.leaderless + facts.leaderUnknown
      let outlived = Stretch.gaps(between: told.sorted { $0.from < $1.from }, from: facts.begin, until: facts.end)
      return leads + nobody(facts.leaderless) + unknown(facts.leaderUnknown)
        + outlived.map { Block(from: $0.from, to: $0.to, words: ["only stale", ""], isNone: true) }
    case .quorum:
      let quorate = facts.quorate
      return quorate.map { Block(from: $0.from, to: $0.to, words: []) }
        + nobody(Stretch.gaps(between: quorate, from: facts.begin, until: facts.end))
    case .agreement:
      let apart = facts.replication?.divergences.map(\.stretch) ?? []
      let equal = Stretch.gaps(between: apart, from: facts.begin, until: facts.end).map {
        Block(from: $0.from, to: $0.to, words: [])
      }
      // As the headline has it, which knows nothing of what comes after a window.
      guard let store = story.seen.replication, let last = store.divergences.last?.stretch, last.isOpen,
        let agreed = story.seen.agreementOfRunning(in: store)
      else { return equal + nobody(apart) }
      let running = Block(from: max(agreed, last.from), to: last.to, words: ["those that run agree", ""])
      let before = apart.filter { $0.from < running.from }.map { Stretch(from: $0.from, to: min($0.to, running.from)) }
      return equal + [running] + nobody(before)
    }
  }

  /// The block for the `proven` part of a `gap`.
  private static func standstill(_ proven: Stretch, of gap: Stretch, called word: String, in story: DrawnRun) -> Block {
    var block = Block(from: proven.from, to: proven.to, words: [word], isNone: true)
    // No total counts it. Where a fault draws it out, it is a standstill all the same.
    if story.showsDecisive || story.facts.isImported, gap.isStartUp, !gap.isOpen, let fault = story.firstFault,
      story.facts.hasRoles
    {
      block.isStartUp = gap.to < fault
      block.words = block.isStartUp ? ["start-up", "start"] : ["\(word) yet", word]
      return block
    }
    // That a first election takes its time is no failure.
    if story.showsGist, gap.isStartUp, !gap.isOpen, story.isElectedAtOnce(by: gap.to) {
      (block.isStartUp, block.words) = (true, ["start-up: \(word) yet", "start-up", "start"])
      return block
    }
    // A length would not be that of a block which the axis cuts off.
    let isIncident = story.timesStandstills && !gap.isStartUp && !gap.isOpen && !gap.isEarlier
    guard story.isChronicle || story.showsDecisive || isIncident, story.from <= gap.from, gap.to <= story.to else {
      return block
    }
    let length = Wording.length(of: gap)
    // A few have room for their lengths above them.
    let isOneOfMany = story.isChronicle || story.seen.leaderless.count > 4
    (block.words, block.length) = (["\(word) for \(length)"] + (isOneOfMany ? [length] : []) + [word], length)
    if story.showsDecisive, Wording.isToldWithMost(gap) {
      block.earliest = gap.begins?.lowerBound
    }
    return block
  }

  /// Of a few interruptions in logs: the time in which each may have begun is not proven, and has its length where nothing of it is.
  private static func withDoubts(_ blocks: [Block], _ story: DrawnRun) -> [Block] {
    let gaps = story.showsDecisive && story.facts.isImported ? story.seen.interruptions : []
    return (gaps.count > 4 ? [] : gaps).filter { Wording.roughLength(inAll: [$0.stretch]) != nil }.reduce(blocks) {
      blocks, gap in
      var blocks = blocks
      if gap.lack != .writes, let begins = gap.stretch.begins,
        let old = blocks.last(where: { $0.node != nil && $0.to == gap.stretch.from })
      {
        let (from, to) = (max(begins.lowerBound, old.from), min(begins.upperBound, gap.stretch.to))
        for index in blocks.indices {
          if blocks[index].node == old.node, blocks[index].to == old.to { blocks[index].to = from }
          if blocks[index].isNone, blocks[index].from == old.to { blocks[index].from = to }
        }
        blocks.append(Block(from: from, to: to, words: old.words.map { $0 + "?" }, isUnproven: true))
      }
      if let whole = blocks.firstIndex(where: {
        $0.isUnproven && $0.from <= gap.stretch.from && gap.stretch.to <= $0.to
      }) {
        (blocks[whole].length, blocks[whole].earliest) = (Wording.length(of: gap.stretch), blocks[whole].from)
      }
      return blocks.filter { $0.from < $0.to }
    }
  }

  /// The blocks of leaders that nobody has missed end at their last signs of life; the rest is not known.
  private static func untilLastProof(_ blocks: [Block], _ story: DrawnRun) -> [Block] {
    story.facts.leaderships.reduce(blocks) { blocks, lead in
      guard let proof = lead.unprovenFrom else { return blocks }
      let words = ["not known: \(story.timeline.name(lead.node)) may be gone", "not known", "?"]
      return blocks.flatMap { block -> [Block] in
        guard block.node == lead.node, proof < block.to else { return [block] }
        var proven = block
        proven.to = proof
        let rest = Block(from: max(proof, block.from), to: block.to, words: words, isUnknown: true)
        // The first row is not that of a stale one.
        return (block.from < proof ? [proven] : []) + (block.isStale ? [] : [rest])
      }
    }
  }

  /// Rows needed: more than one where leaders overlap.
  var rows: Int { (placed.map(\.row) + crowds.map(\.row)).max().map { $0 + 1 } ?? 0 }

  var height: Double { rows == 0 ? 0 : Double(rows) * (Metrics.stripHeight + 2) + Self.air }

  /// Free room below the rows.
  static let air = 11.0

  private static func placed(_ blocks: [Block]) -> [(block: Block, row: Int)] {
    // Those that say who stand in order of time, before those that say that nobody does. The first row is for those who are
    // followed.
    var taken: [Instant] = [.zero]
    return blocks.map { block in
      if block.isNone || block.isUnknown || block.isUnproven { return (block, 0) }
      let free = taken.indices.first { (!block.isStale || $0 > 0) && taken[$0] <= block.from }
      let row = free ?? taken.count
      if row == taken.count { taken.append(block.to) } else { taken[row] = block.to }
      return (block, row)
    }
  }

  /// What a dashed block means, where one is too narrow to say so; else nil.
  func staleEntry(_ theme: Theme) -> Page.LegendEntry? {
    let stale = placed.filter(\.block.isStale).map { time.unfolded(time.block($0.block.from, $0.block.to, below: 0)) }
    guard stale.contains(where: { $0.width < Self.roomOfStale }) else { return nil }
    return Page.LegendEntry(words: "a stale \(story.dialect.word(.leader))", swatchWidth: 24) { canvas, point in
      let area = Path.roundedRect(Rect(center: point + Point(12, 0), width: 24, height: 13), radius: 2)
      canvas.fill(area, theme.panel, Tag(.legend), in: .band)
      canvas.stroke(area, theme.rule, width: 1, dash: [3, 2.5], Tag(.legend), in: .band)
    }
  }

  /// In pixels: what its shortest word needs.
  private static let roomOfStale = 34.0

  /// In pixels.
  private static let narrowestHatch = 6.0

  /// What a tick between two blocks means, where links fail again and again and no length stands above it; else nil.
  func tickEntry(_ theme: Theme) -> Page.LegendEntry? {
    let gaps = placed.map(\.block).filter { $0.isNone && !$0.isStartUp && story.from < $0.to && $0.from < story.to }
    guard story.hasFlappingLinks, let nobody = story.dialect.strip?.nobody,
      gaps.contains(where: { time.block($0.from, $0.to, below: 0).width < Self.narrowestHatch })
    else { return nil }
    return Page.LegendEntry(words: "\(story.dialect.stripQuestion ?? ""): \(nobody), briefly", swatchWidth: 2) {
      canvas, point in
      canvas.fill(.rect(Rect(center: point + Point(1, 0), width: 2, height: 15)), theme.fail, Tag(.legend), in: .band)
    }
  }

  /// What its dots mean; nil without any on the page.
  func unprovenEntry(_ theme: Theme) -> Page.LegendEntry? {
    guard placed.contains(where: \.block.isUnproven) else { return nil }
    let words = "\(story.dialect.stripQuestion ?? ""): not proven either way"
    return Page.LegendEntry(words: words, swatchWidth: 24) { canvas, point in
      let rect = Rect(minX: point.x, minY: point.y - 7.5, maxX: point.x + 24, maxY: point.y + 7.5)
      canvas.fill(.rect(rect), theme.appendFill, Tag(.legend), in: .band)
      canvas.fillUnproven(rect, Tag(.legend, style: "unproven"))
    }
  }

  func draw(from y: Double, on canvas: inout Canvas) {
    guard rows > 0 else { return }
    canvas.text(
      story.dialect.stripQuestion ?? "", size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    for (crowd, row) in crowds {
      let band = time.block(crowd.stretch.from, crowd.stretch.to, row: row, below: y)
      canvas.drawCrowd(band, words: words(for: crowd), room: time.unfolded(band))
    }
    for (block, row) in placed { draw(block, row: row, y, on: &canvas) }
  }

  /// The longest of its words that fit.
  func words(for block: Block, in room: Rect, _ canvas: Canvas) -> String? {
    block.words.first { !$0.isEmpty && canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= room.width - 4 }
  }

  /// "12,000 changes; nobody 40 % of the time", and its shorter forms.
  private func words(for crowd: Crowding<Block>.Crowd) -> [String] {
    let changes = Set(crowd.members.flatMap { [$0.from, $0.to] }).count {
      crowd.stretch.from < $0 && $0 < crowd.stretch.to
    }
    let (count, nobody) = (Wording.count(changes, "change", digits: true), story.dialect.strip?.nobody ?? "")
    let share = crowd.share { $0.isNone && $0.words.last == nobody }
    return (share.map { ["\(count); \(nobody) \($0) of the time"] } ?? []) + [count]
  }

  private func draw(_ block: Block, row: Int, _ y: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let (from, to) = (max(block.from, story.from), min(block.to, story.to))
    guard from < to else { return }
    let rect = time.block(from, to, row: row, below: y)
    let area = Path.roundedRect(rect, radius: 2)
    if block.isStartUp {
      canvas.fill(area, theme.panel, Tag(.strip, style: "none"), in: .band)
      return drawWords(of: block, in: time.unfolded(rect), on: theme.panel, &canvas)
    }
    // Of a hatch there would be specks.
    if block.isNone, rect.width < Self.narrowestHatch {
      let tick = Rect(center: rect.center, width: max(rect.width, 1.5), height: rect.height)
      return canvas.fill(.rect(tick), theme.fail, Tag(.strip, style: "none"), in: .band)
    }
    // In a churn somebody leads now and then.
    let isVacant = block.isNone && block.total == nil
    let fill = isVacant ? theme.failFill : block.isStale || block.isUnknown ? theme.panel : theme.appendFill
    let style = block.isNone ? "none" : block.isUnknown ? "unknown" : block.isUnproven ? "unproven" : "leader"
    canvas.fill(area, fill, Tag(.strip, node: isOfLanes ? block.leader : nil, style: style), in: .band)
    if block.isUnknown {
      canvas.stroke(area, theme.rule, width: 1, dash: [1, 3], Tag(.strip, style: "unknown"), in: .band)
    }
    if block.isUnproven { canvas.fillUnproven(rect, Tag(.strip, style: "unproven")) }
    if block.isStale {
      canvas.stroke(area, theme.rule, width: 1, dash: [3, 2.5], Tag(.strip, style: "stale"), in: .band)
    }
    if block.isNone {
      canvas.add(
        .hatch(area, Hatch(theme.fail.opacity(0.45), width: 1, gap: 6)), Tag(.strip, style: "hatch"), in: .band)
    }
    // In a gist a block is named where it begins, too: a blank one before a tear would be read as nobody's.
    let (longest, head) = (time.unfolded(rect), time.folds.first { rect.minX < $0.start && $0.end < rect.maxX })
    let first = head.map { Rect(minX: rect.minX, minY: rect.minY, maxX: $0.start - 4, maxY: rect.maxY) }
    let rooms = [first.flatMap { story.showsGist && $0.maxX < longest.minX ? $0 : nil }, longest].compactMap(\.self)
    for room in rooms { drawWords(of: block, in: room, on: fill, &canvas) }
    // In a frame a long standstill is seen to be the same as one that is only a line.
    guard story.isChronicle, block.isNone else { return }
    canvas.stroke(.rect(rect.inset(by: 0.5)), theme.fail, width: 1, Tag(.strip, style: "frame"), in: .band)
  }

  private func drawWords(of block: Block, in room: Rect, on fill: Color, _ canvas: inout Canvas) {
    guard let words = words(for: block, in: room, canvas) else { return }
    let theme = canvas.theme
    let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold)
    if block.isNone || block.isUnproven {
      let patch = Rect(center: room.center, width: width + 8, height: room.height)
      canvas.fill(.rect(patch), fill, Tag(.knockout), in: .band)
    }
    canvas.text(
      words, size: Metrics.labelSize, weight: .semibold,
      color: block.isStale || block.isUnknown || block.isStartUp ? theme.muted : block.isNone ? theme.fail : theme.ink,
      at: Point(room.center.x, room.center.y + 4), anchor: .middle, Tag(.stripText))
  }
}

extension DrawnRun {
  /// Whether nothing has been in the way of its only election: no fault, no loss, and no asking in vain before it.
  fileprivate func isElectedAtOnce(by victory: Instant) -> Bool {
    firstFault == nil && facts.elections.count == 1
      && facts.preCandidacies.allSatisfy { victory - $0.start < typicalLatency * 8 }
      && !timeline.events.lazy.prefix { $0.time <= victory }.contains { $0.kind == .drop }
  }
}
