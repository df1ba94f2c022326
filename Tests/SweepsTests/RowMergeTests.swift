import Facts
import Foundation
import Scenarios
import Testing

@testable import Sweeps

/// Files with parts of a sweep of six seeds: whether they are in order, and whether they make a whole.
struct RowMergeTests {
  private let folder: Folder

  init() throws { folder = try Folder() }

  private func sweep(_ seeds: String = "0..<6", shard: String? = nil) throws -> Sweep {
    let plan = try SweepPlan(seeds: Seeds(parsing: seeds), shard: shard.map { try Shard(parsing: $0) })
    return try Sweep(of: ScenarioCatalog.scenario(named: "raft-election"), plan: plan)
  }

  /// Writes the rows of `sweep`, and returns the path.
  private func write(
    _ name: String, _ sweep: Sweep, _ format: RowFormat = .csv, version: String = "1", build: String = "a",
    edit: ([UInt8]) -> [UInt8] = { $0 }
  ) throws -> String {
    let coder = RowCoder(sweep, format, version: version, build: build)
    try Data(edit(coder.header + coder.lines(of: sweep.run()))).write(to: folder.url(name))
    return folder.path(name)
  }

  private func rows(of merge: RowMerge) throws -> [SweepRow] {
    var rows: [SweepRow] = []
    try merge.eachPortion { rows += $0 }
    return rows
  }

  @Test(arguments: [RowFormat.csv, .jsonLines])
  func `a file stays in order unless its first rows are missing or an editor has saved it`(format: RowFormat) throws {
    func staysInOrder(_ path: String) throws -> Bool {
      try RowFile(path, RowCoder(sweep(), format, version: "1")).staysInOrder
    }
    #expect(try staysInOrder(folder.path("new")))
    #expect(try staysInOrder(write("begun", sweep("0..<2"), format)))
    #expect(try !staysInOrder(write("late", sweep("1..<3"), format)))
    #expect(try !staysInOrder(write("marked", sweep("0..<2"), format) { [0xEF, 0xBB, 0xBF] + $0 }))
    #expect(try !staysInOrder(write("returned", sweep("0..<2"), format) { $0.dropLast() + [0x0D, 0x0A] }))
  }

  @Test func `one shard among the files says what the whole is, wherever it stands`() throws {
    let shard = try write("shard", sweep(shard: "1/2"))
    let plain = try write("plain", sweep("3..<6"), .jsonLines)
    let whole = try sweep().run()
    for paths in [[shard, plain], [plain, shard]] { #expect(try rows(of: RowMerge(paths)) == whole) }
    #expect(throws: SweepError.unknownWhole(file: plain, varied: [])) { try RowMerge([plain, plain]) }
    #expect(try rows(of: RowMerge([plain], seeds: Seeds(3..<6))) == Array(whole[3...]))
  }

  @Test func `shards have to be of one build, and all files of one release`() throws {
    let (first, second) = (try write("1", sweep(shard: "1/3")), try write("2", sweep(shard: "2/3")))
    let built = try write("built", sweep(shard: "3/3"), build: "b")
    #expect(
      throws: SweepError.mixedRecipes(file: built, other: first, part: "build", found: "\"b\"", expected: "\"a\"")
    ) { try RowMerge([first, second, built]) }
    let newer = try write("newer", sweep("4..<6"), version: "2")
    let error = SweepError.mixedRecipes(file: newer, other: first, part: "worldline", found: "\"2\"", expected: "\"1\"")
    #expect(throws: error) { try RowMerge([first, newer]) }
  }

  @Test func `every run has to be there, whole and once`() throws {
    let (middle, plan) = (try write("2", sweep(shard: "2/3")), try sweep().plan)
    let others = try ["1/3", "3/3"].map { try Shard(parsing: $0) }
    #expect(throws: SweepError.missingRows(count: 4, first: plan.name(at: 0), shards: others)) {
      try RowMerge([middle])
    }
    #expect(throws: SweepError.missingRows(count: 4, first: plan.name(at: 0), shards: [])) {
      try RowMerge([middle], seeds: plan.seeds)
    }
    let rest = try write("rest", sweep("3..<6"))
    #expect(throws: SweepError.repeatedRow(file: rest, other: middle, run: plan.name(at: 3))) {
      try RowMerge([rest, middle])
    }
    // Behind the recipe, the names of the columns and one row.
    let cut = try write("cut", sweep(shard: "1/3")) { $0.dropLast() }
    #expect(throws: SweepError.cutOff(file: cut, line: 4)) { try RowMerge([cut]) }
  }
}
