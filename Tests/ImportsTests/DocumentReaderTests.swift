import Testing

@testable import Imports

/// Documents that are no logs, and the lines that they become.
@Suite struct DocumentReaders {
  /// Each line with the number of its origin in front, and without quotation marks.
  private func told(_ lines: DocumentLines?) -> [String] {
    guard let lines else { return [] }
    let texts = String(decoding: lines.bytes, as: UTF8.self).filter { $0 != "\"" }.split(separator: "\n")
    return zip(lines.numbers, texts).map { "\($0) \($1)" }
  }

  private func history(_ text: String) -> [String] { told(DataNotationLines.read(Array(text.utf8))) }
  private func trace(_ lines: [String]) -> [String] { told(StateLines.read(log("trace", lines).bytes)) }

  @Test func `values of TLA+ are read with their structure`() {
    let (a, b) = (DocumentValue.atom("a"), DocumentValue.atom("b"))
    let cases: [String: DocumentValue] = [
      "TRUE": .atom("true"), "FALSE": .atom("false"), "Ready": .atom("Ready"), " -1..3\t": .atom("-1..3"),
      #""a\"b""#: .atom("a\"b"), "\"\"": .atom(""), "{}": .list([]), "{a,\r\n b}": .list([a, b]),
      "<<>>": .sequence([]), "<<a, {b}>>": .sequence([a, .list([b])]),
      "[a |-> b, b |-> a]": .table([(a, b), (b, a)]), "(a :> b @@ b :> a)": .table([(a, b), (b, a)]),
    ]
    for (text, value) in cases { #expect(SpecificationReader.value(of: text) == value, "\(text)") }
  }

  @Test(arguments: ["", "{a", "{a,}", "<<a", "[a b]", "[a |-> b", "(a :> )", "\"a", "\"a\\", "TRUE b"])
  func `what is no value stays the text that it is`(text: String) {
    #expect(SpecificationReader.value(of: text) == .atom(text))
  }

  @Test func `values are nested up to 59 deep, however many stand side by side`() {
    func nested(_ depth: Int) -> String {
      "{" + String(repeating: "a, ", count: 70) + String(repeating: "{", count: depth - 1)
        + String(repeating: "}", count: depth)
    }
    #expect(SpecificationReader.value(of: nested(59)) != .atom(nested(59)))
    #expect(SpecificationReader.value(of: nested(60)) == .atom(nested(60)))
  }

  @Test func `every map of a history becomes a line that knows where it began`() {
    let cases: [String: [String]] = [
      "{:a 1, :b :ok, :c nil}": ["1 {a:1,b:ok,c:null}"],
      "; note\n[{:a 1}\r\n ; {:a 0}\n\t{:a\n2}\n{:a 3}]": ["2 {a:1}", "4 {a:2}", "6 {a:3}"],
      "#my.Op{:a 1}\n#my.Op {:a 2}": ["1 {a:1}", "2 {a:2}"],
      "{:a #_ 1 2}": ["1 {a:2}"], "{:a #_[1 2] 3}": ["1 {a:3}"], "{:a #inst \"noon\"}": ["1 {a:noon}"],
      "{:a [1 [2]] :b #{3} :c (4)}": ["1 {a:[1 [2]],b:#{3},c:(4)}"],
      "{:a {:b [1 2] :c #{3}}}": ["1 {a:{b:[1,2],c:[3]}}"],
      "{:a \"x\ny\"}\n{:a \"\\t\\r\\n\"}": [#"1 {a:x\ny}"#, #"3 {a:\t\r\n}"#],
      "{:a 1}\n{:a": ["1 {a:1}"], "{:a 1} #": ["1 {a:1}"], "{:a \"b": [], "{\"a\":1}": [], "text\n{:a 1}": [],
    ]
    for (text, lines) in cases { #expect(history(text) == lines, "\(text)") }
  }

  @Test func `a counterexample tells every step and what it changed, up to its last line`() {
    let lines = trace([
      "Error: Invariant Safe is violated.", "Error: The behavior up to this point is:",
      "State 1: <Initial predicate>", "/\\ n = 0", "/\\ s = {a}", "",
      "State 2: <Step(a) line 1, col 1 to line 2, col 2 of module M>", "/\\ n = 0", "/\\ s = {b,", "  c}",
    ])
    #expect(
      lines == [
        "3 {state:1,module:M,message:Initial predicate}",
        "4 {state:1,module:M,variable:n,change:set,before:null,value:0,message:n = 0}",
        "5 {state:1,module:M,variable:s,change:gains,value:a,message:s gains a}",
        "7 {state:2,module:M,message:Step(a)}",
        "9 {state:2,module:M,variable:s,change:loses,value:a,message:s loses a}",
        "9 {state:2,module:M,variable:s,change:gains,value:b,message:s gains b}",
        "9 {state:2,module:M,variable:s,change:gains,value:c,message:s gains c}",
        "1 {state:2,module:M,violated:Invariant Safe is violated,message:Invariant Safe is violated}",
      ])
  }

  @Test(arguments: [
    ("<<a>>", "<<a, b>>", ["x gains b"]), ("<<a, b>>", "<<b>>", ["x loses a"]),
    ("<<a, b>>", "<<b, a>>", ["x = <<b, a>>"]), ("[a |-> 1, b |-> 1]", "[a |-> 1, b |-> 2]", ["x[b] = 2"]),
    ("([a |-> 1] :> 1)", "([a |-> 1] :> 3)", ["x gains [a |-> 1]", "x gains [a |-> 1]"]),
    ("([a |-> 1] :> 1)", "([a |-> 1] :> 0)", ["x loses [a |-> 1]"]), ("{a, b}", "{b, a}", []),
  ])
  func `queues, records, bags and sets tell only what differs`(before: String, after: String, changes: [String]) {
    let lines = trace(["State 1: <Initial predicate>", "x = " + before, "State 2: <Step>", "x = " + after])
    let messages = lines.filter { $0.hasPrefix("4 ") }.map { $0.split(separator: "message:")[1].dropLast() }
    #expect(messages.map { String($0) } == changes)
  }

  @Test func `a loop belongs to its counterexample, and a second counterexample is left out`() {
    let first = ["State 1: <Initial predicate>", "State 2: Stuttering"]
    let steps = ["1 {state:1,module:null,message:Initial predicate}", "2 {state:2,module:null,message:Stuttering}"]
    #expect(trace(first + ["State 2: <Step>"]) == steps)
    #expect(trace(first + ["Back to state 1: <Step>"]) == steps + ["3 {state:1,module:null,message:Back to state 1}"])
  }

  @Test func `values of JSON lose their quotes and escapes`() {
    let cases: [(String, String?)] = [
      (#""""#, ""), (#""a""#, "a"), ("null", nil), ("true", "true"), ("12", "12"), (#""null""#, "null"),
      (#""\n\t\r\b\f\"\\\/""#, "\n\t\r\u{8}\u{C}\"\\/"), (#""\u00e9a""#, "éa"), (#""\ud83e\udd8a""#, "🦊"),
      (#""\udc00""#, "\u{FFFD}"), (#""\uzzzz""#, "\u{FFFD}"), (#""\u""#, "\u{FFFD}"),
    ]
    for (raw, text) in cases { #expect(JSONObject.decode(Array(raw.utf8), 0..<raw.utf8.count)?.text == text, "\(raw)") }
  }
}
