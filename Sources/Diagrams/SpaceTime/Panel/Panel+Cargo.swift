import Dialects
import Facts
import Scenes
import Telling
import Timelines

// What a message carries, as far as its label says so.

extension Panel {
  /// Among key messages a value is the story: a label has it or is left out.
  func withValue(_ words: [String], of arrow: Arrow) -> [String] {
    if story.leavesLaterTerm(arrow), !arrow.isLost, arrow.lie == nil {
      return ["\(arrow.type) of ", "\(arrow.short) ", "stale: "].map { $0 + story.dialect.short(arrow.term) }
    }
    // Without pills for them, nothing else on its line would say which of several ballots is the higher.
    let hasBareVoters = axes.orientation == .down && style.terms == .ofCandidates && style.labelsWithTerm
    let hasNoPills =
      (story.showsChains || story.mayRearrange && !story.facts.hasRoles) && (pills.isEmpty || story.showsHoldings)
    if hasNoPills && !story.showsOutcomes || hasBareVoters, arrow.messageClass == .ask,
      arrow.term.isKnown, !arrow.isLost,
      arrow.detail.isEmpty,
      arrows.contains(where: { $0.arrow.messageClass == .ask && $0.arrow.term != arrow.term })
    {
      return words.filter { $0 != arrow.type && $0 != arrow.short } + [story.dialect.short(arrow.term)]
    }
    // So it is with the numbers that go round a ring.
    if style.labelsWithTerm, axes.orientation == .down || story.passesNumbersOn, !arrow.isLost, !arrow.isDuplicate,
      arrow.term.isKnown,
      story.isRing
    {
      return words.prefix(1) + [story.dialect.short(arrow.term)]
    }
    let value = arrow.detail
    // Of several items of news, which it is matters more than that it is one.
    if arrow.messageClass == .gossip, arrow.saysDetail, (2...16).contains(value.count), !arrow.isTelling,
      arrow.lie == nil, !arrow.isDuplicate, !arrow.isUnread,
      arrows.contains(where: { $0.arrow.type == arrow.type && $0.arrow.detail != value })
    {
      let target = story.name(of: arrow.target, within: 10)
      return arrow.isLost ? ["\(value) to \(target)", value] : words.filter { $0.hasSuffix(" " + value) } + [value]
    }
    // Behind several words, which of two values it is would be buried.
    if !oddOnes.isEmpty, arrow.type.contains(" "), value.count > 2, !arrow.isLost { return [value] }
    if qualifies(arrow) { return [arrow.short + " " + value] + (arrow.isAnswer ? [value] : []) + words }
    guard arrow.saysDetail, !arrow.isTelling, !arrow.isLost, !value.isEmpty else { return words }
    guard story.showsChains else {
      // Where somebody lies, what an honest node passes on is the story too.
      let isDisputed = !story.facts.equivocations.isEmpty && arrow.lie == nil
      // So it is, among many lanes, with what a node answers when it is asked what it holds.
      let isRead = story.sparesCrowds && axes.hasManyLanes && arrow.messageClass == .yes && !arrow.term.isKnown
      return (isDisputed || isRead) && !arrow.isDuplicate && value.count > 2 && words[0].hasSuffix(" " + value)
        ? [words[0], value] + (isRead ? [] : words.dropFirst()) : words
    }
    // That it is false, its tint says too.
    if lies.contains(where: { $0.arrow == arrow }) { return words.filter { $0.contains(value) } + [value] }
    // News that ride along are not what a question asks about.
    if arrow.messageClass == .ask, arrow.lie == nil, story.hasRidingNews(value) {
      return words.filter { !$0.hasSuffix(" " + value) }
    }
    // One that all of them carry says less than what they are called.
    let isCommon = arrows.allSatisfy { $0.arrow.detail == value }
    guard arrow.lie == nil, !isCommon else { return words }
    let telling = words.filter { $0.hasSuffix(" " + value) }
    return telling.isEmpty ? words : telling + (value.count > 2 && arrow.messageClass != .yes ? [value] : [])
  }

  /// "no: t3 is newer", for a simulated refusal that deposes a leader by its own term; none for any other message.
  func words(ofDeposing arrow: Arrow) -> [String] {
    guard arrow.messageClass == .no, arrow.term.isKnown, !arrow.isLost, arrow.lie == nil, !story.facts.isImported,
      story.deposes(arrow), let lead = story.lead(endingWith: arrow), lead.term < arrow.term
    else { return [] }
    let term = story.dialect.short(arrow.term)
    return ["\(arrow.short): \(term) is newer", "\(arrow.short), \(term)"]
  }

