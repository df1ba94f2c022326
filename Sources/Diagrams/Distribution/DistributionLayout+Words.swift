import Facts
import Scenes
import Telling
import Timelines

// What a distribution figure says in words: how to read it, and the description.

extension DistributionLayout {
  /// How to read the marks.
  var key: String {
    let heights = sharedHeight.map { share in
      "the tallest holds \(percent(share)) of \(plots.count == 1 ? "them" : "its row")"
    }
    var sentences = ValuePlot.key(to: plots, heights: heights ?? "the tallest of each row fills its height")
    if plots.count <= Metrics.mostHighRows,
      plots.contains(where: { $0.confidence(of: $0.median) ?? $0.confidence(of: $0.tail) != nil })
    {
      sentences.append("In brackets: the limits of confidence.")
    }
    if hasCurve { sentences.append("The curve rises from none to all runs.") }
    return sentences.joined(separator: " ")
  }

  private func percent(_ share: Double) -> String {
    let tenths = Int((1_000 * share).rounded())
    return tenths >= 100 || tenths.isMultiple(of: 10) ? "\((tenths + 5) / 10) %" : "\(tenths / 10).\(tenths % 10) %"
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
      let parts =
        (row.runs > 0 ? [Wording.count(row.runs, "run", digits: true)] : []) + numbers
        + (row.values.last.map { ["the largest \(axis.words($0))"] } ?? [])
      sentences.append("\(row.label.isEmpty ? "" : "\(row.label): ")\(parts.joined(separator: ", ")).")
      if !row.note.isEmpty { sentences.append(row.note + ".") }
    }
    return sentences.joined(separator: " ")
  }
}
