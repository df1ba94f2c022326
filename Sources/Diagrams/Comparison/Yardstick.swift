import Facts
import Scenes
import Telling
import Timelines

/// The number that a sheet is about, shown above the lanes of a row where it comes from: the stretches of a time, or
/// the things of a count.
enum Yardstick: String {
  case withoutLeader = "time without leader"
  case withoutWrites = "time without writes"
  case withoutService = "longest without service"
  case downtime
  case elections
  case ballots

  /// Above the first lane.
  static let height = 20.0
  /// More stretches or things in a row are not marked.
  private static let most = 12

  /// Nil where the most telling number is none of these, and where a row has too many of them, on `axis` if one is given.
  init?(_ data: ComparisonData, on axis: SharedAxis? = nil) {
    let end = axis.map { Instant(microseconds: $0.high) } ?? .never
    // Of median runs that are aligned, the axis itself is the measure.
    let measure = data.rows.allSatisfy { $0.run.zero == .zero } ? data.measure : nil
    guard let name = data.hasValues ? measure : data.numbers.first?.name, let kind = Yardstick(rawValue: name),
      data.rows.allSatisfy({ kind.stretches(of: $0).count { $0.from <= end } <= Self.most })
    else { return nil }
    self = kind
  }

  /// Counted from the zero of the row; that of a thing is its beginning.
  func stretches(of row: ComparisonData.Row) -> [Stretch] {
    let facts = row.facts.since(row.run.zero)
    switch self {
    case .withoutLeader: return facts.measuredVacancies
    case .withoutWrites: return facts.withoutWrites
    case .downtime: return facts.downtime ?? []
    case .withoutService: return ServiceRecord(of: facts).map { [$0.longestGap] } ?? []
    case .elections, .ballots:
      return facts.elections.map { Instant.zero + ($0.start - row.run.zero) }.sorted().map { Stretch(from: $0, to: $0) }
    }
  }

  /// What is lacking during a stretch; nil for things that are counted.
  private var lack: String? {
    switch self {
    case .withoutLeader: "no leader"
    case .withoutWrites: "no writes"
    case .downtime: "cluster down"
    case .withoutService: "no service"
    case .elections, .ballots: nil
    }
  }

  /// `lanes` reach from the edge of the first to that of the last.
  func draw(_ row: ComparisonData.Row, _ axis: SharedAxis, lanes: ClosedRange<Double>, on canvas: inout Canvas) {
    let stretches = stretches(of: row)
    let places = stretches.map { [$0.from, $0.to].map { axis.position($0 - .zero) } }
    if self == .withoutService { drawSuccesses(row, axis, y: lanes.lowerBound - 8, on: &canvas) }
    var taken = -Double.infinity
    // What the numbers are is said once in a row.
    var isNamed = false
    var lastLabelled = -1
    for (index, stretch) in stretches.enumerated() where places[index][0] <= axis.end && places[index][1] >= axis.start
    {
      let along = max(places[index][0], axis.start)...min(places[index][1], axis.end)
      let isTime = lack != nil
      // Things so close that their numbers have no room share one label: "2–3".
      let last = isTime ? index : places[index...].prefix { $0[0] - along.lowerBound < 9 }.endIndex - 1
      let next = last + 1 < places.count ? min(places[last + 1][0], axis.end) : axis.end
      let number = last > index ? "\(index + 1)–\(last + 1)" : "\(index + 1)"
      let length =
        Wording.roughLength(inAll: [stretch]) ?? "\(stretch.isOpen ? "≥ " : "")\(stretch.length)"
      // Ballots have numbers of their own, which these are not.
      let first = index == 0 ? ["\(self == .ballots ? "attempt" : "election")\(last > index ? "s" : "") \(number)"] : []
      let wordings = lack.map { ["\($0) for \(length)", length] } ?? first + [number]
      mark(along, lanes, goesOn: isTime && places[index][1] > axis.end + 0.5, on: &canvas)
      for words in wordings.suffix(isNamed ? 1 : 2) where index > lastLabelled {
        let width = canvas.width(words, size: Metrics.smallSize, weight: .semibold)
        let x = max(
          (along.lowerBound + along.upperBound - width) / 2, axis.start - (isTime ? 0 : 4), taken + (isTime ? 14 : 5))
        guard x <= along.upperBound + 2, x + width <= next + (words == wordings.last ? 8 : -8) else { continue }
        canvas.text(
          words, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.ink,
          at: Point(x, lanes.lowerBound - 12),
          Tag(.label, style: "yardstick"))
        (taken, isNamed, lastLabelled) = (x + width, isNamed || words != wordings.last, last)
        break
      }
    }
  }

  private func drawSuccesses(_ row: ComparisonData.Row, _ axis: SharedAxis, y: Double, on canvas: inout Canvas) {
    let times = ServiceRecord(of: row.facts.since(row.run.zero))?.successes.map { $0 - Instant.zero } ?? []
    for x in ClientRow.apart(times.filter { axis.holds($0) && $0 <= row.end }.map(axis.position)) {
      ClientRow.drawTick(at: Point(x, y + 2.5), height: 6, Tag(.mark, style: "served"), on: &canvas)
    }
  }

  /// A bracket over a tint; for an instant, a tick over a hairline. One that `goesOn` beyond the axis ends in a head.
  private func mark(_ along: ClosedRange<Double>, _ lanes: ClosedRange<Double>, goesOn: Bool, on canvas: inout Canvas) {
    let (theme, top) = (canvas.theme, lanes.lowerBound - 8)
    let area = Rect(minX: along.lowerBound, minY: top, maxX: along.upperBound, maxY: lanes.upperBound + 3)
    if area.width > 0 {
      canvas.fill(.rect(area), theme.panel, Tag(.panel, style: "measured"), in: .ground)
    } else {
      canvas.stroke(
        .line(Point(area.minX, top), Point(area.minX, area.maxY)), theme.hair, width: 1, Tag(.grid), in: .ground)
    }
    let bracket = [(area.minX, 5.0), (area.minX, 0), (area.maxX, 0), (area.maxX, 5)].map { Point($0, top + $1) }
    let tag = Tag(.connector, style: "yardstick")
    canvas.stroke(.polyline(Array(bracket.prefix(goesOn ? 3 : 4))), theme.ink, width: 1.1, tag, in: .lane)
    if goesOn { canvas.fill(ValuePlot.head(at: Point(area.maxX + 6, top)), theme.ink, tag, in: .mark) }
  }
}
