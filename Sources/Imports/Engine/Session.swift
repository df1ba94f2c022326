import Timelines

/// One import on its way from lines to a timeline: what every pass reads and adds to.
struct Session {
  let mapping: Mapping
  let options: ImportOptions
  /// The log files, and after them the fault file and the message list where given.
  var files: [String] = []
  var report = ImportReport()
  var nodes = NodeTable()
  var drafts = Drafts()
  /// For each node its drafts in the order in which they happened there.
  var sequences: [[Int]] = []
  var parcels: [Parcel] = []
  /// How many requests of clients lines have told.
  var requestCount = 0
  /// For each node what its lines tell about when it was alive.
  var lives: [Life] = []
  var faults: [Fault] = []
  /// For each node what its peers said of their links to it, in order.
  var links: [[LinkReport]] = []
  /// By node: the first start in its log, where a process ended before that and nothing tells how.
  var untoldEnds: [Int: Int64] = [:]
  /// Names of systems with their versions, in the order of appearance.
  var systems: [String] = []
  /// How far the clocks of nodes are apart once they are put right, as far as messages tell.
  var clocks: ClockBounds?
  /// Whether those rest on lines of which the timeline has no message with both ends.
  var hasUntoldClockSamples = false
  /// The median time that messages take from one node to another by the clocks of both, where there are at least three.
  var usualWaits: [[Int]: Int64] = [:]
  /// Corrections that a caption has to state.
  var remarks: [String] = []
  /// Whether lines told a time, and whether they told that of a clock on the wall.
  var (hasTimes, hasWallClock) = (false, false)
  /// Whether all that is known of time is an order.
  var isOrder: Bool { !hasTimes }
  /// The wall-clock time at which the observation ends, if that is known better than from the last line.
  var end: Int64?
  var hasFaultFile = false
  /// What was reported of fields that do not fit.
  var reportedFields: Set<UnfitField> = []

  init(mapping: Mapping, options: ImportOptions) {
    self.mapping = mapping
    self.options = options
    report.format = mapping.name
    report.hits = mapping.rules.map { ImportReport.RuleHits(rule: $0.name, count: 0) }
  }

  /// When a node printed, in microseconds since 1970.
  struct Life {
    var first: Int64
    var last: Int64
    /// Silences of at least a quarter of a second between two lines.
    private(set) var silences: [(start: Int64, end: Int64)] = []
    /// For each of them the length of the longest so far.
    private var longest: [Int64] = []
    /// The last lines of its processes, in order, as far as they were found.
    var lastLines: [(time: Int64, line: SourceLine)] = []

    static let silence: Int64 = 250_000

    init(first: Int64 = .max, last: Int64 = .min) { (self.first, self.last) = (first, last) }

    /// Silences come in order.
    mutating func addSilence(from start: Int64, to end: Int64) {
      silences.append((start, end))
      longest.append(max(longest.last ?? 0, end - start))
    }

    /// The last silence that was over by `time`. O(log silences).
    func lastSilence(by time: Int64) -> (start: Int64, end: Int64)? {
      silences[..<silences.partitioningIndex { $0.end > time }].last
    }

    /// The last line of the process that fell silent at `time`. O(log processes).
    func lastLine(at time: Int64) -> SourceLine? {
      lastLines[lastLines.partitioningIndex { $0.time >= time }...].first.flatMap { $0.time == time ? $0.line : nil }
    }

    /// How long the longest one was that was over by `time`. O(log silences).
    func longestSilence(by time: Int64) -> Int64? { longest[..<silences.partitioningIndex { $0.end > time }].last }
  }

  /// The index of the node of this name with room for its events made; nil when there are too many nodes.
  mutating func makeNode(_ name: String) -> Int? {
    guard let index = nodes.node(name) else { return nil }
    makeRoom()
    return index
  }

  mutating func makeRoom() {
    while sequences.count < nodes.names.count {
      sequences.append([])
      lives.append(Life())
    }
  }

  /// Puts a draft at its time among the drafts of its node, after those of the same time. O(drafts after it): many are appended and
  /// then sorted.
  mutating func insert(_ draft: consuming Draft) -> Int {
    let (index, node, time) = (drafts.count, draft.node, draft.time)
    drafts.append(draft)
    var place = sequences[node].count
    while place > 0, drafts[sequences[node][place - 1]].time > time { place -= 1 }
    if place == sequences[node].count {
      sequences[node].append(index)
    } else {
      sequences[node].insert(index, at: place)
    }
    return index
  }

  /// Adds a draft regardless of its time, until the next ``sortSequences()``.
  mutating func append(_ draft: consuming Draft) -> Int {
    sequences[draft.node].append(drafts.count)
    drafts.append(draft)
    return drafts.count - 1
  }

  /// Brings the drafts of every node into time order; those of one time keep their order.
  mutating func sortSequences() {
    for node in sequences.indices {
      let times = sequences[node].map { drafts[$0].time }
      guard zip(times, times.dropFirst()).contains(where: >) else { continue }
      sequences[node] = times.indices.sorted { times[$0] < times[$1] }.map { sequences[node][$0] }
    }
  }

  func name(_ node: Int) -> String { nodes.names[node] }

  /// Where the drafts of some kinds stand that still count, in the order in which they were read.
  ///
  /// Passes ask for what they need and touch nothing else, see ``Drafts``.
  func indices(of kinds: EmitKind...) -> [Int] { drafts.select(kinds, among: drafts.indices) }

  /// The same drafts themselves.
  func drafts(of kinds: EmitKind...) -> [Draft] { drafts.select(kinds, among: drafts.indices).map { drafts[$0] } }

  /// Where those of one node stand, in the order in which they happened there.
  func indices(of kinds: EmitKind..., on node: Int) -> [Int] { drafts.select(kinds, among: sequences[node]) }
}

/// Something that befell a node or the network.
struct Fault {
  enum Kind { case crash, stop, restart, pause, resume, partition, heal }

  var kind: Kind
  var time: Int64
  /// Between which times it happened, where only that is known.
  var bounds: ClosedRange<Int64>?
  /// By when its node ran again: however coarse the stamps of others are, it has happened before that.
  var back: Int64?
  /// Nil for the network.
  var node: Int?
  var reason = ""
  var code = ""
  var provenance = Provenance.logged
  var sides: [[Int]] = []
  var oneWay = false
  var source = SourceLine.none
}
