import Foundation
import SwiftOperators
import SwiftParser
import SwiftSyntax

/// A small change of meaning that can be switched on while the tests run.
struct Mutant: Codable {
  /// Its switch.
  var number: Int
  var module: String
  /// The file below the package and the line, counted from 1.
  var file: String
  var line: Int
  /// What stands there and what becomes of it.
  var change: String
}

/// Draws mutants of modules and writes them into a copy of the package.
struct Preparation {
  /// The copy that is changed.
  var tree: URL
  /// The sources as they are.
  var original: URL
  /// How many mutants each module gets.
  var count: Int
  var seed: UInt64

  private struct Found {
    var path: String
    var site: Site
    var line: Int
    var text: String
    /// How many places with this text the file has before it.
    var repetition: Int
  }

  /// Writes the mutants of `modules` without those whose place is in `refused`: they do not compile.
  func write(_ modules: [String], without refused: Set<String>) throws -> [Mutant] {
    var mutants: [Mutant] = []
    for module in modules {
      let folder = original.appending(path: "Sources/\(module)")
      let paths = try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(".swift") }
        .sorted().map { "Sources/\(module)/\($0)" }
      var files: [String: Syntax] = [:]
      var found: [Found] = []
      for path in paths {
        let text = try String(contentsOf: original.appending(path: path), encoding: .utf8)
        let file = OperatorTable.standardOperators.foldAll(Parser.parse(source: text), errorHandler: { _ in })
        files[path] = file
        let finder = SiteFinder(viewMode: .sourceAccurate)
        finder.walk(file)
        let converter = SourceLocationConverter(fileName: path, tree: file)
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        var repetitions: [String: Int] = [:]
        for site in finder.sites {
          let location = converter.location(for: AbsolutePosition(utf8Offset: site.offset))
          let line = location.line
          let code = lines[line - 1].trimmingCharacters(in: .whitespaces)
          let text = "\(site.change.words) in column \(location.column): \(code)"
          found.append(Found(path: path, site: site, line: line, text: text, repetition: repetitions[text] ?? 0))
          repetitions[text, default: 0] += 1
        }
      }
      var numbers: [String: [Site: Int]] = [:]
      // The order of a place depends on the seed and its own line alone: neither a refused neighbour nor an edit elsewhere changes it.
      let drawn = found.map { (rank($0), $0) }.sorted { $0.0 < $1.0 }.map(\.1).filter {
        !refused.contains("\($0.path):\($0.line)")
      }
      for each in drawn.prefix(count) {
        let number = mutants.count
        numbers[each.path, default: [:]][each.site] = number
        mutants.append(Mutant(number: number, module: module, file: each.path, line: each.line, change: each.text))
      }
      for (path, file) in files {
        let text = numbers[path].map { Mutator($0).rewrite(file).description } ?? file.description
        try write(text, to: path)
      }
      try write(switches, to: "Sources/\(module)/MutantSwitches.swift")
    }
    return mutants
  }

  /// A file that stays as it is keeps its time, and is not compiled again.
  private func write(_ text: String, to path: String) throws {
    let url = tree.appending(path: path)
    guard (try? String(contentsOf: url, encoding: .utf8)) != text else { return }
    try text.write(to: url, atomically: true, encoding: .utf8)
  }

  private func rank(_ found: Found) -> UInt64 {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325 ^ (seed &* 0x9E37_79B9_7F4A_7C15)
    for byte in "\(found.repetition):\(found.path):\(found.text)".utf8 {
      hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3
    }
    return hash ^ (hash >> 29)
  }
}

extension Change {
  var words: String {
    switch self {
    case .infix(let name): "\(name) is \(Change.operators[name] ?? "")"
    case .negate: "the opposite"
    case .literal(let other): "\(other) instead"
    case .delete: "left out"
    }
  }
}
