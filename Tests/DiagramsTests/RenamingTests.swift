import Diagrams
import Facts
import Foundation
import Protocols
import Scenarios
import Scenes
import Telling
import Testing
import Timelines

@testable import Dialects

/// A dialect's words stand in pictures and texts wherever they are meant, and nobody else's do.
struct RenamingTests {
  /// Every word has another second letter, which keeps its width, its article and its plural.
  private struct Renaming {
    /// Before the number of an era.
    private static let eraPrefix = "Q"
    private(set) var pairs: [String: String] = [:]
    /// Every noun and verb as a whole.
    private(set) var phrases: Set<String> = []

    mutating func callAsFunction(_ noun: String) -> String {
      let other = renamed(noun)
      if other != noun { phrases.insert(noun) }
      return other
    }

    /// The text in other words; what stands in braces stays.
    private mutating func renamed(_ text: String) -> String {
      var isPlaceholder = false
      return text.split(separator: " ", omittingEmptySubsequences: false).map { part in
        isPlaceholder = isPlaceholder || part.contains("{")
        defer { isPlaceholder = isPlaceholder && !part.contains("}") }
        guard !isPlaceholder, part.filter(\.isLetter).count > 2 else { return String(part) }
        let new = part.prefix(1) + "q" + part.dropFirst(2)
        pairs[String(part.filter { $0.isLetter || $0 == "-" })] = String(new.filter { $0.isLetter || $0 == "-" })
        return String(new)
      }.joined(separator: " ")
    }

    mutating func callAsFunction(_ noun: Noun) -> Noun { Noun(one: self(noun.one), many: self(noun.many)) }

    mutating func callAsFunction(_ verb: Verb) -> Verb {
      Verb(one: self(verb.one), many: self(verb.many), done: self(verb.done))
    }

    /// The dialect with other nouns and verbs, other words for roles and for messages.
    mutating func callAsFunction(_ dialect: Dialect) -> Dialect {
      var other = dialect
      for key in NounKey.allCases { other.words[key] = self(dialect.words[key]) }
      other.words.era.short = Self.eraPrefix
      for key in VerbKey.allCases { other.words[key] = self(dialect.words[key]) }
      for index in other.roles.indices {
        other.roles[index].noun = self(dialect.roles[index].noun)
        other.roles[index].ribbon = dialect.roles[index].ribbon.map { self($0) }
      }
      for index in other.messages.indices {
        other.messages[index].word = dialect.messages[index].word.map { self($0) }
        for kind in MessageClass.allCases {
          other.messages[index].short[kind] = dialect.messages[index].short[kind].map { self($0) }
        }
      }
      for (index, machine) in dialect.machines.enumerated() { other.machines[index] = self(machine) }
      other.reasons = dialect.reasons.map { ($0.code, self.renamed($0.words)) }
      return other
    }

    private mutating func callAsFunction(_ machine: MachineForm) -> MachineForm {
      var other = machine
      for (index, state) in machine.states.enumerated() {
        other.states[index].word = state.word.map { self.renamed($0) }
        for (place, entry) in state.entries.enumerated() {
          other.states[index].entries[place].cause = entry.cause.map { self.renamed($0) }
        }
      }
      for (index, way) in machine.ways.enumerated() { other.ways[index].cause = self.renamed(way.cause) }
      return other
    }

    /// The text with the old words again, small or with a large first letter.
    func undone(_ text: String, era: String) -> String {
      let text = text.replacing(/Q(?=[\d?])/, with: era)
      // Replacing is slow, and nearly every line lacks the word.
      let present = pairs.filter { strstr(text, String($0.value.dropFirst())) != nil }
      return present.sorted { ($1.key.count, $0.key) < ($0.key.count, $1.key) }.reduce(text) { text, pair in
        text.replacing(pair.value, with: pair.key)
          .replacing(Self.large(pair.value), with: Self.large(pair.key))
      }
    }

    private static func large(_ word: String) -> String { word.prefix(1).uppercased() + word.dropFirst() }

