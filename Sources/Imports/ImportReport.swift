/// What an import understood, and what it did not.
public struct ImportReport: Sendable {
  /// The mapping that was used, and for `auto` how sure the choice is: the share of the first lines that it framed.
  public var format = ""
  /// From 0 to 1; 1 where the caller named the format.
  public var confidence = 1.0
  /// All lines of all logs: those that were framed, continuations and unmatched ones.
  public var lines = 0
  /// Lines with a time and a sentence.
  public var framed = 0
  /// Unframed lines that belong to the line before them.
  public var continuations = 0
  /// Lines that are neither.
  public var unmatched = 0
  /// Framed lines that a rule took.
  public var ruled = 0
  /// How many lines each rule took, in the order of the mapping.
  public var hits: [RuleHits] = []
  /// Names that no line tied to a node.
  public var unknownIDs: [String] = []
  /// Messages seen at both ends, only where they were sent, only where they arrived.
  public var paired = 0
  /// Only the send was printed: the message was lost, still on its way at the end, or nobody printed its arrival.
  public var unreceived = 0
  /// Only the arrival was printed; answers among these may have been given an inferred send.
  public var unsent = 0
  /// In the order in which they came up, each once, and no more than 200.
  public var findings: [Finding] = []

  /// The report of an import that has read nothing yet.
  public init() {}

  /// How often a rule of the mapping was of use.
  public struct RuleHits: Hashable, Sendable {
    /// The rule's name in the mapping file.
    public var rule: String
    /// Lines of all logs together; 0 is a hint that the rule looks for a sentence that the system does not print.
    public var count: Int
  }

  /// Rules that took no line.
  public var unusedRules: [String] { hits.filter { $0.count == 0 }.map(\.rule) }

  /// What whoever gave the logs should know of them: all findings but those that only tell what the timeline shows.
  public var reservations: [Finding] { findings.filter { !$0.text.hasPrefix(Self.twoLeaders) } }

  /// How findings begin that tell of two leaders.
  static let twoLeaders = "two leaders"

  /// How much a finding matters: a `note` is good to know, such as a name without a node; a `warning` says what may be
  /// wrong in the timeline, such as a clock that is behind; an `error` is what must not happen in any run: two leaders
  /// in one term.
  public enum Severity: String, Sendable {
    /// Good to know; nothing is wrong.
    case note
    /// What the logs say does not fit together.
    case warning
    /// What no run of the system may do.
    case error
  }

  /// Something that a reader of the timeline should know about.
  public struct Finding: Hashable, Sendable {
    /// Does not change what becomes of the import: it yields a timeline in any case.
    public var severity: Severity
    /// For people; where a line is to blame, it begins with file and line.
    public var text: String
  }

  mutating func find(_ severity: Severity, _ text: String) {
    let finding = Finding(severity: severity, text: text)
    if findings.count < 200, !findings.contains(finding) { findings.append(finding) }
  }
}

extension ImportReport: CustomStringConvertible {
  /// The report as a few lines of text.
  public var description: String { text(namesUnusedRules: true) }

  /// The same; the rules that took no line, which may be dozens, can be counted in place of being named.
  public func text(namesUnusedRules: Bool) -> String {
    var text = """
      format \(format)\(confidence < 1 ? " (\(Int(confidence * 100)) % of the first lines)" : "")
      lines \(lines): framed \(framed), continuation \(continuations), unmatched \(unmatched); \
      taken by a rule \(ruled)
      messages: both ends \(paired), only sent \(unreceived), only received \(unsent)
      """
    if !unusedRules.isEmpty {
      text += "\nrules never hit: " + (namesUnusedRules ? unusedRules.joined(separator: ", ") : "\(unusedRules.count)")
    }
    if !unknownIDs.isEmpty { text += "\nunknown ids: " + unknownIDs.joined(separator: ", ") }
    for finding in findings { text += "\n\(finding.severity.rawValue): \(finding.text)" }
    return text
  }
}
