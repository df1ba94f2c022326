import Facts
import Scenes
import Telling
import Timelines

// What a distribution figure says in words: how to read it, and the description.

extension DistributionLayout {
  /// How to read the marks.
  var key: String {
    let heights = sharedHeight == nil && !axis.isOfShares && !axis.isEmpty ? ["The tallest bar fills its row."] : []
    return (ValuePlot.key(to: plots) + heights).joined(separator: " ")
  }

  /// For readers who cannot see the picture.
  var description: String {
    let by = data.parameter.isEmpty ? "" : " by \(data.parameter)"
    var sentences = ["Distribution of the \(data.measure)\(by)\(axis.isLogarithmic ? ", on a logarithmic axis" : "")."]
    for plot in plots {
      let row = plot.row
      let numbers = zip(plot.numbers, [plot.median, plot.tail]).map { words, estimate in
        words + (plot.confidence(of: estimate).map { " (\($0))" } ?? "")
      }
      let largest = row.endless > 0 ? nil : [row.values.last, row.censored.last].compactMap(\.self).max()
      let parts =
        (row.runs > 0 ? [Wording.count(row.runs, "run", digits: true)] : []) + numbers
        + (largest.map { ["the largest \(row.censored.isEmpty ? "" : "≥ ")\(axis.words($0))"] } ?? [])
      sentences.append("\(row.label.isEmpty ? "" : "\(row.label): ")\(parts.joined(separator: ", ")).")
      if !row.note.isEmpty { sentences.append(row.note + ".") }
    }
    return sentences.joined(separator: " ")
  }
}
