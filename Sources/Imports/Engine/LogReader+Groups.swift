extension LogReader {
  /// Which group to tell of. In one log there may be thousands, each with leaders of its own.
  mutating func chooseGroup(_ files: [ImportFile], _ lines: [LogLines]) throws(ImportError) {
    guard framer.mapping.hasGroups else { return }
    var record = Record()
    var changes: [String: Int] = [:]
    for (file, lines) in zip(files, lines) {
      for line in lines.ranges where framer.frame(file.bytes, line, into: &record) {
        guard let group = record.group else { continue }
        let rule = book.rule(for: &record)
        let isChange = rule.map { framer.mapping.rules[$0].emits.contains { $0.kind == .role } } ?? false
        changes[group, default: 0] += isChange ? 1 : 0
      }
    }
    let busiest = changes.sorted { ($1.value, $0.key.count, $0.key) < ($0.value, $1.key.count, $1.key) }.map(\.key)
    if let asked = session.options.group, !busiest.contains(asked) {
      throw .badLine(
        file: files[0].baseName, line: 1, found: "no group \(asked.shortened()) in these logs",
        expected: busiest.isEmpty
          ? "no --group, for they name none" : "one of " + busiest.prefix(12).joined(separator: ", "))
    }
    group = session.options.group ?? busiest.first
    guard busiest.count > 1, let group else { return }
    session.remarks.append("group \(group), one of \(busiest.count)")
    session.report.find(
      .note,
      "the logs tell of \(busiest.count) groups, of which \(group) was read; --group takes another: "
        + busiest.prefix(12).joined(separator: ", ") + (busiest.count > 12 ? ", …" : ""))
  }
}
