import StrictYAML
import Timelines

extension DialectReader {
  static let nounKeys = ["one", "many"]
  static let eraKeys = nounKeys + ["short", "prose"]
  static let verbKeys = ["one", "many", "done"]
  static let roleKeys = ["like", "ribbon"] + nounKeys
  static let stripKeys = ["question", "nobody", "asks"]

  func readWords(_ node: Node, into words: inout Words) throws(DialectError) {
    let known = NounKey.allCases.map(\.rawValue) + VerbKey.allCases.map(\.rawValue)
    let vote = words[.vote]
    var namesTie = false
    for (key, keyNode, value) in try table(node, "a table of words, such as 'era: epoch'") {
      if let noun = NounKey(rawValue: key) {
        if noun == .tie { namesTie = true }
        words[noun] = try self.noun(value, key, words[noun], keys: noun == .era ? Self.eraKeys : Self.nounKeys)
        if noun == .era, value.table != nil { try readStyle(value, into: &words.era) }
      } else if let verb = VerbKey(rawValue: key) {
        words[verb] = try self.verb(value, key, words[verb])
      } else {
        throw error(
          keyNode, "the unknown word \"\(key)\"\(hint(key, among: known))", "one of " + known.joined(separator: ", "))
      }
    }
    if words[.vote] != vote, !namesTie {
      words[.tie] = Noun(one: "split \(words[.vote].one)", many: "split \(words[.vote].many)")
    }
  }

  private func readStyle(_ node: Node, into style: inout EraStyle) throws(DialectError) {
    let map = try DialectMap(node, file: file, expected: "a table")
    if let short = try text(map, "short", upTo: 8) { style.short = short }
    if let prose = try choice(map, "prose", of: ["short", "word"]) { style.isShortInProse = prose == "short" }
  }

  /// "epoch", or the forms that differ from those of the base.
  private func noun(
    _ node: Node, _ key: String, _ base: Noun, keys: [String]
  ) throws(DialectError) -> Noun {
    if node.text != nil { return Noun(try word(node, key)) }
    let map = try DialectMap(node, file: file, expected: "a word for \(key), or a table with one and many")
    try map.allow(keys)
    guard let one = try text(map, "one", upTo: 40) else {
      return Noun(one: base.one, many: try text(map, "many", upTo: 40) ?? base.many)
    }
    return Noun(one: one, many: try text(map, "many", upTo: 40) ?? Noun(one).many)
  }

  private func verb(_ node: Node, _ key: String, _ base: Verb) throws(DialectError) -> Verb {
    let map = try DialectMap(
      node, file: file, expected: "a table such as {one: promises, many: promise, done: promised} for \(key)")
    try map.allow(Self.verbKeys)
    return Verb(
      one: try text(map, "one", upTo: 40) ?? base.one, many: try text(map, "many", upTo: 40) ?? base.many,
      done: try text(map, "done", upTo: 40) ?? base.done)
  }

  /// The five roles and others that are like them. Sentences speak of leaders, so that the first role like a leader gives
  /// the leader its noun where the file does not name the leader itself; so for the others, but not for members, of which
  /// there may be many kinds.
  func readRoles(_ node: Node, into dialect: inout Dialect) throws(DialectError) {
    let five = Role.known.map(\.word)
    let rows = try table(node, "a table of roles, such as 'leader: primary'")
    var named = Set(rows.compactMap { row in Role.known.first { $0.word == row.0 } } + [.member])
    for (name, keyNode, value) in rows {
      guard Self.isWord(name, upTo: 64) else {
        throw error(keyNode, DialectMap.describe(keyNode), "a role of 1 to 64 letters")
      }
      let place = dialect.roles.firstIndex { $0.name == name }
      let base = place.map { dialect.roles[$0].noun } ?? Noun(name)
      let noun = try self.noun(value, name, base, keys: Self.roleKeys)
      let like = try DialectMap?(table: value, file).flatMap { map throws(DialectError) in
        try choice(map, "like", of: five)
      }
      let ribbon = try DialectMap?(table: value, file).flatMap { map throws(DialectError) in
        try text(map, "ribbon", upTo: 24)
      }
      if let place {
        dialect.roles[place].noun = noun
        dialect.roles[place].ribbon = ribbon ?? dialect.roles[place].ribbon
        guard let like, like != dialect.roles[place].like.word else { continue }
        throw error(value, "\(name) like \(like)", "the role \(name) as it is, or a role with a name of its own")
      }
      guard let like, let role = Role.known.first(where: { $0.word == like }) else {
        throw error(
          value, "the role \"\(name)\" without like\(hint(name, among: five))",
          "{like: …, one: …} with one of \(five.joined(separator: ", "))")
      }
      var own = RoleWord(name: name, like: role, noun: noun)
      own.ribbon = ribbon
      dialect.roles.append(own)
      guard named.insert(role).inserted else { continue }
      dialect.roles[Int(role.rawValue)].noun = noun
      dialect.roles[Int(role.rawValue)].ribbon = ribbon
    }
  }

