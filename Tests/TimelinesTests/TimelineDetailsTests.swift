import Testing
import Timelines

/// What messages carry and what events say beyond their plain numbers.
@Suite struct TimelineDetailsTests {
  /// One thing that a run may say, and how.
  struct Saying: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var say: @Sendable (inout Timeline) -> Void

    init(_ name: String, _ say: @escaping @Sendable (inout Timeline) -> Void) {
      testDescription = name
      self.say = say
    }
  }

  static let node = NodeID(0)

  static func send(_ carry: (inout MessageContent, inout Timeline) -> Void, in timeline: inout Timeline) {
    var content = MessageContent()
    carry(&content, &timeline)
    timeline.recordSend(
      at: .zero, from: NodeID(0), to: NodeID(1), type: "Ping", class: .ask, term: Term(3), content: content)
  }

  static func exchange(
    _ carry: (inout ExchangeContent, inout Timeline) -> Void, in timeline: inout Timeline
  ) {
    var exchange = ExchangeContent(number: 1)
    carry(&exchange, &timeline)
    send({ content, _ in content.exchange = exchange }, in: &timeline)
  }

  /// Messages with one field each, and without any.
  static let messages: [Saying] = [
    Saying("nothing") { send({ _, _ in }, in: &$0) },
    Saying("index") { send({ content, _ in content.index = 0 }, in: &$0) },
    Saying("last") { send({ content, _ in content.last = LogPosition(index: 0, term: .unknown) }, in: &$0) },
    Saying("last in a term") { send({ content, _ in content.last = LogPosition(index: 0, term: Term(0)) }, in: &$0) },
    Saying("previous") { send({ content, _ in content.previous = LogPosition(index: 0, term: .unknown) }, in: &$0) },
    Saying("commit") { send({ content, _ in content.commit = 0 }, in: &$0) },
    Saying("match") { send({ content, _ in content.match = 0 }, in: &$0) },
    Saying("no entries") { send({ content, _ in content.entries = [] }, in: &$0) },
    Saying("an entry") { run in
      send({ $0.entries = [LogEntry(index: 1, term: Term(1), value: $1.intern("x=1"))] }, in: &run)
    },
    Saying("another value") { run in
      send({ $0.entries = [LogEntry(index: 1, term: Term(1), value: $1.intern("x=2"))] }, in: &run)
    },
    Saying("an entry of no known term") { run in
      send({ $0.entries = [LogEntry(index: 1, term: .unknown, value: $1.intern("x=1"))] }, in: &run)
    },
    Saying("vote") { send({ content, _ in content.vote = node }, in: &$0) },
    Saying("peer") { send({ content, _ in content.peer = node }, in: &$0) },
    Saying("asked") { send({ content, _ in content.asked = Term(0) }, in: &$0) },
    Saying("promised") { send({ content, _ in content.promised = Term(0) }, in: &$0) },
    Saying("code") { send({ $0.code = $1.intern("log-behind") }, in: &$0) },
    Saying("request") { send({ content, _ in content.request = 0 }, in: &$0) },
    Saying("key") { send({ $0.key = $1.intern("x") }, in: &$0) },
    Saying("the empty key") { send({ content, _ in content.key = .empty }, in: &$0) },
    Saying("value") { send({ $0.value = $1.intern("x") }, in: &$0) },
    Saying("version") { send({ content, _ in content.version = 0 }, in: &$0) },
    Saying("bytes") { send({ content, _ in content.bytes = 0 }, in: &$0) },
    Saying("exchange") { exchange({ _, _ in }, in: &$0) },
    Saying("root") { exchange({ $0.root = $1.intern("3fa2") }, in: &$0) },
    Saying("leaves") { exchange({ content, _ in content.leaves = 16 }, in: &$0) },
    Saying("level") { exchange({ content, _ in content.level = 0 }, in: &$0) },
    Saying("under") { exchange({ content, _ in content.under = [0] }, in: &$0) },
    Saying("under others") { exchange({ content, _ in content.under = [1] }, in: &$0) },
    Saying("hashes") { exchange({ content, _ in content.hashes = 0 }, in: &$0) },
    Saying("digests") { exchange({ content, _ in content.digests = 0 }, in: &$0) },
    Saying("all") { exchange({ content, _ in content.isAll = true }, in: &$0) },
    Saying("items") { exchange({ $0.items = [.init($1.intern("x"))] }, in: &$0) },
    Saying("items in leaves") { exchange({ $0.items = [.init($1.intern("x"), leaf: 0)] }, in: &$0) },
    Saying("wants") { exchange({ $0.wants = [.init($1.intern("x"))] }, in: &$0) },
  ]

  static func recordState(in run: inout Timeline, code: String = "", peer: NodeID? = nil, because: MessageID? = nil) {
    run.recordState(.member, term: Term(1), at: .zero, node: node, code: code, peer: peer, because: because)
  }

  static func note(_ writes: (inout Timeline) -> ConcurrentWrites?, in run: inout Timeline) {
    let writes = writes(&run)
    run.recordNote("n", key: "k", writes: writes, at: .zero, node: node)
  }

  /// Events with one field each, and without any; all after the same message.
  static let events: [Saying] = [
    Saying("state") { recordState(in: &$0) },
    Saying("state with code") { recordState(in: &$0, code: "timeout") },
    Saying("state with another code") { recordState(in: &$0, code: "majority") },
    Saying("state with peer") { recordState(in: &$0, peer: NodeID(1)) },
    Saying("state with message") { recordState(in: &$0, because: MessageID(0)) },
    Saying("another role") { $0.recordState(word: "acceptor", term: Term(1), at: .zero, node: node) },
    Saying("and another") { $0.recordState(word: "witness", term: Term(1), at: .zero, node: node) },
    Saying("a group") {
      recordState(in: &$0)
      $0.setGroupOfLastEvent($0.intern("g1"))
    },
    Saying("bounds") {
      recordState(in: &$0)
      $0.setBoundsOfLastEvent(.zero...Instant(microseconds: 1))
    },
    Saying("wider bounds") {
      recordState(in: &$0)
      $0.setBoundsOfLastEvent(.zero...Instant(microseconds: 2))
    },
    Saying("receive") { $0.recordReceive(MessageID(0), at: .zero, after: .zero) },
    Saying("receive after a wait") { $0.recordReceive(MessageID(0), at: .zero, after: .microseconds(1)) },
    Saying("and after a longer one") { $0.recordReceive(MessageID(0), at: .zero, after: .microseconds(2)) },
    Saying("drop") { $0.recordDrop(MessageID(0), at: .zero, cause: .refused) },
    Saying("drop with code") { $0.recordDrop(MessageID(0), at: .zero, cause: .refused, code: $0.intern("checksum")) },
    Saying("detect") { $0.recordDetect(node, reason: "", at: .zero, node: node) },
    Saying("detect with code") { $0.recordDetect(node, reason: "", code: "silent", at: .zero, node: node) },
    Saying("crash") { $0.recordFault(.crash, at: .zero, node: node) },
    Saying("crash with code") { $0.recordFault(.crash, at: .zero, node: node, code: "power") },
    Saying("stop") { $0.recordFault(.stop, at: .zero, node: node) },
    Saying("note") { $0.recordNote("n", at: .zero, node: node) },
    Saying("note with code") { $0.recordNote("n", code: "odd", at: .zero, node: node) },
    Saying("note with key") { note({ _ in nil }, in: &$0) },
    Saying("conflict") { note({ _ in ConcurrentWrites(here: [], arrived: [], kept: []) }, in: &$0) },
    Saying("conflict here") { note({ .init(here: [$0.intern("1")], arrived: [], kept: []) }, in: &$0) },
    Saying("conflict arrived") { note({ .init(here: [], arrived: [$0.intern("1")], kept: []) }, in: &$0) },
    Saying("conflict kept") { note({ .init(here: [], arrived: [], kept: [$0.intern("1")]) }, in: &$0) },
    Saying("violation") { $0.recordViolation("r: f", at: .zero, node: node) },
    Saying("violation of a rule") { $0.recordViolation("r: f", rule: "r", at: .zero, node: node) },
    Saying("decide") { $0.recordDecide("v", term: Term(1), at: .zero, node: node) },
    Saying("decide a slot") { $0.recordDecide("v", term: Term(1), index: 0, at: .zero, node: node) },
    Saying("decide because") { $0.recordDecide("v", term: Term(1), because: MessageID(0), at: .zero, node: node) },
    Saying("learn") { $0.recordLearn($0.intern("i"), at: .zero, node: node) },
    Saying("learn a value") { $0.recordLearn($0.intern("i"), value: $0.intern("v"), at: .zero, node: node) },
    Saying("learn nothing") { $0.recordLearn($0.intern("i"), value: .empty, at: .zero, node: node) },
    Saying("learn bytes") { $0.recordLearn($0.intern("i"), bytes: 0, at: .zero, node: node) },
    Saying("retire") { $0.recordRetire($0.intern("i"), at: .zero, node: node) },
    Saying("retire a version") { $0.recordRetire($0.intern("i"), version: 2, at: .zero, node: node) },
    Saying("request") { $0.recordRequest("x=1", number: 1, at: .zero, node: node) },
    Saying("request function") { $0.recordRequest("x=1", number: 1, function: "write", at: .zero, node: node) },
    Saying("request key") { $0.recordRequest("x=1", number: 1, key: "x", at: .zero, node: node) },
    Saying("request value") { $0.recordRequest("x=1", number: 1, value: "x", at: .zero, node: node) },
    Saying("response") { $0.recordResponse("no", number: 1, succeeded: false, at: .zero, node: node) },
    Saying("response code") {
      $0.recordResponse("no", number: 1, succeeded: false, code: "not-leader", at: .zero, node: node)
    },
    Saying("clock offset") { $0.recordClock(ClockSetting(offset: .zero), at: .zero, node: node) },
    Saying("clock behind") { $0.recordClock(ClockSetting(offset: .microseconds(-1)), at: .zero, node: node) },
    Saying("clock rate") { $0.recordClock(ClockSetting(rate: .init(11, in: 10)), at: .zero, node: node) },
    Saying("another clock rate") { $0.recordClock(ClockSetting(rate: .init(22, in: 20)), at: .zero, node: node) },
    Saying("transfer") { $0.recordTransfer(to: NodeID(1), at: .zero, node: node) },
    Saying("transfer to itself") { $0.recordTransfer(to: node, at: .zero, node: node) },
    Saying("transfer in a term") { $0.recordTransfer(to: NodeID(1), term: Term(0), at: .zero, node: node) },
    Saying("members") { $0.recordMembership(Membership(voters: [node]), at: .zero, node: node) },
    Saying("other members") { $0.recordMembership(Membership(voters: [NodeID(1)]), at: .zero, node: node) },
    Saying("outgoing") { $0.recordMembership(Membership(voters: [], outgoing: [node]), at: .zero, node: node) },
    Saying("learners") { $0.recordMembership(Membership(voters: [], learners: [node]), at: .zero, node: node) },
    Saying("members at") { $0.recordMembership(Membership(voters: [node], index: 0), at: .zero, node: node) },
    Saying("members in") { $0.recordMembership(Membership(voters: [node], term: Term(0)), at: .zero, node: node) },
    Saying("invoke") { $0.recordOperation(Operation(.invoke, number: 1), at: .zero) },
    Saying("unknown") { $0.recordOperation(Operation(.unknown, number: 1), at: .zero) },
    Saying("operation") { $0.recordOperation(Operation(.invoke, number: 1, function: $0.intern("f")), at: .zero) },
    Saying("operation key") { $0.recordOperation(Operation(.invoke, number: 1, key: .empty), at: .zero) },
    Saying("operation value") { $0.recordOperation(Operation(.invoke, number: 1, value: .empty), at: .zero) },
    Saying("operation process") { $0.recordOperation(Operation(.invoke, number: 1, process: .empty), at: .zero) },
  ]

  /// What a header may say.
  static let headers: [Saying] = [
    Saying("no settings") { _ in },
    Saying("a setting") { $0.header.settings = [.init(key: "k", value: "1")] },
    Saying("another setting") { $0.header.settings = [.init(key: "k", value: "2")] },
    Saying("a named dialect") { $0.header.dialects = [.named("raft")] },
    Saying("two dialects") { $0.header.dialects = [.named("raft"), .named("gossip")] },
    Saying("a dialect as a tree") { $0.header.dialects = [.tree(#"{"era":"term"}"#)] },
  ]

  static func run(_ saying: Saying, internedBefore texts: [String] = []) -> Timeline {
    var run = Timeline(nodes: ["A", "B"])
    for text in texts { _ = run.intern(text) }
    run.recordSend(at: .zero, from: NodeID(0), to: NodeID(1), type: "Ping", class: .ask)
    saying.say(&run)
    return run
  }

  @Test func `runs that differ in one field differ, in their digests and hashes too`() {
    for sayings in [Self.messages, Self.events, Self.headers] {
      let runs = sayings.map { Self.run($0) }
      for (place, run) in runs.enumerated() {
        for (other, name) in zip(runs[..<place], sayings) {
          #expect(run != other && other != run, "\(sayings[place].testDescription) is \(name.testDescription)")
          #expect(run.digest != other.digest, "\(sayings[place].testDescription) digests as \(name.testDescription)")
        }
      }
      let hashes = Set(runs.map(\.hashValue))
      // Texts of plain events alone count for nothing in a hash.
      #expect(hashes.count > runs.count - 10)
    }
  }

  @Test(arguments: messages + events + headers)
  func `runs that say the same are equal whatever the order of their texts`(saying: Saying) {
    let plain = Self.run(saying)
    let other = Self.run(saying, internedBefore: ["zz", "x=1", "k", "g1", "timeout", "1", "x", "Ping", "odd", "r"])
    #expect(plain == other)
    #expect(plain.digest == other.digest)
    #expect(plain.hashValue == other.hashValue)
  }

  @Test func `a content is kept once, however many messages carry it`() {
    var run = Timeline(nodes: ["A", "B"])
    let type = run.intern("beat")
    var beat = MessageContent()
    let message = Message(from: NodeID(0), to: NodeID(1), type: type, class: .append)
    for round in 0..<1_000 {
      beat.commit = round % 7
      run.recordSend(message, carrying: beat, at: .zero)
      if round % 3 == 0 { run.recordSend(message, at: .zero) }
    }
    #expect(run.contents.count == 7)
    #expect(run.content(of: MessageID(0))?.commit == 0)
    #expect(run.content(of: MessageID(1)) == nil, "the second message carries nothing")
    #expect(run.content(of: MessageID(3))?.commit == 2)
    #expect(run.contentIndex(of: MessageID(0)) == run.contentIndex(of: MessageID(10)))
    let last = run.recordSend(message, carrying: MessageContent(), at: .zero)
    #expect(run.content(of: last) == nil, "an empty content is none")
  }

  @Test func `every field of a content reads back as it was set, and as nothing when it was not`() {
    var content = MessageContent()
    #expect(content.isEmpty && content.index == nil && content.last == nil && content.vote == nil && content.key == nil)
    content.last = LogPosition(index: 0, term: Term(0))
    content.vote = NodeID(0)
    content.value = .empty
    content.exchange = ExchangeContent(number: 0)
    content.request = Int(UInt32.max)
    #expect(content.last == LogPosition(index: 0, term: Term(0)) && content.vote == NodeID(0))
    #expect(content.value == .empty && content.exchange?.number == 0 && content.request == Int(UInt32.max))
    (content.last, content.vote, content.value, content.exchange, content.request) = (nil, nil, nil, nil, nil)
    #expect(content.isEmpty)
    #expect(MemoryLayout<MessageContent>.stride == 120)
  }

  @Test func `details are found by the event, and other events have none`() {
    var run = Timeline(nodes: ["A", "B"])
    for round in 0..<100 as Range<Int64> {
      let now = Instant.milliseconds(round)
      run.recordNote("plain", at: now, node: NodeID(0))
      guard round % 3 == 0 else { continue }
      run.recordState(.leader, term: Term(1), at: now, node: NodeID(0), code: "c\(round)", peer: NodeID(1))
      run.setBoundsOfLastEvent(now...(now + .milliseconds(round)))
    }
    for (index, event) in run.events.enumerated() {
      let isState = event.kind == .state
      let round = event.time.microseconds / 1_000
      #expect(run.code(ofEvent: index).map { run.text($0) } == (isState ? "c\(round)" : nil))
      #expect(run.peer(ofEvent: index) == (isState ? NodeID(1) : nil))
      #expect(run.bounds(ofEvent: index) == (isState ? event.time...(event.time + .milliseconds(round)) : nil))
      #expect(run.group(ofEvent: index) == nil && run.rule(ofEvent: index) == nil)
    }
  }

  @Test func `an accessor gives what the event's own fields say too`() {
    var run = Timeline(nodes: ["A", "B"])
    run.recordEntry(.commit, index: 4, term: Term(2), value: "x=1", at: .zero, node: NodeID(0))
    run.recordDecide("v", term: Term(3), index: 7, at: .zero, node: NodeID(0))
    run.recordMembership(Membership(voters: [NodeID(1)], index: 9, term: Term(4)), at: .zero, node: NodeID(0))
    run.recordLearn(run.intern("item"), version: 2, value: run.intern("news"), bytes: 5, at: .zero, node: NodeID(0))
    let get = run.intern("get")
    run.recordOperation(
      Operation(.ok, number: 8, function: get, key: .empty, value: get, process: get), at: .zero, node: NodeID(1))
    run.recordViolation("rule: found", rule: "rule", at: .zero, node: .network)
    #expect(run.events.indices.map { run.index(ofEvent: $0) } == [4, 7, 9, nil, nil, nil])
    #expect(
      run.events.indices.map { run.term(ofEvent: $0) } == [Term(2), Term(3), Term(4), .unknown, .unknown, .unknown])
    #expect(
      run.events.indices.map { run.value(ofEvent: $0).map { run.text($0) } } == ["x=1", "v", nil, "news", "get", nil])
    #expect(run.key(ofEvent: 3).map { run.text($0) } == "item" && run.bytes(ofEvent: 3) == 5)
    #expect(run.function(ofEvent: 4) == get && run.events[4].operationPhase == .ok && run.events[4].number == 8)
    #expect(
      run.operation(ofEvent: 4) == Operation(.ok, number: 8, function: get, key: .empty, value: get, process: get))
    #expect(run.rule(ofEvent: 5).map { run.text($0) } == "rule" && run.code(ofEvent: 5) == nil)
  }

  @Test func `a role beyond the five is a member by another word`() {
    var run = Timeline(nodes: ["A"])
    for word in ["leader", "acceptor", "pre-candidate"] {
      run.recordState(word: word, term: Term(1), at: .zero, node: NodeID(0))
    }
    #expect(run.events.map(\.role) == [.leader, .member, .preCandidate])
    #expect(run.events.indices.map { run.roleWord(ofEvent: $0) } == ["leader", "acceptor", "pre-candidate"])
  }

  @Test func `a node that stops has no state until it says one again`() {
    var run = Timeline(nodes: ["A"])
    run.recordState(.follower, term: Term(1), at: .zero, node: NodeID(0))
    run.recordFault(.stop, at: .seconds(1), node: NodeID(0))
    run.recordFault(.restart, at: .seconds(2), node: NodeID(0))
    #expect(run.stateIntervals(of: NodeID(0)).map(\.to) == [.seconds(1)])
  }
}
