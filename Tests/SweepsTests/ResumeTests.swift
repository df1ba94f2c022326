import Facts
import Foundation
import Scenarios
import Testing

@testable import Sweeps

/// A sweep that was killed goes on where it was, at whatever byte.
struct ResumeTests {
  private static let version = "test"

  private func sweep(_ timeout: String = "150ms..155ms,150ms..300ms", seeds: String = "0..<15") throws -> Sweep {
    try Sweep(
      of: ScenarioCatalog.scenario(named: "raft-election"), seeds: Seeds(parsing: seeds),
      settings: [Override("loss", "2%")], variations: [Variation(parsing: "electionTimeout=\(timeout)")])
  }

  /// Runs `sweep` onto `path` and returns how many runs had to be made.
  private func complete(_ sweep: Sweep, _ path: String, _ format: RowFormat) throws -> Int {
    let file = try open(path, format, sweep)
    var seen: [SweepRow] = []
    try sweep.run(into: [file]) { seen += $0 }
    #expect(seen.map(\.seed) == sweep.combinations.flatMap { _ in sweep.plan.seeds })
    if !file.staysInOrder {
      var ordered = Data()
      try file.copyInOrder { ordered += $0 }
      try ordered.write(to: URL(filePath: path), options: .atomic)
    }
    return sweep.runCount - file.rowCount
  }

  private func open(_ path: String, _ format: RowFormat, _ sweep: Sweep) throws -> RowFile {
    try RowFile(path, RowCoder(sweep, format, version: Self.version))
  }

  @Test(arguments: [RowFormat.csv, .jsonLines])
  func `a file cut at any of 200 places ends with the same bytes`(format: RowFormat) throws {
    let folder = try Folder()
    let (sweep, path) = (try sweep(), folder.path("rows"))
    #expect(try complete(sweep, path, format) == 30)
    let whole = try Data(contentsOf: folder.url("rows"))
    let rows = try sweep.run()
    let coder = RowCoder(sweep, format, version: Self.version)
    // Rows as a spreadsheet may have sorted them.
    let unordered = Data(coder.header + coder.lines(of: rows.reversed()))
    var place: UInt64 = 7
    for round in 0..<200 {
      place = place &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      let source = round.isMultiple(of: 2) ? whole : unordered
      let kept = round < 4 ? [0, 1, source.count - 1, source.count][round] : Int(place >> 33) % (source.count + 1)
      try source.prefix(kept).write(to: folder.url("rows"))
      _ = try complete(sweep, path, format)
      #expect(try Data(contentsOf: folder.url("rows")) == whole, "cut at byte \(kept)")
    }
  }

  @Test(arguments: [RowFormat.csv, .jsonLines])
  func `a file that an editor saved in its own way is gone on with`(format: RowFormat) throws {
    let folder = try Folder()
    let sweep = try sweep()
    _ = try complete(sweep, folder.path("rows"), format)
    let whole = try Data(contentsOf: folder.url("rows"))
    let returns = Data(whole.flatMap { $0 == 0x0A ? [0x0D, 0x0A] : [$0] })
    for mark in [Data(), Data([0xEF, 0xBB, 0xBF])] {
      for saved in [whole, returns] {
        // Whole, without its last ten rows, with half a row, with half a header, with half a line end.
        let lines = saved.split(separator: 0x0A, omittingEmptySubsequences: false)
        let short = Data(lines.dropLast(11).map { $0 + [0x0A] }.joined())
        for (part, missing) in [(saved, 0), (short, 10), (short + Data([0x31]), 10), (saved.prefix(20), 30)] {
          try (mark + part).write(to: folder.url("rows"))
          #expect(try complete(sweep, folder.path("rows"), format) == missing)
          #expect(try Data(contentsOf: folder.url("rows")) == whole)
        }
      }
    }
  }

  @Test(arguments: [RowFormat.csv, .jsonLines])
  func `only the missing runs are made`(format: RowFormat) throws {
    let folder = try Folder()
    let sweep = try sweep()
    do {
      try open(folder.path("rows"), format, sweep).append(Array(sweep.run()[5..<17]), from: 5)
    }
    #expect(try complete(sweep, folder.path("rows"), format) == 18)
    #expect(try complete(sweep, folder.path("rows"), format) == 0)
    #expect(try complete(self.sweep(seeds: "0..<20"), folder.path("rows"), format) == 10)
  }

