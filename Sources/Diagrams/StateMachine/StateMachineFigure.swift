import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The states of a protocol and the ways that the nodes of a run took between them, over when and how long each node was what.
///
/// After Figure 4 of the Raft paper. The places are the protocol's, not the run's, so that two runs can be laid side by
/// side: what was taken is counted and as thick as it was frequent, what was not is dashed.
enum StateMachineFigure {
  /// More rows than these are gathered into one.
  static let mostRows = 24
  static let narrowest = 680.0

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let hosts = options.nodes.isEmpty ? facts.timeline.nodeIDs : options.nodes
    let replicas = ReplicaRun(of: facts, on: hosts)?.timeline
    let timeline = replicas ?? facts.timeline
    guard !timeline.nodes.isEmpty else { throw .noNodes }
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let end = timeline.header.end
    let window = Stretch(from: options.from ?? .zero, to: min(options.to ?? end, end))
    guard window.from < window.to else { throw .emptyWindow(from: window.from, to: options.to ?? end, end: end) }
    guard let machine = facts.dialect.machine(of: timeline) else {
      let reason =
        facts.hasGroups
        ? "none of these nodes has a role in \(facts.dialect.words[.group].withArticle); choose others"
        : "the timeline has no state events; record them"
      throw .nothingToShow(figure: "state-machine", reason: reason + ", or draw it with --figure space-time")
    }
    let history = StateHistory(
      of: timeline, in: facts.dialect, machine: machine, nodes: replicas?.nodeIDs ?? hosts, window: window)
    return StateMachinePicture(timeline: timeline, facts: facts, history: history, options: options)
      .scene(Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect]))
  }
}

/// Lays one picture out: header, machine, what it does not show, the states over time, rows of shares.
struct StateMachinePicture {
  @Boxed private(set) var timeline: Timeline
  @Boxed private(set) var facts: RunFacts
  let history: StateHistory
  let options: FigureOptions

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(options)
    let headline = options.headline ?? history.headline + wordsOnChoice
    var y = page.drawHeader(headline, options.subtitle ?? subtitle, on: &canvas) - 10
    y = MachineDrawing(history: history, page: page, canvas: canvas).draw(from: y, on: &canvas)
    y = drawBeginnings(from: y, page, on: &canvas)
    let liars = timeline.nodes == facts.timeline.nodes ? Set(facts.liars.map(\.node)) : []
    let shares = ShareRows(timeline, history, liars: liars, page, canvas)
    y = StateStrip(shares: shares, facts: facts).draw(from: y + 12, on: &canvas)
    y = shares.draw(from: y + 22, on: &canvas)
    y = page.drawKey(shares.names.key, from: y, on: &canvas)
    var scene = Scene(width: options.width, height: y.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = history.description
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = facts.timeline.messages.count
    return scene
  }

  private var subtitle: String {
    Caption(of: options.seen(of: facts)).subtitle + wordsOnReplicas
      + " Ways that were taken often are thick, those that were not taken dashed."
      + (history.machine.subject.map { " A node is in the rightmost state that it has for any \($0.rawValue)." } ?? "")
  }

  /// What is counted of some nodes is not true of the run.
  private var wordsOnChoice: String {
    (1..<facts.nodes.count).contains(Set(options.nodes).count) ? " (of the nodes shown)" : ""
  }

  private var wordsOnReplicas: String {
    guard timeline.nodes != facts.timeline.nodes else { return "" }
    let absence =
      history.stays.contains { $0.unknown > .zero } ? "; it is “not known” also while it does not exist" : ""
    return " Each replica of \(facts.dialect.words[.group].withArticle) counts by itself\(absence)."
  }

  /// First states and crashes: ways that begin or end outside the machine.
  private func drawBeginnings(from y: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    guard let sentence = history.comingsAndGoings else { return y }
    let lines = page.lines(of: Prose(sentence), width: 430, canvas: canvas)
    page.draw(note: lines, at: Point(page.left, y), on: &canvas)
    return y + Double(lines.count) * Metrics.noteLeading
  }
}
