import Dialects
import Facts
public import Scenes
import Timelines

/// Runs beside each other on one time axis.
public enum ComparisonFigure {
  /// What recipes of pictures call it. ``Figure/named(_:)`` does not know it: it shows several runs.
  public static let name = "comparison"
  /// One line for lists.
  public static let summary = "runs on one time axis: rows, side by side, or mirrored; what differs, in numbers"

  /// More curves than these cannot be told apart in one plot.
  private static let mostCurves = 5

  /// How the runs stand on the sheet.
  public enum Form: String, CaseIterable, Sendable {
    /// Below each other, time to the right, with the distribution of all runs beside the median one.
    case rows
    /// Beside each other, time downwards.
    case sideBySide = "side-by-side"
    /// One above and one below a common axis.
    case mirror
  }

  /// What of the runs is drawn.
  public enum Subject: String, CaseIterable, Sendable {
    /// Lanes with the roles of their nodes, and messages between them.
    case spaceTime = "space-time"
    /// Coverage curves in one plot; more than five as ``coverage``.
    case spread
    /// The logs at one distance from zero (``FigureOptions/at``), or at the end.
    case logGrid = "log-grid"
    /// How many nodes know the news over time, a row for each run.
    case coverage
    /// In how many keys the replicas differ over time, a row for each run.
    case convergence
    /// What it cost the replicas to find what differs: hashes, digests, records and bytes.
    case merkle
    /// Who was in each quorum, a table for each run.
    case quorums

    /// What is drawn when nobody says: lanes, but the coverage of news among so many nodes that their lanes would show nothing.
    public init(fitting data: ComparisonData, _ form: Form, _ options: FigureOptions) {
      let isOfNews = data.rows.allSatisfy { $0.facts.spreads.count == 1 && $0.facts.replication == nil }
      let isCrowd = data.matching.lanes.count > ComparisonMetrics.mostLanesOfNews && options.nodes.isEmpty
      self = form == .rows && isOfNews && isCrowd ? .coverage : .spaceTime
    }
  }

  /// Lays the sheet out in the given form.
  ///
  /// Side by side stand at most four runs, and a mirror has two. Curves and bills come in ``Form/rows`` alone, and
  /// logs and quorums have no mirror.
  ///
  /// Of the options, ``FigureOptions/from``, ``FigureOptions/to`` and ``FigureOptions/at`` are distances from the zero of
  /// the shared axis here, and ``FigureOptions/nodes`` are those of the first run.
  ///
  /// - Throws: ``DiagramError`` when the form does not take so many runs, nothing is there to show, the sheet has more
  ///   than 60 lanes, or the page is narrower than 480 px.
  public static func scene(
    _ data: ComparisonData, _ form: Form, of subject: Subject = .spaceTime, _ options: FigureOptions,
    _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard (2...ComparisonMetrics.mostRows).contains(data.rows.count) else {
      throw .wrongRunCount(data.rows.count, 2...ComparisonMetrics.mostRows, form: form.rawValue)
    }
    guard !data.matching.lanes.isEmpty else { throw .noNodes }
    guard ![.spaceTime, .logGrid].contains(subject) || data.matching.lanes.count <= ComparisonMetrics.mostLanes else {
      throw .tooManyLanes(data.matching.lanes.count, limit: ComparisonMetrics.mostLanes)
    }
    guard options.width >= 480 else { throw .tooNarrow(width: options.width, minimum: 480) }
    let subject = subject == .spread && form == .rows && data.rows.count > mostCurves ? .coverage : subject
    var data = data
    let isPart = subject != .quorums && (options.from ?? .zero > .zero || options.to != nil)
    data.title = options.headline ?? data.title
    if form == .rows, data.partByChance { data.showsCourses = false }
    let hasBars = form == .rows && [.spaceTime, .coverage, .convergence].contains(subject)
    let subtitle = hasBars ? data.subtitle : data.subtitleWithoutBars ?? data.subtitle
    let extent = data.rows.contains { $0.run.zero > .zero } ? "from zero to the ends of the runs" : "of the whole runs"
    data.subtitle = options.subtitle ?? subtitle + (isPart ? " Numbers are \(extent)." : "")
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: data.rows.map(\.facts.dialect))
    switch (subject, form) {
    case (.spread, .sideBySide), (.spread, .mirror):
      throw .nothingToShow(figure: "spread", reason: "its curves share one plot: no --form")
    case (.spread, _):
      var layout = try CoverageLayout(data, options, canvas)
      return layout.scene()
    case (.coverage, .rows), (.convergence, .rows):
      let curves = try StepCurve.all(subject, of: data)
      let reach = options.to?.microseconds ?? SharedAxis.reach(of: data.rows)
      data = data.torn(options, insteadOf: reach, keeping: curves.flatMap(\.changing))
      var layout = RowsLayout(data, curves: curves, options, canvas)
      return layout.scene()
    case (.merkle, .rows):
      var layout = try BillsLayout(data, options, canvas)
      return layout.scene()
    case (.coverage, _), (.convergence, _), (.merkle, _):
      throw .nothingToShow(figure: subject.rawValue, reason: "its runs stand in rows: no --form")
    case (.logGrid, .mirror), (.quorums, .mirror):
      throw .nothingToShow(figure: subject.rawValue, reason: "tables have no mirror")
    case (_, .sideBySide) where data.rows.count > 4: throw .wrongRunCount(data.rows.count, 2...4, form: form.rawValue)
    case (.logGrid, _):
      var layout = try LogsLayout(data, isBeside: form == .sideBySide, options, canvas)
      return layout.scene()
    case (.quorums, _):
      var layout = try QuorumTablesLayout(data, isBeside: form == .sideBySide, options, canvas)
      return layout.scene()
    case (.spaceTime, _): break
    }
    let untorn = form == .rows ? data.withoutQuietEnds(after: (options.from ?? .zero) - .zero) : data
    data = data.torn(options, insteadOf: options.to?.microseconds ?? SharedAxis.reach(of: untorn.rows))
    switch form {
    case .rows:
      var layout = RowsLayout(data, options, canvas)
      return layout.scene()
    case .mirror:
      guard data.rows.count == 2 else { throw .wrongRunCount(data.rows.count, 2...2, form: form.rawValue) }
      var layout = MirrorLayout(data, options, canvas)
      return layout.scene()
    case .sideBySide:
      var layout = ColumnsLayout(data, options, canvas)
      return layout.scene()
    }
  }
}