    /// The old nouns, verbs and eras ("t2") that still stand in `text`, leaving out what the run itself calls so.
    func leaks(in text: String, of timeline: Timeline, _ dialect: Dialect) -> [String] {
      let title = dialect.title(of: timeline.header)
      let own = (timeline.labels + [title, title.lowercased()]).filter { !$0.isEmpty && strstr(text, $0) != nil }.sorted
      { $0.count > $1.count }
      let rest = own.reduce(text) { $0.replacing($1, with: "") }.lowercased()
      func split(_ text: String) -> [Substring] {
        text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "-" }
      }
      // Whole sentences of the run are broken over lines; marks, lanes and deeds have the words that the dialect gives them.
      let sentences = timeline.events.filter { $0.kind == .note || $0.kind == .violation }.map {
        timeline.text($0.label)
      }
      let given: [String] = dialect.messages.flatMap { [$0.sender, $0.receiver, $0.deed].compactMap(\.self) }
      let opinions = dialect.stages.filter { $0.detail == .peer }.compactMap(\.word)
      let quoted = Set((sentences + given + opinions + dialect.milestones.compactMap(\.word)).flatMap(split))
      let words = split(rest).filter { !quoted.contains($0) }
      let era = dialect.words.era.short
      let eras = words.filter {
        $0.hasPrefix(era) && $0.count > era.count && $0.dropFirst(era.count).allSatisfy(\.isNumber)
      }
      let line = " " + words.joined(separator: " ") + " "
      return eras.map(String.init)
        + phrases.filter { $0.allSatisfy { $0.isLetter || " -".contains($0) } && line.contains(" \($0) ") }.sorted()
    }
  }

  /// "yes" stands in the legend of quorums whatever an answer is called, and "members" before its row. To be told by the dialect with the sentences.
  private static let known = ["yes not heard in time", "members"]

  @Test(arguments: ScenarioCatalog.scenarios.map(\.name))
  func `words renamed in the dialect change in every picture, and nothing else does`(name: String) throws {
    let timeline = try ScenarioCatalog.scenario(named: name).run()
    var renaming = Renaming()
    var (usual, renamed) = (library, library)
    var dialect = library.dialect(of: timeline.header)
    // A file that renames words inherits none.
    dialect.principles = [:]
    (usual.forced, renamed.forced) = (dialect, renaming(dialect))
    let (before, after) = try (Self.texts(of: timeline, in: usual), Self.texts(of: timeline, in: renamed))
    #expect(before.map(\.figure) == after.map(\.figure))
    for (old, new) in zip(before, after) {
      let lines = zip(old.text.split(separator: "\n"), new.text.split(separator: "\n"))
      let first = lines.first { $0 != $1 && $0 != renaming.undone(String($1), era: dialect.words.era.short) }
      #expect(first == nil, "\(old.figure): \(first?.0 ?? "")\nis      \(first?.1 ?? "")")
      for line in Set(Self.words(of: new.text)).subtracting(Self.known).sorted() {
        let leaks = renaming.leaks(in: line, of: timeline, dialect)
        #expect(leaks.isEmpty, "\(old.figure) still says \(leaks): \(line)")
      }
    }
  }

  /// What can be read of a text or of a scene's text: tags are no words.
  private static func words(of text: String) -> [String] {
    let lines = text.split(separator: "\n").map { line in
      guard let bar = line.firstRange(of: " | ") else { return String(line) }
      return line[bar.upperBound...].split(separator: "\"", omittingEmptySubsequences: false).enumerated()
        .filter { !$0.offset.isMultiple(of: 2) }.map { String($0.element) }.joined()
    }
    // What is quoted from the run in brackets is known for that only as a whole.
    return lines.reduce(into: []) { joined, line in
      let isOpen = joined.last?.last { "()".contains($0) } == "(" && line.contains(")")
      joined.append(isOpen ? joined.removeLast() + " " + line : line)
    }
  }

  /// The report and the texts of all figures that the run has.
  private static func texts(of timeline: Timeline, in library: DialectLibrary) throws
    -> [(figure: String, text: String)]
  {
    let facts = RunFacts(of: timeline, in: library)
    return [("report", facts.report)]
      + Figure.catalog.compactMap { figure in
        (try? figure.scene(facts, FigureOptions(), FixedTextMeasurer())).map { (figure.name, $0.dump()) }
      }
  }
}
