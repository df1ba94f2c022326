import CPango
import Scenes

/// Chinese, Japanese and Korean share their ideographs in Unicode and draw many of them differently. Pango chooses by a language.
enum HanLanguage: String {
  case japanese = "ja"
  case korean = "ko"
  case simplifiedChinese = "zh-cn"
  case traditionalChinese = "zh-tw"

  /// Told by the kana or Hangul beside the ideographs, or else by the national character set that has them all. Nil without
  /// ideographs, and where Japanese has them all: they may then be of any of the languages.
  init?(of text: String) {
    func letters(_ block: ClosedRange<UInt32>) -> String { String(text.unicodeScalars.filter { block ~= $0.value }) }
    let ideographs = letters(String.ideographs)
    if ideographs.isEmpty { return nil }
    let scripts: [(ClosedRange<UInt32>, Self)] = [(0x3041...0x30FA, .japanese), (0xAC00...0xD7A3, .korean)]
    let sets: [(String, Self?)] = [("CP932", nil), ("GB2312", .simplifiedChinese), ("BIG5", .traditionalChinese)]
    guard
      let found = scripts.first(where: { !letters($0.0).isEmpty })?.1 ?? sets.first(where: { ideographs.fits($0.0) })?.1
    else { return nil }
    self = found
  }

  /// One for all texts, so that a name looks the same wherever it stands.
  init?(of scene: Scene) {
    var all = ""
    for item in scene.items {
      if case .text(let text) = item.shape, text.runs.contains(where: \.string.hasIdeographs) { all += text.string }
    }
    self.init(of: all)
  }
}

extension String {
  fileprivate static let ideographs: ClosedRange<UInt32> = 0x4E00...0x9FFF

  var hasIdeographs: Bool { unicodeScalars.contains { Self.ideographs ~= $0.value } }

  fileprivate func fits(_ characterSet: String) -> Bool {
    let converted = g_convert(self, -1, characterSet, "UTF-8", nil, nil, nil)
    defer { g_free(converted) }
    return converted != nil
  }
}
