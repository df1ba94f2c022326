import Facts
import Scenes
import Timelines

// Words beside marks that stand outside the bars of a block.

extension KeyBlock {
  /// What writes need above a bar.
  static let flagHeight = 13.0

  /// The writes of a lane on its upper edge, with their requests; returns for how many of these there is no room.
  func drawFlags(_ lane: Int, crossedBy lines: [Upright], on canvas: inout Canvas) -> Int {
    var taken = time.torn + lines.places(at: y(lane) - 7)
    var marks: [(x: Double, words: String)] = []
    for write in writes(lane) {
      write.cause.draw(at: Point(x(write.at), y(lane) - 4.5), kind: .mark, node: name(lane), on: &canvas)
      marks.append((x(write.at), write.request.map { story.text($0, limit: 24) } ?? write.cause.words))
    }
    let tags = tags(of: marks, within: time.start...time.end, taking: &taken, canvas)
    for (words, place, _) in tags {
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.client,
        at: Point(place.lowerBound, y(lane) - 3.8),
        Tag(.stripText, node: name(lane), style: "request"))
    }
    return tags.reduce(marks.count) { $0 - $1.marks }
  }

  /// Where the words of `marks` stand, which are in order on one line: behind each, or else before it. Marks without room between them
  /// share a list, "x=2, x=3", or else its count; words without any room are left out.
  func tags(
    of marks: [(x: Double, words: String)], within bounds: ClosedRange<Double>,
    taking taken: inout [ClosedRange<Double>], _ canvas: Canvas
  )
    -> [(words: String, place: ClosedRange<Double>, marks: Int)]
  {
    func width(_ words: String) -> Double { canvas.width(words, size: Metrics.smallSize, weight: .semibold) }
    var groups: [(along: ClosedRange<Double>, words: [String])] = []
    for mark in marks {
      if let last = groups.last, mark.x - last.along.upperBound < min(width(last.words.joined()) + 15, 40) {
        groups[groups.count - 1] = (last.along.lowerBound...mark.x, last.words + [mark.words])
      } else {
        groups.append((mark.x...mark.x, [mark.words]))
      }
    }
    taken += groups.map { ($0.along.lowerBound - 5)...($0.along.upperBound + 5) }
    return groups.compactMap { along, list in
      for words in [list.joined(separator: ", ")] + (list.count > 1 ? ["\(list.count) writes"] : []) {
        let width = width(words)
        let places = [7.0, 12, 17].flatMap { [along.upperBound + $0, along.lowerBound - $0 - width] }.map {
          $0...($0 + width)
        }
        let free = places.first {
          bounds.contains($0.lowerBound) && bounds.contains($0.upperBound) && !taken.contains(where: $0.overlaps)
        }
        guard let free else { continue }
        taken.append((free.lowerBound - 4)...(free.upperBound + 4))
        return (words, free, list.count)
      }
      return nil
    }
  }
}
