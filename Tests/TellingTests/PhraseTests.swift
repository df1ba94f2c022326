import Dialects
import Testing
import Timelines

@testable import Facts
@testable import Telling

/// Turns of phrase that several sentences share.
struct PhraseTests {
  private let words = Wording(["A", "B", "C", "D", "E", "F"], .plain)

  @Test func `a length is told as exactly as its range allows`() {
    let cases: [(least: Int64, most: Int64, told: String)] = [
      (100, 100, "100 ms"), (0, 200, "up to 200 ms"), (100, 110, "about 100 ms"), (100, 111, "100 to 111 ms"),
      (100, 400, "100 to 400 ms"), (100, 401, "100 to 401 ms"), (10, 200, "10 to 200 ms"), (10, 201, "up to 201 ms"),
    ]
    for (least, most, told) in cases {
      #expect(Wording.length(.milliseconds(100), within: .milliseconds(least) ... .milliseconds(most)) == told)
    }
  }

  @Test func `what goes on beyond the part that is told has no exact ends`() {
    var stretch = Stretch(from: .milliseconds(10), to: .milliseconds(30))
    func told() -> [String] { [words.start(of: stretch), words.end(of: stretch), Wording.length(of: stretch)] }
    #expect(told() == ["10 ms", "until 30 ms", "20 ms"])
    stretch.isLater = true
    #expect(told() == ["10 ms", "on", "at least 20 ms"])
    (stretch.isEarlier, stretch.isLater, stretch.isOpen) = (true, false, true)
    #expect(told() == ["before 10 ms", "to the end", "at least 20 ms"])
  }

  @Test func `never is said only where nothing was left to happen`() {
    #expect(words.never("done") == "not done by the end")
    #expect(Wording(["A"], .plain, isFinal: true).never("done") == "never done")
    #expect(Wording(["A"], .plain, seenUntil: .milliseconds(9), isFinal: true).never("done") == "not done by 9 ms")
  }

  @Test func `verbs agree with the number of lost messages`() {
    let cases: [(DropCause, [String])] = [
      (.loss, ["is lost", "are lost"]), (.partition, ["dies at the cut", "die at the cut"]),
      (.down, ["finds its target down", "find their targets down"]), (.byzantine, ["is withheld", "are withheld"]),
      (.overflow, ["meets a full queue", "meet a full queue"]), (.refused, ["is refused", "are refused"]),
    ]
    for (cause, told) in cases { #expect([words.fate(cause, of: 1), words.fate(cause, of: 2)] == told) }
  }

  @Test func `small numbers have words of their own`() {
    #expect((1...4).map { words.ordinal(Count("cuts", $0)) } == ["first ", "second ", "third ", "next "])
    #expect((1...3).map(Wording.times) == ["once", "twice", "three times"])
    #expect([words.more(than: [1]), words.more(than: [1, 2])] == ["", " and one more command"])
    let sets = [0, 1, 5, 6].map { count in words.configuration((0..<count).map { NodeID($0) }) }
    #expect(sets == [nil, "{A}", "{A, B, C, D, E}", nil])
  }

  private func liar(_ lies: [Lie], refused: Int = 0) -> LiarCount {
    var liar = LiarCount(node: NodeID(2), first: .zero)
    for lie in lies { liar.lies[Int(lie.rawValue)] += 1 }
    liar.refused = refused
    return liar
  }

  @Test func `lies are told by kind, and by how many are refused`() {
    #expect(words.lies(of: []) == nil)
    #expect(words.lies(of: [liar([.withhold])]) == "C withholds messages")
    #expect(words.lies(of: [liar([.forge, .corrupt])]) == "C sends damaged and forged messages")
    #expect(words.lies(of: [liar([.delay, .withhold])]) == "C sends late messages and withholds others")
    #expect(words.lies(of: [liar([.forge]), liar([.forge])]) == "two liars")
    let cases: [(told: Int, refused: Int, fate: String)] = [
      (1, 0, "nobody is accused"), (1, 1, "it is refused"), (2, 1, "one is refused"), (2, 2, "both are refused"),
      (3, 2, "two are refused"), (3, 3, "all are refused"),
    ]
    for (told, refused, fate) in cases {
      #expect(Wording.fate(of: [liar(Array(repeating: .forge, count: told), refused: refused)]) == fate)
    }
  }

  @Test func `settings are told in words, with their units`() {
    let cases: [(key: String, value: String, told: String)] = [
      ("electionTimeout", "150ms..300ms", "election timeout 150–300 ms"), ("disk", "900us..2ms", "disk 900 us – 2 ms"),
      ("disk", "1.5ms", "disk 1.5 ms"), ("disk", "1.2.3ms", "disk 1.2.3ms"), ("disk", "1...2ms", "disk 1...2ms"),
      ("nodes", "1", "1 node"), ("nodes", "9", "9 nodes"), ("nodes", "A,B", "nodes A,B"), ("loss", "0%", "no loss"),
      ("loss", "5%", "5 % loss"), ("rf", "2", "rf = 2"), ("ttl", "2", "ttl 2"), ("lies", "", "nobody lies"),
      ("lies", "A:forge+replay,C", "A forges and replays and C lies"),
    ]
    for (key, value, told) in cases { #expect(Wording.setting(Header.Parameter(key: key, value: value)) == told) }
  }

  @Test func `labels share their noun, and one that is a clause stands in quotes`() {
    #expect(Wording.alike(["5 nodes", "7 nodes"], "x") == ["5 and 7 nodes are alike: x", "Little difference: x"])
    #expect(Wording.alike(["Raft", "Zab"], "x").first == "Raft and Zab are alike: x")
    for label in ["", "a, b", "A crashes"] { #expect(Wording.alike(["Raft", label], "x") == ["Little difference: x"]) }
    for label in ["as it is", "nobody lies", "A crashes"] { #expect(Wording.with(label) == "with “\(label)”") }
    for label in ["A", "a crash", "AB test"] { #expect(Wording.with(label) == "with \(label)") }
    #expect(["rf", "ttl"].map { Wording.opened("\($0) 2", under: $0) } == ["rf 2", "Ttl 2"])
    #expect(["nodes", "", "a,b"].map { Wording.called("9", under: $0) } == ["9 nodes", "9", "9"])
  }
}
