import Dialects
import Facts
import Timelines

/// A message as a picture sees it.
struct Arrow: Hashable {
  enum Fate: Hashable {
    case received
    case lost(DropCause)
    /// Sent, and no receipt was printed: it may have arrived or not.
    case unseen
    /// Still on its way when the run ended.
    case onItsWay
    /// Received, and its send was not printed.
    case unsent
  }

  /// What the protocol calls a message, and the shortest word that still says what it is for. All arrows of a kind share one, since
  /// there may be millions of them.
  final class Names: Hashable, Sendable {
    let type: String
    let short: String

    init(type: String, short: String) { (self.type, self.short) = (type, short) }

    static func == (left: Names, right: Names) -> Bool { left.type == right.type && left.short == right.short }
    func hash(into hasher: inout Hasher) { hasher.combine(type) }
  }

  var message: Int
  var source: NodeID
  var target: NodeID
  /// When it left; for `unsent` an estimate.
  var start: Instant
  /// When its target took it, or it would have arrived; for `unseen` and `onItsWay` an estimate.
  var end: Instant
  /// How long it had lain at its target by then.
  var wait = Elapsed.zero
  /// When it reached its target: its line ends there.
  var landing: Instant { end - wait }
  var fate: Fate
  var messageClass: MessageClass
  var term: Term
  var names: Names
  var type: String { names.type }
  var short: String { names.short }
  var detail: String
  var provenance: Provenance
  /// Whether its label should have ``detail``: where nobody leads, what a message says is the story.
  var saysDetail = false
  /// A later arrival of a message that is also drawn.
  var isDuplicate = false
  /// It had reached its target and waited there, for the disk or for the end of a pause, when that crashed.
  var isUnread = false
  /// How it was falsified.
  var lie: Lie?
  /// Part of an equivocation, or evidence of one.
  var isTelling = false
  /// Belongs to the regular traffic of a stable leader; drawn thin where there is much of it.
  var isRoutine: Bool {
    (messageClass == .append || messageClass == .ok) && fate == .received && !isDuplicate && !isTelling && lie == nil
  }
  /// How much it matters to see it: 0 first. Lost, yes, ask, no, others, append, ok.
  var priority: Int {
    if isLost { return 0 }
    if isTelling { return 1 }
    switch messageClass {
    case .yes: return 1
    case .ask: return 2
    case .no: return 3
    case .client, .gossip, .other: return 4
    case .append: return 5
    case .ok: return 6
    }
  }
  var isLost: Bool { if case .lost = fate { true } else { false } }
  var isAnswer: Bool { messageClass == .yes || messageClass == .no || messageClass == .ok }
  /// Lost for a reason that the picture shows anyway: its target is down, or behind a cut.
  var isDoomed: Bool { fate == .lost(.down) || fate == .lost(.partition) }
  /// Lost although its target is up and can be reached.
  var isLostByChance: Bool { isLost && !isDoomed }
}

extension Arrow {
  /// The words on the arrow, from the most telling to the shortest.
  ///
  /// - Parameter tellsLoss: whether the words of a lost one name its target; not where they stand for its whole fan.
  /// - Parameter isEvident: whether there is no other lane to which it could be on its way.
  /// - Parameter cargo: what it brings, which matters more than what it is called.
  func words(
    target name: String, tellsLoss: Bool = true, isEvident: Bool = false, withTerm: Bool, carrying cargo: String = "",
    in dialect: Dialect = .plain
  ) -> [String] {
    if let telling = tellingWords(target: name) { return Self.fitting(telling) }
    let term = self.term.isKnown ? " \(dialect.short(self.term))" : ""
    let isLost = isLost && tellsLoss
    var words: [String]
    switch messageClass {
    case .yes where withTerm && !dialect.capabilities.hasVotes: words = [short + term, short]
    case .yes, .no, .ok:
      words = detail.isEmpty || messageClass != .no ? [short] : ["\(short): \(detail)", short]
    case .ask: words = withTerm ? [type + term, short + term, type, short] : [type, short + term, short]
    case .append, .client, .gossip, .other:
      words = withTerm ? [type + term, type, short] : [type, short]
    }
    if saysDetail, !isLost, !detail.isEmpty, messageClass != .no { words.insert("\(type) \(detail)", at: 0) }
    if !cargo.isEmpty { words = isLost || detail.isEmpty ? [cargo] : ["\(type) \(cargo)", cargo] }
    if isUnread {
      words = [words[0] + ", unread", short + ", unread", "unread"]
    } else if isLost {
      words = [words[0] + " to " + name] + (isEvident ? [words[0]] : []) + [short + " to " + name, short]
    }
    if isDuplicate { words = words.map { $0 + " again" } }
    return Self.fitting(words)
  }

  /// What messages of its kind are called, for legends; the class of one that has no name of its own.
  var kindWord: String {
    let word = Self.fitting([isAnswer || messageClass == .other ? short : type])[0]
    return word.allSatisfy { $0.isWhitespace || $0 == "…" } ? messageClass.word : word
  }

  /// Those that are short enough, each once; the last one cut where none is.
  private static func fitting(_ words: [String]) -> [String] {
    var seen: Set<String> = []
    let fitting = words.filter { $0.count <= 22 }
    let kept = fitting.isEmpty ? [String((words.last ?? "").prefix(21)) + "…"] : fitting
    return kept.filter { seen.insert($0).inserted }
  }
}

extension Arrow {
  /// When it can have died: on its way, while a cut lay between its nodes or its target was down, or as its sender kept it back.
  /// Nil when it was not lost like that, or nothing tells when.
  func loss(_ cuts: [Cut], _ lane: Lane?) -> ClosedRange<Instant>? {
    let reasons: [(from: Instant, to: Instant)]
    switch fate {
    case .lost(.partition):
      reasons = cuts.filter { $0.stretch.from <= end && start <= $0.stretch.to && $0.separates(source, from: target) }
        .map { ($0.stretch.from, $0.stretch.to) }
    case .lost(.byzantine): return start...start
    case .lost(.down):
      let outages = lane?.outages ?? []
      reasons = outages[outages.partitioningIndex { $0.to >= start }...].prefix { $0.from <= end }.map {
        ($0.from, $0.to)
      }
      // What is not on the lane that is seen happens after it.
      if reasons.isEmpty { return end...end }
    default: return nil
    }
    guard let from = reasons.map(\.from).min(), let to = reasons.map(\.to).max() else { return nil }
    return max(from, start)...min(to, end)
  }
}

extension [Arrow] {
  /// As a run has them: copies of one message by their arrivals.
  var inOrderOfSending: [Arrow] { sorted { ($0.start, $0.message, $0.end) < ($1.start, $1.message, $1.end) } }
}
