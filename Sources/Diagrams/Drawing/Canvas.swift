import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A scene in the making: it measures and places text, and keeps items in layers so that drawing order does not depend
/// on the order in which parts are laid out.
struct Canvas {
  /// From back to front.
  enum Layer: Int, CaseIterable {
    case ground, band, lane, ghost, message, head, mark, text, front
  }

  @Boxed private(set) var theme: Theme
  let measurer: any TextMeasurer
  /// Words that stand on one line with the number after them.
  private let counted: [String]
  private var layers: [[Item]] = Array(repeating: [], count: Layer.allCases.count)
  /// Whether a band stands anywhere for things too close to be drawn apart.
  var hasCrowd = false

  /// - Parameter dialects: those of the runs that the picture tells of.
  init(theme: Theme, measurer: any TextMeasurer, dialects: [Dialect] = []) {
    self.theme = theme
    self.measurer = measurer
    counted = dialects.map { $0.words[.era] }.flatMap { [$0.one, $0.many] } + ["slot"]
  }

  /// Every item, back to front.
  var items: [Item] { layers.flatMap { $0 } }

  /// Whether `layer` holds anything yet of whose tag `matches` is true.
  func has(in layer: Layer, _ matches: (Tag) -> Bool) -> Bool { layers[layer.rawValue].contains { matches($0.tag) } }

  mutating func add(_ shape: Shape, _ tag: Tag, in layer: Layer, hint: String? = nil) {
    layers[layer.rawValue].append(Item(shape, tag, hint: hint))
  }

  mutating func fill(_ path: Path, _ color: Color, _ tag: Tag, in layer: Layer, hint: String? = nil) {
    add(.fill(path, color), tag, in: layer, hint: hint)
  }

  mutating func stroke(
    _ path: Path, _ color: Color, width: Double, dash: [Double] = [], roundCaps: Bool = false, _ tag: Tag,
    in layer: Layer, hint: String? = nil
  ) {
    add(.stroke(path, Stroke(color, width: width, dash: dash, roundCaps: roundCaps)), tag, in: layer, hint: hint)
  }

  /// Tints the ground under what is drawn already, and with it the halos of the words that stand there.
  mutating func shade(_ rect: Rect, _ tag: Tag) {
    fill(.rect(rect), theme.panel, tag, in: .ground)
    if let tint = layers[Layer.ground.rawValue].popLast() { layers[Layer.ground.rawValue].insert(tint, at: 0) }
    for (index, item) in layers[Layer.text.rawValue].enumerated() {
      guard case .text(var text) = item.shape, text.halo?.color == theme.paper,
        rect.contains(OrientedBox(text).bounds.center)
      else { continue }
      text.halo?.color = theme.panel
      layers[Layer.text.rawValue][index].shape = .text(text)
    }
  }

  // MARK: Text

  func extent(_ runs: [TextRun], size: Double, tabular: Bool = false) -> TextExtent {
    measurer.extent(of: runs, size: size, tabular: tabular)
  }

  func width(_ string: String, size: Double, weight: TextRun.Weight = .regular) -> Double {
    extent([TextRun(string, weight: weight, color: theme.ink)], size: size).width
  }

  /// Lays out one line of text without adding it.
  func line(
    _ runs: [TextRun], size: Double, at position: Point, anchor: Text.Anchor = .start, angle: Double = 0,
    halo: Color? = nil, tabular: Bool = false
  ) -> Text {
    Text(
      runs, size: size, at: position, anchor: anchor, angle: angle,
      halo: halo.map { Text.Halo(color: $0, width: 2.2) },
      extent: extent(runs, size: size, tabular: tabular), tabular: tabular)
  }