  /// "voted for B", for a refusal in a gist whose sender has given the vote of that term away; nil for any other message.
  func reason(ofSpentVote arrow: Arrow) -> String? {
    guard story.showsGist, arrow.messageClass == .no, !arrow.isLost,
      let election = story.facts.elections.first(where: { $0.term == arrow.term }),
      election.candidacies.contains(where: { $0.node == arrow.target && $0.votes.contains { $0.received == arrow.end } }
      ),
      let favourite = election.candidacies.first(where: { candidacy in
        candidacy.node != arrow.target && candidacy.start < arrow.start
          && (candidacy.node == arrow.source
            || candidacy.votes.contains { $0.isGrant && $0.voter == arrow.source && $0.sent ?? .never < arrow.start })
      })?.node
    else { return nil }
    let name = favourite == arrow.source ? "itself" : story.timeline.name(favourite)
    return name.count <= 8 ? "\(story.dialect.words[.cast].done) for \(name)" : nil
  }

  /// "AppendEntries y=2, commit 1" and "y=2, commit 1", for a message with an entry that has the news of a commit too; else none.
  func wordsWithCommit(of arrow: Arrow) -> [String] {
    let entry = cargo(of: arrow)
    guard !story.facts.isImported, !arrow.isDuplicate, !arrow.detail.isEmpty, !entry.isEmpty,
      let index = newCommit(in: arrow)
    else { return [] }
    return ["\(arrow.type) ", ""].map { "\($0)\(entry), \(words(ofCommit: index))" }
  }

  /// "4 of 7" for the answer that completes a quorum.
  private func tally(of arrow: Arrow) -> String? {
    tallies[arrow.message] ?? (completesQuorum(arrow) ? quorum(completedBy: arrow) : nil)
  }

  /// The bare value that an answer in the story of a gist carries: where that has no room beside its name, it stands below. Nil for other messages.
  func report(of arrow: Arrow) -> String? {
    let isInGist = story.showsGist && axes.orientation == .down && arrow.isAnswer
    return isInGist && !arrow.detail.isEmpty && cargo(of: arrow) == arrow.detail ? arrow.detail : nil
  }

  /// What its name does not say: its tally, why it is a refusal, or "to all" where it stands for more lines than are drawn; beside a witness only where a remark tells of that broadcast.
  func qualifier(of arrow: Arrow) -> String? {
    let isWanted = story.witness == nil || story.told.contains { $0.at == arrow.start && $0.node == arrow.source }
    return tally(of: arrow) ?? reason(ofSpentVote: arrow) ?? (isWanted && standsForBroadcast(arrow) ? "to all" : nil)
  }

  /// Below words that have had no room for it: their ``qualifier(of:)``, and once in a round "commit 1".
  func drawSecondLines(below labels: [LabelPlacer.Placement], with placer: inout LabelPlacer, on canvas: inout Canvas) {
    let said = labels.compactMap { label in
      arrows.first { $0.arrow.message == label.message }.map { (arrow: $0.arrow, text: label.text) }
    }
    var rounds = Set(said.filter { wordsWithCommit(of: $0.arrow).contains($0.text.string) }.map(\.arrow.departure))
    var addressed = Set(said.filter { $0.text.string.hasSuffix(" to all") }.map(\.arrow.departure))
    for (arrow, label) in said where !label.string.contains(": ") {
      let tally = tally(of: arrow)
      var first = label
      if let report = report(of: arrow), first.string == arrow.short {
        let both = tally.flatMap { placer.place("\(report): \($0)", asSecondLineOf: first, on: canvas) }
        if let text = both ?? placer.place(report, asSecondLineOf: first, on: canvas) {
          let style = both == nil ? "report" : "tally of \(arrow.messageClass.word)"
          canvas.add(.text(legible(text, canvas.theme)), Tag(.label, style: style), in: .text)
          if both != nil || tally == nil { continue }
          // The tally goes on a third line.
          first = text
        }
      }
      let hasNews = !rounds.contains(arrow.departure) && !wordsWithCommit(of: arrow).isEmpty
      let news = hasNews && tally == nil ? newCommit(in: arrow).map(words(ofCommit:)) : nil
      let isAddressed = addressed.contains(arrow.departure) || axes.orientation == .right
      let last = qualifier(of: arrow).map { arrow.isAnswer ? "(\($0))" : $0 }
      guard let words = tally ?? news ?? (isAddressed ? nil : last),
        let text = placer.place(words, asSecondLineOf: first, on: canvas)
      else { continue }
      if news != nil { rounds.insert(arrow.departure) } else if tally == nil { addressed.insert(arrow.departure) }
      let style =
        tally != nil
        ? "tally of \(arrow.messageClass.word)"
        : news != nil ? "news of a commit" : arrow.isAnswer ? "reason" : "to all"
      canvas.add(.text(legible(text, canvas.theme)), Tag(.label, style: style), in: .text)
    }
  }

