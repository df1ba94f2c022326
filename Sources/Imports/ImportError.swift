public import Timelines

/// Why something could not be imported.
public enum ImportError: Error, Hashable, Sendable {
  /// No importer has this name.
  case unknownFormat(String, known: [String])
  /// There was nothing to read.
  case noFiles
  /// No line of any file was recognised; `tried` says by which importers, and `firstLine` what was found instead.
  case nothingRecognised(file: String, firstLine: String, tried: [String])
  /// Lines were framed, but no rule took any of them.
  case nothingMatched(file: String, line: Int, found: String, format: String)
  /// A line of a fault file or message list is wrong.
  case badLine(file: String, line: Int, found: String, expected: String)
  /// A mapping file is wrong.
  case badMapping(file: String, line: Int, column: Int, found: String, expected: String)
  /// The nodes are more than any cluster has: the mapping takes them from a field that means something else.
  case tooManyNodes(file: String, line: Int, limit: Int)
  /// Several nodes speak in one file, and no line says whose it is.
  case severalNodes(file: String, nodes: [String])
  /// The logs are further apart than one run can last.
  case tooLong(Instant)
  /// A clock was given for a node that the logs do not have.
  case noSuchNode(String, known: [String])
  /// Timelines of several hosts do not go together; the reason names the place.
  case badTimeline(String)
  /// The clock of a node is whole hours or half hours ahead of the others or, when negative, behind them: that is a time zone, and what
  /// was meant only the user knows.
  case otherZone(node: String, ahead: Elapsed)
}

extension ImportError: CustomStringConvertible {
  /// One sentence that names the place, what was found and what was expected.
  public var description: String {
    switch self {
    case .unknownFormat(let name, let known):
      "unknown format \"\(name)\"; known are auto, \(known.joined(separator: ", ")), or a mapping file"
    case .noFiles: "no log files were given; expected at least one"
    case .nothingRecognised(let file, let firstLine, let tried):
      firstLine.isEmpty
        ? "\(file): the file is empty; expected log lines of \(tried.joined(separator: ", "))"
        : "\(file):1: found \"\(firstLine)\"; expected log lines of one of: \(tried.joined(separator: ", "))"
    case .nothingMatched(let file, let line, let found, let format):
      "\(file):\(line): the lines have the form of \(format), but none says what its rules look for; found \"\(found)\""
    case .badLine(let file, let line, let found, let expected):
      "\(file):\(line): found \(found); expected \(expected)"
    case .badMapping(let file, let line, let column, let found, let expected):
      "\(file):\(line):\(column): found \(found); expected \(expected)"
    case .badTimeline(let reason): reason
    case .severalNodes(let file, let nodes):
      "\(file): found lines of \(nodes.joined(separator: ", ")) and nothing that tells them apart; expected the log of each node in a "
        + "file of its own (NODE=FILE), or in a form that names the node in every line, such as that of journalctl -o json"
    case .noSuchNode(let name, let known):
      "found no node \(name.shortened()) in the logs; they have \(known.prefix(12).joined(separator: ", "))"
    case .otherZone(let node, .zero):
      "the clock of \(node) agrees with the others, as their messages tell; import without --offset \(node)"
    case .otherZone(let node, let ahead):
      "the clock of \(node) is \(Elapsed(microseconds: abs(ahead.microseconds))) \(ahead < .zero ? "behind" : "ahead of") the others; if that is its time zone, import with --offset \(node)=\(ahead < .zero ? "-" : "+")\(abs(ahead.microseconds) / 60_000_000)min"
    case .tooLong(let length):
      "the first and the last line are \(length) apart; expected the logs of one run (is a stamp wrong?)"
    case .tooManyNodes(let file, let line, let limit):
      "\(file):\(line): more than \(limit) nodes; expected a log of one cluster (does the mapping take the node from the right field?)"
    }
  }
}
