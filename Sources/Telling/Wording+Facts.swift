package import Dialects
package import Facts
package import Timelines

// Turns of phrase for single facts that several sentences share.

extension Wording {
  // MARK: Texts of the run

  /// A text of the run as it stands.
  func text(_ label: LabelID) -> String { texts[Int(label.index)] }

  /// A text of the run, fit for a sentence.
  func text(_ label: LabelID, limit: Int) -> String { text(text(label), limit: limit) }

  /// The same of one that a fact has spelled out.
  func text(_ text: String, limit: Int) -> String { longValues.tamed(text, to: limit) }

  /// "x=1", or "a value" where there is nothing to print; a value that would be read as part of the sentence is quoted.
  func value(_ label: LabelID, limit: Int = 20) -> String {
    let tamed = text(label, limit: limit)
    return tamed.isEmpty ? "a value" : Prose.quotedIfWord(tamed)
  }

  /// "x=1", "“delete k017”".
  func request(_ write: Replication.ClientWrite) -> String {
    let tamed = text(write.text, limit: 26)
    return tamed.prefix { $0 != "=" }.contains(" ") ? "“\(tamed)”" : Prose.quotedIfWord(tamed)
  }

  /// "Names begin with etcd-prod-eu-west- and end in -0."
  package func told(_ shared: SharedName) -> String {
    let (prefix, suffix) = (Self.tame(shared.prefix, limit: 48), Self.tame(shared.suffix, limit: 32))
    let parts = [prefix.isEmpty ? "" : "begin with \(prefix)", suffix.isEmpty ? "" : "end in \(suffix)"]
    return "Names of nodes \(parts.filter { !$0.isEmpty }.joined(separator: " and "))."
  }

  // MARK: Messages

  /// What a message is called: "heartbeat"; empty where the run does not say.
  func type(of message: Message, limit: Int) -> String { type(text(message.type), limit: limit) }

  /// "C answers A’s heartbeat with t3"; the leader is "it" where it `isNamed` just before.
  func carrying(_ message: Message, ending lead: Leadership, isNamed: Bool = false) -> String {
    let (node, time) = (lead.node, lead.stretch.to)
    let (source, term) = (name(message.source), term(message.term))
    let leader = isNamed ? "it" : name(node)
    // What has waited for a node that slept, or outlived its sender, is no deed of that instant.
    let wakes = outages.contains { $0.node == node && $0.kind == .pause && $0.stretch.to == time }
    let isOld = wakes || outages.contains { $0.node == message.source && $0.stretch.holds(at: time) }
    // Without votes, a consent may go to all, and unasked.
    let answers: [MessageClass] = dialect.capabilities.hasVotes ? [.ok, .no, .yes] : [.no]
    switch message.messageClass {
    // Its own term is that of what it refuses.
    case .no where message.term <= lead.term:
      return "\(source) \(isOld ? "has refused" : "refuses") \(leader), naming a higher \(era.one)"
    case let kind where answers.contains(kind) && !isOld:
      let what = answered(by: message).map { "\(isNamed ? "its" : possessive(node)) \($0)" } ?? leader
      return "\(source) answers \(what) with \(term)"
    case .ask where dialect.capabilities.hasVotes && !isOld:
      return "\(source) asks \(isNamed ? "" : leader + " ")for its \(vote.one) in \(term)"
    default:
      let type = type(of: message, limit: 20)
      let what = "\(possessive(message.source)) \(type.isEmpty ? "message" : type) of \(term)"
      return wakes ? "\(leader) finds \(what) in its queue" : "\(what) reaches \(leader)"
    }
  }

  /// "heartbeat", where the type of an answer says what it answers.
  private func answered(by message: Message) -> String? {
    let type = text(message.type)
    return type.count < 24 ? dialect.word(answeredBy: type) : nil
  }

