import Dialects
import Timelines

/// Follows who has said yes to whom, and notes who had been heard at each decision.
struct QuorumTracker {
  /// What was asked for: an election or ballot, and in a ballot's second phase the place in the log.
  private struct Key: Hashable {
    var asker: NodeID
    var term: Term
  }

  /// What a node says, or counts.
  private struct Word: Hashable {
    var node: NodeID
    var value: LabelID
    var term: Term
  }

  /// The yeses to one question, each node once.
  private struct Answers {
    var said: Set<NodeID> = []
    var heard: Set<NodeID> = []
  }

  private let timeline: Timeline
  /// What was decided before it is not told.
  private let begin: Instant
  private let types: MessageTypes
  private let capabilities: Capabilities
  /// Logs print less than simulations tell.
  private let isImported: Bool
  private var quorums: [Quorum] = []
  private var untold = 0
  private var roles: [(role: Role, term: Term)?]
  private var votes: [Key: Answers] = [:]
  private var oks: OkTracker
  /// What each node has heard of each value, where nodes count the others' words.
  private var words: [Word: Answers] = [:]
  /// What each node has said itself. Only looked up.
  private var spoken: Set<Word> = []
  private var highestCommit = 0
  /// By node: how far it has committed since it started. Only looked up.
  private var commitIndices: [NodeID: Int] = [:]
  /// By index: what was first committed there. Only looked up.
  private var committed: [Int: LabelID] = [:]
  /// By node, where it has said who votes. Only looked up.
  private var voters: [NodeID: [[NodeID]]] = [:]
  /// By manager: who has told it to be prepared. Only looked up.
  private var prepared: [NodeID: Answers] = [:]
  /// The nodes that have decided. Only looked up.
  private var finished: Set<NodeID> = []
  /// By number: the event in which a client first asked. Only looked up.
  private var requests: [Int: Int] = [:]

  init(_ timeline: Timeline, _ dialect: Dialect, from begin: Instant) {
    self.timeline = timeline
    self.begin = begin
    capabilities = dialect.capabilities
    types = MessageTypes(timeline, capabilities)
    if case .imported = timeline.header.source { isImported = true } else { isImported = false }
    roles = timeline.nodes.map { _ in nil }
    oks = OkTracker(timeline, capabilities, types)
  }

  mutating func absorb(_ event: Event, _ index: Int) {
    switch event.kind {
    case .send, .receive: absorbMessage(event)
    case .state: absorbState(event)
    case .append, .truncate: oks.absorbLog(event)
    case .commit: absorbCommit(event)
    case .decide: absorbDecision(event, index)
    case .request: requests[event.number] = requests[event.number] ?? index
    case .response: absorbResponse(event, index)
    case .note: absorbRound(event, index)
    case .membership:
      guard case .simulated = timeline.header.source else { return }
      let halves = timeline.membership(ofEvent: index).halves
      voters[event.node] = halves == [timeline.nodeIDs] ? nil : halves
    case .crash, .stop, .restart:
      (roles[Int(event.node.index)], commitIndices[event.node]) = (nil, nil)
    default: return
    }
  }

  // MARK: Answers

  private mutating func absorbMessage(_ event: Event) {
    let message = timeline.message(event.message)
    if var word = said(in: event.message) {
      spoken.insert(word)
      if message.lie == .withhold { return }
      word.node = message.target
      words[word, default: Answers()].said.insert(message.source)
      if event.kind == .receive { words[word]?.heard.insert(message.source) }
      return
    }
    // What a liar withholds, it has not said to others.
    if message.lie == .withhold { return }
    if capabilities.has(.transaction), types.isNamed(message.type, .saysReady) {
      prepared[message.target, default: Answers()].said.insert(message.source)
      if event.kind == .receive { prepared[message.target]?.heard.insert(message.source) }
      return
    }
    // A manager that has heard a no decides, even if nobody has said yes.
    if capabilities.has(.transaction), event.kind == .receive, types.isNamed(message.type, .refuses) {
      prepared[message.target] = prepared[message.target] ?? Answers()
    }
    switch message.messageClass {
    case .yes:
      guard message.term.isKnown, types.contains(message, as: .answers) else { return }
      var answers = votes[Key(asker: message.target, term: message.term)] ?? Answers()
      answers.said.insert(message.source)
      if event.kind == .receive { answers.heard.insert(message.source) }
      votes[Key(asker: message.target, term: message.term)] = answers
    case .append, .ok: oks.absorb(event, message)
    default: return
    }
  }

