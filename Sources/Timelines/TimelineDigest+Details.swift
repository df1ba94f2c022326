// Nothing is folded for tables that are empty, so that a run keeps the digest that it had before there were such tables.

extension TimelineDigest {
  /// The number so far and what events and messages say beyond their plain numbers.
  mutating func valueOfDetails() -> UInt64 {
    foldContents()
    let details = timeline.details
    if !details.isEmpty { fold(details) }
    return hash
  }

  /// A content is folded once, however many messages carry it.
  private mutating func foldContents() {
    let hashes = timeline.contents.map { content in
      var fold = ContentFold(texts: texts)
      fold.add(content)
      return fold.hash
    }
    for (message, number) in timeline.contentNumbers.enumerated() where number > 0 {
      fold(UInt64(message))
      fold(hashes[Int(number) - 1])
    }
  }

  private mutating func fold(_ details: SideTables) {
    foldRows(of: details.bounds) { digest, bounds in
      digest.fold(bounds.lowerBound.microseconds)
      digest.fold(bounds.upperBound.microseconds)
    }
    for table in [details.groups, details.codes, details.roles, details.processes] {
      foldRows(of: table) { digest, label in digest.fold(label) }
    }
    foldRows(of: details.grounds) { digest, grounds in
      digest.fold(UInt64(grounds.peer?.index ?? .max) << 32 | UInt64(grounds.because?.index ?? .max))
    }
    for table in [details.indices, details.sizes] {
      foldRows(of: table) { digest, number in digest.fold(Int64(number)) }
    }
    foldRows(of: details.terms) { digest, term in digest.fold(UInt64(term.number)) }
    foldRows(of: details.subjects) { digest, subject in
      for label in [subject.function, subject.key, subject.value] { digest.fold(label.value) }
    }
    foldRows(of: details.concurrences) { digest, writes in
      for labels in [writes.here, writes.arrived, writes.kept] {
        digest.fold(Int64(labels.count))
        for label in labels { digest.fold(label) }
      }
    }
    fold(details.clocks, details.memberships)
    if !details.answers.isEmpty {
      foldRows(of: details.answers) { digest, answers in digest.fold([answers.counted, answers.voters]) }
    }
    if !details.waits.isEmpty { foldRows(of: details.waits) { digest, wait in digest.fold(wait.microseconds) } }
  }

  private mutating func fold(_ lists: [[NodeID]]) {
    for nodes in lists {
      fold(Int64(nodes.count))
      for node in nodes { fold(UInt64(node.index)) }
    }
  }

  private mutating func fold(_ clocks: [ClockSetting], _ memberships: [Membership]) {
    for clock in clocks {
      // An offset may be any number, so that its absence needs a word of its own.
      fold(UInt64(clock.offset == nil ? 0 : 1))
      fold(clock.offset?.microseconds ?? 0)
      fold(Int64(clock.rate?.numerator ?? -1))
      fold(Int64(clock.rate?.denominator ?? -1))
    }
    for membership in memberships {
      fold(membership.halves + [membership.learners])
      fold(Int64(membership.index ?? -1))
      fold(UInt64(membership.term.number))
    }
  }

  private mutating func foldRows<Row>(
    of table: EventTable<Row>, _ foldRow: (inout TimelineDigest, Row) -> Void
  ) {
    fold(UInt64(table.rows.count))
    for (event, row) in zip(table.events, table.rows) {
      fold(UInt64(event))
      foldRow(&self, row)
    }
  }

  @inline(__always) private mutating func fold(_ number: Int64) { fold(UInt64(bitPattern: number)) }

  /// One more than what the text counts by, so that none counts otherwise than the empty text.
  @inline(__always) private mutating func fold(_ label: LabelID?) {
    fold(label.map { texts[Int($0.index)] &+ 1 } ?? 0)
  }
}