  /// What becomes of lost messages: "is lost", "die at the cut".
  func fate(_ cause: DropCause, of count: Int) -> String {
    switch cause {
    case .loss: count == 1 ? "is lost" : "are lost"
    case .partition: count == 1 ? "dies at the cut" : "die at the cut"
    case .down: count == 1 ? "finds its target down" : "find their targets down"
    case .byzantine: count == 1 ? "is withheld" : "are withheld"
    case .overflow: count == 1 ? "meets a full queue" : "meet a full queue"
    case .refused: count == 1 ? "is refused" : "are refused"
    }
  }

  // MARK: Elections

  /// "after 187 ms", of what the run took from its beginning on; "at 12.2 s" in a part cut out of it.
  func after(_ time: Instant) -> String { "\(isCutOut || clock != nil ? "at" : "after") \(instant(time))" }

  /// "400 ms in"; "at 12.16 s" in a part cut out of the run.
  func into(_ time: Instant) -> String { isCutOut || clock != nil ? "at \(instant(time))" : "\(time) in" }

  /// "30 ms", "30 to 40 ms", "900 µs to 2 ms".
  static func span(_ range: ClosedRange<Elapsed>) -> String {
    let (low, high) = ("\(range.lowerBound)", "\(range.upperBound)")
    let unit = high.drop { $0 != " " }
    return low == high ? high : "\(low.hasSuffix(unit) ? String(low.dropLast(unit.count)) : low) to \(high)"
  }

  /// "400 ms"; in a part cut out of the run with as many digits as tell its events apart: "12.158 s".
  package func instant(_ time: Instant) -> String {
    if let clock { return clock.time(time) }
    guard let length = partLength else {
      // Long runs are torn, and their axes tell tenths of a second apart.
      return time < .seconds(60) ? "\(time)" : time.text(within: .milliseconds(100))
    }
    return time.text(within: Elapsed(microseconds: length.microseconds / 200))
  }

  /// "3.155 s": the end of an exchange in a simulation, to the millisecond, as the axis beside such messages has it.
  func exactInstant(_ time: Instant) -> String {
    clock == nil && !isOfLogs && !isCutOut ? time.text(within: .milliseconds(1)) : instant(time)
  }

  /// "950 ms" and "1200 ms", or "0.950 s" and "1.200 s": of a short simulation, in the unit of an axis.
  package func instant(_ time: Instant, inMilliseconds: Bool) -> String {
    guard clock == nil, !isOfLogs, time >= (inMilliseconds ? .seconds(1) : .zero), time < .seconds(10) else {
      return instant(time)
    }
    let milliseconds = (time.microseconds + 500) / 1_000
    if inMilliseconds { return "\(milliseconds) ms" }
    return "\(milliseconds / 1_000).\(String(1_000 + milliseconds % 1_000).dropFirst()) s"
  }

  /// "from 20 ms to 60 ms", "up to 60 ms" where a part begins with the run.
  func extent(of run: Span) -> String {
    run.begin == .zero ? "up to \(instant(run.end))" : "from \(instant(run.begin)) to \(instant(run.end))"
  }

  /// "two of three".
  func share(_ majority: Majority) -> String { share(majority.size, of: majority) }

  /// "two of three"; where not always all vote, "two of {A, B, C}".
  func share(_ count: Int, of majority: Majority) -> String {
    "\(Self.word(ofThem: count)) of \(configuration(majority.voters) ?? Self.word(majority.nodeCount))"
  }

  /// "{A, B, C}"; nil for none, and for more than are written out.
  func configuration(_ voters: [NodeID]) -> String? {
    let names = members(voters)
    return (1...5).contains(voters.count) && names.count <= 24 ? "{\(names)}" : nil
  }

  /// " Two of three are needed: ".
  func needed(_ majority: Majority) -> String {
    if majority.isJoint { return " Old and new voters are counted apart: " }
    return majority.isKnown ? " \(Self.capitalised(share(majority))) are needed: " : " That is "
  }

  /// "two votes".
  func votes(_ count: Int) -> String { "\(Self.word(count)) \(vote.form(count))" }

