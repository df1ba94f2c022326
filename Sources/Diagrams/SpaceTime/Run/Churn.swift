import Dialects
import Facts
import Scenes
import Timelines

/// A stretch of a chronicle in which leaders come and go. It is enlarged; the overview has a box in place of slivers.
struct Churn {
  /// In order: it lasts from the beginning of the first to the end of the last.
  let standstills: [Stretch]

  /// So many leads in a row, each beginning within so many pixels of the last, are too close.
  private static let leastLeads = 3
  private static let leastBetweenLeads = 44.0
  /// Above and below a lane, in pixels.
  private static let reach = TrafficBars.reachInGist.before + 1

  var from: Instant { standstills[0].from }
  var to: Instant { standstills[standstills.count - 1].to }

  /// The one with most leaders; nil where there is none. Leads that the deaf end one after the other count as close.
  init?(in story: DrawnRun, on time: TimeMap) {
    let (facts, episodes) = (story.facts, Episodes(of: story.facts))
    let disruptions = facts.cuts.compactMap(episodes.disruption)
    let rows = facts.leaderships.dropFirst().reduce(into: [[Leadership]]()) { rows, lead in
      let isClose = rows.last?.last.map { last in
        time.position(lead.stretch.from) - time.position(last.stretch.from) < Self.leastBetweenLeads
          || disruptions.contains { $0.deposed.dropFirst().contains(last) }
      }
      if isClose == true { rows[rows.count - 1].append(lead) } else { rows.append([lead]) }
    }
    guard let row = rows.max(by: { $0.count < $1.count }), row.count >= Self.leastLeads else { return nil }
    let (first, last) = (row[0].stretch.from, row[row.count - 1].stretch.from)
    let all = episodes.chronicle.map { $0.weakness?.stretches ?? $0.standstills.map(\.stretch) } ?? []
    let standstills = all.filter { first <= $0.to && $0.from <= last }
    guard standstills.count >= Self.leastLeads, let begin = standstills.first?.from, let end = standstills.last?.to,
      story.from <= begin,
      end <= story.to
    else { return nil }
    self.standstills = standstills
  }

  func overlaps(_ stretch: Stretch) -> Bool { stretch.from < to && from < stretch.to }

  /// The runs of lanes that a box covers: those on which no fault and no lasting lead is to be seen, if one of them leads at all.
  func runs(among lanes: [NodeID], in story: DrawnRun) -> [Range<Int>] {
    let enclosed = story.enclosures(among: lanes).filter { overlaps($0.cut.stretch) }.flatMap(\.nodes)
    let down = story.facts.outages.filter { $0.stretch.from <= to && from <= $0.stretch.to }.map(\.node)
    let lasting = story.facts.leaderships.filter { $0.stretch.from < from && to < $0.stretch.to }.map(\.node)
    let cuts = story.facts.cuts.filter { overlaps($0.stretch) }
    let free = lanes.filter { !(enclosed + down + lasting).contains($0) }
    guard story.facts.leaderships.contains(where: { overlaps($0.stretch) && free.contains($0.node) }) else { return [] }
    return lanes.indices.reduce(into: []) { runs, place in
      guard free.contains(lanes[place]) else { return }
      if let last = runs.last, last.upperBound == place,
        !cuts.contains(where: { story.hasWall(of: $0, among: lanes, after: place - 1) })
      {
        runs[runs.count - 1] = last.lowerBound..<place + 1
      } else {
        runs.append(place..<place + 1)
      }
    }
  }

  /// Whether a box covers a lane at an instant.
  func covering(_ lanes: [NodeID], in story: DrawnRun) -> (NodeID, Instant) -> Bool {
    let covered = runs(among: lanes, in: story).flatMap { lanes[$0] }
    return { node, instant in from <= instant && instant <= to && covered.contains(node) }
  }

  func boxes(on axes: Axes, in story: DrawnRun) -> [Rect] {
    runs(among: axes.lanes, in: story).map { run in
      axes.rect(
        along: axes.time.position(from), axes.time.position(to), across: axes.positions[run.lowerBound] - Self.reach,
        axes.positions[run.upperBound - 1] + Self.reach)
    }
  }
}

extension Panel {
  var boxesOfChurn: [Rect] { story.churn?.boxes(on: axes, in: story) ?? [] }

  /// The tallest box says "leaders come and go": level where it is wide enough, or else upright.
  func drawChurn(on canvas: inout Canvas) {
    let (theme, boxes, leaders) = (canvas.theme, boxesOfChurn, story.dialect.noun(.leader).many)
    for outline in boxes.map({ Path.roundedRect($0, radius: 2) }) {
      canvas.fill(outline, theme.appendFill, Tag(.fold, style: "churn"), in: .mark)
    }
    guard let box = boxes.max(by: { $0.height < $1.height }) else { return }
    func width(_ words: String) -> Double { canvas.width(words, size: Metrics.smallSize, weight: .semibold) }
    let leading = 14.0
    let level = [[leaders, "come and go:", "see below"], [leaders, "come", "and go"]].first { lines in
      lines.allSatisfy { width($0) <= box.width - 8 } && leading * Double(lines.count) <= box.height
    }
    let upright = ["\(leaders) come and go: see below", "\(leaders) come and go", "see below"].first {
      width($0) <= box.height - 10 && leading <= box.width
    }
    let places =
      level?.enumerated().map { ($1, Point(0, 4 + leading * Double($0 - 1))) }
      ?? upright.map { [($0, Point(4, 0))] } ?? []
    for (words, offset) in places {
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: theme.ink, at: box.center + offset, anchor: .middle,
        angle: level == nil ? -90 : 0, Tag(.foldText, style: "churn"))
    }
  }
}
