import Facts
import Scenes
import Timelines

/// Who reaches whom while some links are cut, as three boxes in a row: a side, those who reach both, and the other side.
struct LinkMap {
  private let groups: [[String]]
  private let title: String

  private static let box = (height: 22.0, padding: 9.0, widest: 130.0)
  private static let link = 58.0
  /// How far below the boxes the link runs that is cut.
  private static let drop = 14.0

  /// Nil without a ``Severance``.
  init?(of story: DrawnRun) {
    guard let severance = story.severance else { return nil }
    let others = story.timeline.nodeIDs.filter { !severance.sides.joined().contains($0) }
    groups = [severance.sides[0], others, severance.sides[1]].map { $0.map(story.timeline.name) }
    title = story.facts.cuts.count > 1 ? "Links during each cut" : "Links during the cut"
  }

  /// Draws it from `y` on, and returns the y below it; nothing where the page is too narrow.
  func draw(from y: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    let (theme, size) = (canvas.theme, Metrics.noteSize)
    let names = groups.map { group in
      let all = group.joined(separator: ", ")
      let fits = canvas.width(all, size: size, weight: .semibold) <= Self.box.widest
      return fits || group.count == 1 ? canvas.clipped(all, size: size, width: Self.box.widest) : "\(group.count) nodes"
    }
    var x = page.left + canvas.width(title, size: size, weight: .semibold) + 14
    let boxes = names.map { name in
      let width = canvas.width(name, size: size, weight: .semibold) + 2 * Self.box.padding
      defer { x += width + Self.link }
      return Rect(minX: x, minY: y, maxX: x + width, maxY: y + Self.box.height)
    }
    guard boxes[2].maxX <= page.right else { return y }
    let (tag, middle) = (Tag(.decoration, style: "links"), boxes[0].center.y)
    func write(_ words: String, _ color: Color, at place: Point, anchor: Text.Anchor) {
      canvas.text(
        words, size: size, weight: .semibold, color: color, at: place + Point(0, 4.4), anchor: anchor,
        Tag(.legendText, style: "links"))
    }
    write(title, theme.ink, at: Point(page.left, middle), anchor: .start)
    for (box, name) in zip(boxes, names) {
      canvas.fill(.roundedRect(box, radius: 11), theme.panel, Tag(.panel, style: "links"), in: .band)
      canvas.stroke(.roundedRect(box, radius: 11), theme.ink, width: 1.2, tag, in: .lane)
      write(name, theme.ink, at: box.center, anchor: .middle)
    }
    for (left, right) in zip(boxes, boxes.dropFirst()) {
      canvas.stroke(.line(Point(left.maxX, middle), Point(right.minX, middle)), theme.ink, width: 1.6, tag, in: .lane)
    }
    let cut = Point(boxes[1].center.x, boxes[1].maxY + Self.drop)
    for (box, end) in [(boxes[0], cut.x - 24), (boxes[2], cut.x + 24)] {
      let way = [Point(box.center.x, box.maxY), Point(box.center.x, cut.y), Point(end, cut.y)]
      canvas.stroke(.polyline(way), theme.fail, width: 1.6, dash: [4, 3], tag, in: .lane)
    }
    canvas.stroke(
      .cross(in: Rect(center: cut - Point(13, 0), width: 8, height: 8)), theme.fail, width: 2, tag, in: .mark)
    write("cut", theme.fail, at: cut - Point(3, 0.6), anchor: .start)
    return cut.y + 10
  }
}
