import Facts
import Scenes
import Telling
import Timelines

/// ``ShownNames`` by name, for several runs at once: what all names share is said once before any of them gets a number.
struct KeyedNames {
  private var shown: [String: String] = [:]
  /// What gives the whole names; empty where they stand whole.
  private(set) var key = ""
  private(set) var isNumbered = false
  /// Of the widest as it is shown.
  private(set) var width = 0.0

  /// A name may occur more than once; numbers go by the order of first occurrence.
  init(_ names: [String], size: Double, weight: TextRun.Weight = .regular, width room: Double, _ canvas: Canvas) {
    var seen: Set<String> = []
    let names = names.filter { seen.insert($0).inserted }
    var fitted = ShownNames(names, size: size, weight: weight, width: room, short: Self.byItsNumber, canvas)
    if !fitted.key.isEmpty, let short = ShortNames(names, longest: 0) {
      let rests = ShownNames(short.names, size: size, weight: weight, width: room, canvas)
      if rests.key.isEmpty {
        fitted = rests
        key =
          "Names are \("\(short.shared.prefix)…\(short.shared.suffix)".tamed(to: 240))\(short.shared.suffix.isEmpty ? "" : ".")"
      }
    }
    isNumbered = !fitted.key.isEmpty
    if isNumbered {
      key = fitted.key.map { "\($0.label)\u{A0}\($0.words.tamed(to: 160))" }.joined(separator: "; ") + "."
    }
    shown = Dictionary(uniqueKeysWithValues: zip(names, fitted.labels))
    width = fitted.width
  }

  /// "…02" of "cassandra-02": any other number would be taken for its own.
  private static func byItsNumber(_ name: String) -> String {
    let digits = String(name.reversed().prefix(while: \.isNumber).reversed())
    return digits.isEmpty || digits == name ? name : "…" + digits
  }

  /// A sentence about a run in which the nodes whose names it has had to cut are called as they are here.
  func adopted(in sentence: String, about facts: RunFacts) -> String {
    let words = Wording(facts)
    return facts.nodeIDs.filter { words.name($0).contains("…") }.sorted { words.name($0).count > words.name($1).count }
      .reduce(sentence) { sentence, node in
        shown[facts.name(node)].map { sentence.replacing(words.name(node), with: Wording.called($0)) } ?? sentence
      }
  }

  subscript(name: String) -> String { shown[name] ?? name }
}
