import Foundation
import Testing

/// Sweeps in parts: shards, seeds from a pipe, rows into a pipe, and `merge`.
struct MergeCommandTests {
  private static let sweep = "sweep raft-election --seeds 0..<7 --vary loss=0,5%"
  private let folder: Scratch

  init() throws { folder = try Scratch() }

  @discardableResult
  private func run(_ command: String, input: String? = nil, status: Int32 = 0) throws -> Program.Outcome {
    let outcome = try Program.run(command.split(separator: " ").map(String.init), in: folder.url, input: input)
    #expect(outcome.status == status, "\(command): \(outcome.errors)")
    return outcome
  }

  private func text(_ name: String) throws -> String { try String(contentsOf: folder.file(name), encoding: .utf8) }

  private func makeThreeShards() throws {
    for number in 1...3 { try run("\(Self.sweep) --shard \(number)/3 -o \(number).csv") }
  }

  @Test func `shards of any size, order and format merge to the rows and the table of one process`() throws {
    let whole = try run("\(Self.sweep) -o whole.csv -o whole.jsonl")
    try makeThreeShards()
    for number in 3...4 { #expect(try run("\(Self.sweep) --shard \(number)/6 -o \(number).jsonl").output == "") }
    // There are more of these than runs.
    try run("\(Self.sweep) --shard 1/99 -o empty.csv")
    let files = "3.csv 4.jsonl empty.csv 1.csv 3.jsonl"
    #expect(try run("merge \(files) -o rows.csv").output == whole.output)
    #expect(try text("rows.csv") == text("whole.csv"))
    #expect(try run("merge \(files) -o - --format jsonl").output == text("whole.jsonl"))
    #expect(try run("merge \(files) --json --measure end").output == run("\(Self.sweep) --json --measure end").output)
  }

  @Test func `seeds come from a pipe, rows go into one, and parts cut by hand are merged`() throws {
    try run("\(Self.sweep) -o whole.csv")
    let piped = "sweep raft-election --seeds - --vary loss=0,5% -o -"
    #expect(try run(piped, input: "0\r\n1 2,3\n\n4..<7").output == text("whole.csv"))
    try folder.write(run(piped, input: "6\n0\n2\n4\n").output, to: "even")
    try folder.write(run(piped + " --format jsonl", input: "1 3 5").output, to: "odd")
    #expect(try run("merge odd even", status: 64).errors.contains("--seeds … --vary loss=…"))
    #expect(try run("merge odd even --seeds 0..<7 --vary loss=0,5% -o -").output == text("whole.csv"))
    #expect(try run("merge odd even --seeds 0..<6 --vary loss=0,5%", status: 65).errors.contains("even:3:"))
    #expect(try run(piped, input: "1\nx\n", status: 65).errors.contains("standard input:2: found 'x'"))
    #expect(try run(piped, input: "", status: 65).errors.contains("found nothing"))
  }

  @Test func `a picture of seeds from a pipe can be drawn again`() throws {
    try run("sweep raft-election --seeds - -o a.svg", input: "3 4 5 9")
    #expect(try run("recipe a.svg").output.contains("--seeds 3...5,9"))
    try run("redraw --check a.svg")
  }

  @Test func `a scenario file is swept wherever it lies, and one that has changed is not merged`() throws {
    let scenario = "protocol: raft\nnodes: 3\nduration: 400ms\n"
    try FileManager.default.createDirectory(at: folder.file("far"), withIntermediateDirectories: true)
    for name in ["mine.yaml", "far/mine.yaml"] { try folder.write(scenario, to: name) }
    try run("sweep mine.yaml --seeds 0..<4 --shard 1/2 -o 1.csv")
    try run("sweep far/mine.yaml --seeds 0...3 --shard 2/2 -o 2.csv")
    #expect(try run("merge 1.csv 2.csv -o -").output == run("sweep mine.yaml --seeds 0..<4 -o -").output)
    try folder.write(scenario.replacing("400", with: "500"), to: "mine.yaml")
    try run("sweep mine.yaml --seeds 0..<4 --shard 2/2 -o 3.csv")
    #expect(try run("merge 1.csv 3.csv", status: 65).errors.contains("under 'scenario'"))
  }

  @Test(arguments: [
    ("1.csv 2.csv", "lack 5 of the runs, the first of them: loss=5%, seed 2; finish --shard 3/3,"),
    ("2.csv", "finish --shard 1/3, 3/3,"),
    ("1.csv short.csv 3.csv", "lack 1 of the runs, the first of them: loss=5%, seed 1; finish --shard 2/3,"),
    ("1.csv 2.csv 3.csv half.csv", "overlap"),
    ("1.csv 2.csv 3.csv 2.csv", "2.csv: a run stands there twice (loss=0, seed 4)"),
    ("1.csv seeds.csv 3.csv", "under 'seeds'"), ("1.csv build.csv 3.csv", "under 'build'"),
    ("1.csv measures.csv 3.csv", "under 'measures'"), ("1.csv cut.csv 3.csv", "cut.csv:7: the last line"),
    ("1.csv damaged.csv 3.csv", "damaged.csv:3: expected a row"),
    ("1.csv empty.csv", "empty.csv:1: expected the recipe"),
    ("1.csv nowhere.csv", "cannot read nowhere.csv"), ("1.csv .", "no plain file"), ("/dev/zero", "no plain file"),
  ])
  func `parts that are not the whole are refused, and nothing is written`(files: String, words: String) throws {
    try makeThreeShards()
    let second = try text("2.csv")
    let variants: [String: () throws -> String] = [
      "short.csv": { second.split(separator: "\n").dropLast().map { $0 + "\n" }.joined() },
      "half.csv": { try run("\(Self.sweep) --shard 1/2 -o -").output },
      "seeds.csv": { try run("\(Self.sweep.replacing("<7", with: "<8")) --shard 2/3 -o -").output },
      "measures.csv": { try run("\(Self.sweep) --measure end --shard 2/3 -o -").output },
      "build.csv": { second.replacing("\"build\":\"", with: "\"build\":\"1") },
      "cut.csv": { String(second.dropLast(9)) },
      "damaged.csv": { second.replacing("\n0,4,", with: "\n0,4,x") }, "empty.csv": { "" },
    ]
    for (name, make) in variants where files.contains(name) { try folder.write(make(), to: name) }
    try folder.write("old", to: "rows.csv")
    let errors = try run("merge \(files) -o rows.csv", status: 65).errors
    #expect(errors.contains(words), "\(errors)")
    #expect(try text("rows.csv") == "old")
  }

  @Test(arguments: [
    ("\(sweep) --shard 0/3 -o a.csv", "from 1 to n"), ("\(sweep) --shard 4/3 -o a.csv", "from 1 to n"),
    ("\(sweep) --shard 1/3", "rows and nothing else"), ("\(sweep) --shard 1/3 -o a.png", "rows and nothing else"),
    ("\(sweep) -o - --json", "choose one"), ("\(sweep) -o a.csv --format jsonl", "-o -"),
    ("\(sweep) -o - --format parquet", "csv or jsonl"), ("sweep - --seeds -", "both"),
    ("merge 1.csv -o ./1.csv", "one of the files"), ("merge 1.csv -o a.png", ".csv or .jsonl"),
  ])
  func `options that contradict each other are named`(command: String, words: String) throws {
    try folder.write("mine", to: "1.csv")
    #expect(try run(command, status: 64).errors.contains(words))
    #expect(try folder.names == ["1.csv"] && text("1.csv") == "mine")
  }

  @Test func `a shard goes on with its file, and leaves that of another shard alone`() throws {
    try makeThreeShards()
    let whole = try text("2.csv")
    try folder.write(String(whole.dropLast(100)), to: "2.csv")
    #expect(try run("\(Self.sweep) --shard 2/3 -o 2.csv").errors.contains("going on after"))
    #expect(try run("\(Self.sweep) --shard 3/3 -o 2.csv", status: 65).errors.contains("its shard is \"2/3\""))
    #expect(try text("2.csv") == whole)
  }

  @Test func `a broken rule is for merge to tell, whatever is measured`() throws {
    let flawed = "sweep raft-split-vote --seeds 0..<20 --set flaws=votesTwice --measure elections"
    for number in 1...2 { try run("\(flawed) --shard \(number)/2 -o \(number).csv") }
    let (merged, whole) = (try run("merge 1.csv 2.csv", status: 1), try run(flawed, status: 1))
    #expect(merged.errors == whole.errors && merged.output == whole.output)
    #expect(try run("merge 1.csv 2.csv --measure end", status: 64).errors.contains("only elections, violations"))
  }

  @Test func `rows have the measures that are asked for, or those of a file that has more`() throws {
    func columns(_ options: String) throws -> Substring {
      try run("\(Self.sweep) \(options) -o -").output.split(separator: "\n")[1]
    }
    #expect(try columns("--measure commits --measure elections") == "loss,seed,elections,commits,violations,failure")
    #expect(
      try columns("--measure time-to-first-leader") == "loss,seed,time-to-first-leader,violations,end,at-rest,failure")
    try run("\(Self.sweep) -o all.csv")
    let all = try text("all.csv")
    #expect(try run("\(Self.sweep) --measure elections -o all.csv").errors.contains("going on after 14 of 14"))
    #expect(try text("all.csv") == all)
  }

  @Test func `a shard of a billion runs begins at once`() throws {
    let rows = try run("sweep raft-election --seeds 0..<1000000000 --shard 500000000/500000000 -o -").output
    #expect(rows.split(separator: "\n").dropFirst(2).map { $0.prefix(10) } == ["999999998,", "999999999,"])
  }

  @Test func `tables have the standard error of the mean of their rows`() throws {
    let sweep = "sweep raft-election --seeds 0..<30 --set loss=5% --measure messages-lost"
    let rows = try run(sweep + " -o -").output.split(separator: "\n").dropFirst(2)
    let values = rows.compactMap { Double($0.split(separator: ",")[1]) }
    let mean = values.reduce(0, +) / 30
    let error = (values.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / 29 / 30).squareRoot()
    let said = try #require(
      run(sweep + " --json").output.firstMatch(of: /"standard_error":([^,]+)/).flatMap { Double($0.1) })
    #expect(abs(said - error) < 1e-12 && (0.1..<0.99).contains(error))
    #expect(try run(sweep).output.split(separator: "\n")[2].split(separator: " ")[3] == String(format: "%.2f", error))
  }
}
