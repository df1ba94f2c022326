// Which keys the lines of a timeline file have. The reader, the writer's tests, the JSON Schema and the documentation
// agree on these tables.

/// A key of the header line.
package enum HeaderKey: String, CaseIterable {
  case worldline, title, system, unit, nodes, source, origin, end, round, remarks
  case dialect, settings, quiet, lesson

  /// The version of the file that first had it.
  var firstVersion: Int { [.dialect, .settings, .quiet].contains(self) ? 2 : 1 }
}

/// A key of an event line. Each means the same, and has the same type, in every kind of event.
@usableFromInline package enum FieldKey: UInt8, CaseIterable, Sendable {
  case t, node, event, message, to, from, type, `class`, term, detail, cause, role, reason, phase, name, item, value,
    index
  case version, suspect, number, text, succeeded, sides, oneWay, partition, provenance, at
  case lie, evidence
  // Of format 2, of any event and of some.
  case bounds, group, code, peer, because, key, here, arrived, kept, rule, bytes, offset, rate, voters, learners
  case outgoing, function, process, counted, waited
  // Of format 2, what messages carry.
  case like, last, previous, commit, match, entries, vote, asked, promised, request
  case exchange, root, leaves, level, under, hashes, digests, all, items, wants

  /// Written out, so that other modules compare keys without a call: an import does so dozens of times for each line.
  @inlinable package static func == (left: FieldKey, right: FieldKey) -> Bool {
    unsafeBitCast(left, to: UInt8.self) == unsafeBitCast(right, to: UInt8.self)
  }

  package var word: String { Self.words[Int(rawValue)] }

  /// The name of a case is looked up at run time, and takes longer than to write the rest of a line.
  private static let words = allCases.map { "\($0)" }
}

/// A set of keys, one bit each, so that a line is checked with two operations.
package struct FieldKeys: OptionSet, Sendable {
  package var rawValue: UInt128

  package init(rawValue: UInt128) { self.rawValue = rawValue }

  init(_ keys: FieldKey...) { self.init(rawValue: keys.reduce(0) { $0 | Self.bit($1) }) }

  @inline(__always) private static func bit(_ key: FieldKey) -> UInt128 { 1 &<< UInt128(key.rawValue) }
  @inline(__always) func contains(_ key: FieldKey) -> Bool { rawValue & Self.bit(key) != 0 }
  @inline(__always) mutating func insert(_ key: FieldKey) { rawValue |= Self.bit(key) }

  /// In the order of ``FieldKey``.
  package var keys: [FieldKey] { FieldKey.allCases.filter { contains($0) } }
  package var words: [String] { keys.map(\.word) }

  /// What a message says of an exchange of records, beside its number.
  static let exchange = FieldKeys(.root, .leaves, .level, .under, .hashes, .digests, .all, .items, .wants)
  /// What a message carries.
  static let content = exchange.union(
    FieldKeys(
      .index, .last, .previous, .commit, .match, .entries, .vote, .asked, .promised, .code, .peer, .request, .key,
      .value, .version, .bytes, .exchange))
  /// What `like` takes from another message.
  static let copied = content.union(FieldKeys(.class, .term, .detail))
  /// What two writes of a key that did not know of each other came to.
  static let writes = FieldKeys(.here, .arrived, .kept)
}
