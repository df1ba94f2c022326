import Timelines

/// The fields that the lines of one event or message say.
struct Fields: Sendable {
  /// A field on which two lines contradict each other stays without a value: nothing is known of it.
  private var values: SmallTable<FieldKey, FieldValue?> = [:]

  var isEmpty: Bool { values.pairs.isEmpty }

  subscript(_ key: FieldKey) -> FieldValue? {
    @inline(__always) get { values[key] ?? nil }
    set { values[key] = newValue.map(Optional.some) }
  }

  /// Those on which lines contradict each other, in the order of the timeline file.
  var contested: [FieldKey] { keys { $1 == nil } }

  /// The keys of those that can be settled only when all nodes are known, in the same order.
  var unresolved: [FieldKey] { keys(where: Self.isUnresolved) }

  /// Whether there are none of those.
  var isResolved: Bool { !values.pairs.contains(where: Self.isUnresolved) }

  private func keys(where counts: (FieldKey, FieldValue?) -> Bool) -> [FieldKey] {
    var keys: [FieldKey] = []
    for (key, value) in values.pairs where counts(key, value) { keys.append(key) }
    if keys.count > 1 { keys.sort { $0.rawValue < $1.rawValue } }
    return keys
  }

  private static func isUnresolved(_ key: FieldKey, _ value: FieldValue?) -> Bool {
    switch value {
    case .ids: true
    // No template has seen the name of the group, which has to be a word.
    case .text(let text): NodeMarker.isIn(text) || key == .group
    default: false
    }
  }

  /// Adds a field that is not there yet.
  mutating func add(_ value: consuming FieldValue, for key: FieldKey) { values.add(value, for: key) }

  mutating func reserveCapacity(_ count: Int) { values.reserveCapacity(count) }

  /// Adds what `other` says of the same thing; fields on which both disagree are left out.
  mutating func join(_ other: Fields) {
    for (key, value) in other.values.pairs {
      let isAgreed = values[key].map { $0 == value } ?? true
      values[key] = .some(isAgreed ? value : nil)
    }
  }
}

extension Session {
  /// Replaces ids in fields by nodes and by their names, now that everything is known of them.
  mutating func resolveFields(of unsettled: [Int]) {
    var lookups = Lookups()
    for index in unsettled where !drafts[index].fields.isEmpty {
      for key in drafts[index].fields.unresolved {
        switch drafts[index].fields[key] {
        case .ids(let ids):
          drafts[index].fields[key] = resolve(ids, key, at: drafts[index].source, &lookups)
          // Without one of its learners a membership would be another one.
          if drafts[index].fields[key] == nil, key == .learners { drafts[index].isDropped = true }
        case .text(let text): drafts[index].fields[key] = resolve(text, key, drafts[index])
        default: break
        }
      }
      let isIncomplete = drafts[index].kind.requiredFields.contains { drafts[index].fields[$0] == nil }
      if isIncomplete { drafts[index].isDropped = true }
    }
  }

  /// The text with names of nodes. Only now does it show whether a word with a name in it is one.
  private mutating func resolve(_ text: String, _ key: FieldKey, _ draft: Draft) -> FieldValue? {
    let resolved = NodeMarker.resolve(text) { nodes.display($0) }
    do throws(FieldTemplate.Unfit) {
      try key.form?.wordRule?.check(resolved)
      return .text(resolved)
    } catch {
      leaveOut(key, of: draft, error)
      return nil
    }
  }

  /// Reports that what a line says of a field does not fit, once for each rule.
  mutating func leaveOut(_ key: FieldKey, of draft: Draft, _ error: FieldTemplate.Unfit) {
    guard reportedFields.insert(UnfitField(rule: draft.rule, key: key, isLimit: error.isLimit)).inserted else { return }
    report.find(
      .warning,
      "\(place(draft.source)): rule \(mapping.rules[draft.rule].name): \(key.word) is \(error.found); it was left out")
  }

  /// A field that a rule got wrong.
  struct UnfitField: Hashable {
    var rule: Int
    var key: FieldKey
    /// It is one thing that the values are wrong, and another that there are too many.
    var isLimit: Bool
  }

  private mutating func resolve(_ ids: [String], _ key: FieldKey, at source: SourceLine, _ lookups: inout Lookups)
    -> FieldValue?
  {
    var found: [Int] = []
    found.reserveCapacity(ids.count)
    for id in ids where !mapping.unknownPeers.contains(id) {
      guard let node = lookups.node(of: id, in: nodes) else {
        report.find(.note, "\(place(source)): no line says which node \(id) is; \(key.word) was left out")
        return nil
      }
      if !found.contains(node) { found.append(node) }
    }
    return found.isEmpty && !ids.isEmpty ? nil : .nodes(found)
  }

  /// The file and line for people.
  func place(_ source: SourceLine) -> String { "\(files[Int(source.file)]):\(source.line)" }

  /// What both ends of a message say of it.
  mutating func fields(of send: Int, and receipt: Int) -> Fields {
    var fields = drafts[send].fields
    fields.join(drafts[receipt].messageFields)
    for key in fields.contested {
      report.find(
        .warning,
        "\(place(drafts[receipt].source)): the \(key.word) of a message is not that of its send at \(place(drafts[send].source)); it was left out"
      )
    }
    return fields
  }
}

extension Draft {
  /// What it says of its message: the code of a drop is that of the drop.
  var messageFields: Fields {
    var fields = fields
    if self[.cause] != nil { fields[.code] = nil }
    for key in [FieldKey.group, .bounds] { fields[key] = nil }
    return fields
  }
}
