import Facts
import Scenes
import Timelines

// A gist draws the majority that decides. With nothing else, a leader would seem to pick whom it asks, and a node that is asked to stay
// silent. The rest of such a round is drawn pale, behind the key messages.

extension Panel {
  /// Beside more lines, words need the room.
  private static let mostLinesBesideSurplus = 48
  /// With more, and their answers, the majority of a round could no longer be counted: "to all" then stands for them.
  private static let mostPaleRequests = 2

  /// What a gist with words spares of the broadcasts that it draws and of the ends of leads, in order of sending. A duel is busy enough
  /// without. O(lines² + messages).
  func surplus() -> [Arrow] {
    guard stressesAcknowledgements, style.abdication == nil, story.facts.membershipChanges.isEmpty, !story.isDuel,
      arrows.count <= Self.mostLinesBesideSurplus
    else { return [] }
    let (drawn, knots) = (arrows.map(\.arrow).inOrderOfSending, Knots(on: axes.lanes, of: story))
    let broadcasts = Dictionary(grouping: drawn.filter { [.ask, .append].contains($0.messageClass) }, by: \.departure)
    // Of one broadcast all or nothing, by whether it keeps off the lines of other nodes.
    let rounds = broadcasts.flatMap { step, lines -> [Arrow] in
      let pale = rest(ofBroadcast: lines[0], beside: drawn).filter(mayBePale)
      let others = drawn.filter { $0.source != step.node && $0.target != step.node }
      return pale.reduce(0) { $0 + knots.count(of: [$1], beside: others) } <= pale.count ? pale : []
    }
    let deposing = story.arrows.filter { $0.end <= story.to && story.deposes($0) }
    let unheard = story.unheardConsents(to: drawn, withEntries: axes.orientation == .down)
    let futile = requestToFallen(of: Array(broadcasts.keys), beside: drawn, knots)
    return Array(Set(rounds + (deposing + unheard).filter(mayBePale) + futile)).inOrderOfSending
  }

  /// Whether a cell stands where it arrives.
  func bringsCell(_ request: Arrow) -> Bool {
    let place = axes.time.position(request.end)
    return pills.contains { $0.isEntry && $0.node == request.target && abs($0.changes[0] - place) < 0.01 }
  }

  /// A candidate cannot know who is down, and asks that node too. In a story without losses, where that is one line and crosses nothing.
  private func requestToFallen(of steps: [NodeStep], beside drawn: [Arrow], _ knots: Knots) -> [Arrow] {
    guard axes.orientation == .down, !drawn.contains(where: \.isLost) else { return [] }
    let requests = steps.flatMap(story.messages(leaving:)).filter {
      $0.messageClass == .ask && $0.fate == .lost(.down) && mayBePale($0)
        && knots.count(of: [$0], beside: drawn) == 0 && !knots.merges($0, with: drawn)
    }
    return requests.count == 1 ? requests : []
  }

  /// Where its majority is drawn, the requests that are granted too late, with their answers; else the lines of a leader's first round, or those that bring cells.
  private func rest(ofBroadcast line: Arrow, beside drawn: [Arrow]) -> [Arrow] {
    let requests = story.messages(leaving: line.departure).filter {
      ($0.type, $0.detail, $0.fate) == (line.type, line.detail, .received) && lanes[$0.target] != nil
    }
    let consents = requests.compactMap(story.consent)
    // Among three nodes one consent is the majority.
    let deciding = consents.filter { completesQuorum($0) || story.isGistOfThree && story.bringsAbout($0) }
    guard let last = deciding.first(where: drawn.contains) else {
      if story.isGreeting(line), line.detail.isEmpty {
        return requests.count { !drawn.contains($0) } > Self.mostPaleRequests ? [] : requests
      }
      return requests.filter(bringsCell)
    }
    // Who has got an entry twice may be counted by its other answer.
    let counted = drawn.filter {
      ($0.target, $0.messageClass) == (last.target, last.messageClass) && line.start < $0.start && $0.end <= last.end
    }
    let late = consents.filter { answer in
      !answer.isLost && answer.end >= last.end && !counted.contains { $0.source == answer.source }
    }
    let asked = requests.filter { request in late.contains { $0.departure == request.arrival } }
    return asked.count { !drawn.contains($0) } > Self.mostPaleRequests ? [] : asked + late
  }

  /// Whether it has no line yet, runs between two lanes, leaves where time is to scale, and has arrived before the end of the next tear.
  private func mayBePale(_ arrow: Arrow) -> Bool {
    let windows = axes.time.windows
    guard lanes[arrow.source] != nil, lanes[arrow.target] != nil, arrow.wait == .zero, !arrow.isDuplicate,
      !arrows.contains(where: { $0.arrow.message == arrow.message }),
      let index = windows.firstIndex(where: { $0.from <= arrow.start && arrow.start < $0.to })
    else { return false }
    return index == windows.count - 1 || arrow.end < windows[index + 1].from
  }
}

extension Arrow {
  /// Whether a leader sends an entry or a value with it.
  fileprivate var isLaden: Bool { messageClass == .append && !detail.isEmpty }
}

extension DrawnRun {
  /// In order of sending. O(log messages).
  func messages(leaving step: NodeStep) -> [Arrow] {
    arrows[arrows.partitioningIndex { $0.start >= step.at }...].prefix { $0.start == step.at }.filter {
      $0.source == step.node
    }
  }

  /// The consents to `drawn` requests that find who asks down, and are not drawn. None beside a loss by chance, whose cross theirs would drown,
  /// nor among three nodes, where other lines to a node that is down are not pale.
  ///
  /// - Parameter withEntries: whether those to entries are among them, for which only a story has room.
  func unheardConsents(to drawn: [Arrow], withEntries: Bool) -> [Arrow] {
    guard showsGist, !isGistOfThree, !drawn.contains(where: \.isLostByChance) else { return [] }
    let requests = drawn.filter { $0.fate == .received && ($0.messageClass == .ask || withEntries && $0.isLaden) }
    return requests.compactMap(consent).filter { $0.fate == .lost(.down) && !drawn.contains($0) }
  }

  /// The vote or the acknowledgement that the target of a request sends back as it takes that.
  fileprivate func consent(to request: Arrow) -> Arrow? {
    messages(leaving: request.arrival).first { [.yes, .ok].contains($0.messageClass) && $0.target == request.source }
  }
}