  // MARK: Faults

  /// What a log that stops proves is silence, not death.
  func falls(_ outage: Outage, count: Int = 1) -> String {
    let ending = count == 1 ? "s" : ""
    return switch (outage.kind, outage.provenance) {
    case _ where outage.stretch.mayBeginLater: "may \(outage.kind == .crash ? "fall silent" : outage.kind.rawValue)"
    case (.crash, .logged): count == 1 ? "crashes" : "crash"
    case (.crash, _): "fall\(ending) silent"
    case (_, .logged): outage.kind.rawValue + ending
    default: "appear\(ending) to \(outage.kind.rawValue)"
    }
  }

  /// "is down", of one that is dated before what is told; "may be paused" where logs leave that open.
  func state(in outage: Outage, count: Int = 1) -> String {
    "\(outage.stretch.begins != nil ? "may be" : count == 1 ? "is" : "are") \(outage.kind == .pause ? "paused" : "down")"
  }

  /// "12 s to 12.3 s of 20 s", "12 s to the end at 20 s": which part of a run is told.
  func part(_ run: Span) -> String {
    if clock != nil { return "\(instant(run.begin)) to \(instant(run.end))" }
    // Late in a long run, both ends would read the same.
    let ends = [run.begin, run.end].map { "\(run.begin)" == "\(run.end)" ? instant($0) : "\($0)" }
    let end = run.end == run.runEnd ? "the end at \(ends[1])" : "\(ends[1]) of \(run.runEnd)"
    return "\(run.begin == .zero ? "0" : ends[0]) to \(end)"
  }

  /// "the start", "400 ms"; "before 12 s" of what began before what is told.
  func start(of stretch: Stretch) -> String {
    let doubt = stretch.isEarlier && stretch.begins != nil || stretch.mayBeginLater ? "perhaps " : ""
    if stretch.isEarlier { return "\(doubt)before \(instant(stretch.from))" }
    return stretch.from == .zero ? "the start" : doubt + instant(stretch.from)
  }

  /// "400 ms"; "at least 400 ms" of what began before what is told or went on after it, "about 1.9 s" and "1.2 s to 2.1 s" of
  /// what has uncertain ends.
  package static func length(of stretch: Stretch) -> String { length(inAll: [stretch]) }

  /// The same of several stretches together.
  static func length(inAll stretches: [Stretch], bound: String = "up to") -> String {
    let told = stretches.reduce(Elapsed.zero) { $0 + $1.length }
    let least = stretches.reduce(Elapsed.zero) { $0 + $1.lengths.lowerBound }
    let most = stretches.reduce(Elapsed.zero) { $0 + $1.lengths.upperBound }
    if stretches.contains(where: { $0.isEarlier || $0.isLater || $0.mayGoOn || $0.mayBeginBeforeLogs }) {
      return least == .zero && told > .zero ? "an unknown time" : "at least \(least)"
    }
    // What may have begun with the logs may have begun before them.
    if least > .zero, stretches.contains(where: { $0.begins?.lowerBound == .zero }) { return "at least \(least)" }
    return length(told, within: least...most, bound: bound)
  }

  /// The same for a reader who has a few lengths in sight: "about 357 ms", where those are printed as 181 ms and 177 ms.
  static func sum(of stretches: [Stretch]) -> String {
    let (told, total) = (length(inAll: stretches), stretches.reduce(Elapsed.zero) { $0 + $1.length })
    // A length is printed with three digits, and from a minute on to the second.
    var printed = Elapsed.zero
    for length in stretches.map(\.length.microseconds) {
      var unit: Int64 = length < 60_000_000 ? 1 : 1_000_000
      while length / unit >= 1_000, unit < 1_000_000 { unit *= 10 }
      printed = printed + Elapsed(microseconds: (length + unit / 2) / unit * unit)
    }
    return (2...4).contains(stretches.count) && told == "\(total)" && told != "\(printed)" ? "about \(told)" : told
  }

