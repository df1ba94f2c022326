import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The row "members" of a run in which they change: how many vote from when on, and who came or went.
struct MemberRow {
  static let title = "members"
  private let run: DrawnRun
  private let time: TimeMap
  private let parts: [Part]

  private struct Part {
    var from: Instant
    var to: Instant
    /// From the longest to the shortest.
    var words: [String]
  }

  init(_ run: DrawnRun, _ time: TimeMap) {
    (self.run, self.time) = (run, time)
    let all = run.facts.memberships
    let parts = all.indices.map { index -> Part in
      let change = all[index]
      let (voters, learners) = (change.voters.count, change.learners.count)
      let count = "\(voters)\(learners == 0 ? "" : " + \(learners)")"
      let news = [("−", change.left), ("+", change.joined + change.joinedAsLearners)].flatMap { sign, nodes in
        nodes.map { sign + run.timeline.name($0) }
      }
      let long =
        "\(voters) \(run.dialect.words[.cast].form(voters))\(learners == 0 ? "" : ", \(learners) learn\(learners == 1 ? "s" : "")")"
      let joint = change.halves.map { "\($0)" }
      let told = index == 0 || news.isEmpty ? [] : ["\(long): \(news.joined(separator: " "))"]
      return Part(
        from: change.at, to: index + 1 < all.count ? all[index + 1].at : run.facts.header.end,
        words: joint.isEmpty ? told + [long, count] : ["joint: \(joint[0]) and \(joint[1])", "joint"])
    }.filter { $0.from < run.to && run.from < $0.to }
    self.parts = parts.count > 1 ? parts : []
  }

  /// Draws the row from `y` on and returns the y below; nothing where the same nodes take part all the time.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    guard !parts.isEmpty else { return y }
    let theme = canvas.theme
    canvas.text(
      Self.title, size: Metrics.smallSize, color: theme.muted,
      at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    for part in parts {
      let start = time.position(max(part.from, run.from)) + 0.75
      let end = max(time.position(min(part.to, run.to)) - 0.75, start + 1)
      let rect = Rect(minX: start, minY: y, maxX: end, maxY: y + Metrics.stripHeight)
      let area = Path.roundedRect(rect, radius: 2)
      canvas.fill(area, theme.panel, Tag(.panel, style: "members"), in: .band)
      canvas.stroke(area, theme.rule, width: 0.8, Tag(.panel, style: "members"), in: .band)
      let room = time.unfolded(rect)
      let fitting = part.words.first { canvas.width($0, size: Metrics.labelSize) <= room.width - 6 }
      guard let fitting else { continue }
      canvas.text(
        fitting, size: Metrics.labelSize, color: theme.ink, at: Point(room.center.x, room.center.y + 4),
        anchor: .middle, Tag(.stripText))
    }
    return y + Metrics.stripHeight + LeaderStrip.air
  }
}
