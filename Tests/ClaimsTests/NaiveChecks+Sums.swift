// Messages as such, broken rules, and how many there are of something.

extension NaiveChecks {
  static let sums: [String: Check] = [
    "message": { run, claim in
      // Of a lost one it is said which it is.
      let id = claim.next("is lost")?["message"].list.first?.number
      return run.messages.values.contains {
        (id == nil || $0.id == id) && $0.source == claim["source"].text && $0.target == claim["target"].text
          && $0.type == claim["type"].text
          && $0.kind == claim["class"].text && $0.term == claim["term"].number
          && $0.fields["detail"].text ?? "" == claim["detail"].text ?? ""
      }
    },
    "breaks a rule": { run, claim in
      run.events("violation", on: claim["node"].text).contains {
        $0.time == claim["at_us"].number && $0.text("text") == claim["text"].text && $0.node == claim["node"].text
      }
    },
    "counts": { run, claim in
      guard let what = claim["what"].text, let count = counted[what] else { return false }
      return count(run).map { $0 == claim["number"].number } ?? true
    },
  ]

  /// Whether the lines alone say how many there are of what `claim` counts.
  static func isCounted(_ claim: NaiveClaim, in run: NaiveRun) -> Bool {
    // Of a command that several have asked for nobody can tell whose a copy is.
    if claim.kind == "takes effect", let text = claim.previous("is committed")?["value"].text {
      return Set(run.events("request").filter { $0.text("text") == text }.map { $0.number("number") }).count == 1
    }
    return claim["what"].text.flatMap { counted[$0] }.map { $0(run) != nil } ?? true
  }

