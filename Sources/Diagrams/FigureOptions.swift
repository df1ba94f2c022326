import Facts
import Telling
public import Timelines

/// What the user may choose about a picture. The defaults choose by the run itself.
public struct FigureOptions: Sendable {
  /// Which way time runs in a space-time diagram.
  public enum Orientation: String, CaseIterable, Sendable {
    /// Time runs down: for stories, whose messages can all be labelled.
    case down
    /// Time runs right: for overviews, partitions and comparisons.
    case right
  }

  /// A kind of logical clock.
  public enum Stamps: String, CaseIterable, Sendable {
    /// One number, which rises along every lane and every message.
    case lamport
    /// A number for each node: how many of its steps could have had an influence.
    case vector
  }

  /// The colours; a theme can also be read from a file.
  @Boxed public var theme: Theme = .light
  /// Nil chooses by the run.
  public var orientation: Orientation?
  /// Logical pixels; the width at which the picture will be embedded.
  public var width: Double = 700
  /// Draw only from this instant on.
  public var from: Instant?
  /// Draw only up to this instant.
  public var to: Instant?
  /// The instant that figures of one moment show; nil chooses a telling one.
  public var at: Instant?
  /// The gossip item whose spread is shown; nil chooses the one that has most trouble.
  public var item: String?
  /// Draw only these nodes, in this order; empty draws all.
  public var nodes: [NodeID] = []
  /// A line above the headline, such as the title in the header of the run; none when empty.
  public var title = ""
  /// Replaces the generated headline; an empty one takes no room.
  public var headline: String?
  /// Replaces the generated subtitle; an empty one takes no room.
  public var subtitle: String?
  /// Whether the generated remarks are printed; the notes of the run's author always are.
  public var callouts = true
  /// Whether the parts of a long space-time diagram, convergence figure or post-mortem in which most happens are enlarged below it.
  public var enlargements = true
  /// Whether a space-time diagram of a whole simulated run of four to twelve nodes draws only the messages that decide it, and counts the others.
  /// The same of a window on such a run whose lines would be a tangle, and of a real cluster whose votes would stand upright on its axis.
  public var gist = true
  /// Which logical clock a space-time diagram writes where messages leave and arrive; nil for none.
  public var stamps: Stamps?

  /// What the author says of instants of the run; drawn where time runs right.
  public var annotations: [Annotation] = []
  /// What the figure post-mortem holds the run against.
  @Boxed public var compared: ComparedRun?
  /// What a line of the run's logs says, for figures that quote them; nil for one that is not at hand.
  public var quote: @Sendable (SourceLine) -> String? = { _ in nil }

  /// Leaves every choice to the figure and the run, on a white page of 700 px.
  public init() {}

  /// The description of a picture, behind its ``title``.
  func titled(_ description: String) -> String {
    title.isEmpty ? description : "“\(title.tamed(to: 400))”. " + description
  }

  /// The facts of what the picture covers: all that is said beside it comes from them.
  func seen(of facts: RunFacts) -> RunFacts { window(of: facts).told(of: nodes) }

  /// The same of all nodes.
  func window(of facts: RunFacts) -> RunFacts {
    from == nil && to == nil ? facts : facts.seen(from: from ?? .zero, to: to ?? facts.end)
  }
}

extension FigureOptions {
  /// Those of the remarks that are printed: the author's in any case.
  func printed(_ remarks: [Callout]) -> [Callout] { remarks.filter { callouts || $0.isAuthors } }

  /// The same with a window round what `matters`, and round the author's notes, where none is given and that is less than a tenth of a
  /// long run: for figures that cannot tear their axis.
  func narrowed(to matters: [Instant], of facts: RunFacts) -> FigureOptions {
    let instants = matters + facts.notes.map(\.at)
    guard from == nil, to == nil, !facts.header.isOrder, facts.end >= .seconds(20), !matters.isEmpty,
      let first = instants.min(),
      let last = instants.max(), first < last, (last - first) * 10 < facts.end - .zero
    else { return self }
    let margin = Elapsed(microseconds: (last - first).microseconds / 8 + 1)
    var options = self
    (options.from, options.to) = (max(.zero, first - margin), min(facts.end, last + margin))
    return options
  }

  /// Whether no time and no node of the run is left out.
  func isOfWhole(_ facts: RunFacts) -> Bool {
    (from ?? .zero) <= .zero && (to ?? at ?? facts.end) >= facts.end
      && (nodes.isEmpty || nodes.count == facts.nodes.count)
  }
}