  /// The same where logs leave more than a tenth of it open: "up to 1.25 s"; otherwise nil.
  package static func roughLength(inAll stretches: [Stretch]) -> String? {
    let doubt = stretches.reduce(Elapsed.zero) { $0 + ($1.lengths.upperBound - $1.lengths.lowerBound) }
    return doubt * 10 > stretches.reduce(.zero) { $0 + $1.length } ? length(inAll: stretches) : nil
  }

  /// Whether its length is rough, and told with its upper bound.
  package static func isToldWithMost(_ stretch: Stretch) -> Bool {
    roughLength(inAll: [stretch]).map { $0.hasSuffix("\(stretch.lengths.upperBound)") } ?? false
  }

  /// A length of which only a range is known, as exactly as that allows; `bound` stands before an upper one.
  static func length(_ told: Elapsed, within range: ClosedRange<Elapsed>, bound: String = "up to") -> String {
    let (least, most) = (range.lowerBound, range.upperBound)
    // What two numbers would say alike is as good as exact.
    if least.description == most.description { return "\(told)" }
    if least == .zero { return "\(bound) \(most)" }
    if most.microseconds - least.microseconds <= least.microseconds / 10 { return "about \(told.rounded)" }
    return most.microseconds > least.microseconds * 20 ? "\(bound) \(most)" : Self.span(least...most)
  }

  /// The same before "after", where "up to 5 s" would be read as a delay that was seen: "at most 5 s".
  static func delay(_ stretch: Stretch) -> String { length(inAll: [stretch], bound: "at most") }

  /// The same from one edge to a later one.
  static func length(_ start: Edge, _ finish: Edge) -> String { length(of: Stretch(start, finish)) }

  /// Of a request that was not done: a log seldom says whether it was turned down or timed out.
  package static func refused(isImported: Bool) -> String { isImported ? "failed" : "refused" }

  /// "until 400 ms", "to the end"; "on" of what went on after what is told.
  func end(of stretch: Stretch) -> String {
    stretch.isLater ? "on" : stretch.isOpen ? "to the end" : "until \(instant(stretch.to))"
  }

  /// " That may be after 6.05 s.", of what logs date within `bounds` that reach beyond what is seen; otherwise nothing.
  func doubt(within bounds: ClosedRange<Instant>?) -> String {
    guard let seenUntil, let bounds, bounds.upperBound > seenUntil else { return "" }
    return " That may be after \(instant(seenUntil))."
  }

  /// Whether a part of a run is told: what lay before or comes after it is not known.
  var isOfPart: Bool { isCutOut || seenUntil != nil }

  /// "at the end"; "at 900 ms" where the run goes on.
  var atTheEnd: String { seenUntil.map { "at \(clock?.time($0) ?? "\($0)")" } ?? "at the end" }

  /// "by the end", "by 900 ms".
  var byTheEnd: String { seenUntil.map { "by \(clock?.time($0) ?? "\($0)")" } ?? "by the end" }

  /// "not committed by the end", "not committed by 900 ms"; "never committed" where nothing was left to happen.
  func never(_ done: String) -> String {
    seenUntil == nil && isFinal ? "never \(done)" : "not \(done) \(byTheEnd)"
  }

  /// "The cut.", "The second cut."
  func opening(of cut: Cut, _ place: Count?) -> String {
    guard cut.provenance == .logged else { return "An apparent cut." }
    if cut.oneWay { return "One-way cut." }
    return "The \(ordinal(place))cut."
  }

  /// "second ", and nothing without a place.
  func ordinal(_ place: Count?) -> String {
    let ordinals = ["first ", "second ", "third "]
    return place.map { $0.number <= ordinals.count ? ordinals[$0.number - 1] : "next " } ?? ""
  }

