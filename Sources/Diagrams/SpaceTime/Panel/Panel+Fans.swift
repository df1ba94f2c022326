import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Which messages share a label, and which get theirs first.

extension Panel {
  /// Whether it is the only line of a request that went to all, or one of a few beside such a line; or of a leader's first round, or a phase of a single decree, that has lines
  /// to only some of the lanes at which it arrives: nobody else would seem to be told.
  func standsForBroadcast(_ arrow: Arrow) -> Bool {
    let isAmongMany = axes.orientation == .down && axes.lanes.count > 6 && [.ask, .append].contains(arrow.messageClass)
    let isPhase =
      story.showsGist && !story.isDuel && (story.dialect.capabilities.has(.decree) || isAmongMany) && !arrow.isAnswer
    guard story.showsKeyMessages,
      isPhase || arrow.messageClass == .ask
        || story.isGreeting(arrow) && (arrow.detail.isEmpty || axes.orientation == .right),
      arrow.fate == .received, story.facts.liars.isEmpty, story.timeline.nodes.count > 3
    else { return false }
    func isAlike(_ other: Arrow) -> Bool {
      other.departure == arrow.departure && other.type == arrow.type && other.detail == arrow.detail
    }
    let (sent, drawn) = (story.arrows.filter(isAlike), arrows.map(\.arrow).filter(isAlike))
    // Beside a rival that says so, a winner that does not would seem to ask fewer; and so would anybody in an enlargement that lacks lanes.
    let asks = Dictionary(grouping: arrows.map(\.arrow).filter { $0.messageClass == .ask }, by: \.departure).values
    let isThinned =
      arrow.messageClass == .ask && !isPhase
      ? drawn.count == 1
        || story.showsGist && drawn.count < sent.count { $0.fate == .received }
          && (isLabelledGist && axes.hasManyLanes && !story.isDuel
            || story.facts.transaction.map { $0.manager != arrow.source } == true
            || asks.contains { $0[0].term == arrow.term && ($0.count == 1 || $0[0].source != arrow.source) })
      : drawn.count < sent.count { $0.fate == .received && axes.lanes.contains($0.target) }
    let pale = (backdrop.map(\.arrow) + stubs.map(\.arrow)).count(where: isAlike)
    let isWhole = drawn.count + pale >= sent.count { $0.fate == .received && axes.lanes.contains($0.target) }
    return isThinned && (pale == 0 || story.showsGist && !isWhole)
      && Set(sent.map(\.target) + [arrow.source]).count == story.timeline.nodes.count
  }

  func fan(_ arrow: Arrow) -> Fan {
    Fan(
      source: arrow.source, start: arrow.start, messageClass: arrow.messageClass,
      isLaden: axes.hasManyLanes && arrow.messageClass == .append && !arrow.detail.isEmpty,
      only: speaksForItself(arrow) ? arrow.message : nil)
  }

  /// The fan with which a message shares its label. In a gist whose time runs right the answers of one kind to one node are one: they end close together,
  /// as do the reports with which nodes join a leader.
  /// In causal chains, all single lines of one kind to one node; among six lanes and more, all single answers.
  func labelledFan(_ arrow: Arrow) -> Fan {
    if isLabelledGist, let first = firstOfGathering(with: arrow) { return fan(first) }
    let isOneOfSeveral =
      story.showsChains || story.mayRearrange && !story.showsGist && axes.lanes.count > 5 && arrow.isAnswer
      ? arrows.count { fan($0.arrow) == fan(arrow) } == 1 : story.showsGist && arrow.isAnswer
    guard isOneOfSeveral, axes.orientation == .right, !speaksForItself(arrow) else { return fan(arrow) }
    let window = axes.time.windows.last { $0.from <= arrow.start }
    return Fan(
      source: arrow.target, start: window?.from ?? story.from, messageClass: arrow.messageClass, isLaden: false,
      only: nil)
  }

  /// Of a single line that is no answer, vote or entry: the first such one that says the same to its target at about that time.
  private func firstOfGathering(with arrow: Arrow) -> Arrow? {
    func isPlain(_ line: Arrow) -> Bool {
      line.messageClass == .other && !speaksForItself(line)
        && arrows.count { $0.arrow.departure == line.departure } == 1
    }
    guard isPlain(arrow) else { return nil }
    return arrows.lazy.map(\.arrow).first {
      ($0.target, $0.type, $0.term, $0.detail) == (arrow.target, arrow.type, arrow.term, arrow.detail)
        && abs((arrow.start - $0.start).microseconds) < 2 * story.typicalLatency.microseconds && isPlain($0)
    }
  }

  /// Of a message that is no vote, entry or answer: whether a weightier one of another type runs the same way at the same time: words on it would be read as that one's.
  func isCovered(_ layout: ArrowLayout) -> Bool {
    guard layout.arrow.messageClass == .other, !layout.arrow.isLost else { return false }
    return arrows.contains { other in
      other.arrow.priority < layout.arrow.priority && other.arrow.type != layout.arrow.type
        && [layout.visible.start, layout.visible.end].allSatisfy { other.visible.distance(to: $0) < 3 }
    }
  }

