import Scenes

extension Page {
  /// A bar whose parts are as long as they last: phases above, their parts below. Returns its lower edge.
  mutating func timingBar(_ timing: Timing, left: Double, right: Double, top: Double) -> Double {
    let perSecond = (right - left) / Double(timing.seconds)
    var x = left
    var lowest = top + 26
    for (index, phase) in timing.phases.enumerated() {
      let width = Double(phase.seconds) * perSecond
      let cell = Rect(minX: x, minY: top, maxX: x + width - 2.5, maxY: top + 26)
      fill(.roundedRect(cell, radius: 3), Palette.panel)
      let time = timing.seconds > 600 ? "\(phase.seconds / 60) min" : phase.seconds.minutes
      // A short phase shows its number; its name stands over its panel.
      let name = "\(index + 1) \(phase.name)"
      let room = cell.width - self.width(time, size: 12) - 17
      let isLong = self.width(name, size: 12.5, weight: .semibold) < room
      text(isLong ? name : "\(index + 1)", size: 12.5, weight: .semibold, at: Point(x + 6, top + 17.2))
      text(time, size: 12, Palette.muted, at: Point(cell.maxX - 6, top + 17.2), anchor: .end)
      lowest = max(lowest, parts(phase, x: x, top: top + 28, perSecond))
      x += width
    }
    return lowest
  }

  /// The parts of a phase: a rule to scale for each, and below it its name and minutes.
  private mutating func parts(_ phase: Timing.Phase, x: Double, top: Double, _ perSecond: Double) -> Double {
    var start = x
    for part in phase.parts {
      let cell = Rect(minX: start, minY: top, maxX: start + Double(part.seconds) * perSecond - 2.5, maxY: top + 2)
      fill(.rect(cell), Palette.hair)
      text(part.caption, size: 11.2, Palette.muted, at: Point(cell.center.x, top + 15), anchor: .middle)
      start = cell.maxX + 2.5
    }
    return phase.parts.isEmpty ? top - 2 : top + 15
  }
}

extension Int {
  /// Seconds as "1:30".
  var minutes: String { "\(self / 60):" + (self % 60 < 10 ? "0" : "") + "\(self % 60)" }
}
