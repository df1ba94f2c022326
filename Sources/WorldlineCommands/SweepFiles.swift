import ArgumentParser
import Sweeps
import Timelines

extension RowFormat {
  /// What `--format` says.
  static func named(_ name: String) throws -> RowFormat {
    guard let format = RowFormat(rawValue: name) else {
      throw ValidationError("expected csv or jsonl; docs/clusters.md says how to make Parquet of them")
    }
    return format
  }
}

/// Runs a sweep into its files of rows, with a progress bar for a person at a terminal.
enum SweepFiles {
  /// - Parameters:
  ///   - paths: each ends in the name of a format.
  ///   - printed: the format of rows on standard output; nil for none there.
  ///   - tally: counts all rows, also those that the files held before.
  static func run(
    _ sweep: Sweep, into paths: [String], printed: RowFormat?, threads: Int, tally: inout SweepTally
  ) throws {
    func coder(_ format: RowFormat) -> RowCoder {
      RowCoder(sweep, format, version: DrawingCode.release, build: DrawingCode.digest)
    }
    let files = try paths.map { path in
      guard let format = RowFormat(fileName: path) else { preconditionFailure("\(path) is no file of rows") }
      Console.detail("writing \(path): \(sweep.runCount) rows")
      return try RowFile(path, coder(format))
    }
    let known = files.map(\.rowCount).max() ?? 0
    if known > 0 { Console.note("going on after \(known) of \(sweep.runCount) runs") }
    let printer = printed.map(coder)
    if let printer { try Files.write(printer.header, to: "-") }
    // Rows that are printed show the progress themselves, and would run into the bar.
    var bar = printer == nil ? ProgressBar(total: sweep.runCount) : nil
    defer { bar?.clear() }
    try sweep.run(into: files, threads: threads) { rows in
      tally.add(rows)
      if let printer { try Files.write(printer.lines(of: rows), to: "-") }
      bar?.advance(by: rows.count)
    }
    for file in files {
      if file.staysInOrder {
        try file.flush()
      } else {
        try Files.write(to: Files.target(of: file.path)) { try file.copyInOrder(to: $0) }
      }
    }
  }
}

/// "[=======>        ]  4,224 of 10,000 runs, 3 s left", on one line of a terminal.
private struct ProgressBar {
  let total: Int
  var done = 0
  var shown = ContinuousClock.now
  /// From when on the pace is measured: rows that a file held come much faster than new ones, so it is set anew now and then.
  var mark = (time: ContinuousClock.now, done: 0)

  mutating func advance(by count: Int) {
    done += count
    let now = ContinuousClock.now
    guard now - shown > .milliseconds(100), total > 0, Console.isTerminal else { return }
    shown = now
    let filled = 24 * done / total
    let bar = String(repeating: "=", count: filled) + String(repeating: " ", count: 24 - filled)
    let seconds = (now - mark.time) / .seconds(1)
    let left = seconds * Double(total - done) / Double(max(done - mark.done, 1))
    Console.transient("[\(bar)] \(done) of \(total) runs, \(Int(left.rounded(.up))) s left")
    if seconds > 10 { mark = (now, done) }
  }

  func clear() { if Console.isTerminal { Console.transient("") } }
}
