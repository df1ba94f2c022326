import Dialects
import Facts
import Scenes
import Telling

/// A way between two states as it is drawn: its causes with their counts, or the usual cause of one that was not taken.
struct MachineWay {
  enum Place {
    /// Over its box.
    case loop
    /// In the gap to the right of `gap`: above it when it leads right, below when it leads left.
    case neighbour(gap: Int, right: Bool)
    /// Under the row.
    case bracket
    /// Between a state and being down, which stands below all others.
    case fall
  }

  /// Stands for being down where the place of a state does.
  static let down = -1

  var from: Int
  var to: Int
  /// Nil counts mark the usual cause of a way not taken.
  var causes: [(words: String, count: Int?)]

  /// Of its line: it grows with the count.
  var width = 1.3

  var count: Int { causes.reduce(0) { $0 + ($1.count ?? 0) } }
  var isTaken: Bool { count > 0 }

  var place: Place {
    if from == Self.down || to == Self.down { return .fall }
    if from == to { return .loop }
    if to == from + 1 { return .neighbour(gap: from, right: true) }
    if from == to + 1 { return .neighbour(gap: to, right: false) }
    return .bracket
  }

  /// How many causes of one way are told one by one.
  static let mostCauses = 4

  /// Every way of the machine and every other way that was taken, by start and end.
  static func all(of history: StateHistory) -> [MachineWay] {
    var ways: [MachineWay] = []
    let states = history.machine.states.indices
    for from in states {
      for to in states {
        let taken = history.transitions.filter { $0.from == from && $0.to == to }
        if taken.isEmpty {
          let usual = history.machine.edges.filter { $0.from == from && $0.to == to }
          if let edge = usual.first { ways.append(MachineWay(from: from, to: to, causes: [(edge.cause, nil)])) }
          continue
        }
        var causes: [(words: String, count: Int?)] = taken.prefix(mostCauses).map { ($0.cause, $0.count) }
        let rest = taken.dropFirst(mostCauses)
        if !rest.isEmpty { causes.append(("\(rest.count) other causes", rest.reduce(0) { $0 + $1.count })) }
        ways.append(MachineWay(from: from, to: to, causes: causes))
      }
    }
    ways += states.flatMap { falls(from: $0, history) }
    // A way taken once is thin even where none was taken more often.
    let most = Double(max(ways.map(\.count).max() ?? 0, 6))
    for index in ways.indices where ways[index].isTaken {
      ways[index].width = 1.4 + 3.6 * Double(ways[index].count) / most
    }
    return ways
  }

  /// The way down from a state and the way back into it, as far as they were taken.
  private static func falls(from state: Int, _ history: StateHistory) -> [MachineWay] {
    let falls = history.falls.filter { $0.state == history.machine.states[state].word }
    return [
      MachineWay(from: state, to: down, causes: falls.map { ($0.verb, $0.times) }),
      MachineWay(from: down, to: state, causes: [("comes back", history.returns[state])]),
    ].filter(\.isTaken)
  }

  /// The length of its head.
  var head: Double { isTaken ? 6 + 1.6 * width : 7 }

  /// Where its line ends, inside a head at `tip` that points away from `tail`: a thick one would blunt the tip.
  func foot(of tip: Point, from tail: Point) -> Point {
    tip.toward(tail, by: 0.7 * head / max((tail - tip).length, 0.001))
  }

  /// The label in lines no wider than `width`: each cause with its count.
  func lines(width: Double, _ canvas: Canvas) -> [[TextRun]] {
    causes.flatMap { cause -> [[TextRun]] in
      let color = cause.count == nil ? canvas.theme.muted : canvas.theme.ink
      let prose = Prose(cause.words) + (cause.count.map { .strong("\u{A0}\($0.formattedWithSeparators)×") } ?? "")
      return canvas.wrap(prose, size: Metrics.smallSize, width: width, color: color)
    }
  }

  static let leading = 14.0
}
