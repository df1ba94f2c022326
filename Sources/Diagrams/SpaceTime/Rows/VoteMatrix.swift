import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Many votes as a table: a row for each candidacy, a column for each voter, and in each cell what became of the vote, and when.
struct VoteMatrix {
  @Boxed private var story: DrawnRun
  private let voters: [NodeID]
  private let rows: [Row]
  /// Of all candidacies in the picture.
  private let total: Int
  /// Whether any of these has not won.
  let isContested: Bool

  private struct Row {
    var term: Term
    var candidacy: Election.Candidacy
    var outcome: Election.Outcome
    /// Its requests and their answers.
    var arrows: [Arrow] = []

    var wins: Bool { if case .won(candidacy.node, _) = outcome { true } else { false } }
  }

  /// What became of one vote.
  private struct Cell {
    enum Look { case counted, refused, lost, idle }

    var words: String
    var look: Look
    /// How long after the candidate stood it came or, if it is lost, left.
    var after: Elapsed?
  }

  /// Up to this many votes and requests for them are read from their arrows.
  private static let mostArrows = 30
  /// Of more candidates than these, key messages do not show who has voted for whom.
  private static let mostRivals = 4
  private static let mostRows = 8
  private static let rowsBelowEnlargement = 3...5
  private static let lanes = 4...9

  /// Nil where votes elect no leader, or are few and have lines of their own.
  ///
  /// - Parameter enlarged: the stretches whose elections are shown first, where not all can be.
  init?(of overview: Overview, enlarged: [(from: Instant, to: Instant)]) {
    let story = overview.story
    let abilities = story.dialect.capabilities
    guard Self.lanes.contains(overview.order.count), abilities.hasVotes, !abilities.has(.decree),
      story.timeline.groups.isEmpty, overview.options.width >= 600,
      Self.count(votesOf: story.seen.elections)
        > (story.showsDecisive && enlarged.isEmpty ? overview.order.count : Self.mostArrows)
    else { return nil }
    // The gist shows how an election was won; only where many votes were split, and no enlargement shows it, is there more to see.
    let headed = story.caption.callouts.filter(\.backsHeadline).compactMap(\.tallied)
    let split = story.seen.elections.filter {
      $0.outcome == .split && ($0.start >= story.firstFault ?? .zero || headed.contains($0.term))
    }
    let isShown = split.contains { election in
      enlarged.contains { $0.from <= election.start && election.start <= $0.to }
    }
    // Nor is there where the headline is about one moment.
    if story.showsGist, overview.options.enlargements, split.allSatisfy({ $0.candidacies.count <= Self.mostRivals }),
      isShown || Self.count(votesOf: split) <= Self.mostArrows || story.caption.focus != nil
    {
      return nil
    }
    // An election that begins before a window has all its rivals, if one of them stands in it.
    let all = story.seen.elections.filter { $0.candidacies.map(\.start).contains(where: story.contains) }.flatMap {
      election in
      election.candidacies.map { Row(term: election.term, candidacy: $0, outcome: election.outcome) }
    }.filter { $0.candidacy.start <= story.to && overview.order.contains($0.candidacy.node) }
    let told = overview.callouts.compactMap(\.tallied).prefix(1)
    func rank(_ row: Row) -> Int {
      let isEnlarged = enlarged.contains { $0.from <= row.candidacy.start && row.candidacy.start <= $0.to }
      let isWon = if case .won = row.outcome { true } else { false }
      // Below an enlargement the table is for what the overview cannot show.
      let (won, failed) = enlarged.isEmpty ? (1, 2) : (2, 1)
      return isEnlarged || told.contains(row.term) ? 0 : isWon ? won : row.candidacy.votes.isEmpty ? 3 : failed
    }
    // There the page is long already, and the later of equals are the story.
    let needed = max(
      all.count { rank($0) == 0 }, min(all.count { rank($0) <= 1 }, Self.rowsBelowEnlargement.upperBound))
    let most = enlarged.isEmpty ? Self.mostRows : min(max(needed, Self.rowsBelowEnlargement.lowerBound), Self.mostRows)
    let way = enlarged.isEmpty ? 1 : -1
    var chosen = all.indices.sorted { (rank(all[$0]), way * $0) < (rank(all[$1]), way * $1) }.prefix(most)
    // Some of the rivals of an election would pass for all of them.
    let whole = chosen.filter { index in
      all[index].wins || all.indices.allSatisfy { all[$0].term != all[index].term || chosen.contains($0) }
        || rank(all[index]) == 0
    }
    if whole.count >= Self.rowsBelowEnlargement.lowerBound { chosen = whole[...] }
    guard let latest = chosen.map({ all[$0].term }).max() else { return nil }
    // A table of failures alone would seem to say that nobody is elected.
    if let victory = all.firstIndex(where: { $0.wins && $0.term >= latest }), !chosen.contains(victory) {
      chosen.append(victory)
    }
    rows = chosen.sorted { (all[$0].candidacy.start, $0) < (all[$1].candidacy.start, $1) }.map { index in
      var row = all[index]
      row.arrows = Self.arrows(of: row, in: story)
      return row
    }
    isContested = all.contains { !$0.wins }
    (self.story, voters, total) = (story, overview.order, all.count)
  }

