import Facts
import Scenes
import Telling
import Timelines

// What the authors of the runs have written stands at the foot of every form of sheet.

extension ComparisonData {
  /// Titles, lessons and notes, run by run. What all runs have is said once and first; the rest is named by the label of its run.
  package var authorsWords: [String] {
    let own = rows.map { $0.authorsWords(beside: title) }
    if own.allSatisfy({ $0 == own[0] }) { return own.first ?? [] }
    // Equal counts of further notes need not be of the same ones.
    let common = own[0].filter { line in line.hasSuffix("”") && own.allSatisfy { $0.contains(line) } }
    return common
      + zip(rows, own).flatMap { row, lines in lines.filter { !common.contains($0) }.map { "\(row.label) · \($0)" } }
  }
}

extension ComparisonData.Row {
  fileprivate func authorsWords(beside headline: String) -> [String] {
    let given = [("Title", title), ("Lesson", facts.header.lesson)].filter {
      !["", label, lesson, headline].contains($1)
    }
    return given.map { "\($0): “\($1.tamed(to: 400))”" } + facts.notes(since: run.zero)
  }
}

extension ComparisonSheet {
  /// Returns the y below.
  func drawAuthorsWords(from top: Double, on canvas: inout Canvas) -> Double {
    let (paragraphs, width) = (data.authorsWords, page.right - page.left)
    var y = top
    for words in paragraphs {
      let lines = wrapped(words, size: Metrics.noteSize, width: width, color: canvas.theme.ink, on: canvas)
      page.draw(note: lines, at: Point(page.left, y + 6), on: &canvas)
      y += Metrics.noteLeading * Double(lines.count) + 2
    }
    return paragraphs.isEmpty ? y : y + 8
  }
}
