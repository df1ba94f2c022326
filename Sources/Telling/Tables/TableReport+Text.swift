import Facts

extension TableReport {
  /// Columns of numbers, aligned, with the measure's name above them.
  public var table: String {
    let headings = ["runs", "min", "mean", "± SE", "median", "95 %", "99 %", "max"]
    var lines = [[parameter] + headings]
    for row in rows {
      let statistics = row.statistics
      let numbers = [
        statistics.min.map { measure.text($0) }, statistics.meanThousandths.map(meanWords),
        statistics.standardError.map(errorWords),
        statistics.median.map { measure.text($0) },
        statistics.quantile(950).map { measure.text($0) }, statistics.quantile(990).map { measure.text($0) },
        statistics.max.map { measure.text($0) },
      ]
      lines.append([row.label, Wording.digits(statistics.count)] + numbers.map { $0 ?? "–" })
    }
    let widths = lines[0].indices.map { column in lines.map { $0[column].cells }.max() ?? 0 }
    var text = "\(measure.name): \(measure.summary)\n"
    for line in lines {
      let cells = line.enumerated().map { column, cell in
        let blanks = cell.blanks(to: widths[column])
        return column == 0 ? cell + blanks : blanks + cell
      }
      var padded = cells.dropFirst(parameter.isEmpty ? 1 : 0).joined(separator: "  ")
      while padded.hasSuffix(" ") { padded.removeLast() }
      text += "  " + padded + "\n"
    }
    return text + notes
  }

  /// What the numbers of a row leave out: "3 runs have no leader to the end"; empty when nothing.
  public func note(on row: Row) -> String {
    let missing = row.statistics.missing - row.failures
    var parts = MeasureWords.absences(missing, in: row.statistics, of: measure).map {
      "\(Wording.count($0, "run", digits: true)) \($1)"
    }
    if row.failures > 0 { parts.append("\(Wording.count(row.failures, "run", digits: true)) could not be made") }
    return parts.joined(separator: "; ")
  }

  private var notes: String {
    rows.map { row in
      var note = note(on: row)
      // The columns are of the lucky ones; a picture counts all.
      if row.statistics.isCensored, row.statistics.count > 0, let all = row.statistics.estimate(500) {
        note += "; with them, \(all.asMedian { measure.text($0) })"
      }
      return note.isEmpty ? "" : "  " + (row.label.isEmpty ? "" : "\(row.label): ") + note + "\n"
    }.joined()
  }

  /// The standard error of a mean; that of a count with two digits that are not zero, however many runs there are.
  private func errorWords(_ error: Double) -> String {
    if measure.unit == .time { return measure.text(Int64(error.rounded(.up))) }
    var (scaled, decimals) = (error, 0)
    while scaled > 0, scaled.rounded() < 10 { (scaled, decimals) = (scaled * 10, decimals + 1) }
    guard decimals > 0 else { return Wording.digits(Int(scaled.rounded())) }
    let digits = String(repeating: "0", count: decimals - 1) + String(Int(scaled.rounded()))
    return "\(digits.dropLast(decimals)).\(digits.suffix(decimals))"
  }

  private func meanWords(_ thousandths: Int64) -> String {
    if measure.unit == .time { return measure.text((thousandths + 500) / 1_000) }
    let hundredths = (thousandths + 5) / 10
    let fraction = String(hundredths % 100)
    return Wording.digits(Int(hundredths / 100)) + "." + String(repeating: "0", count: 2 - fraction.count) + fraction
  }
}