  /// The word of its sender; nil for a message that nobody counts.
  private func said(in id: MessageID) -> Word? {
    let message = timeline.message(id)
    guard capabilities.has(.witnesses), types.isNamed(message.type, .counts) else { return nil }
    return timeline.content(of: id)?.value.map { Word(node: message.source, value: $0, term: message.term) }
  }

  // MARK: Decisions

  private mutating func absorbState(_ event: Event) {
    let node = Int(event.node.index)
    let before = roles[node]
    roles[node] = (event.role, event.term)
    guard event.role == .leader, event.term.isKnown,
      before?.role != .leader || before?.term != event.term
    else {
      return
    }
    let heard = votes[Key(asker: event.node, term: event.term)]?.heard ?? []
    // Whoever leads from its first event on was elected before, or never.
    guard before != nil || !heard.isEmpty else { return }
    // Who leads a log by turns is not elected, and yet has to hear from a quorum first.
    guard capabilities.hasVotes || !isImported && !heard.isEmpty && (capabilities.has(.log) || capabilities.has(.slots))
    else { return }
    add(capabilities.has(.decree) ? .promises : .election, event, event.term, heard)
  }

  private mutating func absorbCommit(_ event: Event) {
    let entry = timeline.entries[event.entry]
    // A log may print the commit index whenever it is looked at.
    if isImported, !capabilities.settlesSingly, entry.index <= commitIndices[event.node] ?? 0 { return }
    commitIndices[event.node] = entry.index
    let isOldNews = entry.index <= highestCommit && committed[entry.index] ?? entry.value == entry.value
    defer {
      highestCommit = max(highestCommit, entry.index)
      committed[entry.index] = committed[entry.index] ?? entry.value
    }
    guard let (role, term) = roles[Int(event.node.index)], role == .leader, term.isKnown else { return }
    let heard = oks.heard(by: event.node, term: term, index: entry.index, value: entry.value)
    // A new leader may take over how far the log is committed, and counts nobody for that.
    if isOldNews, heard.isEmpty, !isImported, timeline.nodes.count > 1 { return }
    let before = capabilities.settlesSingly ? 0 : max(0, entry.index - highestCommit - 1)
    add(.commit, event, term, heard) { quorum in
      quorum.value = entry.value
      quorum.index = entry.index
      quorum.before = before
    }
  }

  private mutating func absorbResponse(_ event: Event, _ index: Int) {
    guard event.succeeded, event.time >= begin, let answers = timeline.countedAnswers(ofEvent: index),
      !answers.counted.isEmpty, let request = requests[event.number]
    else { return }
    let isRead = timeline.function(ofEvent: request).map { timeline.text($0) } == "read"
    var quorum = Quorum(
      isRead ? .read : .write, at: event.time, term: .unknown, decider: event.node, members: answers.counted.sorted())
    quorum.value = timeline.value(ofEvent: isRead ? index : request) ?? .empty
    quorum.access = Quorum.Access(
      key: timeline.key(ofEvent: request) ?? .empty, since: timeline.events[request].time,
      holders: answers.voters.isEmpty ? timeline.nodeIDs : answers.voters.sorted(), request: Int(event.number))
    quorums.append(quorum)
  }

  private mutating func absorbRound(_ event: Event, _ index: Int) {
    guard event.time >= begin, timeline.code(ofEvent: index).map(timeline.text) == "quorum",
      let answers = timeline.countedAnswers(ofEvent: index), !answers.counted.isEmpty
    else {
      return
    }
    var quorum = Quorum(.round, at: event.time, term: .unknown, decider: event.node, members: answers.counted.sorted())
    (quorum.value, quorum.answers) = (event.label, timeline.key(ofEvent: index) ?? .empty)
    if answers.counted.allSatisfy(answers.voters.contains), answers.voters.count < timeline.nodes.count {
      quorum.voters = [answers.voters.sorted()]
    }
    quorums.append(quorum)
  }

