import Facts
import Scenes
import Telling
import Timelines

/// The numbered remarks as a list, each with its time, and with the line of a log that says so.
struct CauseChain {
  private let entries: [Entry]
  /// One for each entry.
  let discs: [Discs.Disc]

  private struct Entry {
    var time: String
    /// "n3.log:121"; nil for what was concluded.
    var place: String?
    var text: Prose
    var quote: Quotation?
  }

  /// - Parameter quote: What a line of the logs says; nil for one that is not at hand.
  init(_ callouts: [Callout], _ facts: RunFacts, _ time: TimeMap, quoting quote: (SourceLine) -> String?) {
    let evidence = LogEvidence(of: facts)
    let steps = Self.steps(of: callouts, on: time)
    discs = Discs.each(of: steps.map { step in step.last { $0.node != nil } ?? step[0] })
    var quoted: SourceLine?
    entries = steps.map { step in
      let main = step.filter { evidence.line(for: $0) != nil }.max { $0.weight < $1.weight } ?? step[0]
      let line = evidence.line(for: main)
      // Two entries may rest on one line.
      defer { quoted = line }
      let isFirst = line.map { evidence.beginsProcess($0, at: main.at) } ?? false
      return Entry(
        time: Self.time(from: step[0].at, to: step[step.count - 1].at, facts), place: line.flatMap(evidence.place),
        text: step.dropFirst().reduce(step[0].text) { $0 + " " + $1.text },
        quote: line == quoted || isFirst ? nil : line.flatMap(quote).map(Quotation.init))
    }
  }

  /// Remarks on one node whose discs would have one place are one entry, of three at most. An author's words stand alone.
  private static func steps(of callouts: [Callout], on time: TimeMap) -> [[Callout]] {
    callouts.reduce(into: []) { steps, callout in
      let step = (steps.last ?? []) + [callout]
      let isOfAll = callout.node == nil || step[0].node == nil
      guard (2...3).contains(step.count), Set(step.compactMap(\.node)).count <= 1,
        !step.contains(where: { $0.isAuthors || $0.tellsLoss }),
        isOfAll ? callout.at == step[0].at : abs(time.position(callout.at) - time.position(step[0].at)) < 4
      else { return steps.append([callout]) }
      steps[steps.count - 1] = step
    }
  }

  /// "03:25:39.085", "03:25:39.085–39.087", "6.72 s to 6.73 s".
  private static func time(from: Instant, to: Instant, _ facts: RunFacts) -> String {
    let (first, last) = (facts.clock?.time(from) ?? "\(from)", facts.clock?.time(to) ?? "\(to)")
    guard first != last else { return first }
    guard let colon = last.lastIndex(of: ":"), first.hasPrefix(last[...colon]) else { return "\(first) to \(last)" }
    return "\(first)–\(last[colon...].dropFirst())"
  }

  private static let indent = 26.0
  private static let gap = 22.0

  /// Fills the columns one after the other; returns the y below the longest.
  func draw(
    from y: Double, left: Double, right: Double, columns: Int, _ page: Page, on canvas: inout Canvas
  ) -> Double {
    let width = (right - left - Self.gap * Double(columns - 1)) / Double(columns)
    let laidOut = entries.map { layOut($0, width: width - Self.indent, page, canvas) }
    let heights = laidOut.map { $0.reduce(0) { $0 + $1.height } + 11 }
    let share = heights.reduce(0, +) / Double(columns)
    var (column, top, bottom) = (0, y, y)
    for (index, lines) in laidOut.enumerated() {
      // A column is full when the next entry would stand more outside its share than in it.
      let isFull = top - y + heights[index] / 2 > share || entries.count <= columns
      if column < columns - 1, index > 0, isFull { (column, top) = (column + 1, y) }
      let x = left + Double(column) * (width + Self.gap)
      page.drawDisc(index + 1, at: Point(x + Metrics.calloutRadius, top + 4), on: &canvas)
      var baseline = top + 8
      for line in lines {
        canvas.add(
          .text(canvas.line(line.runs, size: line.size, at: Point(x + Self.indent, baseline))), Tag(.note), in: .text)
        baseline += line.height
      }
      top += heights[index]
      bottom = max(bottom, top)
    }
    return bottom
  }

  private struct Line {
    var runs: [TextRun]
    var size: Double
    var height: Double
  }

  private func layOut(_ entry: Entry, width: Double, _ page: Page, _ canvas: Canvas) -> [Line] {
    let theme = canvas.theme
    var lines = [Line(runs: [TextRun(entry.time, color: theme.muted)], size: Metrics.labelSize, height: 16)]
    if let place = entry.place {
      let cited = TextRun(canvas.clipped(place, size: Metrics.labelSize, width: width), color: theme.append)
      // Cut short, it would lose the number of its line.
      if canvas.width("\(entry.time) · \(place)", size: Metrics.labelSize) <= width {
        lines[0].runs += [TextRun(" · ", color: theme.muted), cited]
      } else {
        lines.append(Line(runs: [cited], size: Metrics.labelSize, height: 16))
      }
    }
    lines += page.lines(of: entry.text, width: width, canvas: canvas).map {
      Line(runs: $0, size: Metrics.noteSize, height: Metrics.noteLeading)
    }
    for words in entry.quote.map({ self.lines(of: $0, width: width, canvas) }) ?? [] {
      lines.append(Line(runs: [TextRun(words, color: theme.muted)], size: Metrics.labelSize, height: 15))
    }
    return lines
  }

  /// The longest form that one line holds; else the sentence on two, and cut behind them.
  private func lines(of quote: Quotation, width: Double, _ canvas: Canvas) -> [String] {
    func fits(_ text: String) -> Bool { canvas.width(text, size: Metrics.labelSize) <= width }
    func closed(_ text: String) -> String { canvas.clipped(text, size: Metrics.labelSize, width: width - 6) + "”" }
    if let whole = quote.forms.lazy.map({ "“\($0)”" }).first(where: fits) { return [whole] }
    let words = ("“" + (quote.forms.last ?? "")).split(separator: " ")
    // One word alone on the second line would be stranded.
    let first = words.indices.dropLast(words.count > 4 ? 2 : 1).prefix { fits(words[...$0].joined(separator: " ")) }
      .count
    let rest = closed(words[first...].joined(separator: " "))
    return first == 0 ? [rest] : [words[..<first].joined(separator: " "), rest]
  }
}
