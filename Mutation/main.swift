import Foundation

// mutate write TREE ORIGINAL COUNT SEED MODULE…   draws mutants and writes them into the copy TREE
// mutate refuse TREE                              reads the compiler's errors and remembers which mutants do not compile
// mutate try TREE PROGRAM BUDGET                  reads the names of the tests, tries the mutants and prints which survive

let arguments = CommandLine.arguments
switch (arguments.dropFirst().first, arguments.count) {
case ("write", 7...):
  let tree = URL(filePath: arguments[2])
  let preparation = Preparation(
    tree: tree, original: URL(filePath: arguments[3]), count: Int(arguments[4]) ?? 60, seed: UInt64(arguments[5]) ?? 1)
  try Ledger(preparation.write(Array(arguments.dropFirst(6)), without: refusedPlaces(in: tree))).write(to: tree)
case ("refuse", 3):
  exit(try refuseWhatDoesNotCompile(in: URL(filePath: arguments[2])) ? 0 : 1)
case ("try", 5):
  let tree = URL(filePath: arguments[2])
  let tests = TestProgram(program: URL(filePath: arguments[3]), folder: tree)
  try tryMutants(in: tree, Trial(tests, budget: Double(arguments[4]) ?? 60))
default:
  FileHandle.standardError.write(
    Data("usage: mutate write TREE ORIGINAL COUNT SEED MODULE…, refuse TREE or try TREE PROGRAM SECONDS\n".utf8))
  exit(64)
}

/// `FILE:LINE` of the mutants that did not compile.
func refusedPlaces(in tree: URL) -> Set<String> {
  let text = (try? String(contentsOf: tree.appending(path: "refused.places"), encoding: .utf8)) ?? ""
  return Set(text.split(separator: "\n").map(String.init))
}

/// False when no error of the compiler, which are read from the input, has to do with a mutant.
func refuseWhatDoesNotCompile(in tree: URL) throws -> Bool {
  let mutants = try Ledger(in: tree).mutants
  var refused: Set<String> = []
  while let line = readLine() {
    guard line.contains(": error: "), let match = line.firstMatch(of: /(Sources\/[^:]+\.swift):(\d+):/) else {
      continue
    }
    let number = Int(match.2) ?? 0
    // The error may stand beside the mutant: in the statement that goes on around it.
    let inFile = mutants.filter { $0.file == match.1 }
    if let nearest = inFile.min(by: { abs($0.line - number) < abs($1.line - number) }) {
      refused.insert("\(nearest.file):\(nearest.line)")
    }
  }
  try refusedPlaces(in: tree).union(refused).sorted().map { $0 + "\n" }.joined()
    .write(to: tree.appending(path: "refused.places"), atomically: true, encoding: .utf8)
  print("\(refused.count) mutants do not compile")
  return !refused.isEmpty
}

/// Tries the mutants that have not been tried against all tests, and those that have survived against the tests that are new.
func tryMutants(in tree: URL, _ trial: Trial) throws {
  nonisolated(unsafe) var ledger = try Ledger(in: tree)
  let known = Set(ledger.groups.flatMap(\.tests))
  let names = sequence(state: ()) { _ in readLine() }.filter { $0.contains("/") && !known.contains($0) }
  let new = trial.survey(names)
  ledger.groups += new
  try ledger.write(to: tree)
  let before = ledger
  let lock = NSLock()
  _ = concurrently(before.mutants) { mutant in
    var outcome = before.outcomes[mutant.number] ?? trial.outcome(of: mutant, before.groups)
    if before.outcomes[mutant.number]?.words != nil, new.contains(where: { $0.met.contains(mutant.number) }) {
      outcome = trial.outcome(of: mutant, new)
    }
    lock.withLock {
      if let words = outcome.words {
        print("\(mutant.number)  \(words)  \(mutant.file):\(mutant.line)  \(mutant.change)")
      }
      fflush(nil)
      guard outcome != before.outcomes[mutant.number] else { return }
      ledger.outcomes[mutant.number] = outcome
      try? ledger.write(to: tree)
    }
  }
  print(ledger.scores.joined(separator: "\n"))
}
