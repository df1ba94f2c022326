import Foundation

/// What is known of the mutants in a tree, kept in a file: a run that is stopped goes on, and new tests are tried on the survivors alone.
struct Ledger: Codable {
  var mutants: [Mutant]
  var groups: [Trial.Group] = []
  /// By the number of the mutant.
  var outcomes: [Int: Trial.Outcome] = [:]

  init(_ mutants: [Mutant]) {
    self.mutants = mutants
  }

  init(in tree: URL) throws {
    self = try JSONDecoder().decode(Self.self, from: Data(contentsOf: tree.appending(path: "mutants.json")))
  }

  func write(to tree: URL) throws {
    try JSONEncoder().encode(self).write(to: tree.appending(path: "mutants.json"), options: .atomic)
  }

  /// How many were noticed in each module, in the order in which the modules were named.
  var scores: [String] {
    var modules: [String] = []
    for mutant in mutants where !modules.contains(mutant.module) { modules.append(mutant.module) }
    return modules.map { module in
      let own = mutants.filter { $0.module == module }.compactMap { outcomes[$0.number] }
      let noticed = own.count { $0.words == nil }
      return "\(module): \(noticed) of \(own.count) noticed, \(100 * noticed / max(own.count, 1)) %"
    }
  }
}
