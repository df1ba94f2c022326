import Foundation

/// The built tests of the changed copy.
struct TestProgram {
  var program: URL
  /// The folder that they run in.
  var folder: URL

  /// Runs the tests called `names` until the first fails; `failure` says which, and is nil when all pass.
  ///
  /// Both `seconds` are processor time, so that a busy machine notices no more than an idle one. The limit holds for each process that
  /// the tests start; what is measured is their sum.
  func run(_ names: [String], environment: [String: String] = [:], seconds: Double) -> (
    failure: String?, seconds: Double
  ) {
    let process = Process()
    process.executableURL = URL(filePath: "/bin/bash")
    process.currentDirectoryURL = folder
    // A mutant may ask for all the memory there is, or leave a crash to be explained at length.
    let script = """
      ulimit -c 0 -t \(Int(seconds.rounded(.up))); ulimit -S -d 6000000; TIMEFORMAT='took %U %S'; time "$@"
      """
    process.arguments =
      ["-c", script, "bash", program.path, "--testing-library", "swift-testing", "--no-parallel"]
      + ["--filter", names.map { "^" + NSRegularExpression.escapedPattern(for: $0) }.joined(separator: "|")]
    process.environment = ProcessInfo.processInfo.environment
      .merging(["WORLDLINE_CACHE": "", "SWIFT_BACKTRACE": "enable=no"]) { $1 }.merging(environment) { $1 }
    let pipe = Pipe()
    process.standardInput = FileHandle.nullDevice
    process.standardOutput = pipe
    process.standardError = pipe
    guard (try? process.run()) != nil else { return ("the tests do not start", 0) }
    // The process leads a group, with all that it starts. One that waits for ever uses no processor.
    let group = -process.processIdentifier
    let end = DispatchWorkItem { kill(group, SIGKILL) }
    DispatchQueue.global().asyncAfter(deadline: .now() + 60 + 10 * seconds, execute: end)
    defer { end.cancel() }
    let (failure, took) = read(pipe.fileHandleForReading)
    if failure != nil { kill(group, SIGKILL) }
    process.waitUntilExit()
    let status = process.terminationStatus
    return (failure ?? (status == 0 ? nil : "\(names.first ?? "") or the next stopped with status \(status)"), took)
  }

  /// Reads up to the first failure or the end, where the shell says how long it took.
  private func read(_ output: FileHandle) -> (failure: String?, seconds: Double) {
    var rest = Data()
    var seconds = 0.0
    while case let data = output.availableData, !data.isEmpty {
      let lines = (rest + data).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      for line in lines.dropLast().map({ String(decoding: $0.prefix(400), as: UTF8.self) }) {
        if line.contains("recorded an issue") { return (String(line.prefix(200)), 0) }
        if line.hasPrefix("took ") { seconds = line.split(separator: " ").compactMap { Double($0) }.reduce(0, +) }
      }
      rest = Data(lines.last ?? Data())
    }
    return (nil, seconds)
  }
}
