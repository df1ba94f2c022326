public import Simulator
public import Timelines

/// A value that a protocol's setting may have.
public enum SettingValue: Hashable, Sendable {
  /// A length of time above zero: `50ms`.
  case elapsed(Elapsed)
  /// What a length of time is drawn from, above zero: `150ms..300ms`.
  case elapsedRange(ClosedRange<Elapsed>)
  /// A range of its own for some nodes, by name: `A:150ms,B:156ms..160ms`.
  case elapsedRangeOfNodes([NodeRange])
  /// As `elapsedRange`, or nil for `off`.
  case optionalElapsedRange(ClosedRange<Elapsed>?)
  /// What the logs of some nodes hold at the start, as the terms of their entries: `A:1 1 4,B:1`.
  case logsOfNodes([NodeLog])
  /// Nodes by name: `A,C`.
  case nodes([String])
  /// One of a few known words: `on`.
  case choice(String)
  /// Any of a few known words: `forgetsVotes`.
  case words([String])
  /// A whole number: `3`.
  case integer(Int)
  /// A chance: `10%`.
  case chance(Chance)
  /// A node by name, or nil for an empty text.
  case node(String?)
  /// Pairs of nodes by name, which go both ways: `A--B,B--C`.
  case edges([Edge])
  /// Any of a few known words for some nodes, by name: `C:equivocate+corrupt,D:withhold`.
  case wordsOfNodes([NodeWords])

  /// Two neighbours; the edge between them goes both ways.
  public struct Edge: Hashable, Sendable {
    /// A node by name.
    public var first: String
    /// Another node by name.
    public var second: String

    /// Two different nodes of the run.
    public init(_ first: String, _ second: String) {
      self.first = first
      self.second = second
    }
  }

  /// Words for one node, such as the lies that it tells.
  public struct NodeWords: Hashable, Sendable {
    /// By name; a file cannot name a node twice.
    public var node: String
    /// Some of ``SettingKey/words``; a file writes them with `+` between.
    public var words: [String]

    /// The node must be one of the run, the words those of the key.
    public init(node: String, words: [String]) {
      self.node = node
      self.words = words
    }
  }

  /// A range for one node in place of the range for all, such as that of its first election timeout.
  public struct NodeRange: Hashable, Sendable {
    /// By name; where a node stands in a list twice, the last range counts.
    public var node: String
    /// Above zero; every microsecond in it is equally likely.
    public var range: ClosedRange<Elapsed>

    /// The node must be one of the run.
    public init(node: String, range: ClosedRange<Elapsed>) {
      self.node = node
      self.range = range
    }
  }

  /// What the log of one node holds at the start; nodes that are not in the list begin with an empty log.
  public struct NodeLog: Hashable, Sendable {
    /// By name; a file cannot name a node twice.
    public var node: String
    /// The terms of the entries from index 1 on, none below 1 and none below the one before it.
    public var terms: [Int]

    /// Logs of one list that hold the same term at the same index must agree before it (Raft §5.3).
    public init(node: String, terms: [Int]) {
      self.node = node
      self.terms = terms
    }
  }
}

/// A setting that has been given.
public struct Setting: Hashable, Sendable {
  /// The ``SettingKey/name`` of a key that the protocol knows.
  public var key: String
  /// Of the same case as the key's standard.
  public var value: SettingValue

  /// Checks neither key nor value; texts of files and of the command line are checked where they are read.
  public init(_ key: String, _ value: SettingValue) {
    self.key = key
    self.value = value
  }
}

/// A setting that a protocol knows.
public struct SettingKey: Hashable, Sendable {
  /// By which scenario files and overrides give it: `electionTimeout`.
  public let name: String
  /// What it does, in one line, for lists and reference pages.
  public let summary: String
  /// What holds when nothing is given; a given value must be of the same case.
  public let standard: SettingValue
  /// For `choice`, `words` and `wordsOfNodes`: those that are known.
  public let words: [String]
  /// Words that mean something to other protocols and nothing to this one.
  public internal(set) var foreignWords: [String] = []
  /// Whether drawn runs try other values than the standard.
  public internal(set) var isDrawn = true
  /// Why there is nothing beyond the last word; empty where nobody would ask.
  public internal(set) var limitReason = ""
  /// For `integer`: what is allowed.
  public let limits: ClosedRange<Int>

  /// What each of ``words`` does, in their order, for lists; empty where the summary says it.
  public private(set) var meanings: [String] = []

  /// The same key, which drawn runs leave at its standard.
  var undrawn: SettingKey {
    var key = self
    key.isDrawn = false
    return key
  }

  /// The setting `flaws`: mistakes that can be built into a program, by their words, each with what it does wrong.
  public static func flaws(_ known: KeyValuePairs<String, String>) -> SettingKey {
    var key = SettingKey("flaws", "mistakes built into the program", standard: .words([]), words: known.map(\.key))
    key.meanings = known.map(\.value)
    return key
  }

  /// A setting that is `on` or `off`, and `off` unless it is given.
  public static func toggle(_ name: String, _ summary: String) -> SettingKey {
    SettingKey(name, summary, standard: .choice("off"), words: ["on", "off"])
  }

  /// - Parameters:
  ///   - name: By which it is given; different for every key of a protocol.
  ///   - summary: What it does, in one line.
  ///   - standard: What holds when nothing is given. A value that is given must be of the same case.
  ///   - words: For `choice`, `words` and `wordsOfNodes`: those that can be given.
  ///   - limits: For `integer`: what can be given.
  public init(
    _ name: String, _ summary: String, standard: SettingValue, words: [String] = [],
    limits: ClosedRange<Int> = 0...1_000_000
  ) {
    self.name = name
    self.summary = summary
    self.standard = standard
    self.words = words
    self.limits = limits
  }
}