  private mutating func absorbDecision(_ event: Event, _ index: Int) {
    finished.insert(event.node)
    if let heard = prepared[event.node]?.heard {
      return add(.transaction, event, event.term, heard) { $0.value = event.label }
    }
    if capabilities.has(.witnesses) { return absorbWitnesses(of: event, index) }
    guard capabilities.has(.decree), let (role, term) = roles[Int(event.node.index)], role == .leader,
      term == event.term
    else { return }
    add(.acceptance, event, term, oks.heard(by: event.node, term: term, index: 1, value: event.label)) {
      $0.value = event.label
    }
  }

  /// The decider counts itself where it has said the same, or where the others say it to nobody else: they answer its own proposal.
  /// Who has neither said nor heard it is only told of the decision.
  private mutating func absorbWitnesses(of event: Event, _ index: Int) {
    // What a node sends in a step stands behind what it decides in it.
    let step = timeline.events[index...].prefix { $0.time == event.time && $0.kind != .receive }
    spoken.formUnion(step.compactMap { $0.kind == .send ? said(in: $0.message) : nil })
    func word(_ node: NodeID) -> Word { Word(node: node, value: event.label, term: event.term) }
    let heard = words[word(event.node)]?.heard ?? []
    let isAmongThem =
      spoken.contains(word(event.node)) || timeline.nodes.count == 1
      || timeline.nodeIDs.filter { words[word($0)] != nil } == [event.node]
    guard isAmongThem || !heard.isEmpty || isImported else { return }
    add(.witness, event, event.term, heard) { quorum in
      quorum.value = event.label
      if !isAmongThem { quorum.members.removeAll { $0 == event.node } }
    }
  }

  /// In a log that says of nobody that it was heard, and in a timeline without messages, who was cannot be told.
  private mutating func add(
    _ kind: Quorum.Kind, _ event: Event, _ term: Term, _ heard: Set<NodeID>, _ change: (inout Quorum) -> Void = { _ in }
  ) {
    if event.time < begin { return }
    if isImported || timeline.omitsMessages, heard.isEmpty, timeline.nodes.count > 1 {
      untold += 1
      return
    }
    // A leader that is being removed does not count itself (Raft thesis §4.2.2).
    let counted = heard.union([event.node]).filter { voters[event.node]?.joined().contains($0) ?? true }
    var quorum = Quorum(
      kind, at: event.time, term: term, decider: event.node, members: counted.sorted())
    quorum.voters = voters[event.node] ?? []
    change(&quorum)
    quorums.append(quorum)
  }

  /// Nil where no manager has been told anything, and where it has decided.
  func pending(at time: Instant) -> Quorum? {
    guard let (manager, answers) = prepared.min(by: { $0.key < $1.key }), !finished.contains(manager) else {
      return nil
    }
    var quorum = Quorum(
      .transaction, at: time, term: .unknown, decider: manager, members: answers.heard.union([manager]).sorted())
    (quorum.late, quorum.isOpen) = (answers.said.subtracting(quorum.members).sorted(), true)
    return quorum
  }

  func finish() -> (quorums: [Quorum], untold: Int) {
    let told = quorums.map { quorum in
      var told = quorum
      let said =
        switch quorum.kind {
        case .election, .promises: votes[Key(asker: quorum.decider, term: quorum.term)]?.said ?? []
        case .commit: oks.said(to: quorum.decider, term: quorum.term, index: quorum.index, value: quorum.value)
        case .acceptance: oks.said(to: quorum.decider, term: quorum.term, index: 1, value: quorum.value)
        case .witness: words[Word(node: quorum.decider, value: quorum.value, term: quorum.term)]?.said ?? []
        case .transaction: prepared[quorum.decider]?.said ?? []
        case .read, .write, .round: Set<NodeID>()
        }
      told.late = said.subtracting(quorum.members).filter {
        quorum.voters.isEmpty || quorum.voters.joined().contains($0)
      }.sorted()
      return told
    }
    return (told, untold)
  }
}
