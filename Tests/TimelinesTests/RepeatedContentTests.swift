import Testing
import Timelines

/// The line of an arrival may repeat what its message carries, but not contradict it.
@Suite struct RepeatedContentTests {
  /// A key and two different values.
  static let plain: [(String, String, String)] = [
    ("index", "1", "2"), ("last", "[4,2]", "[4,3]"), ("previous", "[4,2]", "[3,2]"), ("commit", "1", "2"),
    ("match", "1", "2"), ("entries", #"[[5,2,"x"]]"#, #"[[5,2,"y"]]"#), ("vote", #""A""#, #""B""#),
    ("asked", "1", "2"), ("promised", "1", "2"), ("code", #""a""#, #""b""#), ("peer", #""A""#, #""B""#),
    ("request", "1", "2"), ("key", #""x""#, #""y""#), ("value", #""x""#, #""y""#), ("version", "1", "2"),
    ("bytes", "1", "2"), ("exchange", "1", "2"),
  ]
  static let ofExchanges: [(String, String, String)] = [
    ("root", #""3fa2""#, #""3fa3""#), ("leaves", "4", "8"), ("level", "1", "2"), ("under", "[1]", "[2]"),
    ("hashes", "1", "2"), ("digests", "1", "2"), ("all", "true", "false"), ("items", #"[["x",5]]"#, #"[["x",6]]"#),
    ("wants", #"[["x",5]]"#, #"[["y",5]]"#),
  ]

  private func check(_ key: String, _ said: String, _ other: String, beside: String = "") {
    func error(repeating value: String) -> String? {
      FormatTwoErrorTests.error(
        FormatTwoErrorTests.send(#"\#(beside)"\#(key)":\#(said)"#),
        #"{"t":6,"node":"B","event":"receive","message":1,\#(beside)"\#(key)":\#(value)}"#)
    }
    #expect(error(repeating: said) == nil)
    let refusal = error(repeating: other) ?? "no error"
    #expect(refusal.hasPrefix("f:3:") && refusal.contains("expected what line 2 says of it"), "\(refusal)")
  }

  @Test(arguments: plain)
  func `what an arrival repeats is what was sent`(key: String, said: String, other: String) { check(key, said, other) }

  @Test(arguments: ofExchanges)
  func `what an arrival repeats of an exchange is what was sent`(key: String, said: String, other: String) {
    check(key, said, other, beside: #""exchange":1,"#)
  }
}
