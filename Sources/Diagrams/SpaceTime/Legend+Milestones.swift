import Dialects
import Scenes

extension Legend {
  /// What the steps that a dialect names, and changes of the voters, add to a picture.
  static func milestoneEntries(
    _ marks: [MarkLayout], spared: [Sign], _ said: SaidInPlace?, _ dialect: Dialect, _ theme: Theme
  ) -> [Page.LegendEntry] {
    func count(_ rank: Int) -> Int { marks.count { $0.kind == .milestone(rank: rank) } }
    func step(_ words: String, isHollow: Bool) -> Page.LegendEntry {
      Page.LegendEntry(words: words, swatchWidth: 10) { canvas, point in
        canvas.drawStep(at: point + Point(5, 0), isHollow: isHollow, paper: theme.paper, Tag(.legend))
      }
    }
    let ranks = dialect.milestones.indices.filter { rank in
      count(rank) > 0 || spared.contains { $0.kind == .milestone(rank: rank) }
    }
    var names: [String] = []
    for rank in ranks {
      let name = dialect.milestones[rank].word ?? dialect.milestones[rank].code
      if !names.contains(name) { names.append(name) }
    }
    var entries: [Page.LegendEntry] = []
    func isSaid(_ rank: Int) -> Bool {
      dialect.milestones[rank].word.map { said?.says($0, of: .milestone(rank: rank)) == true } ?? false
    }
    if !ranks.allSatisfy(isSaid) || spared.contains(where: { $0.kind != .sync }) {
      entries.append(
        step(names.prefix(3).joined(separator: ", ") + (names.count > 3 ? " and others" : ""), isHollow: false)
          .counting(spared: spared.count { $0.kind != .sync }))
    }
    if marks.contains(where: { $0.kind == .voters }) { entries.append(step("voters from here on", isHollow: true)) }
    if marks.contains(where: { $0.bounds != nil }) {
      entries.append(
        Page.LegendEntry(words: "what time it may be, for all the node knows", swatchWidth: 22) { canvas, point in
          canvas.drawDoubt(Rect(center: point + Point(11, 0), width: 22, height: 12), Tag(.legend))
        })
    }
    if ranks.contains(where: { dialect.milestones[$0].isJoined && count($0) > 1 }) {
      entries.append(
        Page.LegendEntry(words: "one cut through the run", swatchWidth: 24) { canvas, point in
          canvas.drawCutLine([point + Point(5, 0), point + Point(19, 0)], Tag(.legend))
        })
    }
    return entries
  }
}
