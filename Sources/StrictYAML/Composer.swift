import CYAML

/// What keeps a text from being plain data.
package struct YAMLProblem: Error {
  /// Counted from 1, as is ``column``.
  package let line: Int
  package let column: Int
  package let found: String
  package let expected: String

  init(at mark: yaml_mark_t, found: String, expected: String) {
    (line, column) = (Int(mark.line) + 1, Int(mark.column) + 1)
    (self.found, self.expected) = (found, expected)
  }
}

/// Puts what libyaml tells of a text together to a tree.
///
/// Anchors, aliases and tags are refused where they stand, so that nothing is ever unfolded: a few lines of aliases can stand
/// for more values than any memory holds.
struct Composer {
  /// Values may lie in each other so deeply.
  private static let deepest = 100

  private let parser: UnsafeMutablePointer<yaml_parser_t>

  /// The only document of `text`; nil when there is none.
  static func root(of text: String) throws(YAMLProblem) -> Node? {
    // The parser keeps its own address.
    let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    defer { parser.deallocate() }
    guard yaml_parser_initialize(parser) == 1 else { fatalError("no memory for reading YAML") }
    defer { yaml_parser_delete(parser) }
    return try Array(text.utf8).withUnsafeBufferPointer { bytes throws(YAMLProblem) in
      yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
      return try Composer(parser: parser).document()
    }
  }

  private func document() throws(YAMLProblem) -> Node? {
    _ = try event { _ in }
    guard try event({ $0.type }) == YAML_DOCUMENT_START_EVENT else { return nil }
    let root = try value(depth: 0)
    _ = try event { _ in }
    let (type, mark) = try event { ($0.type, $0.start_mark) }
    guard type == YAML_STREAM_END_EVENT else {
      throw YAMLProblem(at: mark, found: "a second document", expected: "one document in a file")
    }
    return root
  }

  /// Does `body` with the next event, which is gone after it.
  private func event<Result>(
    _ body: (yaml_event_t) throws(YAMLProblem) -> Result
  ) throws(YAMLProblem) -> Result {
    var event = yaml_event_t()
    guard yaml_parser_parse(parser, &event) == 1 else { throw YAMLProblem(told: parser.pointee) }
    defer { yaml_event_delete(&event) }
    return try body(event)
  }

  /// The next value; nil where the list or table around it ends.
  private func value(depth: Int) throws(YAMLProblem) -> Node? {
    try event { event throws(YAMLProblem) in
      let content: Node.Content
      var isQuoted = false
      switch event.type {
      case YAML_SCALAR_EVENT:
        let scalar = event.data.scalar
        try refuse(anchor: scalar.anchor, tag: scalar.tag, event)
        isQuoted = scalar.style == YAML_SINGLE_QUOTED_SCALAR_STYLE || scalar.style == YAML_DOUBLE_QUOTED_SCALAR_STYLE
        content = .text(String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self))
      case YAML_SEQUENCE_START_EVENT:
        try refuse(anchor: event.data.sequence_start.anchor, tag: event.data.sequence_start.tag, event, depth)
        var items: [Node] = []
        while let item = try value(depth: depth + 1) { items.append(item) }
        content = .list(items)
      case YAML_MAPPING_START_EVENT:
        try refuse(anchor: event.data.mapping_start.anchor, tag: event.data.mapping_start.tag, event, depth)
        content = .table(try rows(depth: depth + 1))
      case YAML_ALIAS_EVENT: throw YAMLProblem(aliasAt: event.start_mark)
      default: return nil
      }
      let mark = event.start_mark
      return Node(content: content, line: Int(mark.line) + 1, column: Int(mark.column) + 1, isQuoted: isQuoted)
    }
  }

  private func rows(depth: Int) throws(YAMLProblem) -> [(key: Node, value: Node)] {
    var rows: [(key: Node, value: Node)] = []
    var keys: Set<String> = []
    while let key = try value(depth: depth), let value = try value(depth: depth) {
      if let text = key.text, !keys.insert(text).inserted {
        throw YAMLProblem(key, found: "the key \"\(text)\" a second time", expected: "each key once")
      }
      rows.append((key, value))
    }
    return rows
  }

  private func refuse(
    anchor: UnsafeMutablePointer<yaml_char_t>?, tag: UnsafeMutablePointer<yaml_char_t>?, _ event: yaml_event_t,
    _ depth: Int = 0
  ) throws(YAMLProblem) {
    if anchor != nil { throw YAMLProblem(anchorAt: event.start_mark) }
    if tag != nil { throw YAMLProblem(tagAt: event.start_mark) }
    guard depth < Self.deepest else {
      throw YAMLProblem(
        at: event.start_mark, found: "values \(depth) deep in each other",
        expected: "a file that is not nested so deeply")
    }
  }
}

