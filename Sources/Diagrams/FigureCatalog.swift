import Dialects
public import Facts
public import Scenes
import Synchronization
import Telling
public import Timelines

/// A kind of picture that can be made of a timeline.
public struct Figure: Sendable {
  /// By which it is asked for, in small letters with hyphens: "space-time".
  public var name: String
  /// One line for lists.
  public var summary: String
  let layout: @Sendable (RunFacts, FigureOptions, any TextMeasurer) throws(DiagramError) -> Scene

  /// A figure of one's own; ``add(_:)`` puts it beside the others.
  ///
  /// `layout` goes from the facts of a run to a scene of ``FigureOptions/width``, which is drawn as it is. The measurer
  /// tells how large text will be.
  public init(
    name: String, summary: String,
    layout: @escaping @Sendable (RunFacts, FigureOptions, any TextMeasurer) throws(DiagramError) -> Scene
  ) {
    self.name = name
    self.summary = summary
    self.layout = layout
  }

  /// Lays out the picture of a run, in the dialect of its facts.
  public func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    var options = options
    if options.headline == nil, !facts.header.lesson.isEmpty, options.isOfWhole(facts) {
      options.headline = Caption(of: facts).headline
    }
    return try facts.header.measured { () throws(DiagramError) in
      var facts = facts.withShortNames()
      var scene = try layout(facts, options, measurer)
      // How much room a name has is known only once it is drawn.
      facts.laneNames = scene.cutLaneNames(of: facts)
      if !facts.laneNames.isEmpty, var second = try? layout(facts, options, measurer),
        second.cutLaneNames(of: facts) == facts.laneNames
      {
        // Who cannot see the picture has no key.
        second.description = scene.description
        scene = second
      }
      if listsNotes { list(notesOf: facts, below: &scene, options, measurer) }
      scene.description = options.titled(scene.description)
      if options.subtitle != nil, let shared = facts.sharedName {
        scene.addFootnote(Wording(facts).told(shared), options, measurer)
      }
      return scene
    }
  }

  private func list(
    notesOf facts: RunFacts, below scene: inout Scene, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) {
    guard !facts.notes.isEmpty else { return }
    for note in (ignoresNodes ? options.window(of: facts) : options.seen(of: facts)).notes(since: .zero) {
      scene.addFootnote(note, options, measurer)
      if !scene.description.contains(note) {
        scene.description += " " + note + ([".”", "!”", "?”"].contains(where: note.hasSuffix) ? "" : ".")
      }
    }
  }

  /// Whether its pictures have the notes that an author has written into a run: all do but those of a figure of one's own.
  package var showsNotes: Bool { Self.builtIn.contains { $0.name == name } }

  /// Whether they stand at the foot, since it has no lanes for them.
  private var listsNotes: Bool { showsNotes && !["space-time", "convergence", "groups", "post-mortem"].contains(name) }

  /// Whether it draws blocks or clients, and so has no nodes to leave out.
  package var ignoresNodes: Bool { ["chain", "commands", "operations"].contains(name) }

  /// The figures, in the order in which they are listed.
  public static var catalog: [Figure] { builtIn + added.withLock { $0 } }

  /// Adds a figure to those that can be asked for by name.
  public static func add(_ figure: Figure) { added.withLock { $0.append(figure) } }

  private static let added = Mutex<[Figure]>([])

  private static let builtIn: [Figure] = [
    Figure(
      name: "space-time",
      summary: "world lines, messages and roles over time; the form follows the size of the run",
      layout: SpaceTimeFigure.scene),
    Figure(
      name: "log-grid", summary: "the logs of all nodes at an instant (--at): terms, commands, conflicts, commit index",
      layout: LogGridFigure.scene),
    Figure(
      name: "spread",
      summary: "how gossip spreads: who told whom, coverage, messages by what they were good for, first hearings",
      layout: SpreadFigure.scene),
    Figure(
      name: "state-machine",
      summary: "the states of the protocol, how often each way between them was taken and why, and the time in each",
      layout: StateMachineFigure.scene),
    Figure(
      name: "merkle",
      summary: "two hash trees as one exchange compared them (--at): paths that differ, keys that cross",
      layout: MerkleFigure.scene),
    Figure(
      name: "convergence", summary: "what each replica holds over time, who differs, and in how many keys",
      layout: ConvergenceFigure.scene),
    Figure(
      name: "quorums",
      summary:
        "every quorum that elected, committed, decided, read or wrote: who was in it, and which node any two share",
      layout: QuorumsFigure.scene),
    Figure(
      name: "commands", summary: "how long clients waited for each thing they asked for, and when nobody led",
      layout: CommandsFigure.scene),
    Figure(
      name: "operations",
      summary: "what each client did and when, and one order that explains it, or what no order explains",
      layout: OperationsFigure.scene),
    Figure(
      name: "chain", summary: "blocks when they were found, the chain that was kept, and what forks have lost",
      layout: ChainFigure.scene),
    Figure(
      name: "groups",
      summary: "nodes with a sub-lane for each of their groups, and a grid of who can commit for which group when",
      layout: GroupsFigure.scene),
    Figure(
      name: "post-mortem",
      summary: "an outage on one page: writes, clients, nodes, the causes with their log lines, and what it cost",
      layout: PostMortemFigure.scene),
  ]

  /// The figure of the catalog with this name, built in or added; the error lists all names.
  public static func named(_ name: String) throws(DiagramError) -> Figure {
    guard let figure = catalog.first(where: { $0.name == name }) else {
      throw .unknownFigure(name, known: catalog.map(\.name))
    }
    return figure
  }
}

