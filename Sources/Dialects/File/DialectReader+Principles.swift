import StrictYAML

extension DialectReader {
  static let principleKeys =
    Occasion.Moment.allCases.map(\.rawValue) + ["steps", "sendings", "losses", "counts", "flaws"]

  /// `none` takes back what the base says: one principle, or all.
  func readPrinciples(_ node: Node, into dialect: inout Dialect) throws(DialectError) {
    if node.text == "none" {
      dialect.principles = [:]
      return
    }
    let map = try DialectMap(node, file: file, expected: "none, or a table such as 'victory: Only one can win.'")
    try map.allow(Self.principleKeys)
    var rows = Occasion.Moment.allCases.compactMap { moment in
      map[moment.rawValue].map { (Occasion.moment(moment), $0) }
    }
    func named(_ key: String) throws(DialectError) -> [(key: String, keyNode: Node, value: Node)] {
      guard let rows = map[key] else { return [] }
      return try table(rows, "a table of \(key), each with a sentence")
    }
    let codes = dialect.milestones.map(\.code)
    for (code, keyNode, value) in try named("steps") {
      guard codes.contains(code) else {
        throw error(keyNode, "the step \"\(code)\"\(hint(code, among: codes))", "a code that stands under milestones")
      }
      rows.append((.step(code), value))
    }
    rows += try named("sendings").map { (.sending($0.key), $0.value) }
    rows += try named("losses").map { (.loss($0.key), $0.value) }
    rows += try named("counts").map { (.count($0.key), $0.value) }
    rows += try named("flaws").map { (.flaw($0.key), $0.value) }
    for (occasion, value) in rows {
      dialect.principles[occasion] = value.text == "none" ? nil : try word(value, "a principle", upTo: 100)
    }
  }
}
