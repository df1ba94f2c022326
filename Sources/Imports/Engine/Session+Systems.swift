extension Session {
  /// Collects the versions that lines tell, each once.
  mutating func collectSystems() {
    for draft in drafts(of: .system) {
      if let name = draft[.name], !systems.contains(name), systems.count < 8 { systems.append(name) }
    }
  }

  /// Notes that no line tells what any node is, of a system that has such lines: then the logs have lost the lines of some level.
  mutating func checkRoles() {
    let tellsOfRoles = mapping.rules.contains { $0.emits.contains { $0.kind == .role } }
    guard tellsOfRoles, indices(of: .role, .leader, .send, .receive).isEmpty else { return }
    report.find(
      .note,
      "no line tells who led; such lines are printed at the level info: export all levels (journalctl without -p, no filter in the query)"
    )
    remarks.append("no line tells who led: those of the level info may have been left out")
  }

  /// Notes that lines are there without those that are always printed with them: then somebody has picked lines by their words.
  mutating func checkCompanions() {
    let hit = Set(report.hits.filter { $0.count > 0 }.map(\.rule))
    let alone = mapping.rules.first { rule in
      hit.contains(rule.name) && !rule.companions.isEmpty && hit.isDisjoint(with: rule.companions)
    }
    // Whoever gives a handful of lines knows that they are not all.
    guard let alone, report.framed > 40 else { return }
    report.find(
      .note,
      "lines are missing that are always printed with \"\(alone.name)\"; if the logs were filtered, export them whole (no grep, no words in the query)"
    )
    remarks.append("lines are missing from the logs: what is not told may have happened")
  }

  /// Refuses a group where the mapping knows of none.
  func checkGroup() throws(ImportError) {
    guard let group = options.group, !mapping.hasGroups else { return }
    throw .badLine(
      file: files.first ?? "", line: 1, found: "logs of \(mapping.name), which have no groups",
      expected: "no --group \(group.shortened())")
  }

  /// Warns of a log that shares no moment with any other: its time zone is probably another one.
  mutating func checkOverlap() {
    let logged = lives.indices.filter { lives[$0].first != .max }
    guard logged.count > 1, !isOrder, !mapping.namesNodes else { return }
    for node in logged {
      let meets = logged.contains {
        $0 != node && lives[$0].first <= lives[node].last && lives[node].first <= lives[$0].last
      }
      if !meets {
        report.find(
          .warning,
          "the log of \(name(node)) has no time in common with the others; if its clock is in another zone, say so: --offset \(name(node))=+1h"
        )
      }
    }
  }
}
