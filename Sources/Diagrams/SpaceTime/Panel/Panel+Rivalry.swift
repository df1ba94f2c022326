import Facts
import Scenes
import Telling
import Timelines

// Where two values are under way at once, the kind of a message does not say which of them it carries, and not every line has room for words.

extension Panel {
  /// The lines that carry the rarer of two such values, among the key messages of a plot that tints nothing else.
  ///
  /// - Parameter known: the value, where an earlier plot has chosen it.
  static func rivals(among lines: [Arrow], _ known: String?) -> [Arrow] {
    let laden = lines.filter { ($0.saysDetail || $0.isTelling) && !$0.detail.isEmpty }
    if let known { return laden.filter { $0.detail == known } }
    let arrows = laden.inOrderOfSending
    let counts = Dictionary(arrows.map { ($0.detail, 1) }, uniquingKeysWith: +)
    guard counts.count == 2, let first = arrows.first(where: { counts[$0.detail] == counts.values.max() })?.detail
    else { return secondTales(among: lines) }
    let seconds = laden.filter { $0.detail != first }
    let areAtOnce = seconds.contains { second in
      arrows.contains { $0.detail == first && $0.type == second.type && $0.start < second.end && second.start < $0.end }
    }
    return areAtOnce ? seconds : []
  }

  /// The one value of all lines but the odd ones; nil where they have several, or are of kinds that only their colours tell apart.
  static func usualValue(among arrows: [Arrow], beside oddOnes: Set<Int>) -> String? {
    let values = Set(arrows.filter { !oddOnes.contains($0.message) }.map(\.detail))
    let haveOwnHeads = arrows.allSatisfy { [.append, .ask, .ok].contains($0.messageClass) }
    return values.count == 1 && haveOwnHeads ? values.first { !$0.isEmpty } : nil
  }

  /// Beside other values: the lines with the second of the two tales of each equivocation, and those that quote it.
  private static func secondTales(among lines: [Arrow]) -> [Arrow] {
    let broadcasts = Dictionary(grouping: lines.filter(\.isTelling).inOrderOfSending, by: \.departure)
    let pairs = broadcasts.values.filter { Set($0.map(\.detail)).count == 2 }
    let firsts = Set(pairs.map { $0[0].detail })
    let seconds = Set(pairs.joined().map(\.detail)).subtracting(firsts)
    guard seconds.count <= 2 else { return [] }
    return lines.filter { line in
      line.isTelling && seconds.contains { line.detail == $0 || line.detail.hasSuffix(" " + $0) }
    }
  }
}

extension Panel {
  /// Where evidence has the tint, its width tells the second value from the first, beside its colour.
  static let widthOfUntinted = 2.3

  /// Of lies, and of the rarer of two values: that of what goes wrong where somebody lies, else that of what a client wants.
  func oddColor(_ theme: Theme) -> Color { story.facts.liars.isEmpty ? theme.client : theme.fail }
}

extension ZoomPanel {
  /// The second tale of a liar, where its lines and stages have a colour of their own: so have those stages above it.
  var oddValue: String? {
    guard part.showsChains, !part.facts.equivocations.isEmpty, part.coins == nil else { return nil }
    let seconds = Panel.rivals(among: arrows, nil)
    return seconds.contains(where: \.isTelling) && arrows.allSatisfy { $0.lie == nil || $0.isTelling }
      ? seconds.first?.detail : nil
  }
}

extension DrawnRun {
  /// Whether two values can be rivals in it: something is to be agreed on, or two clients want their way.
  var hasContest: Bool {
    facts.tellsOfDecisions || !facts.liars.isEmpty || !facts.commitments.isEmpty || facts.requests.count > 1
  }
}

extension Theme {
  /// Faint enough for lanes to keep their contrast on it.
  var rivalTint: Color { paper.mixed(with: clientFill, by: 0.8) }
}

extension Legend {
  /// "carries y".
  static func rivalEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    guard let panel = panels.first(where: { $0.lies.isEmpty && !$0.oddOnes.isEmpty }) else { return [] }
    let carried = Set(panel.arrows.map(\.arrow).filter { panel.oddOnes.contains($0.message) }.map(\.detail))
    let values = carried.filter { value in !carried.contains { value.hasSuffix(" " + $0) } }.sorted()
    let words = values.map { Wording.tame($0, limit: 16) }.joined(separator: " or ")
    let (tint, width) = panel.rivals.isEmpty ? (theme.paper, Panel.widthOfUntinted) : (theme.rivalTint, 1.6)
    let usual = panel.usualValue.map {
      tintEntry("carries \(Wording.tame($0, limit: 16))", theme.append, on: theme.paper, theme)
    }
    return [usual, tintEntry("carries \(words)", panel.oddColor(theme), width: width, on: tint, theme)].compactMap(
      \.self)
  }
}
