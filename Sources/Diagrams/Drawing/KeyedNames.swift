import Facts
import Scenes

/// Names in a place that cannot grow, none of them cut: whole where they fit, otherwise what tells them apart, otherwise numbers.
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
    func widest(_ texts: [String]) -> Double { texts.map { canvas.width($0, size: size, weight: weight) }.max() ?? 0 }
    let whole = names.map { $0.tamed(to: 120) }
    var texts = whole
    if widest(whole) > room || Set(whole).count < whole.count {
      if let short = ShortNames(names, longest: 0), widest(short.names) <= room {
        texts = short.names.map { $0.tamed(to: 120) }
        key = "Names are \("\(short.shared.prefix)…\(short.shared.suffix)".tamed(to: 240))."
      } else {
        isNumbered = true
        texts = names.indices.map { "\($0 + 1)" }
        key = zip(texts, whole).map { "\($0):\u{A0}\($1)" }.joined(separator: "; ") + "."
      }
    }
    shown = Dictionary(uniqueKeysWithValues: zip(names, texts))
    width = widest(texts)
  }

  subscript(name: String) -> String { shown[name] ?? name }
}