  /// "asked twice"; "arrived twice" of what the network may have lost or doubled on its way; "tried twice" where it has found
  /// a node down.
  func repeats(of request: ClientRequest) -> String {
    let hasMissed = request.attempts.contains { attempt in
      outages.contains { $0.isDown && $0.node == attempt.node && $0.stretch.holds(at: attempt.at) }
    }
    return
      "\(request.hasCrossedNetwork ? hasMissed ? "tried" : "arrived" : "asked") \(Self.times(request.attempts.count))"
  }

  /// "at 155 %", "30 ms behind".
  func state(of clock: ClockFault) -> String {
    if let percent = clock.percent { return "at \(percent) %" }
    let offset = clock.offset ?? .zero
    return offset < .zero ? "\(Elapsed.zero - offset) behind" : "\(offset) ahead"
  }

  /// "A’s clock runs at 155 %", "A’s clock is 30 ms behind".
  func goesWrong(_ clock: ClockFault) -> String {
    "\(possessive(clock.node)) clock \(clock.percent == nil ? "is" : "runs") \(state(of: clock))"
  }

  /// Those that are in force before and after its end. O(cuts).
  func cuts(outlasting cut: Cut) -> [Cut] {
    cuts.filter { $0.stretch.from < cut.stretch.to && cut.stretch.to < $0.stretch.to }
  }

  /// "Healed.", and where another lasts on: "The earlier cut heals."
  func healed(_ cut: Cut) -> String {
    guard cut.provenance == .logged else { return "Apparently healed." }
    let (begin, others) = (cut.stretch.from, cuts(outlasting: cut))
    guard let other = others.first else { return "Healed." }
    if others.count > 1 || other.stretch.from == begin { return "Only this cut heals." }
    return "The \(begin < other.stretch.from ? "earlier" : "later") cut heals."
  }

  /// "the heal"; "the heal at 741 ms" where another cut has ended since, by an `instant`; "the heal of one cut" where another still stands.
  func heal(of cut: Cut, before instant: Instant) -> String {
    let isPartial = cuts(outlasting: cut).contains { instant < $0.stretch.to }
    let isLatest = !cuts.contains { !$0.stretch.isOpen && cut.stretch.to < $0.stretch.to && $0.stretch.to <= instant }
    return "the \(cut.provenance == .logged ? "" : "apparent ")heal\(isPartial ? " of one cut" : "")"
      + (isLatest ? "" : " at \(self.instant(cut.stretch.to))")
  }

  /// "R = 1", "disk 5 to 15 ms".
  func told(_ setting: SettingInForce) -> String? {
    let value = elapsedRange(setting.value).map(Self.span) ?? Self.tame(setting.value, limit: 32)
    return dialect.settings.first { $0.tells(setting.key, setting.value) }?.words.replacing("{value}", with: value)
      .replacing("{words}", with: Self.tame(Self.words(ofCode: setting.value), limit: 48))
  }

  /// "skips commit wait" of skipsCommitWait.
  private static func words(ofCode code: String) -> String {
    zip(" " + code, code).map {
      $0.isLowercase && $1.isUppercase || $0 == "," && $1.isLetter ? " " + $1.lowercased() : String($1)
    }.joined()
  }

  /// "an adversary holds back 30 “accept” messages until the next “prepare”".
  func told(_ adversary: Adversary) -> String {
    let (held, awaited) = (type(text(adversary.held), limit: 16), type(text(adversary.awaited), limit: 16))
    return "an adversary holds \(Self.count(adversary.count, "“\(held)” message")) until the next “\(awaited)”"
  }

  /// What had happened to a command when a node was first asked for it.
  func arrival(of requests: [ClientRequest]) -> String {
    requests.contains { $0.attempts.count > 1 } ? "was first asked for" : arrived(requests)
  }

  // MARK: Liars

  /// "convicts" on evidence, "suspects" without.
  package func verb(of detection: Detection) -> Verb { dialect.words[detection.evidence.isEmpty ? .suspect : .accuse] }