  /// Adds one line of text in one style and returns it.
  @discardableResult
  mutating func text(
    _ string: String, size: Double, weight: TextRun.Weight = .regular, color: Color, at position: Point,
    anchor: Text.Anchor = .start, angle: Double = 0, halo: Color? = nil, tabular: Bool = false, _ tag: Tag,
    in layer: Layer = .text
  ) -> Text {
    let line = line(
      [TextRun(string, weight: weight, color: color)], size: size, at: position, anchor: anchor, angle: angle,
      halo: halo, tabular: tabular)
    add(.text(line), tag, in: layer)
    return line
  }

  // MARK: Paragraphs

  /// Breaks prose into lines no wider than `width`; a word that is wider stands alone on its line, and a path or an address is broken.
  ///
  /// Where the last line would be a word or two, the lines before it give some of theirs, if that costs no line more.
  func wrap(
    _ prose: Prose, size: Double, width: Double, color: Color, weight: TextRun.Weight = .regular
  ) -> [[TextRun]] {
    let words = prose.words(counted: counted).map { word in
      word.map {
        TextRun($0.text, weight: $0.isStrong ? .semibold : weight, color: $0.isStrong ? theme.ink : color)
      }
    }.flatMap { pieces(of: $0, size: size, width: width) }
    let space = TextRun(" ", weight: weight, color: color)
    let widest = broken(words, space, size: size, width: width)
    /// One word that is short for the line, or two that are very short.
    func isOrphan(_ line: [[TextRun]]) -> Bool {
      extent(merged(line.joined(by: space)), size: size).width < width * (line.count == 1 ? 0.33 : 0.18)
    }
    if widest.count > 1, isOrphan(widest[widest.count - 1]) {
      for share in stride(from: 0.96, through: 0.6, by: -0.04) {
        let narrower = broken(words, space, size: size, width: width * share)
        guard narrower.count == widest.count else { break }
        if !isOrphan(narrower[narrower.count - 1]) { return set(narrower, space) }
      }
    }
    return set(widest, space)
  }

  /// The runs of lines of words; each line runs in the direction in which the one before it ends.
  private func set(_ lines: [[[TextRun]]], _ space: TextRun) -> [[TextRun]] {
    var isolates = OpenIsolates()
    return lines.map { words in
      var runs = merged(words.joined(by: space))
      let opening = isolates.opening
      for run in runs { isolates.pass(run.string) }
      if !runs.isEmpty { runs[0].string = opening + runs[0].string }
      return runs
    }
  }

  /// The same in lines of at most 75 letters: from the end of longer ones the eye does not find back.
  func paragraph(_ prose: Prose, size: Double, width: Double, color: Color) -> [[TextRun]] {
    let lines = wrap(prose, size: size, width: width, color: color)
    if width < 240 || lines.allSatisfy({ $0.reduce(0) { $0 + $1.string.count } <= 75 }) { return lines }
    return paragraph(prose, size: size, width: width * 0.92, color: color)
  }

  /// In bytes; shorter words are not measured one by one.
  private static let longestWord = 20

  /// A long word in pieces that fit, with room for the punctuation at its ends; any other as it is.
  private func pieces(of word: [TextRun], size: Double, width: Double) -> [[TextRun]] {
    guard word.contains(where: { $0.string.utf8.count > Self.longestWord }), extent(word, size: size).width > width
    else { return [word] }
    return word.reduce(into: [[]]) { pieces, run in
      let parts = lines(of: run.string, size: size, weight: run.weight, width: width - size / 2)
        .map { TextRun($0, weight: run.weight, color: run.color) }
      pieces[pieces.count - 1] += parts.prefix(1)
      pieces += parts.dropFirst().map { [$0] }
    }
  }

