import Simulator
public import Timelines

// What Raft's messages carry, as fields of the timeline.

extension Raft.Message {
  public func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    var content = MessageContent()
    switch self {
    case .preVote(let request):
      content.asked = request.term.next
      content.last = LogPosition(index: request.lastLogIndex, term: request.lastLogTerm)
    case .preVoteReply(let reply):
      content.asked = reply.asked.next
      reply.refusal?.fill(&content, label)
    case .requestVote(let request):
      content.last = LogPosition(index: request.lastLogIndex, term: request.lastLogTerm)
    case .requestVoteReply(let reply):
      content.vote = reply.vote
      reply.refusal?.fill(&content, label)
    case .appendEntries(let request): request.fill(&content, label)
    case .appendEntriesReply(let reply): reply.fill(&content, label)
    case .installSnapshot(let request): content.index = request.index
    case .installSnapshotReply(let reply): content.index = reply.index
    case .timeoutNow: return nil
    }
    return content
  }
}

extension Raft.Refusal {
  fileprivate func fill(_ content: inout MessageContent, _ label: (String) -> LabelID) {
    switch self {
    case .staleTerm(let term):
      content.code = label("stale-term")
      if !content.asked.isKnown { content.asked = term }
    case .alreadyVoted(let node, let term):
      content.code = label("already-voted")
      content.vote = node
      content.asked = term
    case .logBehind: content.code = label("log-behind")
    case .hears(let node):
      content.code = label("hears-leader")
      content.peer = node
    }
  }
}

extension Raft.AppendEntries {
  fileprivate func fill(_ content: inout MessageContent, _ label: (String) -> LabelID) {
    content.previous = LogPosition(index: prevLogIndex, term: prevLogTerm)
    content.commit = leaderCommit
    guard !entries.isEmpty else {
      content.entries = []
      return
    }
    var carried: [LogEntry] = []
    carried.reserveCapacity(entries.count)
    for entry in entries {
      carried.append(
        LogEntry(index: prevLogIndex + 1 + carried.count, term: entry.term, value: label(entry.command)))
    }
    content.entries = carried
    if entries.count == 1 { content.request = entries[0].request }
  }
}

extension Raft.AppendEntriesReply {
  fileprivate func fill(_ content: inout MessageContent, _ label: (String) -> LabelID) {
    switch outcome {
    case .success(let index): content.match = index
    case .stale(let term):
      content.code = label("stale-term")
      content.asked = term
    case .mismatch(let mismatch):
      content.code = label("log-mismatch")
      content.index = mismatch.prevLogIndex
    }
  }
}

extension Term {
  fileprivate var next: Term { Term(Int(number) + 1) }
}