/// Why a picture cannot be drawn; every case can be mended by the user.
public enum DiagramError: Error, Hashable, CustomStringConvertible {
  /// No figure of the catalog has the name.
  case unknownFigure(String, known: [String])
  /// The timeline names no node: every figure of a run needs one.
  case noNodes
  /// The stretch that was asked for ends before it begins, or begins after the `end` of the run.
  case emptyWindow(from: Instant, to: Instant, end: Instant)
  /// The page has fewer logical pixels than the figure needs.
  case tooNarrow(width: Double, minimum: Double)
  /// More nodes than have room beside each other.
  case tooManyLanes(Int, limit: Int)
  /// The run has nothing of what the figure is about, such as a log; the reason completes a sentence.
  case nothingToShow(figure: String, reason: String)
  /// More settings of a sweep than fit one page.
  case tooManyRows(Int, limit: Int)
  /// A run has more of something than fit one page; the remedy is an instruction.
  case tooMany(Int, of: String, limit: Int, remedy: String)
  /// In no run of the sweep there was anything to measure.
  case noValues(measure: String)
  /// A form of a comparison takes another number of runs.
  case wrongRunCount(Int, ClosedRange<Int>, form: String)
  /// No node learns the gossip item that was asked for; `known` are those of the run.
  case unknownItem(String, known: [String])

  public var description: String {
    switch self {
    case .unknownFigure(let name, let known):
      "there is no figure '\(name)'; the figures are \(known.joined(separator: ", "))"
    case .noNodes: "the timeline has no nodes to draw"
    case .emptyWindow(let from, let to, let end):
      "the window from \(from) to \(to) is empty: it has to begin before it ends and inside the run, which lasts \(end)"
    case .tooNarrow(let width, let minimum):
      "a picture \(Int(width)) px wide has no room for this run; ask for at least \(Int(minimum)) px"
    case .nothingToShow(let figure, let reason): "the figure \(figure) has nothing to show: \(reason)"
    case .tooManyLanes(let count, let limit):
      "\(count) lanes do not fit one picture; choose at most \(limit) with --nodes"
    case .tooManyRows(let count, let limit):
      "\(count) rows do not fit one picture; vary fewer values, at most \(limit)"
    case .tooMany(let count, let things, let limit, let remedy):
      "\(count) \(things) do not fit one picture, which takes \(limit); \(remedy)"
    case .wrongRunCount(let count, let limits, let form):
      "the form \(form) compares "
        + (limits.count == 1 ? "\(limits.lowerBound)" : "\(limits.lowerBound) to \(limits.upperBound)")
        + " runs, not \(count)"
    case .unknownItem(let name, let known):
      "no node learns '\(name)'; the items are \(known.prefix(12).joined(separator: ", "))\(known.count > 12 ? ", …" : "")"
    case .noValues(let measure): "no run has a value of '\(measure)' to draw; choose another with --measure"
    }
  }
}
