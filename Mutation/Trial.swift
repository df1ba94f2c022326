import Foundation

/// Tries mutants against the tests that come by their places.
///
/// Nearly all the time goes to the mutants that survive, so a test is run only where it can notice one, and the likeliest first.
final class Trial: Sendable {
  /// Tests that are run together, a quick suite or one test of a slow one: what they cost and which mutants they come by.
  struct Group: Codable {
    /// `Module.Suite/` or `Module.Suite/test()`.
    var name: String
    var tests: [String]
    /// Processor time, without that of starting the program.
    var seconds: Double
    var met: Set<Int>
  }

  enum Outcome: Codable, Equatable {
    case noticed(by: String)
    /// No test comes by its place; for a bound: with both sides equal.
    case unmet
    case survived(groups: Int, of: Int)

    /// What is wrong with the tests; nil when they noticed it.
    var words: String? {
      switch self {
      case .noticed: nil
      case .unmet: "no test comes by"
      case .survived(let tried, let all): "survived \(tried) of \(all) groups of tests"
      }
    }
  }

  private let tests: TestProgram
  /// How much processor time the tests of one mutant may take, in seconds.
  private let budget: Double
  /// How often each group has been tried on mutants of a module, and how many it has noticed.
  private nonisolated(unsafe) var records: [[String]: (tried: Double, noticed: Double)] = [:]
  private let lock = NSLock()

  /// A suite that takes longer is taken apart; groups below a tenth of it share one start of the program.
  private static let quickSeconds = 2.0

  init(_ tests: TestProgram, budget: Double) {
    self.tests = tests
    self.budget = budget
  }

  /// Runs each of the tests called `names` with all mutants off.
  func survey(_ names: [String]) -> [Group] {
    let start = tests.run(["no such test"], seconds: 60).seconds
    // A test of a nested suite belongs to the outer one.
    let suites = Dictionary(grouping: names) { $0.prefix { $0 != "/" } + "/" }.sorted { $0.key < $1.key }
    let quick = concurrently(suites) { survey("\($0.key)", $0.value, after: start, within: Self.quickSeconds) }
    let slow = zip(suites, quick).filter { $1 == nil }.flatMap(\.0.value)
    let single = concurrently(slow) { name in
      let group = survey(name, [name], after: start, within: 600)
      // What fails without a mutant notices nothing.
      if group == nil { print("without any mutant fails: \(name)") }
      return group ?? Group(name: name, tests: [name], seconds: 0, met: [])
    }
    return quick.compactMap(\.self) + single
  }

  private func survey(_ name: String, _ names: [String], after start: Double, within seconds: Double) -> Group? {
    let file = FileManager.default.temporaryDirectory.appending(path: "met-\(UUID().uuidString)")
    try? Data(count: 65_536).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let run = tests.run(names, environment: ["WORLDLINE_MUTANTS_MET": file.path], seconds: seconds)
    guard run.failure == nil, let bytes = try? Data(contentsOf: file) else { return nil }
    let met = Set(bytes.indices.filter { bytes[$0] != 0 })
    return Group(name: name, tests: names, seconds: max(run.seconds - start, 0.01), met: met)
  }

  func outcome(of mutant: Mutant, _ groups: [Group]) -> Outcome {
    let meeting = groups.filter { $0.met.contains(mutant.number) }
    guard !meeting.isEmpty else { return .unmet }
    let tiny = meeting.filter { $0.seconds < Self.quickSeconds / 10 }
    let others = meeting.filter { $0.seconds >= Self.quickSeconds / 10 }
      .map { (group: $0, cost: secondsPerFind(of: $0, in: mutant.module)) }.sorted { $0.cost < $1.cost }
    var spent = 0.0
    var tried = 0
    for batch in [tiny] + others.map({ [$0.group] }) where !batch.isEmpty {
      let seconds = batch.reduce(0) { $0 + $1.seconds }
      guard tried == 0 || spent + seconds <= budget else { continue }
      // A change that makes the program run for ever is noticed, too.
      let run = tests.run(
        batch.flatMap(\.tests), environment: ["WORLDLINE_MUTANT": "\(mutant.number)"], seconds: 15 + 5 * seconds)
      if batch.count == 1 { record(batch[0], in: mutant.module, noticed: run.failure != nil) }
      if let failure = run.failure { return .noticed(by: failure) }
      spent += run.seconds
      tried += batch.count
    }
    return .survived(groups: tried, of: meeting.count)
  }

  /// What it is expected to cost until `group` notices a mutant that all tiny tests have missed; one in ten before any is tried.
  private func secondsPerFind(of group: Group, in module: String) -> Double {
    let record = lock.withLock { records[[module, group.name]] } ?? (tried: 0, noticed: 0)
    return group.seconds * (record.tried + 1) / (record.noticed + 0.1)
  }

  private func record(_ group: Group, in module: String, noticed: Bool) {
    lock.withLock {
      let old = records[[module, group.name]] ?? (tried: 0, noticed: 0)
      records[[module, group.name]] = (old.tried + 1, old.noticed + (noticed ? 1 : 0))
    }
  }
}

/// `work` on every item in their order, as many at once as there are processors; the results in the same order.
func concurrently<Item, Result>(_ items: [Item], _ work: @Sendable (Item) -> Result) -> [Result] {
  nonisolated(unsafe) let items = items
  nonisolated(unsafe) var results = [Result?](repeating: nil, count: items.count)
  let lock = NSLock()
  DispatchQueue.concurrentPerform(iterations: items.count) { index in
    let result = work(items[index])
    lock.withLock { results[index] = .some(result) }
  }
  return results.compactMap(\.self)
}
