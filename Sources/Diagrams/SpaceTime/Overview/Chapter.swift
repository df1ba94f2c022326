import Dialects
import Facts
import Telling
import Timelines

/// What one of the two plots of a ``ChaptersForm`` shows.
struct Chapter {
  let passage: Passage
  private let title: String
  private let circumstance: String

  /// "Second election, 163 ms later; F, G, H not drawn".
  func heading(in story: DrawnRun) -> Prose {
    let absent = passage.absent.sorted().map(story.timeline.name)
    let names = absent.allSatisfy { $0.count <= 8 } ? absent.joined(separator: ", ") : "\(absent.count) nodes"
    return Prose([.init(title, strong: true), .init(circumstance + (absent.isEmpty ? "" : "; \(names) not drawn"))])
  }

  /// Among more than six nodes, the exchanges up to the only victory, where a silence parts them in two.
  static func ofTwoElections(in overview: Overview) -> [Chapter]? {
    let story = overview.story
    guard story.nodes.count > 6, story.facts.leaderships.count == 1, !story.dialect.capabilities.has(.decree) else {
      return nil
    }
    var parts: [Passage] = []
    for exchange in Gist(of: story).exchanges where exchange.from <= story.facts.leaderships[0].stretch.from {
      if let last = parts.last, exchange.from - last.window.to < story.typicalLatency * 3 {
        parts[parts.count - 1].arrows += exchange.arrows
        parts[parts.count - 1].window.to = max(last.window.to, exchange.to)
      } else {
        parts.append(Passage(window: ZoomWindow(from: exchange.from, to: exchange.to), arrows: exchange.arrows))
      }
    }
    guard parts.count == 2 else { return nil }
    // That the votes are split is known when the last answer has come.
    let remarks = overview.callouts.map(\.at).filter { $0 < parts[1].window.from }
    parts[0].window.to = remarks.reduce(parts[0].window.to, max)
    let election = story.dialect.words[.election].one
    let later = ", \(parts[1].window.from - parts[0].window.from) later"
    return zip(parts, [("First \(election)", ": nobody has a majority"), ("Second \(election)", later)]).map {
      part, words in
      var part = part
      part.arrows = part.arrows.filter { !$0.isDuplicate }.inOrderOfSending
      let fewer = part.withoutLosers(in: story).withoutLoners(in: story).withoutUnanswered(in: story)
      return Chapter(
        passage: fewer.withSenders(and: part.candidates(in: story), in: story), title: words.0, circumstance: words.1)
    }
  }

  /// How the first ballot of a duel, or against an adversary, is refused, as one acceptor sees it; and the ballot that decides, with both of its majorities.
  static func ofBallots(in overview: Overview) -> [Chapter]? {
    let story = overview.story
    guard let opening = (story.nodes.count > 4 ? Passage.duel(in: story) : nil) ?? Passage.holdUp(in: story),
      let decision = story.facts.decided.first,
      let place = story.facts.elections.firstIndex(where: { $0.term == decision.term }),
      let last = Passage.ballot(of: decision, in: story)
    else { return nil }
    let (era, begun) = (story.dialect.words[.era], story.facts.elections.count { $0.start <= opening.window.to })
    let between = place > begun ? ", after \(Wording.word(place)) that \(place == 1 ? "fails" : "fail")" : ""
    return [
      Chapter(passage: opening, title: "The first \(era.many)", circumstance: ", with only one of the acceptors"),
      Chapter(passage: last, title: "The \(era.one) that \(story.dialect.words[.decide].one)", circumstance: between),
    ]
  }
}
