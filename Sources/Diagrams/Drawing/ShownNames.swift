import Facts
import Scenes
import Timelines

/// Names for places that cannot grow: each stands whole, or has a number there and stands whole in a key.
struct ShownNames {
  /// In the order of the names; no two are equal.
  let labels: [String]
  /// By name; nil for one that stands whole.
  let entries: [KeyEntry?]
  /// Of the widest label.
  let width: Double

  /// What stands before the number of a replica.
  static let numberSign = "no. "

  /// Of `nodes`, numbered by their places in the run, whatever their order here.
  init(
    of nodes: [NodeID], in timeline: Timeline, size: Double, weight: TextRun.Weight = .semibold, width: Double,
    _ canvas: Canvas
  ) {
    self.init(
      nodes.map(timeline.name), size: size, weight: weight, width: width, sign: Self.numberSign,
      numbers: nodes.map { Int($0.index) + 1 }, canvas)
  }

  /// `sign` stands before a number, which counts from 1 unless `numbers` are given. Where the `short` forms of all names fit and differ, they stand in place of numbers.
  init(
    _ names: [String], size: Double, weight: TextRun.Weight = .semibold, width: Double, sign: String = "#",
    numbers: [Int]? = nil, short: ((String) -> String)? = nil, _ canvas: Canvas
  ) {
    let tamed = names.map { $0.tamed(to: 120) }
    let twins = Dictionary(grouping: tamed) { $0 }
    let forms = names.compactMap { short?($0).tamed(to: 120) }
    let areShort =
      Set(forms).count == names.count
      && forms.allSatisfy { !$0.isEmpty && canvas.width($0, size: size, weight: weight) <= width }
    // Names of one length that differ only in their digits fit all or not at all.
    func family(_ name: String) -> String { String(name.map { $0.isNumber ? "0" : $0 }) }
    let tooWide = Set(tamed.filter { canvas.width($0, size: size, weight: weight) > width }.map(family))
    entries = tamed.enumerated().map { index, name in
      let isPlain = !name.isEmpty && twins[name]?.count == 1 && !name.hasPrefix(sign)
      let fits = isPlain && !tooWide.contains(family(name))
      return fits
        ? nil : KeyEntry(label: areShort ? forms[index] : "\(sign)\(numbers?[index] ?? index + 1)", words: names[index])
    }
    labels = zip(entries, tamed).map { $0?.label ?? $1 }
    self.width = labels.map { canvas.width($0, size: size, weight: weight) }.max() ?? 0
  }

  var key: [KeyEntry] { entries.compactMap { $0 } }
}

/// What a number in a picture stands for.
struct KeyEntry: Hashable {
  var label: String
  var words: String
}

extension Page {
  /// Draws the entries in rows, the first with its baseline a little below `top`; returns the y below. Only what is longer
  /// than a row is cut.
  func drawKey(_ entries: [KeyEntry], from top: Double, on canvas: inout Canvas) -> Double {
    guard !entries.isEmpty else { return top }
    let (size, theme) = (Metrics.labelSize, canvas.theme)
    var place = Point(left, top + 2)
    for entry in entries {
      let label = TextRun(entry.label + " ", weight: .semibold, color: theme.ink)
      let room = right - left - canvas.extent([label], size: size).width - 2
      let words = canvas.clipped(entry.words.tamed(to: 160), size: size, width: room)
      let runs = [label, TextRun(words, weight: .regular, color: theme.muted)]
      let width = canvas.extent(runs, size: size).width
      if place.x > left, place.x + width > right { place = Point(left, place.y + 17) }
      canvas.add(.text(canvas.line(runs, size: size, at: place)), Tag(.legendText, style: "key"), in: .text)
      place.x += width + 18
    }
    return place.y + 18
  }
}

extension Page.LegendEntry {
  /// Words without a swatch.
  static func note(_ words: String) -> Self { Self(words: words, swatchWidth: -7) { _, _ in } }
}