  func readStrip(_ node: Node, _ dialect: Dialect) throws(DialectError) -> Strip? {
    var strip = Strip()
    if node.text != nil {
      if node.text == "none" { return nil }
      strip.question = try template(node, "strip", dialect)
      return strip
    }
    let map = try DialectMap(
      node, file: file, expected: "a word for strip, none, or a table with question, nobody and asks")
    try map.allow(Self.stripKeys)
    if let question = map["question"] { strip.question = try template(question, "question", dialect) }
    if let nobody = try text(map, "nobody", upTo: 20) { strip.nobody = nobody }
    if let asked = try map.string("asks") {
      guard let subject = Strip.Subject(rawValue: asked) else {
        let known = Strip.Subject.allCases.map(\.rawValue).joined(separator: ", ")
        throw DialectMap.error(file, map["asks"] ?? node, found: "\"\(asked)\"", expected: "one of \(known)")
      }
      strip.asks = subject
    }
    return strip
  }

  func readSettings(_ node: Node, into dialect: inout Dialect) throws(DialectError) {
    var own: [SettingWords] = []
    for (condition, _, value) in try table(node, "a table of settings, such as 'reads: \"R = {value}\"'") {
      guard let words = value.text, (1...48).contains(words.count) else {
        throw error(value, DialectMap.describe(value), "1 to 48 letters for the setting \(condition)")
      }
      own.append(SettingWords(condition, words: words))
    }
    dialect.settings = own + dialect.settings.filter { known in !own.contains { $0.key == known.key } }
  }

  func readMilestones(_ node: Node, into dialect: inout Dialect) throws(DialectError) {
    var own: [MilestoneWords] = []
    for (code, _, value) in try table(node, "a table of codes of notes, such as 'snapshot-taken: snapshot'") {
      var milestone = MilestoneWords(code: code)
      if value.text != nil {
        milestone.word = try word(value, code, upTo: 24)
      } else {
        let map = try DialectMap(
          value, file: file,
          expected: "a word, or a table with word, tells, marked, joined, establishes, declares-down and ends-suspicion"
        )
        try map.allow(["word", "tells", "marked", "joined", "establishes", "declares-down", "ends-suspicion"])
        milestone.word = try text(map, "word", upTo: 24)
        let tells = try choice(map, "tells", of: MilestoneWords.Telling.allCases.map(\.rawValue))
        milestone.tells = tells.flatMap(MilestoneWords.Telling.init) ?? .remark
        milestone.isMarked = try choice(map, "marked", of: ["true", "false"]) != "false"
        milestone.isJoined = try choice(map, "joined", of: ["true", "false"]) == "true"
        milestone.establishes = try choice(map, "establishes", of: ["true", "false"]) == "true"
        milestone.declaresDown = try choice(map, "declares-down", of: ["true", "false"]) == "true"
        milestone.endsSuspicion = try choice(map, "ends-suspicion", of: ["true", "false"]) == "true"
      }
      own.append(milestone)
    }
    dialect.milestones = own + dialect.milestones.filter { known in !own.contains { $0.code == known.code } }
  }

  func readReasons(_ node: Node, into dialect: inout Dialect) throws(DialectError) {
    var own: [(code: NamePattern, words: String)] = []
    for (code, _, value) in try table(node, "a table of reasons, such as 'timeout: times out'") {
      own.append(
        (NamePattern(Self.reasonCode(code), ignoresCase: false), try template(value, "the reason \(code)", dialect)))
    }
    dialect.reasons = own + dialect.reasons.filter { known in !own.contains { $0.code == known.code } }
  }

  /// A reason may be written in words, whose code has hyphens between them.
  static func reasonCode(_ words: String) -> String { words.replacing(" ", with: "-") }
}

extension DialectMap? {
  /// Nil for what is no table.
  fileprivate init(table node: Node, _ file: String) throws(DialectError) {
    self = node.table == nil ? nil : try DialectMap(node, file: file, expected: "a table")
  }
}