  @Test(arguments: [RowFormat.csv, .jsonLines])
  func `a damaged last line is dropped, a damaged line before it is an error`(format: RowFormat) throws {
    let folder = try Folder()
    let sweep = try sweep()
    _ = try complete(sweep, folder.path("rows"), format)
    let whole = try Data(contentsOf: folder.url("rows"))
    try (whole + Data("rubbish\n".utf8)).write(to: folder.url("rows"))
    #expect(try complete(sweep, folder.path("rows"), format) == 0)
    #expect(try Data(contentsOf: folder.url("rows")) == whole)
    try (whole + Data("rubbish\nmore\n".utf8)).write(to: folder.url("rows"))
    #expect {
      try complete(sweep, folder.path("rows"), format)
    } throws: { if case SweepError.notRows(_, let line, _) = $0 { line > 30 } else { false } }
  }

  @Test(arguments: [RowFormat.csv, .jsonLines])
  func `rows of another recipe are left alone, and the error says what differs`(format: RowFormat) throws {
    let folder = try Folder()
    _ = try complete(sweep(), folder.path("rows"), format)
    let before = try Data(contentsOf: folder.url("rows"))
    let other = try Sweep(
      of: ScenarioCatalog.scenario(named: "raft-split-vote"), seeds: Seeds(0..<3),
      variations: [Variation(parsing: "electionTimeout=150ms..155ms")])
    #expect { try complete(other, folder.path("rows"), format) } throws: {
      "\($0)".contains("sweep is \"raft-election\"")
    }
    // Fewer seeds or values than the file has would lose rows.
    #expect { try complete(sweep(seeds: "0..<5"), folder.path("rows"), format) } throws: { "\($0)".contains("seed 5") }
    #expect { try complete(sweep("150ms..155ms"), folder.path("rows"), format) } throws: {
      "\($0)".contains("150ms..300ms")
    }
    #expect(try Data(contentsOf: folder.url("rows")) == before)
    try Data("a,b\n1,2\n".utf8).write(to: folder.url("rows"))
    #expect { try complete(sweep(), folder.path("rows"), format) } throws: { "\($0)".contains("rows:1") }
  }

  @Test func `rows that one file holds are read and not made, and each file gets those of the other`() throws {
    let folder = try Folder()
    let sweep = try sweep()
    var rows = try sweep.run()
    // No run yields this.
    for position in 3..<20 { rows[position].values[0] = -1 }
    try open(folder.path("a"), .csv, sweep).append(Array(rows[3..<12]), from: 3)
    try open(folder.path("b"), .jsonLines, sweep).append(Array(rows[8..<20]), from: 8)
    let files = [try open(folder.path("a"), .csv, sweep), try open(folder.path("b"), .jsonLines, sweep)]
    var seen: [SweepRow] = []
    try sweep.run(into: files) { seen += $0 }
    #expect(seen == rows)
    for file in files {
      var ordered: [UInt8] = []
      try file.copyInOrder { ordered += $0 }
      #expect(ordered == file.reader.coder.header + file.reader.coder.lines(of: rows))
    }
  }

  @Test func `two sweeps do not write into one file`() throws {
    let folder = try Folder()
    let sweep = try sweep()
    let first = try open(folder.path("rows"), .csv, sweep)
    #expect(throws: SweepError.inUse(file: folder.path("rows"))) {
      _ = try open(folder.path("rows"), .csv, sweep)
    }
    try first.flush()
  }

  @Test func `fields with commas, quotation marks and line feeds are read back`() {
    let texts = ["", "plain", "a,b", "say \"no\"", "\"", "#x", ",,"]
    #expect(CSV.fields(of: texts.map(CSV.field).joined(separator: ",")) == texts)
    #expect(CSV.field("two\nlines") == "two lines")
    // A spreadsheet would calculate some of them.
    let formulas = ["=1+1", "+x", "-x", "@x", "'x"]
    #expect(formulas.map(CSV.field) == formulas.map { "'" + $0 } && CSV.field("-5") == "-5")
    #expect(CSV.fields(of: formulas.map(CSV.field).joined(separator: ",")) == formulas)
    for broken in ["\"open", "a\"b", "\"a\"b"] { #expect(CSV.fields(of: broken) == nil) }
  }
}

/// A folder that is gone when the test ends.
final class Folder {
  private let base: URL

  init() throws {
    base = FileManager.default.temporaryDirectory.appending(path: "sweeps-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: base, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(at: base) }

  func url(_ name: String) -> URL { base.appending(path: name) }
  func path(_ name: String) -> String { url(name).path }
}
