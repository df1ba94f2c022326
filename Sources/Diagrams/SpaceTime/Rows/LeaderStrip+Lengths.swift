import Dialects
import Facts
import Scenes
import Timelines

extension DrawnRun {
  /// Whether each standstill has its length in the row: among incidents, and where faults meet failing disks or changing voters.
  var timesStandstills: Bool {
    showsIncidents
      || showsGist && facts.keepsLog && !isDuel && facts.shown == nil && !facts.isImported && !facts.faults.isEmpty
        && facts.violations.isEmpty
        && !(facts.diskFaults.isEmpty && facts.hasFixedVoters)
  }
}

extension LeaderStrip {
  /// "nobody for 181 ms" above the blocks that are too narrow to say so, where these are few and their ends are known.
  func drawLengths(above y: Double, on canvas: inout Canvas) {
    guard !story.facts.isImported || story.showsDecisive, !story.facts.header.isOrder, crowds.isEmpty else { return }
    func room(_ block: Block) -> Rect { time.unfolded(time.block(block.from, block.to, below: y)) }
    let standstills = placed.map(\.block).filter { block -> Bool in
      guard story.from < block.from, block.to < story.to, block.from < block.to else { return false }
      return block.length != nil || block.isNone && !story.facts.isImported
    }.sorted { $0.from < $1.from }
    let narrow = standstills.filter { $0.total != nil || !saysEnough($0, in: room($0), canvas) }
    guard !narrow.isEmpty, narrow.count <= 4 || story.isChronicle else { return }
    // The shortest must not be the only one with a number.
    let slivers =
      standstills.count > 4
      ? narrow
      : standstills.filter { block in
        narrow.contains { $0.from == block.from }
          || words(for: block, in: room(block), canvas)?.contains(where: \.isNumber) == false
      }
    // Each has its length, if need be without its name.
    var named = Set<Instant>()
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

  /// Whether it has room for words; on the scale of an outage and among incidents, for its length.
  private func saysEnough(_ block: Block, in room: Rect, _ canvas: Canvas) -> Bool {
    guard let words = words(for: block, in: room, canvas) else { return false }
    return !story.showsDecisive && !story.timesStandstills || words.hasSuffix(block.length ?? "")
  }

  /// The words on the block that begins at `from`, and where they begin.
  private typealias Length = (from: Instant, words: String, left: Double)

  /// "nobody for 181 ms", "181 ms", "nobody for 2.04 s in all".
  private func length(of block: Block, isNamed: Bool, _ canvas: Canvas) -> String {
    let name =
      nameOfSliver ?? block.total?.name ?? (block.isUnproven ? story.dialect.strip?.nobody : nil) ?? block.words.last {
        !$0.isEmpty
      } ?? ""
    let inside = words(for: block, in: time.unfolded(time.block(block.from, block.to, below: 0)), canvas)
    if inside == name, block.earliest == nil, let length = block.length { return length }
    if inside == name, block.length == nil, block.total == nil { return "\(block.to - block.from)" }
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
}