  /// Whether what a label says of it is true of no other message.
  func speaksForItself(_ arrow: Arrow) -> Bool {
    arrow.isTelling && rivals.isEmpty || arrow.isLost && !isLikeItsFan(arrow) || completesQuorum(arrow)
      || isReport(arrow) || arrow.isAnswer && qualifies(arrow) || tallies[arrow.message] != nil
      || story.isOverdue(arrow)
  }

  /// Whether it is a vote that brings something of which a remark tells.
  private func isReport(_ arrow: Arrow) -> Bool {
    isLabelledGist && arrow.messageClass == .yes && !arrow.detail.isEmpty
      && story.caption.callouts.contains { $0.at == arrow.start || $0.at == arrow.end }
  }

  /// Whether its detail is a few words that go with its name, where roles are the story: "response with log", "notification for E".
  func qualifies(_ arrow: Arrow) -> Bool {
    !story.facts.isImported && !arrow.saysDetail && !style.isOverview && [.yes, .other].contains(arrow.messageClass)
      && !arrow.isLost && !arrow.isDuplicate && arrow.lie == nil && arrow.detail.count <= 10
      && arrow.detail.contains(" ") && arrow.detail.first?.isLowercase == true
  }

  /// Whether it is the consent by which its receiver leads, commits or decides, in a gist that shows a majority of them.
  func completesQuorum(_ arrow: Arrow) -> Bool {
    guard stressesVotes && arrow.messageClass == .yes || stressesAcknowledgements && arrow.messageClass == .ok,
      story.facts.transaction == nil || story.hasOnlyVotes && !story.isAborted, arrow.fate == .received
    else { return false }
    let consents = arrows.map(\.arrow).filter {
      $0.target == arrow.target && $0.messageClass == arrow.messageClass && $0.fate == .received && $0.end <= arrow.end
        && $0.term == arrow.term
    }
    let (senders, voters) = (Set(consents.map(\.source)).count, story.timeline.nodes.count)
    guard senders > 1, 2 * (senders + 1) > voters, consents.count(where: { $0.end == arrow.end }) == 1 else {
      return false
    }
    return story.bringsAbout(arrow)
  }

  /// "3 of 5": whom its receiver counts then, itself included; "quorum" where no one number says that.
  func quorum(completedBy arrow: Arrow) -> String {
    story.facts.quorums(of: arrow.target, at: arrow.end).last.flatMap(story.tally) ?? "quorum"
  }

  /// Among many lanes, a message of a broadcast that finds its target down or cut off is one like the others; so is a key message that all refuse,
  /// and one of three such answers or more.
  func isLikeItsFan(_ arrow: Arrow) -> Bool {
    axes.hasManyLanes && (arrow.isDoomed || story.showsChains && arrow.fate == .lost(.refused) && !arrow.isTelling)
      && !arrow.isUnread && (!arrow.isAnswer || arrows.count { $0.arrow.isDoomed && $0.arrow.isAnswer } > 2)
  }

  /// Among many lanes, lines of a fan that say the same and run to one side share a label: one word on each crowds the fan, and says no more.
  func twins(of arrow: Arrow, carrying cargo: String) -> LabelPlacer.Twins? {
    guard axes.hasManyLanes else { return nil }
    return .init(
      isBehind: !isLabelledGist && axes.across(arrow.target) > axes.across(arrow.source), type: arrow.type,
      contents: cargo.isEmpty ? arrow.detail : cargo, isDuplicate: arrow.isDuplicate)
  }

  /// Among many lanes the long words of broadcasts have few places, and the short ones of answers many.
  private enum Turn: Int {
    case singular, laden, broadcast, doomed, answer, duplicate
  }

  /// In the order in which they are labelled: the rare first, and of a fan the flattest line, since words lie along it.
  func inOrderOfLabels(_ layouts: [ArrowLayout]) -> [ArrowLayout] {
    let counts = Dictionary(grouping: layouts, by: \.arrow.type).mapValues(\.count)
    func key(_ layout: ArrowLayout) -> (Int, Int, Instant, Double, Int, Instant) {
      let (arrow, line) = (layout.arrow, layout.visible)
      guard axes.hasManyLanes else { return (0, arrow.priority, arrow.start, 0, arrow.message, arrow.end) }
      let flatness = abs(line.end.x - line.start.x) / max(line.length, 1)
      let turn = turn(of: arrow, among: counts).rawValue
      // Level words stand outside a fan: before its steepest line, or behind the last of its answers.
      if isLabelledGist {
        return (turn, arrow.priority, .zero, arrow.isAnswer ? -line.end.x : flatness, arrow.message, arrow.end)
      }
      return (turn, arrow.priority, arrow.start, -flatness, arrow.message, arrow.end)
    }
    return layouts.sorted { key($0) < key($1) }
  }

  /// - Parameter counts: of the messages of each type.
  private func turn(of arrow: Arrow, among counts: [String: Int]) -> Turn {
    if speaksForItself(arrow) || counts[arrow.type] == 1 { return .singular }
    if arrow.isDuplicate { return .duplicate }
    if arrow.isAnswer { return .answer }
    return arrow.isDoomed ? .doomed : arrow.detail.isEmpty ? .broadcast : .laden
  }

