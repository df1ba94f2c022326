import Foundation
import Testing

/// The examples of docs/clusters.md, taken from the page and run with fewer seeds. Each is skipped where its engine is missing:
/// `pip install 'dask[distributed]' ray pyspark pyarrow duckdb`, Java for Spark, and GNU parallel.
@Suite(.serialized) struct ClusterTests {
  private let folder: Scratch

  init() throws { folder = try Scratch() }

  /// The first fenced block below a heading.
  private func example(_ heading: String) throws -> String {
    let page = try String(contentsOf: Program.root.appending(path: "docs/clusters.md"), encoding: .utf8)
    let section = page[try #require(page.firstRange(of: "# \(heading)\n")).upperBound...]
    return try #require(section.firstMatch(of: /(?s)```\w+\n(.*?)```/)).1.replacing("100000", with: "50").description
  }

  /// Runs lines of a shell that finds the program of this build.
  @discardableResult
  private func run(_ lines: String, in place: Scratch? = nil) throws -> String {
    let outcome = try Shell.run(
      "set -e; export PATH='\(Program.products.path)':\"$PATH\"\n" + lines, in: (place ?? folder).url)
    try #require(outcome.status == 0, "\(lines)\n\(outcome.errors)")
    return outcome.output
  }

  private func expectRowsOfOneProcess() throws {
    let alone = try Scratch()
    try run(example("Engines"), in: alone)
    let expected = try Data(contentsOf: alone.file("rows.csv"))
    #expect(expected.count { $0 == 0x0A } == 2 + 50)
    #expect(try Data(contentsOf: folder.file("rows.csv")) == expected)
  }

  private func has(_ name: String, if line: String) throws -> Bool {
    let isThere = try Shell.run(line, in: folder.url).status == 0
    if !isThere { print("skipped: there is no \(name)") }
    return isThere
  }

  private func has(module: String) throws -> Bool {
    try has(module, if: "python3 -c 'import importlib.util as u, sys; sys.exit(not u.find_spec(\"\(module)\"))'")
  }

  @Test func `GNU parallel makes the rows of one process`() throws {
    // moreutils has a program of the same name.
    guard try has("GNU parallel", if: "parallel --version | grep GNU") else { return }
    try run(example("GNU parallel"))
    try expectRowsOfOneProcess()
  }

  @Test(arguments: [("Dask", "distributed"), ("Ray", "ray"), ("Spark", "pyspark")])
  func `an engine of Python makes the rows of one process`(engine: String, module: String) throws {
    guard try has(module: module), try engine != "Spark" || has("Java", if: "java -version") else { return }
    try folder.write(example(engine), to: "sweep.py")
    // Not on a cluster that happens to run here.
    try run("RAY_ADDRESS=local RAY_USAGE_STATS_ENABLED=0 SPARK_LOCAL_IP=127.0.0.1 python3 sweep.py")
    try expectRowsOfOneProcess()
  }

  @Test func `the tasks of the Slurm array make the rows of one process`() throws {
    let script = try example("Slurm")
    let tasks = try #require(script.firstMatch(of: /--array=(\d+)-(\d+)/))
    try folder.write(script, to: "sweep.sbatch")
    try run(
      "for i in $(seq \(tasks.1) \(tasks.2)); do SLURM_CPUS_PER_TASK=4 SLURM_ARRAY_TASK_ID=$i sh sweep.sbatch; done")
    try run("worldline merge part-*.csv -o rows.csv")
    try expectRowsOfOneProcess()
  }

  @Test func `the pods of the Kubernetes Job make the rows of one process`() throws {
    let job = try example("Kubernetes")
    let pods = try #require(job.firstMatch(of: /completions: (\d+)/).flatMap { Int($0.1) })
    try folder.write(String(try #require(job.firstMatch(of: /(?s)- \|\n(.*?)resources:/)).1), to: "pod.sh")
    for index in 0..<pods { try run("JOB_COMPLETION_INDEX=\(index) sh pod.sh") }
    try run("worldline merge part-*.csv -o rows.csv")
    try expectRowsOfOneProcess()
  }

  @Test(arguments: [("pyarrow", "pyarrow"), ("DuckDB", "duckdb")])
  func `one line makes Parquet of the rows`(heading: String, module: String) throws {
    guard try has(module: module), try has(module: "pyarrow") else { return }
    try run(example("Engines"))
    try run(example(heading))
    let read = try run(
      "python3 -c \"from pyarrow import parquet; "
        + "print(*parquet.read_table('rows.parquet')['time-to-stable-leader'].to_pylist(), sep='\\n')\"")
    #expect(read == (try run("tail -n +3 rows.csv | cut -d, -f2")))
  }
}
