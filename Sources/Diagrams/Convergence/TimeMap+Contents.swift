import Facts
import Timelines

// Long runs of a store: what changes to scale, and the time in which nothing does folded.

extension TimeMap {
  /// By how much tears have to enlarge the rest.
  private static let leastGain = 2.5
  /// Where a message takes so many pixels, the steps of news are seen, and no further tear is needed.
  private static let enoughForMessage = 1.5
  /// In pixels: the width of a tear, and what is seen between it and the next change.
  private static let (tearWidth, leadIn) = (24.0, 9.0)

  /// The pixels between the last change and one of so many tears: among few, a word has room there.
  private static func leadOut(among tears: Int) -> Double { tears <= 4 ? 46 : tears <= 6 ? 22 : 9 }

  /// This map, without the long stretches in which no replica changes and no fault begins or ends; itself where that gains little.
  /// Such a stretch at either end is cut off, and has no fold.
  ///
  /// - Parameter marked: further instants that have to be seen.
  func folded(aroundChangesOf store: Replication, in story: DrawnRun, marked: [Instant]) -> TimeMap {
    let faults = story.facts.outages.map(\.stretch) + story.facts.cuts.map(\.stretch)
    let anchors = (store.states.joined().map(\.at) + faults.flatMap { [$0.from, $0.to] } + marked).filter {
      story.from < $0 && $0 < story.to
    }
    guard !anchors.isEmpty, !story.facts.header.isOrder else { return self }
    let pauses = Self.pauses(from: story.from, to: story.to, between: anchors.sorted(), flights: [])
      .sorted(by: Pause.isLonger)
    let length = end - start
    // That those agree which run takes more words than that all do.
    let coda =
      store.divergences.last?.stretch.isOpen == true && story.seen.agreementOfRunning(in: store) != nil ? 80.0 : 0
    func room(_ tears: Int) -> Double {
      pauses.prefix(tears).reduce(length) { room, pause in
        if pause.from == story.from { return room - 2 * Self.leadIn }
        return room - Self.leadOut(among: tears) - (pause.to == story.to ? coda : Self.tearWidth + Self.leadIn)
      }
    }
    func rest(_ tears: Int) -> Int64 { story.rest(without: pauses.prefix(tears)) }
    func tornScale(_ tears: Int) -> Double { room(tears) / Double(rest(tears)) }
    // A wait that is shorter than all that stays belongs to its incident.
    let choices = (1...pauses.count).prefix { room($0) >= length / 5 }.filter {
      (pauses[$0 - 1].to - pauses[$0 - 1].from).microseconds >= rest($0)
    }
    let enough = Self.enoughForMessage / Double(max(story.typicalLatency.microseconds, 1))
    let gainful = choices.filter { tornScale($0) >= Self.leastGain * scale }
    guard scale < enough,
      let tears = gainful.first(where: { tornScale($0) >= enough })
        ?? gainful.max(by: { tornScale($0) < tornScale($1) })
    else { return self }
    func span(_ pixels: Double) -> Elapsed { Elapsed(microseconds: max(Int64(pixels / tornScale(tears)), 1)) }
    var (first, last, hidden) = (story.from, story.to, [(from: Instant, to: Instant)]())
    for pause in pauses.prefix(tears) {
      if pause.from == story.from {
        first = pause.to - span(2 * Self.leadIn)
      } else if pause.to == story.to {
        last = min(pause.from + span(Self.leadOut(among: tears) + coda), last)
      } else {
        hidden.append((pause.from + span(Self.leadOut(among: tears)), pause.to - span(Self.leadIn)))
      }
    }
    return TimeMap(
      story, without: hidden, within: first...last, foldWidth: Self.tearWidth, start: start, length: length)
  }
}
