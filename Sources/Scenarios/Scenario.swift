public import Protocols
public import Simulator
public import Timelines

/// A story that can be run again and again: a protocol, a network, and what is done to it. Each part is a key of the
/// scenario file.
public struct Scenario: Hashable, Sendable {
  /// By which it is asked for: `raft-lost-vote`.
  public var name: String
  /// What a picture of it is called.
  public var title: String
  /// What happens, in one line.
  public var summary: String
  /// A name in `ProtocolCatalog`, such as `raft`.
  public var system: String
  /// Different names, in lane order; empty where they are drawn from the seed.
  public var nodes: [String]
  /// What all that is random is drawn from, unless a run is given another; 7 in a file that says none.
  public var seed: UInt64
  /// When the observation ends at the latest; an event `stop` may end it before.
  public var duration: Elapsed
  /// Latency, loss and duplication, and what becomes of particular messages.
  public var network: Network
  /// Those that differ from the protocol's standard; where a key stands twice, the last counts.
  public var settings: [Setting]
  /// What is done to nodes and network, and what clients ask for; at an instant or when something happens.
  public var events: [Directive]
  /// Faults drawn from the seed, beside the events.
  public var faults: RandomFaults.Budget?
  /// What must hold of every run.
  public var expectations: [Expectation]
  /// What its author says that it shows; nil where the headline is to be found in the run.
  public var lesson: AuthorsLesson?
  /// The figure that shows it best.
  public var figure: String
  /// The file with the neighbours, where the topology comes from one; nobody has read it yet.
  public var neighbourFile: NamedFile?
  /// The file with the delays of messages, where they come from one; nobody has read it yet.
  public var delayFile: NamedFile?
  /// What other files have added: it stands in the header of the timeline as overrides do, so that the run can be made
  /// again without them.
  public private(set) var given: [Override] = []

  /// Checks nothing: ``run(seed:overrides:)`` throws for an unknown protocol and for a node that is not there.
  public init(
    name: String, title: String, summary: String, system: String, nodes: [String], seed: UInt64, duration: Elapsed,
    network: Network = Network(), settings: [Setting] = [], events: [Directive] = [],
    faults: RandomFaults.Budget? = nil, expectations: [Expectation] = [], figure: String = "space-time"
  ) {
    self.name = name
    self.title = title
    self.summary = summary
    self.system = system
    self.nodes = nodes
    self.seed = seed
    self.duration = duration
    self.network = network
    self.settings = settings
    self.events = events
    self.faults = faults
    self.expectations = expectations
    self.figure = figure
  }

  /// Replaces one part of the scenario by what another file says.
  public mutating func give(_ override: Override) throws(ScenarioError) {
    try apply(override)
    given.append(override)
  }
}

/// A file that a scenario names, as its topology or its delays.
public struct NamedFile: Hashable, Sendable {
  /// As it is written: relative to the folder of the scenario file.
  public var path: String
  /// Where it is named.
  public var line: Int
  /// Where the path begins in that line; both count from 1.
  public var column: Int
}
