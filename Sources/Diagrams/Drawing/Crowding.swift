import Facts
import Scenes
import Telling
import Timelines

/// The things of one row along an axis of time, parted into those that are drawn each by itself and crowds, each of which is one band.
///
/// However many they are, a row costs no more than it has pixels, and what is rare in it keeps its own sign.
struct Crowding<Thing> {
  /// Three or more things in a row, each with too little room.
  struct Crowd {
    /// In the order in which they begin, each with its part in the window.
    fileprivate let parts: [(thing: Thing, stretch: Stretch)]
    /// From the beginning of the first until all are over.
    let stretch: Stretch

    var members: [Thing] { parts.map(\.thing) }
    var count: Int { parts.count }

    /// For how much of its time one of some members lasts: "40 %"; nil when none is of them, or it takes no time.
    func share(of isCounted: (Thing) -> Bool = { _ in true }) -> String? {
      let counted = parts.filter { isCounted($0.thing) }.map(\.stretch)
      let free = Stretch.gaps(between: counted, from: stretch.from, until: stretch.to)
      let covered = free.reduce(stretch.length) { $0 - $1.length }
      return counted.isEmpty || stretch.length == .zero
        ? nil : Wording.percent(Int(covered.microseconds), of: Int(stretch.length.microseconds))
    }
  }

  /// In the order in which they were given, as long as there is no crowd; otherwise by their beginnings.
  private(set) var singles: [Thing] = []
  private(set) var crowds: [Crowd] = []

  /// O(things × log things).
  ///
  /// - Parameters:
  ///   - most: how many singles and crowds the row may have together.
  ///   - window: the time that is drawn; all things have a part in it.
  ///   - place: where an instant of the window is on the axis, in pixels.
  init(
    _ things: [Thing], most: Int, in window: ClosedRange<Instant>, place: (Instant) -> Double,
    stretch: (Thing) -> Stretch
  ) {
    guard things.count > max(most, 2) else {
      singles = things
      return
    }
    let parts = things.map { thing in
      let whole = stretch(thing)
      return (thing: thing, stretch: Stretch(from: window.nearest(to: whole.from), to: window.nearest(to: whole.to)))
    }.sorted { $0.stretch.from < $1.stretch.from }
    // A thing has the room until it is over or the next begins, whichever is later.
    let rooms = parts.indices.map { index in
      let (own, next) = (parts[index].stretch, parts[min(index + 1, parts.count - 1)].stretch)
      return place(max(own.to, next.from)) - place(own.from)
    }
    for group in Self.groups(withRooms: rooms, most: max(most, 2)) {
      guard group.count > 1 else {
        singles.append(parts[group.lowerBound].thing)
        continue
      }
      let end = parts[group].map(\.stretch.to).max() ?? window.upperBound
      crowds.append(
        Crowd(parts: Array(parts[group]), stretch: Stretch(from: parts[group.lowerBound].stretch.from, to: end)))
    }
  }

  /// The room that a thing needs to stand alone is doubled until few enough are left; in the end all are one crowd.
  private static func groups(withRooms rooms: [Double], most: Int) -> [Range<Int>] {
    var needed = 4.0
    while true {
      var groups: [Range<Int>] = []
      var start = 0
      while start < rooms.count, groups.count <= most {
        let tight = rooms[start...].prefix { $0 < needed }.count
        groups.append(start..<start + (tight >= 3 ? tight : 1))
        start = groups[groups.count - 1].upperBound
      }
      if groups.count <= most { return groups }
      needed *= 2
    }
  }
}

extension ClosedRange {
  fileprivate func nearest(to value: Bound) -> Bound { Swift.min(Swift.max(value, lowerBound), upperBound) }
}

/// How much a row holds before its things are crowds.
enum RowCapacity {
  /// Of a row above a plot, which has its width to itself.
  static let alone = 120

  /// Of each of many rows, so that the picture as a whole stays small.
  static func each(of rows: Int) -> Int { min(max(600 / max(rows, 1), 16), 200) }
}

extension Canvas {
  /// The style by which the band of a crowd is known.
  static let crowdStyle = "crowd"

  /// A band for things too close to be drawn apart, ruled as if each had left a line. The legend says so by itself.
  ///
  /// - Parameters:
  ///   - words: what it stands for, from the longest form to the shortest; the first that fits `room` is drawn.
  ///   - room: where the words may stand; all of the band unless given.
  mutating func drawCrowd(
    _ band: Rect, words: [String], room: Rect? = nil, _ kind: Tag.Kind = .strip, node: String? = nil,
    in layer: Layer = .band, isDown: Bool = false
  ) {
    hasCrowd = true
    fillCrowd(band, Tag(kind, node: node, style: Self.crowdStyle), in: layer, hint: words.first, isDown: isDown)
    let room = room ?? band
    let (length, breadth) = isDown ? (room.height, room.width) : (room.width, room.height)
    guard breadth >= 12.5, let fitting = words.first(where: { width($0, size: Metrics.smallSize) <= length - 14 })
    else { return }
    let (along, across) = (width(fitting, size: Metrics.smallSize) + 8, breadth - 1.2)
    let patch = Rect(center: room.center, width: isDown ? across : along, height: isDown ? along : across)
    fill(.rect(patch), theme.panel, Tag(.knockout, node: node), in: layer)
    text(
      fitting, size: Metrics.smallSize, color: theme.ink, at: room.center + (isDown ? Point(3.8, 0) : Point(0, 3.8)),
      anchor: .middle, angle: isDown ? -90 : 0,
      Tag(kind == .ribbon ? .roleWord : .stripText, node: node, style: Self.crowdStyle))
  }

  fileprivate mutating func fillCrowd(
    _ band: Rect, _ tag: Tag, in layer: Layer, hint: String? = nil, isDown: Bool = false
  ) {
    fill(.rect(band), theme.panel, Tag(.panel, node: tag.node, style: tag.style), in: layer, hint: hint)
    add(.hatch(.rect(band), Hatch(theme.rule, width: 0.8, gap: 3, angle: isDown ? 0 : 90)), tag, in: layer)
    stroke(.rect(band), theme.muted, width: 1, tag, in: layer)
  }
}

extension Page.LegendEntry {
  /// What the band of a crowd means.
  static var crowd: Self {
    Self(words: "changes too close to be drawn apart", swatchWidth: 22) { canvas, point in
      canvas.fillCrowd(
        Rect(minX: point.x, minY: point.y - 6.5, maxX: point.x + 22, maxY: point.y + 6.5),
        Tag(.legend, style: Canvas.crowdStyle), in: .mark)
    }
  }
}

extension Crowding.Crowd {
  /// "5,000 cuts, 50 % of the time", and its shorter forms.
  func words(counting noun: String, isTimed: Bool = false) -> [String] {
    let number = count.formattedWithSeparators
    let timed = share().map { ["\(number) \(noun), \($0) of the time"] } ?? []
    return (isTimed ? timed : []) + ["\(number) \(noun)", number]
  }
}
