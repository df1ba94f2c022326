import Facts
import Scenes

// What tells the values of one key apart, beside their words and borders.

extension ContentRow {
  /// For each value, from that which is seen the longest on, the first tint that is not used yet, or else
  /// the one that is used farthest from it. Values that are held at once never have the same: where all are in use, it has none.
  /// What is lost is red, as far as there are reds.
  ///
  /// - Parameter held: from where to where on the page each value is seen while replicas differ.
  /// - Returns: by the numbers of values.
  func tints(
    of held: [(from: Double, number: Int, to: Double)], _ theme: Theme,
    _ drawn: inout ContentRows.Drawn
  )
    -> [Int: Color]
  {
    let lost = Set(changes.values.joined().filter { $0.cause == .lostWrite }.map(\.contents))
    let reds = Self.places(of: held.filter { lost.contains($0.number) }, among: theme.lostTints.count)
    let others = Self.places(of: held.filter { reds[$0.number] == nil }, among: theme.valueTints.count)
    drawn.hasReds = drawn.hasReds || !reds.isEmpty
    drawn.lacksTints = drawn.lacksTints || reds.count + others.count < held.count
    // Beside reds, mauve gives way to violet, and peach to tan.
    var tints = theme.valueTints
    if !reds.isEmpty {
      tints[2] = theme.appendFill.mixed(with: theme.client, by: 0.16)
      tints.swapAt(3, 7)
    }
    return others.mapValues { tints[$0] }.merging(reds.mapValues { theme.lostTints[$0] }) { $1 }
  }

  /// By the numbers of values, places among `count` tints.
  static func places(of held: [(from: Double, number: Int, to: Double)], among count: Int) -> [Int: Int] {
    var uses = [[(from: Double, to: Double)]](repeating: [], count: count)
    var tints: [Int: Int] = [:]
    for (from, number, to) in held.sorted(by: { ($0.from - $0.to, $0.number) < ($1.from - $1.to, $1.number) }) {
      let distances = uses.map { $0.map { max($0.from - to, from - $0.to) }.min() ?? .infinity }
      let free = uses.indices.filter { distances[$0] >= 0 }
      guard let tint = free.max(by: { distances[$0] < distances[$1] }) else { continue }
      tints[number] = tint
      uses[tint].append((from, to))
    }
    return tints
  }
}

extension Theme {
  /// So many of the ``valueTints`` are enough for most pictures.
  static let usualTints = 4

  /// What tells values apart: pale ones first. None is the green that says that all agree.
  var valueTints: [Color] {
    if isGrey { return [0.12, 0.22, 0.32, 0.42, 0.17, 0.27, 0.37, 0.085].map { paper.mixed(with: ink, by: $0) } }
    let mixtures = [
      (askFill, failFill, 0.55), (askFill, yesFill, 0.5), (appendFill, append, 0.2), (clientFill, client, 0.11),
      (askFill, ask, 0.16),
    ]
    return [askFill, appendFill, clientFill] + mixtures.map { $0.mixed(with: $1, by: $2) }
  }

  /// Of a value on which all agree when the difference is over.
  var outcomeTint: Color { valueTints[1] }

  /// Of the values that give way to that; none is a blue, or in grey next to the ``outcomeTint``.
  var rivalTints: [Color] { (isGrey ? [0, 2, 3, 7] : [0, 6, 3, 4]).map { valueTints[$0] } }

  /// Of values that are lost; none without hues, where their marks alone say so.
  var lostTints: [Color] { isGrey ? [] : [0.16, 0.32, 0.06, 0.24, 0.4].map { failFill.mixed(with: fail, by: $0) } }

  fileprivate var isGrey: Bool {
    [askFill, appendFill, clientFill].allSatisfy { $0.red == $0.green && $0.green == $0.blue }
  }
}