extension YAMLProblem {
  fileprivate init(_ node: Node, found: String, expected: String) {
    (line, column, self.found, self.expected) = (node.line, node.column, found, expected)
  }

  fileprivate init(anchorAt mark: yaml_mark_t) {
    self.init(at: mark, found: "an anchor", expected: "plain values: write out what is used twice")
  }

  fileprivate init(aliasAt mark: yaml_mark_t) {
    self.init(
      at: mark, found: "an alias",
      expected: "plain values: write out what is used twice, and put a text that begins with * in quotes")
  }

  fileprivate init(tagAt mark: yaml_mark_t) {
    self.init(at: mark, found: "a tag", expected: "plain values: put a text that begins with ! in quotes")
  }

  /// The parser's complaint in words that say what to do.
  fileprivate init(told parser: yaml_parser_t) {
    let problem = parser.problem.map { String(cString: $0) } ?? "no memory"
    let context = parser.context.map { String(cString: $0) } ?? ""
    // Signs that begin a text and mean something to YAML.
    if context.hasSuffix("an anchor") {
      self.init(anchorAt: parser.context_mark)
    } else if context.hasSuffix("an alias") {
      self.init(aliasAt: parser.context_mark)
    } else if context.hasSuffix("a tag") || problem.hasPrefix("found undefined tag") {
      self.init(tagAt: parser.context_mark)
    } else {
      let (found, expected) = Self.words(for: problem)
      // What is not closed is best mended where it was opened.
      let isOpen = found.hasSuffix("that is not closed") && !context.isEmpty
      self.init(at: isOpen ? parser.context_mark : parser.problem_mark, found: found, expected: expected)
    }
  }

  private static func words(for problem: String) -> (found: String, expected: String) {
    let known: [(problem: String, found: String, expected: String)] = [
      (
        "mapping values are not allowed in this context", "a colon that begins a value here",
        "the key on a line of its own with the indentation of its neighbours, or quotes around a text with a colon"
      ),
      (
        "found character that cannot start any token", "a character that begins no value",
        "quotes around a text that begins with %, @ or `, and spaces instead of tabs"
      ),
      ("could not find expected ':'", "a line without a colon", "key: value"),
      (
        "did not find expected ',' or ']'", "a list that is not closed", "a comma between the items and a ] at the end"
      ),
      (
        "did not find expected ',' or '}'", "a table that is not closed",
        "a comma between the keys and a } at the end"
      ),
      (
        "did not find expected key", "something that is no key here", "key: value, indented like the keys above it"
      ),
      (
        "did not find expected '-' indicator", "something that is no item here",
        "'- item', indented like the items above it"
      ),
      ("found unexpected end of stream", "a quote that is not closed", "a quote of the same kind at its end"),
      ("did not find expected <document start>", "a second value", "one table of keys"),
    ]
    if let match = known.first(where: { problem.hasPrefix($0.problem) }) { return (match.found, match.expected) }
    return ("what YAML does not allow (\(problem))", "YAML")
  }
}
