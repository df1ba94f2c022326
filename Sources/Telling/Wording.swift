package import Dialects
package import Facts
package import Timelines

/// How nodes, numbers and lists are put into sentences.
package struct Wording {
  private var names: [String]
  /// Some names are bare numbers or "I", told as "node 2".
  private let countsNodes: Bool
  private var laneNames: [NodeID: String] = [:]
  /// What the run's protocol calls things.
  @Boxed private(set) var dialect: Dialect

  /// Every text that facts point at, by label.
  let texts: [String]
  private(set) var longValues = LongValues.empty
  /// What titles call the system; fit for a sentence, and empty when not known.
  let system: String
  /// How long what is told is, when it begins in the middle of a run, so that instants are no distances from its beginning.
  let partLength: Elapsed?
  /// Until when a run is seen that goes on: what has not happened by then is not said never to happen.
  let seenUntil: Instant?
  /// Whether nothing was left to happen at the end of the run.
  let isFinal: Bool
  /// The last instant of a part that begins later than its run.
  private(set) var endOfPart: Instant?

  /// Whether somebody may have led of whom nothing tells it.
  private(set) var isLeaderUntold = false
  /// What those are called who are enough to decide: no majority, where a flaw lets fewer do.
  private(set) var majority = "majority"
  /// Whether the run comes from logs, which begin anywhere and do not tell all.
  private(set) var isOfLogs = false
  /// Whether every node has a vote throughout.
  private(set) var areAllVoters = true
  /// Tells instants as the time of day.
  private(set) var clock: WallClock?
  /// Whether time passes between a client's asking and the `request` of a node: on the network, or in a queue.
  private var requestsWait = false
  private var slowDisks: [DiskFault] = []
  /// Nil where nobody lies, or the dialect does not say.
  private(set) var toleratedLiars: Int?

  /// Those of the run, so that the end of one is not told as that of all.
  private(set) var cuts: [Cut] = []
  /// Those of the run, so that no node is said to act while it is down.
  private(set) var outages: [Outage] = []
  /// Those of the run, so that writes are not said to stop before the last one is through.
  private(set) var commitments: [Commitment] = []
  private(set) var requests: [ClientRequest] = []

  var isCutOut: Bool { partLength != nil }
  /// Whether a run has one node, and no others to ask.
  var isAboutOneNode: Bool { names.count == 1 }
  var nodeCount: Int { names.count }
  /// Whom a node asks when it asks all: "the others", or "the other".
  var others: String { names.count == 2 ? "the other" : "the others" }

  func isName(_ word: Substring) -> Bool { names.contains(String(word)) }

  /// Whether time may have passed between a client's asking and its first `request`, for any of these: as a rule of the run, at a disk
  /// that has slowed down, or at a paused node. O(faults + requests).
  func mayHaveWaited(_ requests: [ClientRequest]) -> Bool {
    if requestsWait { return true }
    let delays = Delays(outages, slowDisks)
    return requests.compactMap(\.attempts.first).contains { delays.mayPrecede($0.at, on: $0.node) }
  }

  /// What has happened to commands at the instant of their `request`.
  func arrived(_ requests: [ClientRequest]) -> String { mayHaveWaited(requests) ? "was taken up" : "arrived" }

  package init(_ facts: RunFacts) {
    self.init(
      facts.nodes, facts.dialect, texts: facts.texts, system: facts.dialect.title(of: facts.header),
      partLength: facts.begin > .zero ? facts.end - facts.begin : nil,
      seenUntil: facts.end < facts.header.end ? facts.end : nil, isFinal: facts.header.isQuiet)
    endOfPart = facts.begin > .zero ? facts.end : nil
    isLeaderUntold = !facts.leaderUnknown.isEmpty
    if facts.maySplitBrain || facts.supermajority != nil { majority = "quorum" }
    isOfLogs = facts.isImported
    areAllVoters = facts.memberships.allSatisfy { $0.voters.count == facts.nodes.count }
    (clock, longValues) = (facts.clock, facts.longValues)
    (cuts, outages, commitments, requests) = (facts.cuts, facts.outages, facts.commitments, facts.requests)
    requestsWait = facts.header.settings.contains { ["clients", "disk", "service"].contains($0.key) }
    toleratedLiars = facts.liars.isEmpty ? nil : facts.toleratedLiars
    slowDisks = facts.diskFaults.filter { $0.kind == .slow }
    laneNames = facts.laneNames
    adoptLaneNames()
  }

  /// A node has one short name in a picture.
  private mutating func adoptLaneNames() {
    for (node, label) in laneNames where name(node).contains("…") { names[Int(node.index)] = Self.called(label) }
  }

  package init(
    _ nodes: [String], _ dialect: Dialect, texts: [String] = [], system: String = "", partLength: Elapsed? = nil,
    seenUntil: Instant? = nil, isFinal: Bool = false
  ) {
    self.isFinal = isFinal
    self.dialect = dialect
    self.texts = texts
    self.partLength = partLength
    self.seenUntil = seenUntil
    self.system = Self.tame(system, limit: 32)
    names = NameCut.fitting(nodes.map { Self.tame($0, limit: 120) }, to: 24).enumerated().map { index, tamed in
      if tamed.isEmpty { return "node \(index + 1)" }
      return Self.called(tamed)
    }
    countsNodes = nodes.contains(where: Self.needsNoun)
  }

  /// Whether a name would be read as a count, or as the one who speaks: "I decides".
  private static func needsNoun(_ name: String) -> Bool { name == "I" || name.allSatisfy(\.isNumber) }

  /// A name before a verb that could be a noun: "node 3", since "3 crashes" would be a count, and "node I".
  package static func called(_ name: String) -> String { needsNoun(name) ? "node \(name)" : name }

  /// The same with shorter names, where they stand beside the marks of a figure.
  func abbreviated(to limit: Int) -> Wording {
    var short = self
    short.names = NameCut.fitting(names, to: limit)
    short.adoptLaneNames()
    return short
  }

  /// "between 3 s and 4 s"; "by 4 s, perhaps before the logs begin" where nothing bounds it but their first line.
  ///
  /// - Parameter isAfterOwnLine: whether a line of the node that it befalls comes before it.
  func sometime(in bounds: ClosedRange<Instant>, isAfterOwnLine: Bool) -> String {
    bounds.lowerBound == .zero && !isAfterOwnLine
      ? "by \(instant(bounds.upperBound)), perhaps before the logs begin"
      : "between \(instant(bounds.lowerBound)) and \(instant(bounds.upperBound))"
  }

  /// "no leader"; "no leader known" where one may have led.
  var noLeader: String { "no \(leader.one)\(isLeaderUntold ? " known" : "")" }

  // MARK: Names

  package func name(_ node: NodeID) -> String { node == .network ? "the network" : names[Int(node.index)] }

  /// "A’s".
  package func possessive(_ node: NodeID) -> String { name(node) + "’s" }

  /// "A", "A and B", "A, B and C"; more, or names too long to list, are counted: "five nodes".
  package func list(_ nodes: [NodeID], _ conjunction: String = "and") -> String {
    if nodes.isEmpty { return "no node" }
    guard isNamed(nodes) else { return Self.count(nodes.count, "node") }
    return names(nodes, conjunction)
  }

  /// Whether a list of them names each, and does not count them.
  func isNamed(_ nodes: [NodeID]) -> Bool { nodes.count == 1 || nodes.count <= 3 && names(nodes).count <= 40 }

  /// Every name, however many: "A, B, C and D", "nodes 20, 30 and 36".
  func names(_ nodes: [NodeID], _ conjunction: String = "and") -> String {
    let all = nodes.map(name)
    guard countsNodes, all.count > 1, all.allSatisfy({ $0.hasPrefix("node ") }) else {
      return Self.join(all, conjunction)
    }
    return "nodes " + Self.join(all.map { String($0.dropFirst(5)) }, conjunction)
  }

  /// The list as the opening of a sentence: "Five nodes", but never "N3" for a node called n3.
  func opening(_ nodes: [NodeID]) -> String {
    let list = list(nodes)
    let isCounted = list.hasSuffix(" nodes") || countsNodes && list.hasPrefix("nodes ")
    return isCounted && nodes.count > 1 ? Self.capitalised(list) : list
  }

  /// "{A, B} | {C}"; "{A} | {the other six}" or "{six nodes} | {C}" when a side is too long to write out.
  func sides(_ sides: [[NodeID]], letters: Int = 24) -> String {
    if sides.count > 3 { return "into \(Self.count(sides.count, "side"))" }
    let lists = sides.map { side -> String? in
      let joined = members(side.sorted())
      return joined.count <= letters && side.count <= 5 ? joined : nil
    }
    if sides.count == 2, let first = lists[0], lists[1] == nil, sides[1].count > 1, !leavesOutNodes(sides) {
      return "{\(first)} | {the other \(Self.word(sides[1].count))}"
    }
    let digits = sides.contains { Self.word($0.count).first?.isNumber == true }
    return zip(sides, lists).map { "{\($1 ?? Self.count($0.count, "node", digits: digits))}" }.joined(separator: " | ")
  }

  /// "gives A two of three"; "brings node 19 to 16 of 31", where two numbers would meet.
  static func gives(_ name: String, _ share: String) -> String {
    name.last?.isNumber == true && share.first?.isNumber == true
      ? "brings \(name) to \(share)" : "gives \(name) \(share)"
  }

  /// What stands between braces, where nobody takes I for the one who speaks.
  func members(_ nodes: [NodeID]) -> String {
    nodes.map(name).map { countsNodes && $0 == Self.called("I") ? "I" : $0 }.joined(separator: ", ")
  }

  /// Whether some node is on no side of a cut, and so reaches all.
  func leavesOutNodes(_ sides: [[NodeID]]) -> Bool { sides.count <= 3 && sides.joined().count < names.count }

  /// Text from a run made fit for a sentence; see `tamed(to:)`.
  package static func tame(_ text: String, limit: Int) -> String { text.tamed(to: limit) }

  /// "Node 2" where "node 2" opens a sentence; every other name keeps its spelling.
  func opened(_ sentences: String, continuing: Bool = false) -> String {
    guard countsNodes else { return sentences }
    var opened = sentences
    for noun in ["node ", "nodes "] {
      opened = opened.replacing(". \(noun)", with: ". N\(noun.dropFirst())")
      if !continuing, opened.hasPrefix(noun) { opened = "N" + opened.dropFirst() }
    }
    return opened
  }

  /// The same for prose, whose later spans go on where the earlier ones stop.
  func opened(_ prose: Prose) -> Prose {
    guard countsNodes else { return prose }
    var before = ". "
    return Prose(
      prose.spans.map { span in
        // The space after a full stop may belong to either span.
        let space = before.hasSuffix(".") && span.text.hasPrefix(" ") ? " " : ""
        let text =
          space + opened(String(span.text.dropFirst(space.count)), continuing: !(before + space).hasSuffix(". "))
        if !span.text.isEmpty { before = span.text }
        return Prose.Span(text, strong: span.isStrong)
      })
  }

  // MARK: The protocol's own words

  /// "t2", "ballot 2".
  func term(_ term: Term) -> String { dialect.prose(term) }

  /// " in t2", " t2" without a preposition; nothing in protocols that have no such numbers.
  func era(_ preposition: String, _ term: Term) -> String {
    // One leads t2, and is primary of view 2.
    let link = preposition.isEmpty && lead.one.hasPrefix("is ") ? "of" : preposition
    return term.isKnown ? (link.isEmpty ? " " : " \(link) ") + self.term(term) : ""
  }

  /// "t2", "t2 and t3", "t2, t3 and t4", "t2 to t9"; where sentences use the noun, "ballots 2 and 3". Of many with others among
  /// them, "ballots between 4 and 24": proposers leave out numbers that are not theirs.
  func terms(_ terms: [Term]) -> String {
    let isNamed = !dialect.words.era.isShortInProse && terms.count > 1 && terms.allSatisfy(\.isKnown)
    guard terms.count > (isNamed ? 8 : 3), let first = terms.min(), let last = terms.max(), first.isKnown else {
      return isNamed ? "\(era.many) \(Self.join(terms.map { "\($0.number)" }))" : Self.join(terms.map(term))
    }
    let isGapless = Int(last.number) - Int(first.number) == terms.count - 1
    let ends = isNamed ? ("\(first.number)", "\(last.number)") : (term(first), term(last))
    return (isNamed ? "\(era.many) " : "") + (isGapless ? "\(ends.0) to \(ends.1)" : "between \(ends.0) and \(ends.1)")
  }

  var era: Noun { dialect.words[.era] }
  var election: Noun { dialect.words[.election] }
  var vote: Noun { dialect.words[.vote] }
  var tie: Noun { dialect.words[.tie] }
  var heartbeat: Noun { dialect.words[.heartbeat] }
  var manager: Noun { dialect.words[.manager] }
  var leader: Noun { dialect.noun(.leader) }
  var candidate: Noun { dialect.noun(.candidate) }
  var follower: Noun { dialect.noun(.follower) }
  /// What the voter's answer is called in "C’s yes gives A two of three".
  var answer: Noun { dialect.words[.answer] }
  /// "A stands in t2", "A prepares ballot 2".
  var lead: Verb { dialect.words[.lead] }
  var stand: Verb { dialect.words[.stand] }
  /// "says yes to A", "promises A".
  var grant: Verb { dialect.words[.grant] }
  /// "votes twice".
  var cast: Verb { dialect.words[.cast] }
  var commit: Verb { dialect.words[.commit] }
  var abort: Verb { dialect.words[.abort] }
  var prepare: Verb { dialect.words[.prepare] }
  var decide: Verb { dialect.words[.decide] }
  var accuse: Verb { dialect.words[.accuse] }
  /// Whether a voter's answer is a vote that is spent with it, not a promise of an era.
  var votesAreSpent: Bool { dialect.capabilities.votesOnce }

  /// The type of a message in the run's words, fit for a sentence.
  package func type(_ text: String, limit: Int) -> String { Self.tame(dialect.word(ofType: text), limit: limit) }

  // MARK: Numbers and lists

  private static let words = [
    "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
  ]

  /// Numbers below 13 in words, others in digits: "three", "1,661".
  package static func word(_ number: Int) -> String { words.indices.contains(number) ? words[number] : digits(number) }

  /// "1,661".
  package static func digits(_ number: Int) -> String {
    let digits = Array(String(number.magnitude))
    var grouped = number < 0 ? "−" : ""
    for (index, digit) in digits.enumerated() {
      if index > 0, (digits.count - index) % 3 == 0 { grouped += "," }
      grouped.append(digit)
    }
    return grouped
  }

  /// "one election", "two elections", "1,661 messages"; with `digits` "2 elections".
  package static func count(_ number: Int, _ noun: String, plural: String? = nil, digits: Bool = false) -> String {
    (digits ? self.digits(number) : word(number)) + " " + (number == 1 ? noun : plural ?? noun + "s")
  }

  /// The same for a noun with forms of its own; `kind` stands before it: "two failed elections".
  static func count(_ number: Int, _ noun: Noun, kind: String = "") -> String {
    "\(word(number)) \(kind.isEmpty ? "" : kind + " ")\(noun.form(number))"
  }

  /// "fifty-one": every number below 100 in words, for the opening of a headline.
  static func spelled(_ number: Int) -> String {
    guard number > 12, number < 100 else { return word(number) }
    let teens = ["thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen"]
    if number < 20 { return teens[number - 13] }
    let tens = ["twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"][number / 10 - 2]
    return number % 10 == 0 ? tens : "\(tens)-\(words[number % 10])"
  }

  /// "a split vote", "two split votes"; with a kind, "a failed election".
  static func some(_ number: Int, _ noun: Noun, kind: String = "") -> String {
    guard number == 1 else { return count(number, noun, kind: kind) }
    return kind.isEmpty ? noun.withArticle : "a \(kind) \(noun.one)"
  }

  /// "30 %", "2.5 %" below ten, rounded.
  package static func percent(_ part: Int, of whole: Int) -> String {
    guard whole > 0 else { return "0 %" }
    let tenths = Int((Int128(part) * 2_000 + Int128(whole)) / (2 * Int128(whole)))
    // A share of some and not all is never rounded to none or all.
    if tenths == 0, part > 0 { return "under 0.1 %" }
    if tenths >= 995, part < whole { return tenths == 1_000 ? "over 99.9 %" : "99.\(tenths % 10) %" }
    if tenths >= 100 || tenths % 10 == 0 { return "\((tenths + 5) / 10) %" }
    return "\(tenths / 10).\(tenths % 10) %"
  }

  /// A ratio with two decimals, rounded: "1.46".
  static func decimal(_ part: Int, by whole: Int) -> String {
    let hundredths = whole > 0 ? (part * 200 + whole) / (2 * whole) : 0
    let rest = hundredths % 100
    return "\(digits(hundredths / 100)).\(rest < 10 ? "0" : "")\(rest)"
  }

  /// "two of three".
  static func share(_ part: Int, of whole: Int) -> String { "\(word(ofThem: part)) of \(word(whole))" }

  /// "the only node", "both nodes", "all three nodes".
  package static func all(_ number: Int, _ noun: String) -> String {
    number == 1 ? "the only \(noun)" : number == 2 ? "both \(noun)s" : "all \(count(number, noun))"
  }

  /// "neither command", "none of six commands"; of two or more.
  static func none(of number: Int, _ noun: String, plural: String? = nil) -> String {
    number == 2 ? "neither \(noun)" : "none of \(count(number, noun, plural: plural))"
  }

  /// A number that stands without its noun: "none", "one", "two".
  package static func word(ofThem number: Int) -> String { number == 0 ? "none" : word(number) }

  package static func join(_ items: [String], _ conjunction: String = "and") -> String {
    guard let last = items.last else { return "" }
    return items.count == 1 ? last : items.dropLast().joined(separator: ", ") + " \(conjunction) " + last
  }

  /// "20 seconds" where the span is that even, otherwise "3.21 s".
  static func span(_ length: Elapsed) -> String {
    let seconds = (length.microseconds + 500_000) / 1_000_000
    let isEven = abs(length.microseconds - seconds * 1_000_000) * 100 <= length.microseconds
    return isEven && (1...120).contains(seconds) ? count(Int(seconds), "second") : length.description
  }

  /// The sentence with its first letter in upper case.
  package static func capitalised(_ sentence: String) -> String {
    guard let first = sentence.first else { return sentence }
    return first.uppercased() + sentence.dropFirst()
  }

  /// Somebody's remark with a full stop at its end, and a capital at its head unless a name stands there.
  package func sentence(_ remark: String) -> String {
    guard let last = remark.last else { return "" }
    return (beginsWithName(remark) ? remark : Self.capitalised(remark)) + (".!?".contains(last) ? "" : ".")
  }

  /// A headline as the second part of a sentence: without its capital, unless that is of a name.
  func continuing(_ headline: String) -> String {
    beginsWithName(headline) ? headline : headline.prefix(1).lowercased() + headline.dropFirst()
  }

  private func beginsWithName(_ text: String) -> Bool {
    names.contains { text.hasPrefix($0) && text.dropFirst($0.count).first?.isLetter != true }
  }
}

/// Prose from pieces that are plain and strong in turn, the first one plain.
func say(_ pieces: String...) -> Prose {
  Prose(
    pieces.enumerated().filter { !$0.element.isEmpty }.map { Prose.Span($0.element, strong: $0.offset % 2 == 1) })
}

extension Prose {
  /// As many whole sentences as `limit` characters hold, and at least those up to its first strong words, which are its point.
  func clipped(to limit: Int) -> Prose {
    let text = plain
    guard text.count > limit else { return self }
    let point = spans.firstIndex(where: \.isStrong).map { spans[..<$0].map(\.text.count).reduce(0, +) } ?? 0
    let ends = text.indices.filter { text[$0...].hasPrefix(". ") }.map {
      text.distance(from: text.startIndex, to: $0) + 1
    }.filter { $0 > point }
    guard var room = ends.last(where: { $0 <= limit }) ?? ends.first else { return self }
    var kept: [Span] = []
    for span in spans where room > 0 {
      kept.append(Span(String(span.text.prefix(room)), strong: span.isStrong))
      room -= span.text.count
    }
    return Prose(kept)
  }
}