  /// Whether some of `items` stand on a message of every type that is long enough for words.
  func namesEveryType(in items: [Item]) -> Bool {
    let types = count(by: \.type, labelledIn: items)
    return types.labelled == types.all
  }

  /// How many fan-outs are long enough for words, and on how many of them some of `items` stand.
  func fanOuts(labelledIn items: [Item]) -> (labelled: Int, all: Int) { count(by: fan, labelledIn: items) }

  /// How many broadcasts, lost messages included, have none of `items` on any of their lines.
  func broadcasts(unlabelledIn items: [Item]) -> Int {
    let named = Set(items.compactMap { $0.tag.kind == .label ? $0.tag.message : nil })
    func broadcast(_ arrow: Arrow) -> Fan {
      Fan(source: arrow.source, start: arrow.start, messageClass: arrow.messageClass, isLaden: false, only: nil)
    }
    return Dictionary(grouping: arrows.map(\.arrow), by: broadcast).values.count { lines in
      lines.count > 1 && !lines.contains { named.contains($0.message) }
    }
  }

  private func count(by kind: (Arrow) -> some Hashable, labelledIn items: [Item]) -> (labelled: Int, all: Int) {
    // A bare tally names nothing.
    let named = Set(
      items.filter { $0.tag.kind == .label && $0.tag.style?.hasPrefix("tally") != true }.compactMap(\.tag.message))
    let seen = arrows.filter { $0.visible.length > 16 }.map(\.arrow)
    return (Set(seen.filter { named.contains($0.message) }.map(kind)).count, Set(seen.map(kind)).count)
  }
}

extension DrawnRun {
  /// By the message that completes it, among the `drawn`: how many of all nodes a gathering has, or a quorum that makes a leader or of which
  /// lines are left out.
  func tallies(of drawn: [Arrow]) -> [Int: String] {
    let answers = drawn.filter { $0.isAnswer && $0.messageClass != .no && $0.fate == .received }
    let ofQuorums = answers.filter(bringsAbout).prefix(4).reduce(into: talliesOfGatherings) { tallies, last in
      guard tallies[last.message] == nil, answers.count(where: { $0.arrival == last.arrival }) == 1,
        let quorum = facts.quorums(of: last.target, at: last.end).last, let tally = tally(of: quorum),
        quorum.members.contains(last.source)
      else { return }
      let seen = answers.filter { ($0.target, $0.type) == (last.target, last.type) && $0.end <= last.end }.map(\.source)
      let crowns = facts.leaderships.contains { $0.node == last.target && $0.stretch.from == last.end }
      if crowns || witness != nil || !Set(seen + [last.target]).isSuperset(of: quorum.members) {
        tallies[last.message] = tally
      }
    }
    return answers.reduce(into: ofQuorums) { $0[$1.message] = $0[$1.message] ?? tally(ofLone: $1, among: drawn) }
  }

  /// "8 by now", of the only answer to a broadcast that is drawn, where its receiver goes on with it and has had others before.
  private func tally(ofLone answer: Arrow, among drawn: [Arrow]) -> String? {
    guard answer.detail.isEmpty, drawn.contains(where: { $0.departure == answer.arrival }),
      let question = drawn.first(where: { $0.arrival == answer.departure && $0.source == answer.target })
    else { return nil }
    let since = arrows[arrows.partitioningIndex { $0.start >= question.start }...].prefix { $0.start <= answer.end }
    let asked = Set(since.filter { $0.departure == question.departure && $0.type == question.type }.map(\.arrival))
    let alike = since.filter {
      ($0.target, $0.type, $0.messageClass, $0.fate) == (answer.target, answer.type, answer.messageClass, .received)
        && $0.end <= answer.end && asked.contains($0.departure)
    }
    let senders = Set(alike.map(\.source)).count
    return senders > 1 && alike.count(where: drawn.contains) == 1 ? "\(senders) by now" : nil
  }

  /// "3 of 5"; nil where no one number says it.
  func tally(of quorum: Quorum) -> String? {
    guard quorum.voters.count < 2, quorum.voters.allSatisfy({ $0.contains(quorum.decider) }) else { return nil }
    return tally(quorum.members.count, of: quorum.voters.first?.count ?? timeline.nodes.count)
  }

  /// Both numbers include who counts. A hub or a manager that waits for everybody has "all 6" of six others: its own voice is none that it waits for.
  private func tally(_ voices: Int, of nodes: Int) -> String {
    voices == nodes && (hub != nil || hasOnlyVotes) ? "all \(nodes - 1)" : "\(voices) of \(nodes)"
  }

  /// By the message that completes it: how many of all nodes a gathering has of which a remark tells.
  private var talliesOfGatherings: [Int: String] {
    let gatherings = facts.gatherings.filter { step in told.contains { $0.at == step.at && $0.node == step.node } }
    return gatherings.reduce(into: [:]) { tallies, gathering in
      guard let voices = gathering.voices, let last = gathering.messages.last else { return }
      tallies[Int(last.index)] = tally(voices, of: timeline.nodes.count)
    }
  }
}
