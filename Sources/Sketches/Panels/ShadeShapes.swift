import Scenes

/// Shade and shadows as flat shapes that a hand can copy: closed outlines in the frame, holes among them.
struct ShadeShapes {
  /// So many sharp turns to and fro in a row, on legs shorter than 1.5 % of the width, are a saw.
  static let teeth = 6

  var onTable: [[Point]]
  /// All of the objects that no light reaches.
  var shade: [[Point]]
  /// The part of it on which a shadow falls.
  var onObjects: [[Point]]

  init(_ view: View) {
    let objects = view.buffer.mask { _ in true }
    func tidy(_ mask: Mask) -> Mask { mask.smoothed().smoothed().intersection(objects).withoutScraps() }
    let cast = view.castOnObjects()
    var dark = view.formShade(below: 0.13)
    dark.formUnion(cast)
    dark = tidy(dark)
    onTable = view.castOnTable.outlines()
    shade = dark.outlines()
    onObjects = tidy(cast.intersection(dark)).outlines()
  }

  var faults: [CompositionFault] { (onTable + shade + onObjects).compactMap(Self.fault) }

  static func fault(_ outline: [Point]) -> CompositionFault? {
    let area = zip(outline, outline.dropFirst() + outline.prefix(1)).reduce(0) { $0 + $1.0.cross($1.1) } / 2
    // Holes go round the other way; drawing an outline takes a little off a shape.
    if area > 0, area < Mask.scrap * 0.7 {
      return CompositionFault(.scraps, "a shadow of \(area.percent) stands alone")
    }
    let corners = Polyline.simplified(outline, tolerance: 0.0012)
    let legs = zip(corners, corners.dropFirst()).map { $1 - $0 }
    var (run, last) = (0, 0.0)
    for (first, second) in zip(legs, legs.dropFirst()) {
      let turn = angle(first.cross(second), first.dot(second))
      let isTooth = turn.magnitude > .degrees(50) && max(first.length, second.length) < 0.015
      (run, last) = (!isTooth ? 0 : turn * last < 0 ? run + 1 : 1, turn)
      if run >= teeth { return CompositionFault(.scraps, "the edge of a shadow turns to and fro \(run) times") }
    }
    return nil
  }
}
