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
  private let placed: [(block: Block, row: Int)]
  private let crowds: [(crowd: Crowding<Block>.Crowd, row: Int)]

  private struct Block {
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
    let answers = story.dialect.strip.map { Self.untilLastProof(Self.answers(to: $0, story), story) } ?? []
    // What is so all the time needs no strip, unless it says who.
    let isNews = answers.contains { $0.isNone } || answers.contains { !$0.words.isEmpty && !$0.isNone }
    let blocks =
      isNews ? Self.joining(story.churn, in: answers.filter { $0.from < story.to && story.from < $0.to }) : []
    let crowding = Crowding(blocks, most: RowCapacity.alone, in: story.window, place: time.position) {
      Stretch(from: $0.from, to: $0.to)
    }
    // In a chronicle a second leader of a moment would be a stray line.
    let placed = Self.placed(crowding.singles).filter {
      !story.isChronicle || $0.row == 0 || time.position($0.block.to) - time.position($0.block.from) >= 6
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
      return (story.isChronicle ? ["\(Wording.subject(name)) in \(era)"] : []) + ["\(name) \(era)", name]
    }
    switch strip.asks {
    case .writer:
      guard !facts.leaderships.isEmpty else { return [] }
      let unproven = facts.writesUnproven
      func proven(_ stretch: Stretch) -> [Stretch] {
        let near = unproven[unproven.partitioningIndex { $0.to > stretch.from }...].prefix { $0.from < stretch.to }
        return Stretch.gaps(between: Array(near), from: stretch.from, until: stretch.to)
      }
      let writers = facts.writable.flatMap { writer -> [Block] in
        let (node, term) = (story.timeline.name(writer.node), story.dialect.short(writer.term))
        let sentence =
          "\(Wording.subject(node)) can \(story.dialect.words[.commit].many)\(writer.term.isKnown ? " in \(term)" : "")"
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
          let inside =
            story.showsDecisive && unproven.count <= 4
            ? facts.unwritable.filter {
              stretch.covers($0.from) && stretch.covers($0.to) && !$0.isStartUp && story.contains($0.from)
                && story.contains($0.to)
            } : []
          return Block(
            from: stretch.from, to: stretch.to,
            words: inside.count == 1 ? [Wording.length(of: inside[0])] + words : words, isUnproven: true)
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
      // Where the headline counts the time in which no leader has a majority, the row shows that time.
      if let weak = (story.isChronicle ? Episodes(of: facts).chronicle?.weakness : story.seen.weakness)?.stretches {
        let able = facts.leadershipsAwake.flatMap { lead in
          story.timesInPower(of: lead.node).compactMap { time -> Block? in
            let (from, to) = (max(time.from, lead.stretch.from), min(time.to, lead.stretch.to))
            return from < to ? Block(from: from, to: to, words: name(lead.node, lead.term), node: lead.node) : nil
          }
        }
        return able.sorted { $0.from < $1.from } + nobody(facts.leaderless.filter(\.isStartUp))
          + nobody(weak, called: story.wordsOfPowerless)
      }
      if story.showsDecisive, let times = story.seen.timesOfStaleLeaders {
        return leads.filter { !$0.isStale } + nobody(facts.leaderless.filter(\.isStartUp))
          + unknown(facts.leaderUnknown)
          + nobody(times, called: "none with a majority")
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
    if story.showsDecisive, gap.isStartUp, !gap.isOpen, let fault = story.firstFault, story.facts.hasRoles {
      block.isStartUp = gap.to < fault
      block.words = block.isStartUp ? ["start-up", "start"] : ["\(word) yet", word]
      return block
    }
    // A length would not be that of a block which the axis cuts off.
    guard story.isChronicle || story.showsDecisive, story.from <= gap.from, gap.to <= story.to else { return block }
    let length = Wording.length(of: gap)
    // A few have room for their lengths above them.
    let isOneOfMany = story.isChronicle || story.seen.leaderless.count > 4
    (block.words, block.length) = (["\(word) for \(length)"] + (isOneOfMany ? [length] : []) + [word], length)
    if Wording.roughLength(inAll: [gap]) != nil, story.dialect.strip?.asks == .writer {
      block.earliest = gap.begins?.lowerBound
    }
    return block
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

  /// "nobody for 181 ms" above the blocks that are too narrow to say so, where these are few and their ends are known.
  func drawLengthsOfSlivers(above y: Double, on canvas: inout Canvas) {
    guard !story.facts.isImported || story.showsDecisive, !story.facts.header.isOrder, crowds.isEmpty else { return }
    let slivers = placed.map(\.block).filter { block -> Bool in
      guard block.isNone, story.from < block.from, block.to < story.to, block.from < block.to,
        block.length != nil || !story.facts.isImported
      else { return false }
      return block.total != nil
        || !saysEnough(block, in: time.unfolded(time.block(block.from, block.to, below: y)), canvas)
    }.sorted { $0.from < $1.from }
    guard slivers.count <= 4 || story.isChronicle else { return }
    // A chronicle has the length of each, if need be without its name.
    var named = Set(story.isChronicle || story.showsDecisive ? [] : slivers.map(\.from))
    func labels(naming named: Set<Instant>) -> [Length] {
      places(of: slivers, canvas) { length(of: $0, isNamed: named.contains($0.from), canvas) }
    }
    for block in slivers where labels(naming: named.union([block.from])).count >= labels(naming: named).count {
      named.insert(block.from)
    }
    let lengths = labels(naming: named)
    // In a chronicle those that find no room above the row stand below it.
    let rest =
      story.isChronicle && rows == 1 ? slivers.filter { block in !lengths.contains { $0.from == block.from } } : []
    let lower = places(of: rest, canvas) { length(of: $0, isNamed: false, canvas) }
    for (length, line) in lengths.map({ ($0, y - 4) }) + lower.map({ ($0, y + Metrics.stripHeight + 11.5) }) {
      canvas.text(
        length.words, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.fail,
        at: Point(length.left, line),
        Tag(.stripText))
      guard let block = slivers.first(where: { $0.from == length.from }), let earliest = block.earliest else {
        continue
      }
      let words = length.left...(length.left + canvas.width(length.words, size: Metrics.smallSize, weight: .semibold))
      canvas.drawBracket(
        time.position(earliest)...time.position(block.to), around: words, at: line - 4, style: "standstill")
    }
    // The headline of a chronicle does not count the time before the first leader.
    let startUp = "start-up"
    guard story.isChronicle, placed.contains(where: { $0.block.isNone && $0.block.from == story.facts.begin }),
      time.start + canvas.width(startUp, size: Metrics.smallSize) + 6 < lengths.first?.left ?? time.end
    else { return }
    canvas.text(
      startUp, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.start, y - 4), Tag(.stripText))
  }

  /// Whether it has room for words; on the scale of an outage, for its length.
  private func saysEnough(_ block: Block, in room: Rect, _ canvas: Canvas) -> Bool {
    guard let words = words(for: block, in: room, canvas) else { return false }
    return !story.showsDecisive || words.hasSuffix(block.length ?? "")
  }

  /// The words on the block that begins at `from`, and where they begin.
  private typealias Length = (from: Instant, words: String, left: Double)

  /// "nobody for 181 ms", "181 ms", "nobody for 2.04 s in all".
  private func length(of block: Block, isNamed: Bool, _ canvas: Canvas) -> String {
    let name = nameOfSliver ?? block.total?.name ?? block.words.last { !$0.isEmpty } ?? ""
    let inside = words(for: block, in: time.unfolded(time.block(block.from, block.to, below: 0)), canvas)
    if inside == name, block.earliest == nil, let length = block.length { return length }
    let isBare = block.total != nil && inside == nil
    return (isNamed ? (isBare ? "on and off: " : "") + "\(name) for " : "")
      + (block.total.map { "\($0.length) in all" } ?? block.length ?? "\(block.to - block.from)")
  }

  /// Above the middles of blocks; none for those that have no room there.
  private func places(of blocks: [Block], _ canvas: Canvas, words: (Block) -> String) -> [Length] {
    var taken = time.start
    return blocks.compactMap { block in
      let words = words(block)
      let width = canvas.width(words, size: Metrics.smallSize, weight: .semibold)
      let middle = time.block(block.earliest ?? block.from, block.to, below: 0).center.x
      func isFree(_ left: Double) -> Bool {
        let isTorn = time.folds.contains { $0.start - 4 < left + width && left < $0.end + 4 }
        // Above another such block they would be read as its length.
        let isAmbiguous = placed.contains { other, _ in
          // In a chronicle a short length that stands right at its block may reach over a neighbour.
          let slack = story.isChronicle && width < 50 && abs(left + width / 2 - middle) < 1 ? width / 2 - 9 : 0
          return other.isNone && other.from != block.from && time.position(other.from) < left + width - slack
            && left + slack < time.position(other.to)
        }
        return left >= taken && !isTorn && !isAmbiguous
      }
      // In a chronicle they make way for the next, or move aside a little.
      let isPressed = blocks.contains { block.from < $0.from && time.position($0.from) < middle + width }
      let shifts = !story.isChronicle ? [0] : isPressed ? [-16.0, -8, 0] : [0.0, 8, 16, -8, -16]
      guard let left = shifts.map({ min(middle + $0 - width / 2, time.end - width) }).first(where: isFree) else {
        return nil
      }
      taken = left + width + (story.isChronicle ? 16 : 10)
      return (block.from, words, left)
    }
  }

  /// "no writes" behind a cut of some links. There a remark tells how long nobody leads, or two do, and that is another time.
  private var nameOfSliver: String? {
    guard story.showsGist, story.dialect.strip?.asks == .writer, let cut = story.facts.cuts.first,
      !cut.isComplete(among: story.timeline.nodes.count)
    else { return nil }
    return story.dialect.stripQuestion.map { "no \($0)" }
  }

  /// The longest of its words that fit.
  private func words(for block: Block, in room: Rect, _ canvas: Canvas) -> String? {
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
    if block.isNone, rect.width < (story.isChronicle ? 3.5 : 6) {
      let tick = Rect(center: rect.center, width: max(rect.width, 1.5), height: rect.height)
      return canvas.fill(.rect(tick), theme.fail, Tag(.strip, style: "none"), in: .band)
    }
    // In a churn somebody leads now and then.
    let isVacant = block.isNone && block.total == nil
    let fill = isVacant ? theme.failFill : block.isStale || block.isUnknown ? theme.panel : theme.appendFill
    let style = block.isNone ? "none" : block.isUnknown ? "unknown" : block.isUnproven ? "unproven" : "leader"
    canvas.fill(area, fill, Tag(.strip, node: block.leader, style: style), in: .band)
    if block.isUnknown {
      canvas.stroke(area, theme.rule, width: 1, dash: [1, 3], Tag(.strip, style: "unknown"), in: .band)
    }
    if block.isUnproven { canvas.fillUnproven(rect, Tag(.strip, style: "unproven")) }
    if block.isStale {
      canvas.stroke(area, theme.rule, width: 1, dash: [3, 2.5], Tag(.strip, style: "stale"), in: .band)
    }
    if block.isNone, rect.width >= 6 {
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
