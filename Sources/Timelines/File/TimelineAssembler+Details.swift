extension TimelineAssembler {
  /// Gives the last event what its line says beyond the draft.
  mutating func addDetails(_ details: LineDetails, _ draft: EventDraft) throws(LineConflict) {
    let event = timeline.recordedEvents.count - 1
    if let bounds = details.bounds { timeline.details.bounds.set(bounds, ofEvent: event) }
    if let group = details.group { timeline.details.groups.set(group, ofEvent: event) }
    if let code = details.code { timeline.details.codes.set(code, ofEvent: event) }
    if let role = details.role { timeline.details.roles.set(role, ofEvent: event) }
    if let bytes = details.bytes { timeline.details.sizes.set(bytes, ofEvent: event) }
    if details.wait > .zero { timeline.details.waits.set(details.wait, ofEvent: event) }
    if let process = details.process { timeline.details.processes.set(process, ofEvent: event) }
    if let index = details.index, draft.kind == .decide { timeline.details.indices.set(index, ofEvent: event) }
    if draft.kind == .transfer, draft.term.isKnown { timeline.details.terms.set(draft.term, ofEvent: event) }
    if details.hasWrites { timeline.details.concurrences.set(details.writes, ofEvent: event) }
    if [.response, .note, .learn].contains(draft.kind), !details.counted.isEmpty || !details.voters.isEmpty {
      timeline.details.answers.set(CountedAnswers(details.counted, of: details.voters), ofEvent: event)
    }
    timeline.setSubjectOfLastEvent(details.subject)
    var because: MessageID?
    if let key = details.because { because = try message(named: key, in: draft, .unknownBecause) }
    timeline.setGroundsOfLastEvent(peer: details.peer, because: because)
  }

  /// Adds a `clock` or a `membership`, which point into tables of their own.
  mutating func addSetting(_ draft: EventDraft, _ details: LineDetails) {
    if draft.kind == .clock {
      timeline.details.clocks.append(details.clock)
      append(draft, first: UInt32(timeline.details.clocks.count - 1))
    } else {
      timeline.details.memberships.append(
        Membership(
          voters: details.voters, learners: details.learners, outgoing: details.outgoing, index: details.index,
          term: draft.term))
      append(draft, first: UInt32(timeline.details.memberships.count - 1))
    }
  }
}
