import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The row "members" of a run in which they change: how many vote from when on, and who came or went.
struct MemberRow {
  static let title = "members"
  @Boxed private var run: DrawnRun
  private let time: TimeMap
  /// By the places of the changes among those of the run.
  private let parts: Crowding<Int>

  init(_ run: DrawnRun, _ time: TimeMap) {
    (self.run, self.time) = (run, time)
    let seen = run.facts.memberships.indices.filter { index in
      let stretch = Self.stretch(index, run)
      return stretch.from < run.to && run.from < stretch.to
    }
    parts = Crowding(seen.count > 1 ? seen : [], most: RowCapacity.alone, in: run.window, place: time.position) {
      Self.stretch($0, run)
    }
  }

  /// How long a change is in force.
  private static func stretch(_ index: Int, _ run: DrawnRun) -> Stretch {
    let all = run.facts.memberships
    return Stretch(from: all[index].at, to: index + 1 < all.count ? all[index + 1].at : run.facts.header.end)
  }

  /// From the longest to the shortest.
  private func words(_ index: Int) -> [String] {
    let change = run.facts.memberships[index]
    let joint = change.halves.map { "\($0)" }
    guard joint.isEmpty else { return ["joint: \(joint[0]) and \(joint[1])", "joint"] }
    let (voters, learners) = (change.voters.count, change.learners.count)
    let count = "\(voters)\(learners == 0 ? "" : " + \(learners)")"
    // Who comes by a joint configuration has joined in that, and who goes leaves only now.
    let joints = run.facts.memberships[..<index].reversed().prefix { !$0.halves.isEmpty }
    let come = (joints + [change]).flatMap { $0.joined + $0.joinedAsLearners }.filter { !change.left.contains($0) }
    let news = [("−", change.left), ("+", come)].flatMap { sign, nodes in
      nodes.map { sign + run.timeline.name($0) }
    }
    let long =
      "\(voters) \(run.dialect.words[.cast].form(voters))\(learners == 0 ? "" : ", \(learners) learn\(learners == 1 ? "s" : "")")"
    // The steps of a post-mortem say who comes and goes.
    if run.showsDecisive {
      let parts = [(voters, "voter"), (learners, "learner")].filter { $0.0 > 0 }
      return [parts.map { Wording.count($0, $1, digits: true) }.joined(separator: ", "), count]
    }
    return (index == 0 || news.isEmpty ? [] : ["\(long): \(news.joined(separator: " "))"]) + [long, count]
  }

  /// Draws the row from `y` on and returns the y below; nothing where the same nodes take part all the time.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    guard !parts.singles.isEmpty || !parts.crowds.isEmpty else { return y }
    canvas.drawTitle(Self.title, ofRowAt: y, before: time)
    for crowd in parts.crowds {
      let band = time.block(crowd.stretch.from, crowd.stretch.to, below: y)
      canvas.drawCrowd(band, words: crowd.words(counting: "configurations"), room: time.unfolded(band))
    }
    for index in parts.singles {
      let stretch = Self.stretch(index, run)
      let rect = time.block(max(stretch.from, run.from), min(stretch.to, run.to), below: y)
      let room = time.unfolded(rect)
      let fitting = words(index).first { canvas.width($0, size: Metrics.labelSize) <= room.width - 6 }
      canvas.drawPlainBlock(rect, saying: fitting, in: room, style: "members")
    }
    return y + Metrics.stripHeight + LeaderStrip.air
  }
}
