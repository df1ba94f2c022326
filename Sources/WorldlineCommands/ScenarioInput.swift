import Scenarios

/// Reads the scenario that a command was given: a built-in name, a file, or "-".
enum ScenarioInput {
  /// Whether `name` means a file rather than a built-in scenario.
  static func isFile(_ name: String) -> Bool {
    name == "-" || name.hasSuffix(".yaml") || name.hasSuffix(".yml") || name.contains("/")
  }

  /// - Parameters:
  ///   - overrides: what is replaced afterwards: a file is not needed when what it says is among them.
  ///   - isTelling: whether it is said that a network falls into parts.
  static func read(_ name: String, overriding overrides: [String] = [], isTelling: Bool = false) throws -> Scenario {
    var scenario = try plain(name)
    func give(_ file: NamedFile?, _ key: String, _ line: String, _ read: (String) throws -> Override) throws {
      guard let file, !overrides.contains(where: { $0.hasPrefix("\(key)=") }) else { return }
      let path = file.path.hasPrefix("/") || name == "-" ? file.path : Files.folder(of: name) + file.path
      guard Files.exists(path) else {
        throw Failure(
          .badInput,
          "\(name):\(file.line):\(file.column): found no file \(path); expected one with \(line), named relative to the "
            + "scenario")
      }
      let override = try Reach.following(name) { try read(path) }
      do { try scenario.give(override) } catch { throw Failure(.badInput, error.description) }
    }
    let nodes = scenario
    try give(scenario.neighbourFile, "edges", "an edge a line, such as 'A B'") { path in
      try neighbours(in: path, of: nodes, isTelling: isTelling)
    }
    try give(scenario.delayFile, "latency", "a delay a line, such as 12.1ms", delays)
    return scenario
  }

  /// The delays that a file lists, as the key that says the same.
  static func delays(in path: String) throws -> Override {
    let text = try Files.text(path)
    do throws(ScenarioError) { return Override("latency", try DelayList(reading: text, file: path).text) } catch {
      throw Failure(reading: error.description)
    }
  }

  /// The edges that a file lists, as the setting that says the same.
  static func neighbours(in path: String, of scenario: Scenario, isTelling: Bool) throws -> Override {
    let text = try Files.text(path)
    do throws(ScenarioError) {
      let edges = try EdgeList(reading: text, file: path, nodes: scenario.nodes)
      if isTelling, let remark = edges.remark { Console.note("\(path): \(remark)") }
      return Override("edges", edges.text)
    } catch { throw Failure(reading: error.description) }
  }

  private static func plain(_ name: String) throws -> Scenario {
    do {
      guard isFile(name) else { return try ScenarioCatalog.scenario(named: name) }
      let text = try Files.text(name)
      let file = name == "-" ? "standard input" : name
      return try Scenario(reading: text, file: file, name: name == "-" ? "standard-input" : baseName(of: name))
    } catch let error as ScenarioError {
      if case .badFile = error { throw Failure(reading: error.description) }
      throw Failure(.usage, error.description)
    }
  }

  /// The name of a file without its folder and ending.
  private static func baseName(of path: String) -> String {
    let file = path.split(separator: "/").last.map { String($0) } ?? path
    for ending in [".yaml", ".yml"] where file.hasSuffix(ending) && file.count > ending.count {
      return String(file.dropLast(ending.count))
    }
    return file
  }
}
