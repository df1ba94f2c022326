import Facts
import Scenes
import Telling
import Testing

@testable import Diagrams

/// Text that runs right to left, in phrases, lines and tables. Here « and ‹ open an isolate that runs left or right, and » ends one.
struct DirectionTests {
  private func marked(_ text: String) -> String {
    text.replacing("\u{2067}", with: "«").replacing("\u{2066}", with: "‹").replacing("\u{2069}", with: "»")
  }

  @Test(arguments: [
    ("תל אביב 1 leads", "«תל אביב 1» leads"), ("יתרה=-30", "«יתרה»=-30"), ("שם=ג'ון", "«שם=ג'ון»"),
    ("نعم or لا", "«نعم» or «لا»"),
  ])
  func `a phrase keeps its order, however often it is tamed`(phrase: String, expected: String) {
    #expect(marked(phrase.isolatedInParts.tamed(to: 40).tamed(to: phrase.count)) == expected)
  }

  @Test func `a sentence runs as most of its words do`() {
    #expect(marked("etcd איבד מנהיג".tamed(to: 40)).first == "«")
    #expect(marked("Failover from תל אביב to באר שבע".isolated).first == "‹")
    #expect(marked("חיפה is restarted".tamed(to: 40)).first == "‹")
  }

  @Test(arguments: ["a \u{2067}אבג דה\u{2069} b", "\u{2069}אבג\u{2067}", "\u{2067}\u{2067}אבג\u{202E}abc"], 2...12)
  func `no cut and no stray mark leaves an isolate open`(text: String, limit: Int) {
    let tamed = marked(text.tamed(to: limit))
    #expect(tamed.count(where: "«‹".contains) == tamed.count(where: "»".contains))
    #expect(tamed.count { !"«‹»".contains($0) } <= limit)
  }

  @Test(arguments: [70.0, 110, 160])
  func `every line of a wrapped sentence runs right to left`(width: Double) {
    let canvas = Canvas(theme: .light, measurer: FixedTextMeasurer(), dialects: [])
    let text = "تلقى المهندس تنبيها من PagerDuty وبدأ فحص الشبكة ثم أعاد تشغيل etcd في الرياض".tamed(to: 200)
    let lines =
      canvas.wrap(Prose(text), size: 12, width: width, color: Color(0)).map { $0[0].string }
      + canvas.lines(of: text, size: 12, width: width)
    #expect(lines.count > 4 && lines.allSatisfy { marked($0).first == "«" })
  }

  @Test(arguments: [("node µ", 6), ("東京１号", 8), ("서울", 4), ("👩‍🚀a", 3), ("\u{2067}حَدة\u{2069}", 3)])
  func `a table counts the cells of a terminal`(text: String, cells: Int) { #expect(text.cells == cells) }
}
