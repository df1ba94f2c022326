import Facts
import Scenes
import Telling
import Timelines

/// The signs that a picture of quorums uses, each only where it is used.
enum QuorumLegend {
  static func entries(_ tables: [QuorumTable], _ theme: Theme) -> [Page.LegendEntry] {
    var entries = QuorumDisc.allCases.compactMap { disc($0, in: tables) }
    let isJoined = tables.map(\.words).filter { words in
      zip(words.rows, words.partners).contains { row, partner in
        partner.map { !row.shared(with: words.rows[$0]).isEmpty } ?? false
      }
    }
    if !isJoined.isEmpty {
      let words = isJoined.allSatisfy(\.isOfReadsAndWrites) ? "in a read and the last write" : "in both rows"
      let width = tables.contains { $0.barWidth != nil } ? 0.8 : 3.2
      entries.append(
        Page.LegendEntry(words: words, swatchWidth: 8) { canvas, point in
          canvas.stroke(
            .line(Point(point.x + 4, point.y - 8), Point(point.x + 4, point.y + 8)), theme.append, width: width,
            Tag(.legend), in: .lane)
        })
    }
    if tables.contains(where: \.words.isBreach) {
      entries.append(
        Page.LegendEntry(words: "two that share no node", swatchWidth: 18) { canvas, point in
          let area = Path.rect(Rect(minX: point.x, minY: point.y - 8, maxX: point.x + 18, maxY: point.y + 8))
          canvas.fill(area, theme.failFill, Tag(.legend), in: .mark)
          canvas.add(.hatch(area, theme.failHatch), Tag(.legend), in: .mark)
        })
    }
    if tables.contains(where: { !$0.threads.isEmpty }) {
      let which = tables.contains { !$0.threads.isEmpty && $0.threads != $0.words.pair?.shared } ? "one of those " : ""
      let two = tables.contains(where: \.words.isPairForgetful) ? "whose shared nodes forget" : "that share least"
      entries.append(
        Page.LegendEntry(words: "\(which)in both of the two \(two)", swatchWidth: 18) { canvas, point in
          let centre = Point(point.x + 9, point.y)
          canvas.fill(.circle(centre, radius: 5), theme.append, Tag(.legend), in: .mark)
          canvas.stroke(.circle(centre, radius: 8), theme.ink, width: 1.8, Tag(.legend), in: .front)
        })
    }
    return entries
  }

  /// Nil where no table has such a disc.
  private static func disc(_ kind: QuorumDisc, in tables: [QuorumTable]) -> Page.LegendEntry? {
    let having = tables.filter { table in
      table.drawnRows.contains { row in
        table.nodes.contains { QuorumDisc.of($0, in: row, table.words) == kind }
      }
    }
    guard let radius = having.map(\.radius).max() else { return nil }
    let nouns = Set(having.map(\.words.deciderNoun))
    let stores = having.count(where: \.words.isOfReadsAndWrites)
    let words =
      switch kind {
      case .decider: nouns.count == 1 ? having[0].words.deciderNoun : "decides, counts itself"
      case .member: "its answer was counted"
      case .late where having.contains(where: \.words.isOpen): "yes not heard by then"
      case .late where stores == 0: "yes not heard in time"
      case .late: stores == having.count ? "a replica of the key too" : "could have counted, not heard in time"
      case .coordinator: stores > 0 ? "asked by the client, not counted" : "decides by the others alone"
      case .standIn: "counted, in place of a replica"
      case .refuser: "said no"
      case .down: stores == having.count ? "a replica that is down" : "down"
      case .outside: "not in it"
      }
    // Tables beside each other may have the one and the other.
    let barRoom = having.contains { $0.barWidth != nil } ? 5.0 : 0
    let hasDiscs = having.contains { $0.barWidth == nil }
    return Page.LegendEntry(words: words, swatchWidth: barRoom + (hasDiscs ? 2 * radius : 0)) { canvas, point in
      if barRoom > 0 { kind.drawBar(at: point + Point(1.5, 0), width: 3, on: &canvas) }
      if hasDiscs { kind.draw(at: point + Point(barRoom + radius, 0), radius: radius, on: &canvas) }
    }
  }
}
