public import Facts
import Timelines

/// One item's way through the nodes, in sentences.
public struct SpreadTelling: Hashable, Sendable {
  /// The lesson in one line: "Fifty nodes know after six rounds; the last few cost the most".
  public var headline = ""
  /// How it spreads, where it starts, faults, seed.
  public var subtitle = ""
  /// What to say below a picture, the most telling first.
  public var remarks: [Prose] = []
  /// Sentences for readers who cannot see a picture.
  public var alt = ""
}

extension RunFacts {
  /// The sentences about one of the run's `spreads`; every number is counted from the run.
  public func telling(of spread: Spread, by method: SpreadMethod?) -> SpreadTelling {
    let story = Story(self)
    let words = story.words
    let facts = SpreadFacts(spread, self)
    let alt = SpreadAccount(spread: facts).told(in: words)
    let ground = Ground(of: spread, self)
    let lesson = SpreadLesson(spread: facts, method: method, ground: ground, hasAccusers: !detections.isEmpty)
    var telling = SpreadTelling()
    telling.headline = words.opened(lesson.title(in: words) ?? story.plainCount)
    telling.subtitle = words.opened(story.summary(of: facts, by: method, on: ground).told(in: words))
    if let sharedName { telling.subtitle += " " + words.told(sharedName) }
    let accusations = story.detectionRemarks().prefix(2).map { $0.sentence.told(in: words) }
    telling.remarks = (SpreadRemarks(spread: facts).told(in: words) + accusations).map(words.opened)
    telling.alt = words.opened(alt.isEmpty ? "" : alt + ".")
    return telling
  }
}

extension Story {
  fileprivate func summary(of spread: SpreadFacts, by method: SpreadMethod?, on ground: Ground?) -> SpreadSummary {
    var seed: Seed?
    if case .simulated(_, let number, _) = facts.header.source { seed = Seed(number: number) }
    return SpreadSummary(
      spread: spread, method: method, ground: ground, items: Count("items", facts.spreads.count), troubles: troubles,
      run: run,
      seed: seed)
  }
}
