// How fast a scenario is simulated and recorded, with its invariants and nothing after that: no facts, no file, no picture.
//
//   swift run -c release RunBenchmark Benchmarks/Scenarios/raft-idle.yaml
//
// Prints the CPU time of the run, user and system, and a hash of the timeline, which must not change unless the protocol means to
// behave differently.

import Foundation
import Scenarios
import Timelines

func fail(_ text: String, status: Int32) -> Never {
  FileHandle.standardError.write(Data("\(text)\n".utf8))
  exit(status)
}

func processorSeconds() -> Double { Double(clock()) / Double(CLOCKS_PER_SEC) }

guard CommandLine.arguments.count == 2 else { fail("usage: RunBenchmark SCENARIO.yaml", status: 64) }
let path = CommandLine.arguments[1]
do {
  let scenario = try Scenario(reading: String(contentsOfFile: path, encoding: .utf8), file: path, name: "benchmark")
  let start = processorSeconds()
  let timeline = try scenario.run()
  let seconds = max(processorSeconds() - start, 0.000_001)
  print("messages            \(timeline.messages.count)")
  print("events              \(timeline.events.count)")
  print("seconds of CPU      \(String(format: "%.3f", seconds))")
  print("messages per second \(Int(Double(timeline.messages.count) / seconds))")
  print("timeline hash       \(String(timeline.digest, radix: 16))")
} catch {
  fail("\(path): \(error)", status: 65)
}
