import Dialects
import Facts
import Scenes
import Timelines

// A lead that would vanish under the sign of its end has a wedge below its lane: else a candidate would seem to fall.

extension Panel {
  /// In pixels.
  private static let (longestBrief, belowLane) = (10.0, 14.0)

  var briefLeads: [Rect] {
    let leads =
      style.isOfPostMortem
      ? story.seen.leaderships.filter { story.from < $0.stretch.from && $0.stretch.to < story.to } : []
    return (leads.count > Episodes.detailed ? [] : leads).compactMap { lead in
      let (from, to) = (axes.time.position(lead.stretch.from), axes.time.position(lead.stretch.to))
      guard to - from < Self.longestBrief, axes.lanes.contains(lead.node), !axes.time.isFolded(lead.stretch.from) else {
        return nil
      }
      return Self.wedge(at: Point((from + to) / 2, axes.across(lead.node) + Self.belowLane))
    }
  }

  private static func wedge(at centre: Point) -> Rect { Rect(center: centre, width: 10, height: 8) }

  private static func draw(wedge: Rect, _ tag: Tag, on canvas: inout Canvas) {
    let corners = [Point(wedge.center.x, wedge.minY), Point(wedge.maxX, wedge.maxY), Point(wedge.minX, wedge.maxY)]
    canvas.fill(.polyline(corners, closed: true), canvas.theme.append, tag, in: .mark)
  }

  func drawBriefLeads(on canvas: inout Canvas) {
    for wedge in briefLeads { Self.draw(wedge: wedge, Tag(.decoration, style: "brief lead"), on: &canvas) }
  }

  var legendOfBriefLeads: [Page.LegendEntry] {
    let entry = Page.LegendEntry(words: "\(story.dialect.ribbon(.leader)) for a moment", swatchWidth: 10) {
      Self.draw(wedge: Self.wedge(at: $1 + Point(5, 0)), Tag(.legend), on: &$0)
    }
    return briefLeads.isEmpty ? [] : [entry]
  }
}
