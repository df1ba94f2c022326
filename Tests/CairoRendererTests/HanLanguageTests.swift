import Testing

@testable import CairoRenderer

struct HanLanguageTests {
  @Test(arguments: [
    ("复制节点 leads t2", "zh-cn"), ("產品內存", "zh-tw"), ("東京サーバー", "ja"), ("서울 本社", "ko"), ("東京", nil), ("A 🙂", nil),
  ])
  func `ideographs take the forms of the language that they can only be of`(text: String, language: String?) {
    #expect(HanLanguage(of: text)?.rawValue == language)
  }
}
