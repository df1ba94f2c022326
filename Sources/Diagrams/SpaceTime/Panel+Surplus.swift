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

  /// What a gist with words spares of the broadcasts that it draws and of the ends of leads, in order of sending. Of one broadcast all or
  /// nothing, by whether it keeps off the lines of other nodes. A duel is busy enough without. O(lines² + messages).
  func surplus() -> [Arrow] {
    guard stressesAcknowledgements, style.abdication == nil, story.facts.membershipChanges.isEmpty, !story.isDuel,
      arrows.count <= Self.mostLinesBesideSurplus
    else { return [] }
    let drawn = arrows.map(\.arrow).inOrderOfSending
    let (known, knots) = (Set(drawn.map(\.message)), Knots(on: axes.lanes, of: story))
    let broadcasts = Dictionary(grouping: drawn.filter { [.ask, .append].contains($0.messageClass) }, by: \.departure)
    let spared = broadcasts.values.flatMap { lines -> [Arrow] in
      let rest = rest(ofBroadcast: lines[0], beside: drawn).filter { !known.contains($0.message) && hasRoom(for: $0) }
      let others = drawn.filter { $0.source != lines[0].source && $0.target != lines[0].source }
      return rest.reduce(0) { $0 + knots.count(of: [$1], beside: others) } <= rest.count ? rest : []
    }
    let deposing = story.arrows.filter {
      $0.fate == .received && !known.contains($0.message) && $0.end <= story.to && story.deposes($0) && hasRoom(for: $0)
    }
    let unheard = story.unheardConsents(to: drawn, withEntries: axes.orientation == .down).filter(hasRoom)
    // A candidate cannot know who is down, and asks that node too.
    let futile = broadcasts.keys.flatMap(story.messages(leaving:)).filter {
      $0.messageClass == .ask && $0.fate == .lost(.down) && !known.contains($0.message) && hasRoom(for: $0)
        && knots.count(of: [$0], beside: drawn) == 0 && !knots.merges($0, with: drawn)
    }
    let isClear = futile.count == 1 && axes.orientation == .down && !drawn.contains(where: \.isLost)
    return Array(Set(spared + deposing + unheard + (isClear ? futile : []))).inOrderOfSending
  }

  /// Where its majority is drawn, the requests that are granted too late, with their answers; else the lines of an entry.
  private func rest(ofBroadcast line: Arrow, beside drawn: [Arrow]) -> [Arrow] {
    let requests = story.messages(leaving: line.departure).filter {
      ($0.type, $0.detail, $0.fate) == (line.type, line.detail, .received) && lanes[$0.target] != nil
    }
    let consents = requests.compactMap(story.consent)
    guard let last = consents.first(where: { drawn.contains($0) && completesQuorum($0) }) else {
      return line.isLaden ? requests : []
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

  /// Whether it runs between two lanes, leaves where time is to scale, and has arrived before the end of the next tear.
  private func hasRoom(for arrow: Arrow) -> Bool {
    let windows = axes.time.windows
    guard lanes[arrow.source] != nil, lanes[arrow.target] != nil, arrow.wait == .zero, !arrow.isDuplicate,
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

  /// The consents to `drawn` requests that find who asks down, and are not drawn. None beside a loss by chance, whose cross theirs would drown.
  ///
  /// - Parameter withEntries: whether those to entries are among them, for which only a story has room.
  func unheardConsents(to drawn: [Arrow], withEntries: Bool) -> [Arrow] {
    guard showsGist, !drawn.contains(where: \.isLostByChance) else { return [] }
    let requests = drawn.filter { $0.fate == .received && ($0.messageClass == .ask || withEntries && $0.isLaden) }
    return requests.compactMap(consent).filter { $0.fate == .lost(.down) && !drawn.contains($0) }
  }

  /// The vote or the acknowledgement that the target of a request sends back as it takes that.
  fileprivate func consent(to request: Arrow) -> Arrow? {
    messages(leaving: request.arrival).first { [.yes, .ok].contains($0.messageClass) && $0.target == request.source }
  }
}
