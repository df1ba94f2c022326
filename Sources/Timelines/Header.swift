/// What a timeline is about and where it came from.
public struct Header: Hashable, Sendable {
  /// What the run is called, or empty.
  public var title: String = ""
  /// What its author says that the whole run shows: it takes the place of the headline. Empty for none.
  public var lesson = ""
  /// The protocol or system: "raft", "etcd 3.4"; empty when not known.
  public var system: String = ""
  /// Simulated from a seed, or imported from logs; pictures keep it in their recipe.
  public var source: Source = .unknown
  /// Wall-clock time of instant zero as RFC 3339 with microseconds in UTC; nil for simulated runs.
  public var origin: String?
  /// The moment the observation ends; events after it cannot occur, silence before it is silence.
  public var end: Instant = .zero
  /// Whether instants are only places in an order, because no clock told when things happened: a microsecond is then a step. See
  /// ``measured(_:)``.
  public var isOrder = false
  /// Whether nothing was left to happen at the end, so that what had not happened by then never does.
  public var isQuiet = false
  /// The length of a round, when the run goes in rounds: everyone acts at the start of one, from the same state.
  /// Longer than zero.
  public var round: Elapsed? {
    didSet { precondition(round.map { $0 > .zero } ?? true, "a round of \(round?.microseconds ?? 0) µs") }
  }
  /// What was in force: defaults, what the scenario says, what was overridden, what a swarm drew; in the order given. Empty
  /// when not known.
  public var settings: [Parameter] = []
  /// The dialect of each layer of the run, as the file names or carries them; empty when it says nothing.
  public var dialects: [Dialect] = []
  /// Corrections and reservations that a caption has to state, such as a clock offset that was applied.
  public var remarks: [String] = []

  /// Says nothing yet: every text is empty, and the observation ends at its start.
  public init() {}

  /// What `body` gives, with the lengths and instants that it describes told as this run has them: "12 steps" where no clock timed it.
  public func measured<Value, Failure>(_ body: () throws(Failure) -> Value) throws(Failure) -> Value {
    guard isOrder else { return try body() }
    return try Elapsed.$countsSteps.withValue(true) { Result(catching: body) }.get()
  }

  /// How the timeline came to be: enough to make it again.
  public enum Source: Hashable, Sendable {
    /// Nobody said it, as in most files that other programs write.
    case unknown
    /// Simulated: `parameters` in the order they were given.
    case simulated(scenario: String, seed: UInt64, parameters: [Parameter])
    /// Imported from `files` by the importer or mapping `format`.
    case imported(format: String, files: [String])
  }

  /// What the run calls things. Timelines keeps it as it came.
  public enum Dialect: Hashable, Sendable {
    /// One that whoever reads knows by name.
    case named(String)
    /// A whole dialect as the text of a JSON object without white space, its keys in the order given; see ``tree(of:)``.
    case tree(String)

    /// The dialect that `json`, the text of an object, describes; nil when it is no JSON or no object.
    public static func tree(of json: String) -> Dialect? {
      var scanner = JSONScanner(Array(json.utf8))
      guard let text = try? scanner.compactText(), text.first == "{" else { return nil }
      scanner.skipSpace()
      return scanner.isAtEnd ? .tree(text) : nil
    }
  }

  /// A setting of a run and its value as they are written on the command line: `loss` and `1%`.
  public struct Parameter: Hashable, Sendable {
    /// The setting's name; a list may have it twice, as for several network rules.
    public var key: String
    /// The value with its unit, as text: `150ms..300ms`.
    public var value: String

    /// Takes both as they are: whether there is such a setting is checked by whoever reads a scenario.
    public init(key: String, value: String) {
      self.key = key
      self.value = value
    }
  }
}

/// The line of an imported file that an event was read from.
public struct SourceLine: Hashable, Sendable {
  /// Index into the files of ``Header/Source/imported(format:files:)``.
  public var file: Int32
  /// Line number from 1.
  public var line: Int32

  /// `file` counts from 0, `line` from 1.
  public init(file: Int, line: Int) {
    self.file = Int32(truncatingIfNeeded: file)
    self.line = Int32(truncatingIfNeeded: line)
  }

  /// An event that no line says: inferred, assumed or simulated.
  public static let none = SourceLine(file: -1, line: 0)
}
