import Scenes
import Timelines

/// The logical clocks that a picture is asked to write where messages leave and arrive.
struct ClockStamps {
  struct Place: Hashable {
    var node: NodeID
    var at: Instant
  }

  /// Longer vectors are not read, and would fill the memory of a long run.
  private static let longestVector = 12

  private let kind: FigureOptions.Stamps
  private let names: [String]
  /// What stands at the points of the picture's window and lanes; where one point has several steps, each of them.
  private(set) var words: [Place: String] = [:]
  private var isTooLong: Bool { kind == .vector && names.count > Self.longestVector }

  init(_ kind: FigureOptions.Stamps, of story: DrawnRun) {
    (self.kind, names) = (kind, story.timeline.nodes)
    guard !isTooLong else { return }
    let shown = Set(story.nodes)
    for step in LogicalClocks(story.timeline, until: story.to, withVectors: kind == .vector).steps
    where step.at >= story.from && shown.contains(step.node) {
      let clock = (kind == .vector ? step.vector : [step.lamport]).map { "\($0)" }.joined(separator: ",")
      let place = Place(node: step.node, at: step.at)
      words[place] = words[place].map { "\($0); \(clock)" } ?? clock
    }
  }

  static func tag(_ place: Place, in timeline: Timeline) -> Tag {
    Tag(.label, node: timeline.name(place.node), style: "clock \(place.at.microseconds)")
  }

  /// What the numbers are, and how many of them are not on `canvas`, on which `panels` are drawn.
  func legend(of panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    let written = Set(
      canvas.items.filter { $0.tag.kind == .label && $0.tag.style?.hasPrefix("clock ") == true }.map(\.tag)
    ).count
    let order = names.joined(separator: ",")
    let name = kind == .lamport ? "Lamport clock" : "vector clock" + (order.count <= 24 ? " of \(order)" : "")
    var texts = written == 0 ? [] : ["numbers: \(name)", "a receipt and what is sent at once are one step"]
    if isTooLong { texts.append("no room for a vector clock of \(names.count) nodes") }
    if written < words.count {
      let folded = words.keys.count { place in panels.allSatisfy { $0.axes.time.isFolded(place.at) } }
      let share = "\((words.count - written).formattedWithSeparators) of \(words.count.formattedWithSeparators)"
      texts.append(
        "no room for \(share) clock values" + (folded == 0 ? "" : " (\(folded.formattedWithSeparators) in folds)"))
    }
    return texts.map { Page.LegendEntry(words: $0, swatchWidth: -7) { _, _ in } }
  }
}

extension Panel {
  /// Writes the clocks beside the ends of the messages that are drawn, as far as there is room.
  func drawStamps(with placer: inout LabelPlacer, on canvas: inout Canvas) {
    guard let stamps = story.stamps else { return }
    let ends = arrows.map(\.arrow).flatMap { arrow in
      [ClockStamps.Place(node: arrow.source, at: arrow.start), ClockStamps.Place(node: arrow.target, at: arrow.end)]
    }
    let (first, last) = (axes.time.windows.first?.from ?? .zero, axes.time.windows.last?.to ?? .zero)
    let places = Set(ends).filter {
      first <= $0.at && $0.at <= last && !axes.time.isFolded($0.at) && stamps.words[$0] != nil
    }
    for node in axes.lanes {
      let own = places.filter { $0.node == node }.sorted { $0.at < $1.at }
      let alongs = [-Double.infinity] + own.map { axes.time.position($0.at) } + [.infinity]
      for (index, place) in own.enumerated() {
        // Nearer to the step before or after, it would be read as theirs.
        let reach = (alongs[index] - alongs[index + 1]) / 2...(alongs[index + 2] - alongs[index + 1]) / 2
        let text = placer.place(
          stamp: stamps.words[place] ?? "", beside: cover(at: place), reach: reach, axes, color: canvas.theme.ink,
          on: canvas)
        if let text { canvas.add(.text(text), ClockStamps.tag(place, in: story.timeline), in: .text) }
      }
    }
  }

  /// What lies on the lane at a point: its line or ribbon, pills and marks.
  private func cover(at place: ClockStamps.Place) -> Rect {
    let (along, across) = (axes.time.position(place.at), axes.across(place.node))
    let isRibbon =
      lanes[place.node]?.stretches.contains { $0.condition.isRibbon && $0.from <= place.at && place.at <= $0.to }
      ?? false
    let boxes =
      pills.filter { $0.node == place.node }.compactMap(\.rect)
      + marks.filter { $0.node == place.node && $0.outside == nil }.map(\.rect)
    let band = axes.rect(along: along - 3, along + 3, across: across - 60, across + 60)
    let edges = boxes.filter(band.touches).flatMap {
      [Point($0.minX, $0.minY), Point($0.maxX, $0.maxY)].map(axes.across)
    }
    let half = isRibbon ? style.ribbon : 1
    return axes.rect(
      along: along, along, across: min(edges.min() ?? across, across - half), max(edges.max() ?? across, across + half))
  }
}