  /// With the requests for them.
  private static func count(votesOf elections: [Election]) -> Int {
    elections.flatMap(\.candidacies).reduce(0) { $0 + $1.asks + $1.votes.count }
  }

  private static func arrows(of row: Row, in story: DrawnRun) -> [Arrow] {
    let candidacy = row.candidacy
    let last = max(candidacy.end ?? story.to, candidacy.votes.compactMap(\.sent).max() ?? .zero)
    return story.arrows[story.arrows.partitioningIndex { $0.start >= candidacy.start }...].prefix { $0.start <= last }
      .filter { arrow in
        switch arrow.messageClass {
        case .ask: arrow.source == candidacy.node && arrow.term == row.term && arrow.start < candidacy.end ?? .never
        case .yes, .no:
          arrow.target == candidacy.node
            && candidacy.votes.contains { $0.voter == arrow.source && $0.sent == arrow.start }
        default: false
        }
      }
  }

  /// The messages that it stands for.
  var messages: Set<Int> { Set(rows.flatMap(\.arrows).map(\.message)) }

  // MARK: Words

  /// - Parameter isPlain: whether answers are called by their classes, since their own words are too long.
  private func cell(of voter: NodeID, in row: Row, isPlain: Bool) -> Cell {
    let candidacy = row.candidacy
    if voter == candidacy.node { return Cell(words: "itself", look: .idle) }
    let votes = candidacy.votes.filter { $0.voter == voter }
    // A yes counts, whatever else the voter has said.
    let arrived = votes.filter { $0.received != nil }
    if let vote = arrived.first(where: \.isGrant) ?? arrived.first, let at = vote.received {
      let word = word(for: vote, among: isPlain ? [] : row.arrows)
      let isLate = at > candidacy.end ?? .never
      return Cell(
        words: isLate ? "late \(word)" : word, look: isLate ? .idle : vote.isGrant ? .counted : .refused,
        // Of what has the stamp of the candidacy, logs do not tell the delay.
        after: at > candidacy.start ? at - candidacy.start : nil)
    }
    if let vote = votes.first(where: \.isGrant) ?? votes.first {
      let word = word(for: vote, among: isPlain ? [] : row.arrows)
      return vote.lost == nil
        ? Cell(words: "“\(word)” sent", look: .idle)
        : Cell(words: "“\(word)” lost", look: .lost, after: vote.sent.map { $0 - candidacy.start })
    }
    let asks = row.arrows.filter { $0.messageClass == .ask && $0.target == voter }
    guard let last = asks.last, asks.allSatisfy({ $0.isLost && $0.end <= story.to }) else {
      return Cell(words: "–", look: .idle)
    }
    return Cell(
      words: last.fate == .lost(.down) ? "down" : last.fate == .lost(.partition) ? "cut off" : "ask lost", look: .lost)
  }

  /// As on its arrow.
  private func word(for vote: Election.Vote, among arrows: [Arrow]) -> String {
    let kind: MessageClass = vote.isGrant ? .yes : .no
    return arrows.first { $0.messageClass == kind }?.short ?? kind.word
  }

  private func outcome(of row: Row) -> String {
    switch row.outcome {
    case .won(row.candidacy.node, _): "wins"
    case .won: "loses"
    case .split, .failed: "fails"
    case .open: "open"
    }
  }

  private func instant(_ at: Instant) -> String {
    story.facts.clock?.time(at, within: .milliseconds(1)) ?? at.text(within: .milliseconds(1))
  }

  // MARK: Drawing

