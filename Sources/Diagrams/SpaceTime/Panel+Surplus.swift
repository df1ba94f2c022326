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

  /// What a gist with words spares of the broadcasts that it draws, in order of sending. Of one broadcast all or nothing, by whether it keeps off
  /// the lines of other nodes. O(lines² + lines × log messages).
  func surplus() -> [Arrow] {
    guard stressesAcknowledgements, style.abdication == nil, story.facts.membershipChanges.isEmpty,
      arrows.count <= Self.mostLinesBesideSurplus
    else { return [] }
    let drawn = arrows.map(\.arrow)
    let (known, knots) = (Set(drawn.map(\.message)), Knots(on: axes.lanes, of: story))
    let broadcasts = Dictionary(grouping: drawn.filter { [.ask, .append].contains($0.messageClass) }, by: \.departure)
    let spared = broadcasts.values.flatMap { lines -> [Arrow] in
      let rest = rest(ofBroadcast: lines[0], beside: drawn).filter { !known.contains($0.message) && hasRoom(for: $0) }
      let others = drawn.filter { $0.source != lines[0].source && $0.target != lines[0].source }
      return rest.reduce(0) { $0 + knots.count(of: [$1], beside: others) } <= rest.count ? rest : []
    }
    return Array(Set(spared)).inOrderOfSending
  }

  /// Where its majority is drawn, the requests that are granted too late, with their answers; else the lines of an entry or a first round. And the
  /// consents that find their leader down.
  private func rest(ofBroadcast line: Arrow, beside drawn: [Arrow]) -> [Arrow] {
    let requests = story.messages(leaving: line.departure).filter {
      ($0.type, $0.detail, $0.fate) == (line.type, line.detail, .received) && lanes[$0.target] != nil
    }
    let consents = requests.compactMap { request in
      story.messages(leaving: request.arrival).first {
        [.yes, .ok].contains($0.messageClass) && $0.target == request.source
      }
    }
    let isEntry = line.messageClass == .append && !line.detail.isEmpty
    // Their crosses would drown that of a loss by chance; and behind an entry they have room only in a story.
    let mayCross =
      (line.messageClass == .ask || isEntry && axes.orientation == .down) && !drawn.contains(where: \.isLostByChance)
    let unheard = consents.filter { mayCross && $0.fate == .lost(.down) }
    guard let last = consents.first(where: { drawn.contains($0) && completesQuorum($0) }) else {
      let isOfLeader = !story.isDuel && (isEntry || story.isGreeting(line))
      let lines = isOfLeader ? requests : requests.filter(drawn.contains)
      return lines + unheard.filter { answer in lines.contains { $0.arrival == answer.departure } }
    }
    // Who has got an entry twice may be counted by its other answer.
    let counted = drawn.filter {
      ($0.target, $0.messageClass) == (last.target, last.messageClass) && line.start < $0.start && $0.end <= last.end
    }
    let late = consents.filter { answer in
      !answer.isLost && answer.end >= last.end && !counted.contains { $0.source == answer.source }
    }
    let asked = requests.filter { request in (late + unheard).contains { $0.departure == request.arrival } }
    return asked.count { !drawn.contains($0) } > Self.mostPaleRequests ? [] : asked + late + unheard
  }

  /// Whether it leaves where time is to scale, and has arrived before the end of the next tear.
  private func hasRoom(for arrow: Arrow) -> Bool {
    let windows = axes.time.windows
    guard let index = windows.firstIndex(where: { $0.from <= arrow.start && arrow.start < $0.to }) else { return false }
    return arrow.wait == .zero && !arrow.isDuplicate
      && (index == windows.count - 1 || arrow.end < windows[index + 1].from)
  }
}

extension DrawnRun {
  /// In order of sending. O(log messages).
  func messages(leaving step: NodeStep) -> [Arrow] {
    arrows[arrows.partitioningIndex { $0.start >= step.at }...].prefix { $0.start == step.at }.filter {
      $0.source == step.node
    }
  }
}
