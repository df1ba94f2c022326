import Timelines

// What only format 2 can say: contents of messages and details of events, drawn so that every field is there and is not.

extension RandomTimeline {
  private static let words = ["timeout", "higher-term", "log-behind", "é-名前", String(repeating: "w", count: 64)]
  private static let dialects: [Header.Dialect] = [
    .named("raft"), .named("é \"q\""), .tree("{}"),
    .tree(#"{"era":{"singular":"term"},"n":[1,2.50,null,true],"é":"\"\\n"}"#),
  ]

  mutating func sayMoreInHeader() {
    timeline.header.settings = (0..<random.below(4)).map { _ in
      .init(key: random.pick(["k", "election timeout", "é"]), value: text())
    }
    timeline.header.dialects = (0..<random.below(3)).map { _ in random.pick(Self.dialects) }
  }

  // MARK: Messages

  /// A new content, or one that another message carried.
  mutating func content() -> MessageContent {
    if !carried.isEmpty, random.chance(1, in: 2) { return random.pick(carried) }
    var content = MessageContent()
    content.index = maybe { $0.number() }
    content.last = maybe { $0.position() }
    content.previous = maybe { $0.position() }
    content.commit = maybe { $0.number() }
    content.match = maybe { $0.number() }
    content.entries = maybe { maker in
      (0..<maker.random.below(4)).map { _ in
        LogEntry(index: maker.number(), term: maker.term(), value: maker.label())
      }
    }
    content.vote = maybe { $0.node() }
    content.peer = maybe { $0.node() }
    if random.chance(1, in: 4) { content.asked = term() }
    if random.chance(1, in: 4) { content.promised = term() }
    content.code = maybe { $0.timeline.intern($0.random.pick(Self.words)) }
    content.request = maybe { $0.random.pick([0, 7, Int(UInt32.max)]) }
    content.key = maybe { $0.label() }
    content.value = maybe { $0.label() }
    content.version = maybe { $0.random.pick([0, 7, Int(UInt32.max)]) }
    content.bytes = maybe { $0.number() }
    content.exchange = maybe { $0.exchange() }
    carried.append(content)
    return content
  }

  private mutating func exchange() -> ExchangeContent {
    var exchange = ExchangeContent(number: number())
    exchange.root = maybe { $0.label() }
    exchange.leaves = maybe { $0.number() }
    exchange.level = maybe { $0.number() }
    exchange.under = (0..<16).filter { _ in random.chance(1, in: 5) }
    exchange.hashes = maybe { $0.number() }
    exchange.digests = maybe { $0.number() }
    exchange.isAll = random.chance(1, in: 3)
    exchange.items = (0..<random.below(3)).map { _ in .init(label(), leaf: maybe { $0.number() }) }
    exchange.wants = (0..<random.below(3)).map { _ in .init(label(), leaf: maybe { $0.number() }) }
    return exchange
  }

  // MARK: Events

  mutating func sayMoreOfLastEvent(_ now: Instant) {
    if random.chance(1, in: 4) { timeline.setGroupOfLastEvent(timeline.intern(random.pick(["g1", "range 7", "é"]))) }
    if random.chance(1, in: 4) {
      let early = Elapsed(microseconds: Int64(random.below(Int(min(now.microseconds, 5_000)) + 1)))
      timeline.setBoundsOfLastEvent((now - early)...(now + .microseconds(Int64(random.below(3_000)))))
    }
  }

  mutating func stepMore(_ now: Instant, _ provenance: Provenance) {
    let node = node()
    switch random.below(8) {
    case 0:
      let word = random.pick(["leader", "acceptor", "transaction manager", "é \"q\""])
      timeline.recordState(
        word: word, term: term(), at: now, node: node, reason: text(), code: code(), peer: maybe { $0.node() },
        because: because(), provenance: provenance)
    case 1: recordNote(now, node, provenance)
    case 2:
      timeline.recordViolation(
        text(), rule: random.pick(["", "Agreement", "é: \"q\""]), at: now, node: node, provenance: provenance)
    case 3: stepKnowledge(now, node, provenance)
    case 4: stepClient(now, node, provenance)
    case 5: stepCluster(now, node, provenance)
    case 6:
      timeline.recordDetect(
        self.node(), reason: text(), code: code(), evidence: evidence(), at: now, node: node, provenance: provenance)
    default:
      timeline.recordFault(
        random.pick([.crash, .restart, .pause, .resume, .stop]), at: now, node: node, reason: text(), code: code(),
        provenance: provenance)
    }
  }

  private mutating func recordNote(_ now: Instant, _ node: NodeID, _ provenance: Provenance) {
    let writes = maybe { $0.writes() }
    timeline.recordNote(
      text(), code: code(), key: writes == nil ? maybe { $0.text() } : text(), writes: writes, evidence: evidence(),
      at: now, node: random.chance(1, in: 2) ? node : .network, provenance: provenance)
  }

  private mutating func writes() -> ConcurrentWrites {
    ConcurrentWrites(here: labels(), arrived: labels(), kept: labels())
  }

  private mutating func stepKnowledge(_ now: Instant, _ node: NodeID, _ provenance: Provenance) {
    switch random.below(3) {
    case 0:
      timeline.recordLearn(
        label(), version: random.below(3), value: maybe { $0.label() }, bytes: maybe { $0.number() }, at: now,
        node: node, provenance: provenance)
    case 1: timeline.recordRetire(label(), version: random.below(3), at: now, node: node, provenance: provenance)
    default:
      timeline.recordDecide(
        text(), term: term(), index: maybe { $0.number() }, because: because(), at: now, node: node,
        provenance: provenance)
    }
  }

  private mutating func stepClient(_ now: Instant, _ node: NodeID, _ provenance: Provenance) {
    switch random.below(3) {
    case 0:
      timeline.recordRequest(
        text(), number: random.below(99), function: random.pick(["", "write"]), key: maybe { $0.text() },
        value: maybe { $0.text() }, at: now, node: node, provenance: provenance)
    case 1:
      timeline.recordResponse(
        text(), number: random.below(99), succeeded: random.chance(1, in: 2), code: code(), key: maybe { $0.text() },
        value: maybe { $0.text() }, at: now, node: node, provenance: provenance)
    default:
      let operation = Operation(
        random.pick(OperationPhase.allCases), number: random.below(99), function: label(), key: maybe { $0.label() },
        value: maybe { $0.label() }, process: maybe { $0.label() })
      timeline.recordOperation(
        operation, at: now, node: random.chance(1, in: 2) ? node : .network, provenance: provenance)
    }
  }

  private mutating func stepCluster(_ now: Instant, _ node: NodeID, _ provenance: Provenance) {
    switch random.below(3) {
    case 0:
      let rate = random.chance(1, in: 2) ? ClockSetting.Rate(random.below(30), in: 1 + random.below(30)) : nil
      let offset = Elapsed(microseconds: Int64(random.below(9_000)) - 4_500)
      let setting = ClockSetting(offset: rate == nil ? offset : maybe { _ in offset }, rate: rate)
      timeline.recordClock(setting, at: now, node: node, provenance: provenance)
    case 1: timeline.recordTransfer(to: self.node(), term: term(), at: now, node: node, provenance: provenance)
    default:
      let nodes = timeline.nodeIDs
      let membership = Membership(
        voters: nodes.filter { _ in random.chance(1, in: 2) }, learners: nodes.filter { _ in random.chance(1, in: 4) },
        outgoing: nodes.filter { _ in random.chance(1, in: 4) },
        index: maybe { $0.number() }, term: term())
      timeline.recordMembership(membership, at: now, node: node, provenance: provenance)
    }
  }

  // MARK: Pieces

  private mutating func maybe<T>(_ make: (inout RandomTimeline) -> T) -> T? {
    random.chance(1, in: 3) ? make(&self) : nil
  }

  private mutating func number() -> Int { random.pick([0, 1, random.below(90), 1 << 53]) }
  private mutating func position() -> LogPosition { LogPosition(index: number(), term: term()) }
  private mutating func label() -> LabelID { timeline.intern(text()) }
  private mutating func labels() -> [LabelID] { (0..<random.below(3)).map { _ in label() } }
  mutating func code() -> String { random.chance(1, in: 2) ? "" : random.pick(Self.words) }
  private mutating func because() -> MessageID? {
    timeline.messages.isEmpty || random.chance(1, in: 2) ? nil : MessageID(random.below(timeline.messages.count))
  }
}