  /// Draws the table from `y` on, and returns the y below it.
  func draw(from y: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    let (theme, size) = (canvas.theme, Metrics.smallSize)
    let (candidacy, votes) = (story.dialect.words[.candidacy], story.dialect.words[.vote].many)
    let which =
      rows.count == total
      ? "each \(candidacy.one)" : "\(rows.count) of \(total.formattedWithSeparators) \(candidacy.many)"
    let hasLoss = rows.contains { row in
      voters.map { cell(of: $0, in: row, isPlain: true) }.contains { $0.look == .lost && $0.after != nil }
    }
    let caption = [
      TextRun(Wording.capitalised(votes), weight: .semibold, color: theme.ink),
      TextRun(
        "  for \(which), and how long after its beginning they came\(hasLoss ? " or, if lost, left" : "")",
        color: theme.muted),
    ]
    canvas.add(.text(canvas.line(caption, size: size, at: Point(page.left, y + 8))), Tag(.legendText), in: .text)
    let candidates = canvas.names(of: voters, in: story.timeline, size: size, width: 64)
    // Each on its own, since a name may be written from right to left.
    let heads = rows.map { row in
      [
        TextRun(story.dialect.short(row.term), weight: .semibold, color: theme.ink),
        TextRun(
          voters.firstIndex(of: row.candidacy.node).map { candidates[$0] } ?? "", weight: .semibold, color: theme.ink),
        TextRun(instant(row.candidacy.start), color: theme.muted),
      ]
    }
    var stops = [page.left]
    for part in 0..<3 {
      stops.append(stops[part] + (heads.map { canvas.extent([$0[part]], size: size).width }.max() ?? 0) + 8)
    }
    let left = stops[3]
    let width = (page.right - 38 - left) / Double(voters.count)
    let y = drawVoters(from: y, left: left, width: width, on: &canvas)
    func worded(isPlain: Bool) -> [[Cell]] {
      rows.map { row in voters.map { cell(of: $0, in: row, isPlain: isPlain) } }
    }
    let isTight = worded(isPlain: false).joined().contains {
      canvas.width($0.words, size: size, weight: .semibold) > width - 6
    }
    let cells = worded(isPlain: isTight)
    let isNarrow = cells.joined().contains { canvas.extent(runs(of: $0, theme), size: size).width > width - 8 }
    let height = isNarrow ? 31.0 : 20
    for (index, row) in rows.enumerated() {
      let top = y + 34 + Double(index) * height
      let baseline = top + height / 2 + 3
      for (words, x) in zip(heads[index], stops) {
        canvas.add(.text(canvas.line([words], size: size, at: Point(x, baseline))), Tag(.barText), in: .text)
      }
      for (column, cell) in cells[index].enumerated() {
        let x = left + Double(column) * width
        draw(cell, in: Rect(minX: x + 1, minY: top, maxX: x + width - 1, maxY: top + height - 2), isNarrow, on: &canvas)
      }
      let outcome = outcome(of: row)
      canvas.text(
        outcome, size: size, weight: outcome == "wins" ? .semibold : .regular,
        color: outcome == "wins" ? theme.ink : theme.muted, at: Point(page.right - 31, baseline), Tag(.barText))
    }
    return y + 34 + Double(rows.count) * height + 8
  }

  /// The heads of the columns, in two rows by turns where that keeps them as the heads of the rows are. Returns `y`, moved down by a second row.
  private func drawVoters(from y: Double, left: Double, width: Double, on canvas: inout Canvas) -> Double {
    let size = Metrics.smallSize
    let (level, staggered) = (
      canvas.names(of: voters, in: story.timeline, size: size, width: min(width - 6, 64)),
      canvas.names(of: voters, in: story.timeline, size: size, width: min(2 * width - 10, 64))
    )
    let lift = level == staggered ? 0.0 : 13
    for (index, name) in staggered.enumerated() {
      canvas.text(
        name, size: size, weight: .semibold, color: canvas.theme.ink,
        at: Point(left + (Double(index) + 0.5) * width, y + 28 + (index.isMultiple(of: 2) ? lift : 0)),
        anchor: .middle, Tag(.barText, node: name.hasPrefix("#") ? story.timeline.name(voters[index]) : nil))
    }
    return y + lift
  }

  private func runs(of cell: Cell, _ theme: Theme) -> [TextRun] {
    let color = cell.look == .idle ? theme.muted : theme.ink
    return [TextRun(cell.words, weight: cell.look == .counted ? .semibold : .regular, color: color)]
      + (cell.after.map { [TextRun(" \($0)", color: color)] } ?? [])
  }

  private func draw(_ cell: Cell, in box: Rect, _ isNarrow: Bool, on canvas: inout Canvas) {
    let (theme, area) = (canvas.theme, Path.roundedRect(box, radius: 2))
    switch cell.look {
    case .counted: canvas.fill(area, theme.yesFill, Tag(.panel, style: "vote"), in: .band)
    case .refused: canvas.fill(area, theme.panel, Tag(.panel, style: "vote"), in: .band)
    case .lost: canvas.fill(area, theme.failFill, Tag(.panel, style: "vote"), in: .band)
    case .idle: canvas.stroke(area, theme.hair, width: 1, Tag(.grid), in: .ground)
    }
    let runs = runs(of: cell, theme)
    let lines = isNarrow ? runs.map { [$0] } : [runs]
    for (index, line) in lines.enumerated() {
      let y = box.center.y + 4 + 13 * (Double(index) - Double(lines.count - 1) / 2)
      let text = canvas.line(line, size: Metrics.smallSize, at: Point(box.center.x, y), anchor: .middle)
      canvas.add(.text(text), Tag(.barText, style: "vote"), in: .text)
    }
  }
}
