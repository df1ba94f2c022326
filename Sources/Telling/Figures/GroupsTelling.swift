package import Facts
package import Timelines

/// Words within a picture of groups; what stands round it is the run's ``Caption``.
package struct GroupsTelling {
  private let words: Wording

  package init(_ facts: RunFacts) { words = Wording(facts) }

  /// "r2.1".
  package func name(of group: LabelID) -> String { words.text(group, limit: 64) }

  /// "{A, C} | {B, D, E}", "nothing from A reaches B or C".
  ///
  /// - Parameter letters: how many the names of a side may have; else it is counted.
  package func label(of cut: Cut, letters: Int = 24) -> String {
    guard cut.oneWay else { return words.sides(cut.sides, letters: letters) }
    return
      "nothing from \(words.list(cut.sides.first ?? [], "or")) reaches \(words.list(Array(cut.sides.dropFirst().joined()), "or"))"
  }
}
