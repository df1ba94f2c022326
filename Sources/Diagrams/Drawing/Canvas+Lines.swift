import Facts
import Scenes
import Telling

extension Canvas {
  /// The whole of a text in lines no wider than `width`: broken at blanks, a word that is too long after its dashes and
  /// slashes, then where its script allows, and what is still too long between its letters. Only beyond 400 letters it ends with "…".
  func lines(of text: String, size: Double, weight: TextRun.Weight = .regular, width: Double) -> [String] {
    func fits(_ text: String) -> Bool { self.width(text, size: size, weight: weight) <= width }
    func parts(of word: String) -> [String] {
      if fits(word) { return [word] }
      let syllables = word.reduce(into: [""]) { syllables, letter in
        syllables[syllables.count - 1].append(letter)
        if "-–/_".contains(letter) { syllables.append("") }
      }
      return syllables.filter { !$0.isEmpty }
        .flatMap { fits($0) || $0.allSatisfy(\.isASCII) ? [$0] : measurer.segments(of: $0) }
        .flatMap { fits($0) ? [$0] : $0.map(String.init) }
    }
    var lines: [String] = []
    // Short items of a list stay together: "loss 30 %,".
    let items = Self.withUnits(text.tamed(to: 400)).replacing(", ", with: ",\n").split(separator: "\n").map(String.init)
    let words = items.flatMap { $0.count <= 20 && fits($0) ? [$0] : $0.split(separator: " ").map(String.init) }
    for word in words {
      for (index, part) in parts(of: word).enumerated() {
        if let joined = lines.last.map({ $0 + (index == 0 ? " " : "") + part }), fits(joined) {
          lines[lines.count - 1] = joined
        } else {
          lines.append(part)
        }
      }
    }
    var isolates = OpenIsolates()
    return lines.map { line in
      let opening = isolates.opening
      isolates.pass(line)
      return opening + line + isolates.closing
    }
  }

  /// Numbers and their units stay on one line: "2.29 s" with a blank that does not break.
  static func withUnits(_ words: String) -> String {
    guard words.contains(" "), words.contains(where: \.isNumber) else { return words }
    return words.replacing(/([0-9]) (µs|ms|s|min|h|%)(?![A-Za-z])/) { match in "\(match.1)\u{A0}\(match.2)" }
  }

  /// The same text with blanks in those words that are wider than `width`, so that it can be wrapped.
  func breakable(_ text: String, size: Double, weight: TextRun.Weight = .regular, width: Double) -> String {
    text.split(separator: " ").map(String.init).flatMap { word in
      word.count < 8 || self.width(word, size: size, weight: weight) <= width
        ? [word] : lines(of: word, size: size, weight: weight, width: width)
    }.joined(separator: " ")
  }

  /// Adds lines below each other, the first one at `position`.
  mutating func text(
    lines: [String], size: Double, leading: Double, weight: TextRun.Weight = .regular, color: Color, at position: Point,
    anchor: Text.Anchor = .start, _ tag: Tag
  ) {
    for (index, line) in lines.enumerated() {
      text(
        line, size: size, weight: weight, color: color, at: position + Point(0, leading * Double(index)),
        anchor: anchor, tag)
    }
  }

  /// Draws an axis with numbers below its ticks and the unit behind the last one. A tick is left out whose number would touch its
  /// neighbour or, with the unit, reach beyond `limit`.
  ///
  /// - Parameter isToScale: whether equal steps are equal lengths, which the lint then checks.
  mutating func drawAxis(
    _ ticks: [(along: Double, words: String)], unit: String, along pieces: [ClosedRange<Double>], y: Double,
    limit: Double, isToScale: Bool = true
  ) {
    for piece in pieces {
      stroke(.line(Point(piece.lowerBound, y), Point(piece.upperBound, y)), theme.rule, width: 1, Tag(.axis), in: .lane)
    }
    var shown: [(words: String, x: Double, right: Double)] = []
    let behind = unit.isEmpty ? 0 : width(unit, size: Metrics.smallSize) + 4
    for (x, words) in ticks {
      let half = extent([TextRun(words, color: theme.muted)], size: Metrics.smallSize, tabular: true).width / 2
      if x - half < (shown.last?.right ?? -.infinity) + 6 || x + half + behind > limit { continue }
      shown.append((words, x, x + half))
    }
    for (words, x, _) in shown {
      stroke(
        .line(Point(x, y), Point(x, y + 4)), theme.rule, width: 1,
        isToScale ? Tag(.axis, style: "tick") : Tag(.decoration, style: "logarithmic tick"), in: .lane)
      text(
        words, size: Metrics.smallSize, color: theme.muted, at: Point(x, y + 16), anchor: .middle, tabular: true,
        Tag(.tick))
    }
    guard let last = shown.last, !unit.isEmpty else { return }
    text(unit, size: Metrics.smallSize, color: theme.muted, at: Point(last.right + 4, y + 16), Tag(.tick))
  }
}

extension Page {
  /// Draws small print across the page, such as how to read it; returns the y below.
  func drawSmallPrint(_ text: String, from y: Double, on canvas: inout Canvas) -> Double {
    let (size, width) = (Metrics.smallSize, right - left)
    let words = Prose(canvas.breakable(text, size: size, width: width))
    var y = y
    for runs in canvas.wrap(words, size: size, width: width, color: canvas.theme.muted) {
      canvas.add(.text(canvas.line(runs, size: size, at: Point(left, y))), Tag(.legendText), in: .text)
      y += 15
    }
    return y
  }
}