  /// "4 of 7" alone, on the answers that complete a quorum and have had no room for their names.
  func drawBareTallies(of unnamed: [LabelPlacer.Request], with placer: inout LabelPlacer, on canvas: inout Canvas) {
    for var request in unnamed {
      guard let arrow = arrows.first(where: { $0.arrow.message == request.message })?.arrow,
        let tally = tally(of: arrow)
      else { continue }
      (request.words, request.secondLine, request.twins) = ([tally], nil, nil)
      for label in placer.place([request], on: canvas).placed {
        let tag = Tag(.label, message: arrow.message, style: "tally of \(arrow.messageClass.word)")
        canvas.add(.text(legible(label.text, canvas.theme)), tag, in: .text)
      }
    }
  }

  /// How far a leader's message says the log to be committed, where the plot shows that commit and no earlier line with the news of it.
  private func newCommit(in arrow: Arrow) -> Int? {
    func commit(_ arrow: Arrow) -> Int { story.timeline.content(of: MessageID(arrow.message))?.commit ?? 0 }
    guard arrow.messageClass == .append, !arrow.isLost, arrow.lie == nil else { return nil }
    let index = commit(arrow)
    let isKnown = arrows.lazy.map(\.arrow).contains {
      $0.source == arrow.source && $0.start < arrow.start && $0.fate == .received && commit($0) >= index
    }
    let isSeen = story.nodeEvents[arrow.source]?.contains {
      $0.kind == .commit && story.contains($0.time) && story.timeline.entries[$0.entry].index == index
    }
    return isSeen == true && !isKnown ? index : nil
  }

  private func words(ofCommit index: Int) -> String { "\(story.dialect.words[.commit].many) \(index)" }

  /// What a leader's message brings, or a promise reports, where its words do not say so anyway: "x=1", "commit 1"; empty for nothing.
  func cargo(of arrow: Arrow) -> String {
    if arrow.messageClass == .yes, !style.isOverview, story.dialect.capabilities.has(.slots), story.facts.liars.isEmpty,
      story.dialect.capabilities.hasVotes, !arrow.isLost
    {
      return arrow.detail.count <= 8 ? arrow.detail : ""
    }
    if story.showsGist, style.labels == .all, story.dialect.capabilities.has(.decree), arrow.messageClass == .yes,
      !arrow.isLost,
      (1...6).contains(arrow.detail.count)
    {
      return "reports \(arrow.detail)"
    }
    let isOfDecree = isLabelledGist && story.dialect.capabilities.has(.decree)
    if isOfDecree, arrow.messageClass == .other, arrow.detail.count <= 8 { return arrow.detail }
    guard arrow.messageClass == .append, !arrow.saysDetail, !style.isOverview || isOfDecree else { return "" }
    // "4 want it" does not say what a message is.
    if story.showsChains || arrow.detail.first?.isNumber == true, arrow.detail.contains(" ") { return "" }
    if !arrow.detail.isEmpty { return arrow.detail.count <= 16 ? arrow.detail : "" }
    // What begins a view is not named after the commit that comes with it.
    let begins = story.facts.leaderships.contains { $0.node == arrow.source && $0.stretch.from == arrow.start }
    return begins ? "" : story.commitment(broughtBy: arrow).map(words(ofCommit:)) ?? ""
  }
}

extension DrawnRun {
  /// Whether routine messages carry these words too, where nothing is stored or decided. O(messages).
  fileprivate func hasRidingNews(_ words: String) -> Bool {
    !facts.tellsOfDecisions && !dialect.capabilities.has(.registers)
      && arrows.contains { $0.isRoutine && $0.detail == words }
  }
}
