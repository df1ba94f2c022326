public import Scenes

/// Many pictures, small, on one page: to see at a glance which of them is worse than the others.
public enum ThumbnailSheet {
  private static let columns = 8
  private static let width = 170.0
  private static let gap = 14.0

  /// A page about 1,500 px wide, with each picture under its name, in the column that is the shortest so far.
  public static func scene(
    of pictures: [(name: String, scene: Scene)], headline: String, subtitle: String, _ measurer: any TextMeasurer
  ) -> Scene {
    var canvas = Canvas(theme: .light, measurer: measurer)
    let page = Page(width: Double(columns) * (width + gap) - gap + 2 * Metrics.margin)
    var bottoms = Array(repeating: page.drawHeader(headline, subtitle, on: &canvas), count: columns)
    var items: [Item] = []
    for (name, picture) in pictures {
      let column = bottoms.indices.min { bottoms[$0] < bottoms[$1] } ?? 0
      let (origin, scale) = (
        Point(page.left + Double(column) * (width + gap), bottoms[column] + 6), width / picture.width
      )
      let frame = Rect(minX: origin.x, minY: origin.y, maxX: origin.x + width, maxY: origin.y + picture.height * scale)
      canvas.text(
        canvas.clipped(name, size: Metrics.smallSize, width: width), size: Metrics.smallSize, color: canvas.theme.ink,
        at: origin - Point(0, 5), Tag(.legendText))
      canvas.fill(.rect(frame), picture.background, Tag(.panel), in: .ground)
      canvas.stroke(.rect(frame), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      items += picture.items.map { $0.placed(at: origin, scale: scale) }
      bottoms[column] = frame.maxY + gap + 12
    }
    var scene = Scene(width: page.width, height: (bottoms.max() ?? 0).rounded(.up), background: canvas.theme.paper)
    scene.items = canvas.items + items
    (scene.title, scene.description) = (headline, subtitle)
    return scene
  }
}