  /// Lines of words, each as full as `width` allows.
  ///
  /// Measuring is what costs. A line begins with as many words as their letters promise, and grows or shrinks from there.
  private func broken(_ words: [[TextRun]], _ space: TextRun, size: Double, width: Double) -> [[[TextRun]]] {
    var lines: [[[TextRun]]] = []
    var rest = words[...]
    while !rest.isEmpty {
      func fits(_ count: Int) -> Bool {
        extent(merged(Array(rest.prefix(count)).joined(by: space)), size: size).width <= width
      }
      var letters = Int(width / size * 2)
      var count = max(
        1,
        rest.prefix {
          letters -= 1 + $0.reduce(0) { $0 + $1.string.utf8.count }
          return letters >= 0
        }.count)
      if count == 1 || fits(count) {
        while count < rest.count, fits(count + 1) { count += 1 }
      } else {
        repeat { count -= 1 } while count > 1 && !fits(count)
      }
      lines.append(Array(rest.prefix(count)))
      rest = rest.dropFirst(count)
    }
    return lines
  }

  /// Joins neighbouring runs of one style, so that they are shaped as one.
  private func merged(_ runs: [TextRun]) -> [TextRun] {
    runs.reduce(into: []) { result, run in
      if var last = result.last, last.weight == run.weight, last.color == run.color {
        last.string += run.string
        result[result.count - 1] = last
      } else {
        result.append(run)
      }
    }
  }

  /// `string` cut to `width` with an ellipsis, for places that cannot grow, such as lane names.
  func clipped(_ string: String, size: Double, weight: TextRun.Weight = .regular, width: Double) -> String {
    guard self.width(string, size: size, weight: weight) > width else { return string }
    var kept = Array(string.prefix(200))
    while !kept.isEmpty, self.width(String(kept) + "…", size: size, weight: weight) > width { kept.removeLast() }
    return String(kept) + "…"
  }
}

extension [[TextRun]] {
  /// The words of a line with blanks between them.
  fileprivate func joined(by space: TextRun) -> [TextRun] {
    reduce(into: [TextRun]()) { line, word in line += line.isEmpty ? word : [space] + word }
  }
}

extension Prose {
  /// The words, each a list of spans because stress may change inside one, as in "**t1**,". A number and its unit are one
  /// word, and so are `counted` words and their numbers ("ballot 2"), and a letter that opens stressed words, so that no
  /// line breaks between them.
  func words(counted: [String]) -> [[Span]] {
    separated.reduce(into: []) { words, word in
      let isOpening = words.dropLast().last?.last?.isStrong != true
      guard let last = words.last, Self.belong(last, word, isOpening: isOpening, counted) else {
        return words.append(word)
      }
      let space = Span(" ", strong: last[last.count - 1].isStrong && word[0].isStrong)
      words[words.count - 1] = last + [space] + word
    }
  }

  private static func belong(_ left: [Span], _ right: [Span], isOpening: Bool, _ counted: [String]) -> Bool {
    if isOpening, left.count == 1, left[0].isStrong, left[0].text.count == 1, right[0].isStrong { return true }
    let (left, right) = (left.map(\.text).joined(), right.map(\.text).joined())
    let unit = right.prefix { $0.isLetter || $0 == "%" }
    let isNumber = left.last?.isNumber == true && left.first.map { $0.isNumber || "−-".contains($0) } == true
    if isNumber, ["µs", "ms", "s", "min", "h", "%"].contains(unit) { return true }
    // "1 min 42 s" is one length.
    if left.first?.isNumber == true, left.hasSuffix(" min") || left.hasSuffix(" h"), right.allSatisfy(\.isNumber) {
      return true
    }
    // The short values of a conflict stay together too: "2 | 3".
    if right == "|" || left.hasSuffix(" |"), !left.contains("}"), left.count + right.count < 16 { return true }
    return counted.contains(left) && right.first?.isNumber == true
  }

  private var separated: [[Span]] {
    var words: [[Span]] = []
    var word: [Span] = []
    for span in spans {
      let parts = span.text.split(separator: " ", omittingEmptySubsequences: false)
      for (index, part) in parts.enumerated() {
        if index > 0, !word.isEmpty {
          words.append(word)
          word = []
        }
        if !part.isEmpty { word.append(Span(String(part), strong: span.isStrong)) }
      }
    }
    if !word.isEmpty { words.append(word) }
    return words
  }
}
