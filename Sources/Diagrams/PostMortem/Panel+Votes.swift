import Dialects
import Scenes
import Timelines

// Where the lines of votes would hide each other, every vote that a winner has counted is a dot on the lane of its voter.

extension Panel {
  var dotsOfVotes: [Rect] {
    style.dottedVotes.map { vote in
      var place = axes.point(vote.start, vote.source)
      let falls = (lanes[vote.source]?.outages ?? []).map {
        Rect(center: axes.point($0.from, vote.source), width: 18, height: 18)
      }
      // On the rim of a pill or of the sign of a crash, towards the winner.
      if let sign = (pills.compactMap(\.rect) + falls).first(where: { $0.inset(by: -2).contains(place) }) {
        place.y = axes.across(vote.target) < place.y ? sign.minY - 3 : sign.maxY + 3
      }
      return Rect(center: place, width: 2 * Canvas.radiusOfVote, height: 2 * Canvas.radiusOfVote)
    }
  }

  /// The votes and requests of a post-mortem that are lost by chance: their lines are too short for words.
  var lostCanvass: [ArrowLayout] {
    guard style.isOfPostMortem, let decisive else { return [] }
    return arrows.filter { $0.cross != nil && decisive.isLostCanvass($0.arrow) }
  }

  /// "vote lost" at each of their crosses.
  func wordsOfLostCanvass(_ theme: Theme) -> [Happening] {
    lostCanvass.compactMap { layout in
      guard let cross = layout.cross else { return nil }
      let what = layout.arrow.isAnswer ? story.dialect.words[.vote].one : "request"
      return Happening(
        at: layout.arrow.start, node: story.timeline.name(layout.arrow.source),
        rect: Rect(center: cross.at, width: 2 * cross.radius + 5, height: 10), words: ["\(what) lost", "lost"],
        color: pen(for: layout, theme).color)
    }
  }

  func drawDotsOfVotes(on canvas: inout Canvas) {
    for dot in dotsOfVotes { canvas.drawVote(at: dot.center, Tag(.decoration, style: "vote")) }
  }

  var legendOfVotes: [Page.LegendEntry] {
    let words = "\(story.dialect.words[.vote].one) that the winner counts"
    let entry = Page.LegendEntry(words: words, swatchWidth: 2 * Canvas.radiusOfVote) { canvas, point in
      canvas.drawVote(at: point + Point(Canvas.radiusOfVote, 0), Tag(.legend))
    }
    return style.dottedVotes.isEmpty ? [] : [entry]
  }
}

extension Canvas {
  fileprivate static let radiusOfVote = 4.0

  fileprivate mutating func drawVote(at place: Point, _ tag: Tag) {
    fill(.circle(place, radius: Self.radiusOfVote), theme.yes, tag, in: .head)
  }
}
