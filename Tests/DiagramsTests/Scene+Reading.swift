import Scenes

extension Scene {
  /// Whether the text stands on the page, in however many lines.
  func saysWhole(_ text: String) -> Bool {
    func letters(_ text: String) -> String {
      String(text.unicodeScalars.filter { !$0.properties.isWhitespace && !$0.properties.isBidiControl })
    }
    let lines = items.compactMap { item in if case .text(let text) = item.shape { text.string } else { nil } }
    return letters(lines.joined()).contains(letters(text))
  }

  /// What the lint finds.
  var lintFailures: [String] {
    lint().results.filter(\.hasFailed).flatMap { result in result.offenders.prefix(2).map { "\(result.check.id) \($0)" }
    }
  }
}