  /// By what is counted. Nil where that cannot be counted from the lines alone.
  private static let counted: [String: @Sendable (NaiveRun) -> Int?] = [
    "nodes": { $0.nodes.count },
    "replicas": { $0.nodes.count },
    "logs": { $0.nodes.count },
    "running replicas that agree": { run in
      let up = run.nodes.filter { !run.isDown($0, before: run.events.count) }
      let held = up.map { node in
        run.events("learn", on: node).reduce(into: [:]) { $0[$1.text("item") ?? ""] = $1.number("version") }
      }
      return Set(held).count == 1 ? up.count : nil
    },
    "other comparisons of trees": { run in
      let compared = run.messages.values.filter { !$0.received.isEmpty && $0.fields["hashes"].number ?? 0 > 0 }
      return Set(compared.compactMap { $0.fields["exchange"].number }).count - 1
    },
    "operations": { run in run.events("operation").count { $0.text("phase") == "invoke" } },
    "divergences": { run in run.divergences.count { $0.to > run.begin } },
    "suspicions": { seen("detect", in: $0) },
    "broken rules": { seen("violation", in: $0) },
    "broken rules after the first": { seen("violation", in: $0) - 1 },
    "more broken rules": { seen("violation", in: $0) - 3 },
    "crashes": { seen("crash", in: $0) },
    "stops": { seen("stop", in: $0) },
    "cuts": { cuts(in: $0) },
    "stale reads": { $0.staleReads.count },
    "refused requests": { $0.refusedRequests },
    "failed requests": { run in
      Dictionary(grouping: run.events("response")) { $0.number("number") }.values.count { answers in
        !answers.contains { $0.fields["succeeded"].flag } && answers.contains { $0.time >= run.begin }
      }
    },
    "requests done": { NaiveMeasures.byName["acknowledged"]?($0) },
    "decisions": { NaiveMeasures.byName["decisions"]?($0) },
    "unanswered requests": { run in
      Set(run.events("request").map { $0.number("number") }).subtracting(
        run.events("response").map { $0.number("number") }
      ).count
    },
    "honest nodes that decide": { run in
      run.nodes.count { run.lies(of: $0).isEmpty && !run.events("decide", on: $0).isEmpty }
    },
    "entries committed": { run in run.events("commit").compactMap { $0.number("index") }.max() ?? 0 },
    "tosses until the last decision": { run in run.tosses.count { $0.time <= run.events("decide").last?.time ?? 0 } },
    "more tosses": { $0.tosses.count - 1 },
    "writes before the first leader": { run in
      run.events("note").count { $0.text("code") == "synced" && $0.time <= run.leads.map(\.from).min() ?? 0 }
    },
    "more cuts": { cuts(in: $0) - 3 },
    "items": { run in Set(run.events("learn").compactMap { $0.text("item") }).count },
    "items that reach every node": { run in
      Set(run.events("learn").compactMap { $0.text("item") }).count {
        run.hearers(of: $0, by: "learn").count == run.nodes.count
      }
    },
    "requests": { run in
      let asked = Set(run.events("request").compactMap { $0.number("number") })
      return asked.count { number in
        let step = run.events("operation").last { $0.number("number") == number }
        let waits = step.map { $0.text("phase") == "invoke" || $0.time >= run.begin } ?? false
        return waits
          || run.events("response").last { $0.number("number") == number }.map { $0.time >= run.begin } ?? true
      }
    },
    "elections": { run in
      run.begin > 0
        ? nil
        : Set(
          run.events("state").filter { ["candidate", "leader"].contains($0.text("role")) }.map { $0.number("term") }
        )
        .count
    },
    "elections in vain": { run in
      let stood = Set(run.events("state").filter { $0.text("role") == "candidate" }.compactMap { $0.number("term") })
      return run.begin > 0 || run.end < run.header["end_us"].number ?? run.end
        ? nil : stood.count { term in !run.leads.contains { $0.term == term } && !NaiveChecks.isOpen(term, in: run) }
    },
    "messages lost before the first leader": { run in
      let led = run.leads.map(\.from).filter { $0 >= run.begin }.min() ?? run.end
      return run.messages.values.count { message in
        message.received.isEmpty
          && message.dropped.contains { $0.time >= run.begin && $0.time <= led && $0.cause != "down" }
      }
    },
    "times without writes": { run in vacancies(in: run) { run.writer(at: $0) != nil } },
    "times without a leader": { run in
      vacancies(in: run) { time in !run.leading(at: time).isEmpty }
    },
    "leaders deposed without need": { run in
      // Who lost patience before a part begins is not seen in it.
      run.begin > 0
        ? nil
        : run.leads.count { lead in
          !lead.isOpen && lead.to > run.begin
            && !run.events.contains {
              $0.node == lead.node && $0.time == lead.to && ["crash", "stop"].contains($0.kind)
            }
            && isDeposedWithoutNeed(lead, in: run)
        }
    },
    "leaders cut from the one before": { run in
      guard run.begin == 0 else { return nil }
      let leads = run.leads.sorted { $0.from < $1.from }
      return zip(leads, leads.dropFirst()).count { old, new in
        let stood = run.events("state", on: new.node).first {
          $0.text("role") == "candidate" && $0.number("term") == new.term
        }
        guard let time = stood?.time, old.to > time else { return false }
        return run.cuts.contains { cut in
          cut.holds(at: time) && cut.stops(old.node, new.node) && cut.sides.joined().count < run.nodes.count
        }
      }
    },
    // What a sentence counts of one election or of one exchange, which another claim beside it names.
    "cuts until this one": { _ in nil },
    "keys that crossed": { _ in nil },
    "keys that differ": { run in
      var held: [String?: [String?: Int]] = [:]
      for event in run.events where event.kind == "learn" || event.text("code") == "record-lost" {
        held[event.text("item") ?? event.text("key"), default: [:]][event.node] = event.number("version")
      }
      return held.values.count { versions in Set(run.nodes.map { versions[$0] }).count > 1 }
    },
    "split votes": { _ in nil },
    "failed elections": { _ in nil },
    "lost heartbeats": { _ in nil },
    "elections after lost heartbeats": { _ in nil },
  ]

  private static func seen(_ kind: String, in run: NaiveRun) -> Int {
    run.events(kind).count { $0.time >= run.begin }
  }

  private static func cuts(in run: NaiveRun) -> Int {
    run.cuts.count { $0.from >= run.begin || $0.to.map { $0 > run.begin } ?? true }
  }

  /// In how many stretches in view something is not so any more.
  private static func vacancies(in run: NaiveRun, _ isSo: (Int) -> Bool) -> Int {
    let turns = run.turns(from: 0, to: run.end)
    let states = turns.map(isSo)
    // What has not begun yet is no loss.
    return states.indices.dropFirst().count { index in
      let end = states.indices.first { $0 > index && states[$0] }.map { turns[$0] } ?? .max
      return states[index - 1] && !states[index] && (turns[index] > run.begin || end > run.begin)
    }
  }
}
