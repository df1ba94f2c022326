import CairoRenderer
import Checks
import Diagrams
import Dialects
import Facts
import Imports
import Notes
import Protocols
import Scenarios
import Scenes
import Telling
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Feeds a reader, and all that works on what it accepts, with the bytes that libFuzzer makes up. WORLDLINE_FUZZ chooses the
/// reader; `make fuzz` runs all of them.
private func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  chosen(Array(UnsafeBufferPointer(start: start, count: count)))
  return 0
}

private typealias Arguments = UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>

@_silgen_name("LLVMFuzzerRunDriver")
private func runDriver(
  _ count: UnsafeMutablePointer<CInt>, _ arguments: UnsafeMutablePointer<Arguments>,
  _ test: @convention(c) (UnsafePointer<UInt8>?, Int) -> CInt
) -> CInt

/// The package manager wants each program to begin in a function of its own.
@_cdecl("Fuzz_main")
public func begin(_ count: CInt, _ arguments: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> CInt {
  var (count, arguments) = (count, arguments)
  return runDriver(&count, &arguments, fuzz)
}

private typealias Reading = @Sendable ([UInt8]) -> Void

private let chosen: Reading = {
  let name = getenv("WORLDLINE_FUZZ").map { String(cString: $0) } ?? ""
  if let reading = readings[name] { return reading }
  print("WORLDLINE_FUZZ must be one of \(readings.keys.sorted().joined(separator: " "))")
  exit(64)
}()

private func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }

private let readings: [String: Reading] = [
  "timeline": { bytes in
    guard let run = try? Timeline(reading: bytes, named: "x") else { return }
    guard (try? Timeline(reading: run.written(as: .binary), named: "x")) == run else {
      fatalError("the binary file does not hold what the lines held")
    }
    use(run)
  },
  // No made-up file would get past its checksum.
  "binary": { bytes in if let run = try? Timeline(reading: BinaryTimeline.sealed(bytes), named: "x") { use(run) } },
  "dialect": { bytes in
    guard let source = try? DialectSource(yaml: text(bytes), file: "x"),
      let dialect = try? ProtocolCatalog.dialects.dialect(from: source)
    else { return }
    var library = ProtocolCatalog.dialects
    library.forced = dialect
    use(sample, in: library)
  },
  "scenario": { bytes in
    guard let scenario = try? Scenario(reading: text(bytes), file: "x", name: "x") else { return }
    EventLimit.$current.withValue(20_000) { if let run = try? scenario.run() { use(run) } }
  },
  "neighbours": { bytes in _ = try? EdgeList(reading: text(bytes), file: "x", nodes: ["A", "B", "C", "1", "2"]) },
  "theme": { bytes in _ = (try? Theme(reading: text(bytes), file: "x"))?.problems },
  "log": { bytes in imported([ImportFile(name: "n1.log", bytes: bytes)]) },
  "mapping": { bytes in
    let log = ImportFile(name: "n1.log", bytes: Array("2026-01-01T00:00:00Z became leader in 3\n".utf8))
    if let read = try? Importer.import(files: [log], mappingFile: ImportFile(name: "m.yaml", bytes: bytes)) {
      use(read.timeline)
    }
  },
  "faults": { bytes in
    var options = ImportOptions()
    options.faultFile = ImportFile(name: "f.jsonl", bytes: bytes)
    let log =
      "{\"ts\":1700000001,\"event\":{\"name\":\"Commit\",\"nid\":\"1\",\"state\":{\"term\":1,\"commit\":2}}}\n"
      + "{\"ts\":1700000009,\"event\":{\"name\":\"Commit\",\"nid\":\"2\",\"state\":{\"term\":1,\"commit\":2}}}\n"
    imported([ImportFile(name: "r.ndjson", bytes: Array(log.utf8))], options)
  },
  "scene": { bytes in
    if let scene = try? Scene(dump: text(bytes)), let measurer {
      _ = try? Renderer(measurer).lint(scene, comparesBytes: true)
    }
  },
  "recipe": { bytes in _ = (Recipe.read(from: bytes), Recipe.title(of: bytes), Recipe.description(of: bytes)) },
  "note": { bytes in _ = try? Note(reading: bytes, file: "x") },
]

nonisolated(unsafe) private let measurer = try? PangoTextMeasurer()

private let sample: Timeline = {
  do { return try ScenarioCatalog.scenario(named: "raft-lost-vote").run() } catch { fatalError("\(error)") }
}()

private func imported(_ files: [ImportFile], _ options: ImportOptions = ImportOptions()) {
  if let read = try? Importer.import(files: files, format: "auto", options: options) { use(read.timeline) }
}

/// All that is done with a run: written and read again, told, checked, drawn and measured.
private func use(_ run: Timeline, in library: DialectLibrary = ProtocolCatalog.dialects) {
  guard run.nodes.count <= 60 else { return }
  let written = run.written()
  do { _ = try Timeline(reading: written, named: "x") } catch {
    fatalError("what was written cannot be read: \(error)")
  }
  let facts = RunFacts(of: run, in: library)
  _ = (facts.json, facts.report, Verdict.all(on: facts))
  _ = facts.seen(from: .zero, to: Instant(microseconds: facts.end.microseconds / 2)).json
  guard let measurer else { return }
  for figure in Figure.catalog {
    if let scene = try? figure.scene(facts, FigureOptions(), measurer) { _ = scene.lint() }
  }
}