  /// "C tells A x=1 and B x=2".
  func told(_ tales: TwoTales) -> String {
    let parts = tales.messages.map { message in
      let said = message.detail == .empty ? type(of: message, limit: 16) : text(message.detail, limit: 16)
      return "\(name(message.target)) \(said)"
    }
    return "\(name(tales.equivocation.liar)) tells \(Self.join(parts))"
  }

  /// "C would tell A x=1 and B x=2", of messages that did not both arrive.
  func wouldTell(_ tales: TwoTales) -> String {
    told(tales).replacing(" tells ", with: " would tell ", maxReplacements: 1)
  }

  /// "“x=1” from C itself".
  func quotation(_ message: Message, origin: NodeID?) -> String {
    let detail = text(message.detail, limit: 24)
    let what = detail.isEmpty ? type(of: message, limit: 16) : "“\(detail)”"
    if isBulk(message) { return "what \(possessive(message.source)) \(type(of: message, limit: 16)) holds" }
    return "\(what) from \(name(message.source))" + (message.source == origin ? " itself" : "")
  }

  /// Whether a message only says how much it holds, which is no quotation.
  func isBulk(_ message: Message) -> Bool { text(message.detail, limit: 24).contains(/^[0-9]+ [a-z]/) }

  /// "C sends damaged and conflicting messages"; nil when nobody lies.
  func lies(of liars: [LiarCount]) -> String? {
    guard let liar = liars.first else { return nil }
    guard liars.count == 1 else {
      return Self.count(liars.count, "liar")
        + (liars.count > toleratedLiars ?? .max ? ", more than it is made for" : "")
    }
    let kinds: [(Lie, String)] = [
      (.corrupt, "damaged"), (.equivocate, "conflicting"), (.forge, "forged"), (.replay, "old"), (.flood, "repeated"),
      (.delay, "late"), (.version, "misnumbered"),
    ]
    let sent = kinds.filter { liar.count($0.0) > 0 }.map(\.1)
    let name = name(liar.node)
    if sent.isEmpty { return "\(name) withholds messages" }
    return "\(name) sends \(Self.join(sent)) messages"
      + (liar.count(.withhold) > 0 ? " and withholds others" : "")
  }

  // MARK: Numbers of things

  /// " and three more commands" where a sentence names the first of several.
  func more<Element>(than group: [Element]) -> String {
    group.count == 1 ? "" : " and \(Self.count(group.count - 1, "more command"))"
  }

  /// "once", "twice", "three times".
  static func times(_ count: Int) -> String {
    count == 1 ? "once" : count == 2 ? "twice" : Self.count(count, "time")
  }

  /// What became of the lies of nodes that nobody accuses: "all are refused".
  static func fate(of liars: [LiarCount]) -> String {
    let told = liars.reduce(0) { $0 + $1.total }
    let refused = liars.reduce(0) { $0 + $1.refused }
    if refused == 0 { return "nobody is accused" }
    if refused < told { return "\(word(refused)) \(refused == 1 ? "is" : "are") refused" }
    return told == 1 ? "it is refused" : told == 2 ? "both are refused" : "all are refused"
  }

  /// "all three replicas", "both replicas".
  static func replicas(_ replicas: Count) -> String {
    replicas.number == 2 ? "both replicas" : "all \(count(replicas.number, "replica"))"
  }
}

extension RunFacts {
  /// Of whom a text of the run speaks: "B leads" of B.
  func nodes(namedIn label: LabelID) -> [NodeID] {
    text(label).split(separator: " ").compactMap { timeline.node(named: String($0)) }
  }

  /// Those that the vector clocks in a text name: A and C of "(A:1 C:2)".
  func nodes(inClocksOf label: LabelID) -> [NodeID] {
    let words = text(label)
    return nodeIDs.filter { node in ["(", " "].contains { words.contains("\($0)\(timeline.name(node)):") } }
  }

  func isRead(_ request: ClientRequest) -> Bool { request.function.map(text) == "read" }
}
