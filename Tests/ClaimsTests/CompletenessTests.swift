import Testing

/// Silence is no way out: whatever changes a run in view is told, or counted in what is told.
struct CompletenessTests {
  private static let seeds: Range<UInt64> = 0..<24

  @Test(arguments: TruthTests.protocols, ["swarm", "storm"])
  func `nothing that matters is passed over`(name: String, kind: String) throws {
    var looked = 0
    for (seed, isPart) in Self.seeds.flatMap({ [($0, false), ($0, true)] }) {
      let told = try Told("\(name)-\(kind)", seed: seed, isPart: isPart)
      for matter in told.run.matters {
        looked += 1
        #expect(told.claims.contains(where: matter.isTold), "\(told.command): nothing of \(matter.what)")
        #expect(
          told.lists.contains(where: matter.isTold),
          "\(told.command): no list has \(matter.what)")
      }
    }
    // To the generals, whose world is one of rounds, nothing happens; who needs every message is only paused.
    let least = ["byzantine-generals": 0, "chandy-lamport": 1, "total-order": 1]
    #expect(looked >= least[name] ?? 20)
  }
}

extension NaiveRun {
  /// Something that changes a run, and what tells it.
  struct Matter {
    var what: String
    var isTold: (NaiveClaim) -> Bool
  }

  /// Every crash, stop, pause, cut, change of leader, broken rule and conviction that is seen to happen.
  var matters: [Matter] {
    let falls = ["crash": "crashes", "stop": "stops", "pause": "pauses"]
    let outages = events.indices.compactMap { place -> Matter? in
      let event = events[place]
      guard let kind = falls[event.kind], let node = event.node, event.time >= begin, !isDown(node, before: place)
      else {
        return nil
      }
      return Matter(what: "\(node), which \(kind) at \(event.time)") {
        $0.kind == kind && $0["node"].text == node && $0["at_us"].number == event.time
      }
    }
    let parted = cuts.filter { $0.from >= begin }.map { cut in
      Matter(what: "the cut at \(cut.from)") {
        $0.kind == "is cut" && $0["from_us"].number == cut.from && $0["sides"].list.map(\.texts) == cut.sides
      }
    }
    let led = leads.filter { $0.from >= begin && $0.from < $0.to }.map { lead in
      Matter(what: "the lead of \(lead.node) from \(lead.from)") {
        // Whoever has a majority of promises for one decree leads nobody: its ballot is told.
        $0["term"].number == lead.term
          && ($0.kind == "is elected" ? $0["winner"] : $0.kind == "leads" ? $0["node"] : .null).text == lead.node
      }
    }
    let broken = events("violation").filter { $0.time >= begin }.map { event in
      Matter(what: "the rule broken at \(event.time)") { claim in
        claim.kind == "breaks a rule" && claim["at_us"].number == event.time
          || claim.kind == "counts" && claim["what"].text == "broken rules" && claim["number"].number ?? 0 > 0
      }
    }
    let accused = events("detect").filter { $0.time >= begin && lies(of: $0.node).isEmpty }.map { event in
      Matter(what: "\(event.text("suspect") ?? "") accused at \(event.time)") {
        ($0.kind == "detects" && $0["suspect"].text == event.text("suspect"))
          || ($0.kind == "is convicted" && $0["node"].text == event.text("suspect"))
      }
    }
    return outages + parted + led + broken + accused
  }
}
