import Facts
import Scenes
import Timelines

/// What a small run shows of its elections beside their messages, or in their place: a notch in the ribbon of a candidate where it
/// stands again, and a trunk from a winner to those whose votes have elected it.
struct CompactElections {
  /// The votes that a winner has counted, at the instant at which it wins.
  struct Trunk {
    let winner: NodeID
    let at: Instant
    let voters: [NodeID]
  }

  private(set) var notches: [(node: NodeID, at: Instant)] = []
  private(set) var trunks: [Trunk] = []

  /// In pixels: two notches of a lane, or two trunks, that would stand closer are left out.
  private static let leastApart = 7.0
  /// In pixels, behind a notch.
  private static let leastRibbon = 2.0
  /// Of more, few would stand apart.
  static let most = 500
  private static let dot = 2.4
  /// Of paper, round a dot and a notch: either may stand on the ribbon of a leader.
  private static let rim = 1.0

  init() {}

  /// - Parameter hasVotes: whether votes are lines.
  init(of run: CompactRun, _ story: DrawnRun, hasVotes: Bool) {
    guard run.row.hasElections || run.row.hasBallots && run.row.isThicket, run.nodes.count <= CompactTicks.mostLanes,
      let time = run.time
    else { return }
    func isShown(_ node: NodeID, _ at: Instant) -> Bool {
      run.lanes[node] != nil && story.contains(at) && !time.isTornOut(at)
    }
    func isApart(_ at: Instant, among all: [Instant]) -> Bool {
      all.count { abs(time.position($0) - time.position(at)) < Self.leastApart } == 1
    }
    let elections = run.row.facts.elections.filter { $0.start <= story.to }
    let again = elections.flatMap(\.candidacies).filter { candidacy in
      isShown(candidacy.node, candidacy.start) && run.isStanding(candidacy.node, justBefore: candidacy.start)
    }
    let won = elections.compactMap(Trunk.init).filter { isShown($0.winner, $0.at) }
    if !run.hasRoleWords, again.count <= Self.most {
      notches = again.filter { candidacy in
        let length = time.position(min(candidacy.end ?? story.to, story.to)) - time.position(candidacy.start)
        return length >= Self.leastRibbon
          && isApart(candidacy.start, among: again.filter { $0.node == candidacy.node }.map(\.start))
      }.map { ($0.node, $0.start) }
    }
    guard !hasVotes, won.count <= Self.most else { return }
    trunks = won.filter { isApart($0.at, among: won.map(\.at)) }.map { trunk in
      Trunk(winner: trunk.winner, at: trunk.at, voters: trunk.voters.filter { run.lanes[$0] != nil })
    }.filter { !$0.voters.isEmpty }
  }

  func draw(of run: CompactRun, _ axes: Axes, on canvas: inout Canvas) {
    let timeline = run.row.run.timeline
    for (node, at) in notches {
      let (along, across) = (axes.time.position(at), axes.across(node))
      let cap = axes.rect(along: along, along + 1.6, across: across - run.ribbon - 0.7, across + run.ribbon + 0.7)
      Self.drawNotch(cap, Tag(.mark, node: timeline.name(node), style: "stands again"), on: &canvas)
    }
    for trunk in trunks {
      let (along, places) = (axes.time.position(trunk.at), ([trunk.winner] + trunk.voters).map(axes.across))
      let ends = [places.min(), places.max()].compactMap(\.self).map { axes.point(along: along, across: $0) }
      let tag = Tag(.connector, node: timeline.name(trunk.winner), style: "votes")
      canvas.stroke(.polyline(ends), canvas.theme.yes, width: 1.3, tag, in: .band)
      for voter in trunk.voters {
        Self.drawVote(
          at: axes.point(trunk.at, voter), Tag(.mark, node: timeline.name(voter), style: "vote"), on: &canvas)
      }
    }
  }

  private static func drawNotch(_ cap: Rect, _ tag: Tag, on canvas: inout Canvas) {
    let layer: Canvas.Layer = tag.kind == .legend ? .mark : .lane
    canvas.fill(.rect(cap.inset(by: -rim)), canvas.theme.paper, Tag(.knockout), in: layer)
    canvas.fill(.rect(cap), canvas.theme.ask, tag, in: layer)
  }

  private static func drawVote(at point: Point, _ tag: Tag, on canvas: inout Canvas) {
    if tag.kind != .legend {
      canvas.fill(.circle(point, radius: dot + rim), canvas.theme.paper, Tag(.knockout), in: .head)
    }
    canvas.fill(.circle(point, radius: dot), canvas.theme.yes, tag, in: .head)
  }

  static func legend(_ runs: [CompactRun]) -> [Page.LegendEntry] {
    let again = Page.LegendEntry(words: "stands again", swatchWidth: 20) { canvas, point in
      let middle = point + Point(10, 0)
      CompactRun.drawCandidacy(Rect(center: middle, width: 20, height: 8), .candidate, .right, of: nil, on: &canvas)
      drawNotch(Rect(center: middle, width: 1.6, height: 9.4), Tag(.legend), on: &canvas)
    }
    let areBallots = runs.allSatisfy { $0.row.hasBallots || $0.elections.trunks.isEmpty }
    let vote = Page.LegendEntry(words: areBallots ? "promise in a quorum" : "elects the winner", swatchWidth: 6) {
      canvas, point in
      canvas.stroke(
        .line(point + Point(3, -4), point + Point(3, 7)), canvas.theme.yes, width: 1.3, Tag(.legend), in: .mark)
      drawVote(at: point + Point(3, -4), Tag(.legend), on: &canvas)
    }
    return (runs.allSatisfy(\.elections.notches.isEmpty) ? [] : [again])
      + (runs.allSatisfy(\.elections.trunks.isEmpty) ? [] : [vote])
  }
}

extension CompactElections.Trunk {
  /// Nil unless the election is won. Votes that arrive later have not elected anybody.
  fileprivate init?(_ election: Election) {
    guard case .won(let winner, let at) = election.outcome,
      let votes = election.candidacies.first(where: { $0.node == winner })?.votes
    else { return nil }
    let voters = votes.filter { $0.isGrant && $0.received ?? .never <= at }.map(\.voter)
    self.init(winner: winner, at: at, voters: Set(voters).sorted())
  }
}

extension CompactRun {
  fileprivate func isStanding(_ node: NodeID, justBefore at: Instant) -> Bool {
    lanes[node]?.stretches.contains { $0.condition == .up(.candidate) && $0.from < at && at <= $0.to } ?? false
  }
}
