import Dialects
import Scenes

extension Legend {
  /// What the steps that a dialect names, and changes of the voters, add to a picture.
  static func milestoneEntries(
    _ marks: [MarkLayout], spared: [Sign], _ said: SaidInPlace?, _ story: DrawnRun, _ theme: Theme
  ) -> [Page.LegendEntry] {
    let dialect = story.dialect
    func count(_ rank: Int) -> Int { marks.count { $0.kind == .milestone(rank: rank) } }
    func step(_ words: String, _ shape: StepShape) -> Page.LegendEntry {
      Page.LegendEntry(words: words, swatchWidth: 10) { canvas, point in
        canvas.drawStep(shape, at: point + Point(5, 0), paper: theme.paper, Tag(.legend))
      }
    }
    let ranks = dialect.milestones.indices.filter { rank in
      count(rank) > 0 || spared.contains { $0.kind == .milestone(rank: rank) }
    }
    func isSaid(_ rank: Int) -> Bool {
      guard let verb = dialect.milestones[rank].word?.prefix(while: { $0 != " " }) else { return false }
      return said?.says(String(verb), of: .milestone(rank: rank)) == true
    }
    // Readings have a dot, and no shape.
    var entries = (StepShape.solid + [nil]).compactMap { shape -> Page.LegendEntry? in
      let own = ranks.filter { (dialect.milestones[$0].isReading ? nil : story.shape(ofMilestone: $0)) == shape }
      let hidden = spared.count { sign in own.contains { sign.kind == .milestone(rank: $0) } }
      // Of many, most have no words.
      guard !own.allSatisfy(isSaid) || hidden > 0 || own.contains(where: { count($0) > 3 }) else { return nil }
      var seen: Set<String> = []
      let names = own.map { dialect.milestones[$0].name }.filter {
        seen.insert($0).inserted
      }
      let words = names.prefix(3).joined(separator: ", ") + (names.count > 3 ? " and others" : "")
      let dot = Page.LegendEntry(words: words, swatchWidth: 6) { canvas, point in
        canvas.drawReading(at: point + Point(3, 0), paper: theme.paper, Tag(.legend))
      }
      return (shape.map { step(words, $0) } ?? dot).counting(spared: hidden)
    }
    if marks.contains(where: { $0.kind == .voters }) { entries.append(step("voters from here on", .hollow)) }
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

extension MilestoneWords {
  /// What a legend calls it.
  var name: String { word ?? code }

  /// Whether it only says what something reads, such as a clock: its text stands at a dot.
  var isReading: Bool { word == nil && tells == .never }
}
