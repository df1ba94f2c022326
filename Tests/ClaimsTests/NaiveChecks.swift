/// Whether claims hold, by kind. Each check looks at the lines of the run and at every argument that it names.
enum NaiveChecks {
  typealias Check = @Sendable (NaiveRun, NaiveClaim) -> Bool

  static let byKind: [String: Check] = leaders.merging(faults) { $1 }.merging(commands) { $1 }.merging(news) { $1 }
    .merging(liars) { $1 }.merging(others) { $1 }.merging(elections) { $1 }.merging(ballots) { $1 }
    .merging(accusers) { $1 }.merging(stores) { $1 }.merging(sums) { $1 }.merging(logs) { $1 }
    .merging(quorums) { $1 }.merging(chains) { $1 }.merging(circumstances) { $1 }.merging(groups) { $1 }
    .merging(orders) { $1 }

  /// What no line of the run can refute: how the program came to know, what it could not know, and sums that depend on what a
  /// sentence is about.
  static let unjudged: Set<String> = [
    "crashes.provenance", "stops.provenance", "pauses.provenance", "is cut.provenance", "is cut.lost", "elect.known",
    "an item spreads.sent", "an item spreads.told_new", "an item spreads.told_newer", "an item spreads.already_knew",
    "an item spreads.did_not_take_it", "an item spreads.lost", "an item spreads.sources", "nothing commits.faults",
    "replicas differ.keys", "is in conflict.values", "is in conflict.verdict", "is elected.candidates",
    // The same may be true a moment later, or of somebody else.
    "reaches.at_us", "elect.at_us", "elect.for", "message.target", "counts.of", "follows.node", "follows.whom",
    "is followed.node",
    "quorums overlap.second", "quorums overlap.quorums",
  ]

  // MARK: Leaders and elections

  private static let leaders: [String: Check] = [
    "leads": { run, claim in
      run.leads.contains { lead in
        lead.node == claim["node"].text && lead.term == claim["term"].number
          && run.seen(lead.from) == claim["from_us"].number
          && lead.to == claim["to_us"].number && lead.isOpen == claim["open"].flag
          && isStale(lead, from: claim["stale_from_us"].number, in: run)
      }
    },
    "hands over": { run, claim in
      run.events("transfer", on: claim["node"].text).contains {
        $0.time == claim["at_us"].number && $0.text("to") == claim["successor"].text
      }
    },
    "members change": { run, claim in
      func nodes(_ line: NaiveRun.Event, _ keys: String...) -> Set<String> {
        Set(keys.flatMap { line.fields[$0].texts })
      }
      return run.changesOfMembers.contains { change in
        let (old, new) = (nodes(change.old, "voters", "outgoing"), nodes(change.new, "voters", "outgoing"))
        let (learnt, learn) = (nodes(change.old, "learners"), nodes(change.new, "learners"))
        let halves = ["outgoing", "voters"].map { nodes(change.new, $0).count }
        let joint: [Set<String>] = halves[0] == 0 ? [] : [nodes(change.new, "outgoing"), nodes(change.new, "voters")]
        return change.at == claim["at_us"].number && change.comesWithLeader == claim["new_leader"].flag
          && Set(claim["voters"].texts) == new && Set(claim["learners"].texts) == learn
          && [claim["outgoing"].number, claim["incoming"].number] == halves.map { halves[0] == 0 ? nil : $0 }
          && claim["joint"].list.map { Set($0.texts) } == joint
          && Set(claim["joined"].texts) == new.subtracting(old).subtracting(learnt)
          && Set(claim["promoted"].texts) == new.intersection(learnt)
          && Set(claim["joined_as_learners"].texts) == learn.subtracting(old).subtracting(learnt)
          && Set(claim["left"].texts) == old.union(learnt).subtracting(new).subtracting(learn)
      }
    },
    "is hindered": { run, claim in
      guard let kind = claim["by"].text, let from = claim["from_us"].number, let to = claim["to_us"].number else {
        return false
      }
      let notes = run.events("note", on: claim["node"].text)
      let times = notes.filter { $0.text("code") == kind }.map(\.time)
      guard times.count(where: { from <= $0 && $0 <= to }) == claim["count"].number, times.contains(from) else {
        return false
      }
      if kind == "refuses-writes" {
        let end = notes.first { $0.time > from && $0.text("code") == "takes-writes" }
        return to == end?.time ?? run.end && claim["open"].flag == (end == nil)
      }
      // Five seconds apart, complaints are of two things.
      let apart = 5_000_000
      return times.contains(to) && !times.contains { $0 < from && from - $0 < apart || to < $0 && $0 - to < apart }
        && zip(times, times.dropFirst()).allSatisfy { $0 < from || to < $1 || $1 - $0 < apart }
    },
    "author says": { run, claim in run.header["lesson"] == claim["text"] },
    "author notes": { run, claim in
      run.events("note").contains {
        $0.time >= run.begin && $0.time == claim["at_us"].number && $0.text("text") == claim["text"].text
          && $0.text("node") == claim["node"].text && $0.text("code") == nil
      }
    },
    "operates": { run, claim in
      run.operations.contains {
        $0.number == claim["number"].number && $0.function == claim["function"].text
          && $0.key == claim["key"].texts.first
          && $0.value == claim["value"].texts.first && $0.invoked == claim["from_us"].number
          && $0.done == claim["done_us"].number
      }
    },
    "is stale": { run, claim in run.staleReads.contains { $0.number == claim["number"].number } },
    "disk changes": { run, claim in
      run.events("note", on: claim["node"].text).contains {
        $0.time >= run.begin && $0.time == claim["at_us"].number && $0.text("code") == claim["code"].text
      }
    },
    "clock is off": { run, claim in
      let settings = run.events("clock", on: claim["node"].text)
      return settings.indices.contains { place in
        let rate = settings[place].fields["rate"].list.compactMap(\.number)
        let isOpen = place + 1 == settings.count
        let next = isOpen ? run.end : settings[place + 1].time
        guard rate.count == 2 else { return false }
        let isAsSaid =
          rate[0] == rate[1]
          ? claim["offset_us"].number != nil && claim["offset_us"].number == settings[place].number("offset")
            && claim["percent"] == .null
          : abs(rate[0] * 200 - (claim["percent"].number ?? -1) * 2 * rate[1]) <= rate[1]
        return isAsSaid && run.seen(settings[place].time) == claim["from_us"].number
          && next == claim["to_us"].number && claim["open"].flag == isOpen
      }
    },
    "nobody leads": { run, claim in
      vacancy(claim, in: run) { time in !run.leading(at: time).isEmpty }
    },
    "no write can commit": { run, claim in vacancy(claim, in: run) { run.writer(at: $0) != nil } },
    "is elected": { run, claim in
      guard let term = claim["term"].number else { return false }
      let stood = run.events("state").filter {
        ["candidate", "leader"].contains($0.text("role")) && $0.number("term") == term
      }
      let won = stood.first { $0.text("role") == "leader" }
      let outcomes = won != nil ? ["won"] : ["split", "failed", "open"]
      return claim["start_us"].number == stood.first?.time && claim["winner"].text == won?.node
        && claim["at_us"].number == won?.time && outcomes.contains(claim["outcome"].text ?? "")
        && claim["candidates"].list.allSatisfy { candidate in
          let answers = run.messages.values.filter {
            $0.target == candidate["node"].text && $0.term == term && $0.kind == "yes" && !$0.received.isEmpty
              && !$0.type.hasPrefix("PreVote")
          }
          return Set(candidate["granted"].texts).subtracting([candidate["node"].text ?? ""])
            == Set(answers.map(\.source))
        }
    },
    "wins": { run, claim in
      let votes = run.messages.values.filter { $0.target == claim["node"].text && $0.kind == "yes" }
      guard let at = claim["at_us"].number else { return false }
      return run.leads.contains {
        $0.node == claim["node"].text && $0.term == claim["term"].number && $0.from == at
      }
        && claim["deciding_voter"].text.map { voter in
          votes.contains { $0.source == voter && $0.received.contains(at) }
        } ?? true
        && claim["late_voter"].text.map { voter in
          votes.contains { $0.source == voter && $0.received.min().map { $0 > at } ?? false }
        } ?? true
    },
    "lost votes": { run, claim in
      let voters = claim["voters"].texts
      return !voters.isEmpty
        && voters.allSatisfy { voter in
          run.messages.values.contains {
            $0.source == voter && $0.target == claim["node"].text && $0.kind == "yes" && $0.term == claim["term"].number
              && $0.dropped.first?.cause == claim["cause"].text
          }
        }
        && run.messages.values.contains {
          $0.sent == claim["sent_us"].number && voters.contains($0.source) && $0.kind == "yes"
            && $0.term == claim["term"].number
        }
    },
    "elect": { run, claim in
      let node = claim["for"].texts.first
      let halves = run.voters(of: node ?? run.nodes[0], at: claim["at_us"].number ?? run.begin)
      let count = Set(halves.joined()).count
      // Flexible Paxos needs as many promises as meet every quorum of acceptances.
      let settings = run.header["settings"]
      let acceptances =
        settings["acceptances"].text ?? settings.list.first { $0.texts.first == "acceptances" }?.texts.last
      let size = acceptances.flatMap { Int($0) }.map { count + 1 - min($0, count) } ?? run.quorum(of: count)
      guard claim["voters"] == .null || claim["voters"].list.map(\.texts) == halves else { return false }
      if claim["joint"].flag, halves.count != 2 { return false }
      guard claim["known"].flag else { return claim["of"].number == count && claim["majority"] == .null }
      return claim["of"].number == count && claim["majority"].number == size && halves.count == 1
        && node.map(halves[0].contains) ?? true
    },
    "takes a step": { run, claim in
      claim["node"].text != nil
        && run.events("note", on: claim["node"].text).contains {
          $0.time >= run.begin && $0.time == claim["at_us"].number && $0.text("text") == claim["text"].text
            && run.nodes.first(where: [$0.text("key")].contains) == claim["peer"].text
        }
    },
  ]

  /// From when on a leader had no majority, was paused, or was outlived by a newer one, up to the end of its lead.
  private static func isStale(_ lead: NaiveRun.Lead, from: Int?, in run: NaiveRun) -> Bool {
    guard let from else { return true }
    return lead.from <= from && from <= lead.to && (from == run.seen(lead.from) || !run.isStale(lead, at: from - 1))
      // It recovers once a write can commit at it again.
      && run.turns(from: from, to: lead.to).allSatisfy {
        run.isStale(lead, at: $0) || run.hasVotes && run.writer(at: $0) != lead.node
      }
  }

  /// Whether something is true at no moment of a stretch, and was true just before and after it.
  private static func vacancy(_ claim: NaiveClaim, in run: NaiveRun, _ isSo: (Int) -> Bool) -> Bool {
    guard let from = claim["from_us"].number, let to = claim["to_us"].number, from <= to, to <= run.end else {
      return false
    }
    return !run.turns(from: from, to: to).contains(where: isSo) && (from == run.begin || isSo(from - 1))
      && (claim["open"].flag ? to == run.end : isSo(to))
  }

  // MARK: Faults

  private static let faults: [String: Check] = [
    "crashes": { outage($1, "crash", until: ["restart"], in: $0) },
    "stops": { outage($1, "stop", until: ["restart"], in: $0) },
    "pauses": { outage($1, "pause", until: ["resume", "crash", "stop"], in: $0) },
    "is cut": { run, claim in
      run.cuts.contains { cut in
        cut.sides == claim["sides"].list.map(\.texts) && cut.isOneWay == claim["one_way"].flag
          && run.seen(cut.from) == claim["from_us"].number && cut.to ?? run.end == claim["to_us"].number
          && (cut.to == nil) == claim["open"].flag && (cut.from < run.begin) == claim["earlier"].flag
      }
    },
    "reaches": { run, claim in
      guard let node = claim["node"].text, let at = claim["at_us"].number else { return false }
      let (reached, voters) = (Set(run.reach(of: node, at: at)), Set(run.voters(of: node, at: at).joined()))
      return reached.intersection(voters) == Set(claim["nodes"].texts)
        && claim["and_non_voters"].flag == !reached.subtracting(voters).subtracting([node]).isEmpty
    },
    "nothing commits": { run, claim in
      if claim["majority"].flag {
        return vacancy(claim, in: run) { run.writer(at: $0) != nil }
          && run.writer(at: (claim["from_us"].number ?? 0) - 1) == claim["leader"].text
      }
      return claim["leader"] == .null
        && vacancy(claim, in: run) { time in
          let recovering = run.nodes.filter { node in
            run.header["system"].text == "viewstamped"
              && run.events("state", on: node).last { $0.time <= time }?.text("role") == "pre-candidate"
          }
          return run.nodes.contains { node in
            run.isMajority(run.reach(of: node, at: time).filter { !recovering.contains($0) }, for: node, at: time)
          }
        }
    },
    "is lost": { run, claim in
      guard let message = claim["message"].list.first?.number.flatMap({ run.messages[$0] }) else { return false }
      return message.dropped.first?.time == claim["at_us"].number
        && message.dropped.first?.cause == claim["cause"].text && claim["message"].list.count == 1
    },
  ]

  private static func outage(_ claim: NaiveClaim, _ kind: String, until ends: [String], in run: NaiveRun) -> Bool {
    let node = claim["node"].text
    let places = run.events.indices.filter {
      run.events[$0].kind == kind && run.events[$0].node == node
        && run.seen(run.events[$0].time) == claim["at_us"].number
    }
    // Of several before what is seen, only the last can last until then.
    guard let place = places.last else { return false }
    let back = run.events[(place + 1)...].first { $0.node == node && ends.contains($0.kind) }
    if run.events[place].time < run.begin {
      return claim["earlier"].flag && claim["until_us"].number == back?.time ?? run.end
        && claim["open"].flag == (back == nil) && claim["led_term"] == .null
    }
    let lead = run.leads.last { lead in
      lead.node == node && lead.from <= run.events[place].time
        && (kind == "pause" ? run.events[place].time < lead.to || lead.isOpen : lead.to == run.events[place].time)
    }
    // One that had given up the lead in that very instant did not lead any more.
    return claim["until_us"].number == back?.time ?? run.end && claim["open"].flag == (back == nil)
      && claim["led_term"].number == lead?.term
  }

  // MARK: Commands of clients

  private static let commands: [String: Check] = [
    "is asked for": { run, claim in
      let asked = run.events("request").filter {
        $0.number("number") == claim["number"].number && $0.text("text") == claim["text"].text
      }
      let answers = run.events("response").filter { $0.number("number") == claim["number"].number }
      let isDone = answers.contains { $0.fields["succeeded"] != .flag(false) }
      let steps = run.events("operation").filter { $0.number("number") == claim["number"].number }
      let told = steps.first { $0.text("phase") == "ok" }?.time
      guard steps.first?.time == claim["since_us"].number, told == claim["told_us"].number else { return false }
      // What was lost on its way to every node.
      if asked.isEmpty { return claim["attempts"].number == 0 && answers.isEmpty && !steps.isEmpty }
      return asked.first?.time == claim["at_us"].number && asked.count == claim["attempts"].number
        && isDone == claim["succeeded"].flag && asked.map(\.arrival).min() == claim["arrived_us"].number
        && (answers.contains { $0.time == claim["answered_us"].number }
          || answers.isEmpty && claim["answered_us"] == .null)
    },
    "is asked again": { run, claim in
      run.events("request", on: claim["node"].text).contains { request in
        request.time == claim["at_us"].number
          && run.events("request").count {
            $0.number("number") == request.number("number") && $0.time <= request.time
          } > 1
      }
    },
    "is asked": { run, claim in
      run.events("request", on: claim["node"].text).contains { $0.text("text") == claim["text"].text }
    },
    "answers": { run, claim in
      claim["node"].text != nil
        && run.events("response", on: claim["node"].text).contains { $0.time == claim["at_us"].number }
    },
    "is committed": { run, claim in
      guard let index = claim["index"].number,
        let place = run.events.firstIndex(where: {
          $0.kind == "commit" && $0.time == claim["at_us"].number && $0.node == claim["node"].text
            && $0.number("index") ?? 0 >= index
        })
      else { return false }
      let logs = run.logs(before: place)
      let entry = NaiveRun.Entry(term: claim["term"].number, value: claim["value"].text)
      // A slot holds its value whatever the ballot.
      let isSlot = run.hasSlots
      let holders = run.nodes.filter { node in
        logs[node]?[index].map { $0 == entry || isSlot && $0.value == entry.value } ?? false
      }
      let down = holders.filter { run.isDown($0, before: place) }
      return logs[claim["node"].text ?? ""]?[index] == entry && holders == claim["holders"].texts
        && down == claim["down_holders"].texts
        && !run.events.prefix(place).contains { $0.kind == "commit" && $0.number("index") == index }
    },
    "is not committed": { run, claim in
      let there = run.events("append").filter { $0.number("index") == claim["index"].number }
        .drop { $0.text("value") != claim["value"].text }
      // A witness holds it without its value.
      let appended = there.filter {
        $0.text("value") == claim["value"].text
          || ($0.text("value") ?? "").isEmpty && $0.number("term") != nil
            && $0.number("term") == there.first?.number("term")
      }
      let holders = appended.compactMap(\.node).reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
      return appended.first?.time == claim["at_us"].number && !appended.isEmpty && holders == claim["holders"].texts
        && !run.events("commit").contains {
          $0.number("index") == claim["index"].number && $0.text("value") == claim["value"].text
        }
    },
    "is overwritten": { run, claim in
      guard let index = claim["index"].number, let node = claim["node"].text, let old = claim["old"].text,
        case let step = run.events.indices.filter({
          run.events[$0].time == claim["at_us"].number && run.events[$0].node == node
        }),
        let place = step.first(where: {
          let (event, own) = (run.events[$0], run.events[$0].number("index") ?? .max)
          return (event.kind == "truncate" && own <= index || event.kind == "append" && own == index)
            && run.logs(before: $0)[node]?[index]?.value == old
        })
      else { return false }
      let new = step.filter { $0 >= place }.map { run.events[$0] }.first {
        $0.kind == "append" && $0.number("index") == index
      }
      let (then, atEnd) = (run.logs(before: place), run.logs(before: run.events.count))
      let witnessed = then[node]?[index]?.term.map { NaiveRun.Entry(term: $0, value: nil) }
      let holders = run.nodes.filter {
        $0 == node || then[$0]?[index]?.value == old || witnessed != nil && then[$0]?[index] == witnessed
      }
      return new?.text("value") ?? "" == claim["new"].text ?? "" && holders == claim["holders"].texts
        && claim["gone"].flag == !run.nodes.contains { atEnd[$0]?[index]?.value == old }
    },
  ]

  // MARK: News, decisions and replicas

  private static let news: [String: Check] = [
    "an item spreads": { run, claim in
      let heard = run.hearers(of: claim["what"].text ?? "", by: "learn")
      let silent = run.nodes.filter { node in !heard.contains { $0.node == node } }
      return told(heard, claim, of: run.nodes.count) && Set(claim["unreached"].texts).isSubset(of: silent)
        && claim["unreached_but_up"].texts
          == claim["unreached"].texts.filter { !run.isDown($0, before: run.events.count) }
    },
    "spreads": { run, claim in
      let what = claim["what"].text ?? ""
      return ["decide", "learn"].contains { told(run.hearers(of: what, by: $0), claim, of: run.nodes.count) }
    },
    "decides": { run, claim in decision(claim, in: run) },
    "decides first": { run, claim in
      decision(claim, in: run)
        && run.events("decide").first { $0.time >= run.begin }?.time == claim["at_us"].number
        && claim["deciding_voter"].text.map { voter in
          run.messages.values.contains {
            $0.source == voter && $0.target == claim["node"].text && $0.received.contains(claim["at_us"].number ?? -1)
          }
        } ?? true
    },
    "replicas differ": { run, claim in
      run.divergences.contains { divergence in
        run.seen(divergence.from) == claim["from_us"].number && divergence.to == claim["to_us"].number
          && divergence.most == claim["most_keys"].number && claim["open"].flag == (divergence.to == run.end)
          && (claim["earlier"] == .null || claim["earlier"].flag == (divergence.from < run.seen(divergence.from)))
      }
    },
    "catches up": { run, claim in
      let then = run.events("learn").filter { $0.time == claim["at_us"].number }
      return run.divergences.contains { $0.to == claim["at_us"].number }
        && then.allSatisfy { $0.node == claim["node"].text }
        && then.last?.text("item") == claim["key"].text
    },
    "copies differ": { run, claim in
      guard let key = claim["key"].text, let from = claim["from_us"].number, let to = claim["to_us"].number,
        run.begin <= from, from <= to, to <= run.end
      else { return false }
      func differ(at time: Int) -> Bool {
        Set(run.keepers(of: key).map { run.copy(of: key, on: $0, at: time)?.number("version") }).count > 1
      }
      let between = run.events("learn").map(\.time).filter { from < $0 && $0 < to }
      guard ([from] + between).allSatisfy(differ), differ(at: from - 1) == (claim["earlier"] != .null),
        claim["earlier"] == .null || claim["earlier"].flag && from == run.begin,
        differ(at: to) == claim["open"].flag, differ(at: max(from, to - 1)), !differ(at: to) || to == run.end
      else { return false }
      guard let last = claim["last"].text else { return claim["source"] == .null && claim["type"] == .null }
      let heard = run.messages.values.filter { $0.target == last && $0.received.contains(to) }
      return run.copy(of: key, on: last, at: to)?.time == to
        && (claim["source"] == .null && claim["type"] == .null
          || heard.contains { $0.source == claim["source"].text && $0.type == claim["type"].text })
    },
    "copy is missed": { run, claim in
      guard let key = claim["key"].text, let node = claim["node"].text, let at = claim["at_us"].number,
        run.keepers(of: key).contains(node), run.begin <= at, at <= run.end
      else { return false }
      let requests = run.events("request").filter { $0.text("key") == key && $0.time <= run.end }
      let asked = requests.filter { $0.text("text") == claim["text"].text }
      return claim["read_later"].flag == requests.contains { $0.text("function") == "read" && $0.time >= at }
        && run.messages.values.contains { message in
          message.target == node && message.dropped.contains { $0.time == at && $0.cause == claim["cause"].text }
            && asked.contains { $0.node == message.source && $0.time == message.sent }
        }
    },
    "last copy is lost": { run, claim in
      guard let key = claim["key"].text, let node = claim["node"].text, let at = claim["at_us"].number,
        let request = run.events.first(where: { $0.kind == "request" && $0.text("text") == claim["text"].text })
      else { return false }
      func holders(at time: Int) -> [String] {
        run.keepers(of: key).filter {
          let values = run.copy(of: key, on: $0, at: time)?.text("value")?.split(separator: " and ") ?? []
          return values.contains { String($0) == request.text("value") }
        }
      }
      let later = run.events("learn").map(\.time).filter { at < $0 && $0 <= run.end }
      return holders(at: at - 1).contains(node) && ([at] + later).allSatisfy { holders(at: $0).isEmpty }
        && run.events.contains { $0.number("number") == request.number("number") && $0.fields["succeeded"].flag }
    },
    "replicas hold": { run, claim in
      let key = claim["key"].text ?? ""
      let learned = run.keepers(of: key).map { ($0, run.copy(of: key, on: $0, at: run.end)) }
      let holders = learned.filter { $0.1?.text("value") == claim["value"].text }
      return !holders.isEmpty && holders.map(\.0) == claim["nodes"].texts
        && holders.compactMap(\.1?.time).max() == claim["since_us"].number
    },
    "is in conflict": { run, claim in
      run.events("note").contains {
        $0.time == claim["at_us"].number && $0.node == claim["node"].text && $0.text("key") == claim["key"].text
          && $0.fields["here"] != .null
      }
    },
    "is written": { run, claim in
      run.events("request").contains {
        $0.time == claim["at_us"].number && $0.node == claim["node"].text && $0.text("text") == claim["text"].text
          && ($0.text("key") ?? claim["key"].text) == claim["key"].text
      }
    },
  ]

  private static func told(_ heard: [(node: String, time: Int)], _ claim: NaiveClaim, of nodes: Int) -> Bool {
    let half = (nodes + 1) / 2
    return !heard.isEmpty && heard.map(\.node) == claim["nodes"].texts && heard.first?.time == claim["from_us"].number
      && heard.last?.time == claim["to_us"].number
      && claim["half_us"].number == (heard.count >= half ? heard[half - 1].time : nil)
  }

  private static func decision(_ claim: NaiveClaim, in run: NaiveRun) -> Bool {
    run.events("decide").contains {
      $0.time == claim["at_us"].number && $0.node == claim["node"].text && $0.text("value") == claim["value"].text
        && $0.number("term") == claim["term"].number
    }
  }

  // MARK: Liars

  private static let liars: [String: Check] = [
    "lies": { run, claim in
      let lies = run.lies(of: claim["node"].text)
      return Dictionary(grouping: lies) { $0.lie ?? "" }.mapValues(\.count) == claim["lies"].counts
        && lies.map(\.sent).min() == claim["first_us"].number
        && lies.count { $0.dropped.first?.cause == "refused" } == claim["refused"].number
    },
    "lies so": { run, claim in
      let lies = run.lies(of: claim["node"].text).filter { $0.lie == claim["lie"].text }
      return !lies.isEmpty && claim["lie"].text != nil && lies.count == claim["count"].number
        && lies.map(\.sent).min() == claim["first_us"].number
    },
    "would lie": { run, claim in
      claim["node"].text.map(run.nodes.contains) ?? false
        && !run.messages.values.contains { $0.source == claim["node"].text && $0.lie != nil }
    },
    "is convicted": { run, claim in
      let firsts = claim["by"].texts.map { node in
        run.events("detect", on: node).first { $0.text("suspect") == claim["node"].text }?.time
      }
      return !firsts.isEmpty && !firsts.contains(nil) && firsts.compactMap(\.self).max() == claim["at_us"].number
    },
    "detects": { run, claim in
      run.events("detect", on: claim["node"].text).contains {
        $0.time == claim["at_us"].number && $0.text("suspect") == claim["suspect"].text
          && $0.text("reason") == claim["reason"].text && $0.fields["evidence"].list == claim["evidence"].list
          && claim["from"].texts
            == $0.fields["evidence"].list.compactMap { $0.number.flatMap { run.messages[$0]?.source } }
      } && claim["node"].text != nil
    },
  ]

  // MARK: The run as a whole

  private static let others: [String: Check] = [
    "is observed": { run, claim in
      claim["from_us"].number == run.begin && claim["until_us"].number == run.end
        && claim["of_us"].number == run.wholeEnd
    },
    "messages": { run, claim in
      let all = run.messages.values.map { message in
        var seen = message
        seen.received.removeAll { $0 < run.begin }
        seen.dropped.removeAll { $0.time < run.begin }
        return seen
      }
      let lost = all.filter { $0.received.isEmpty && !$0.dropped.isEmpty }
      return claim["sent"].number == all.count { $0.sent >= run.begin }
        && claim["received"].number == all.count { !$0.received.isEmpty }
        && claim["duplicated"].number == all.reduce(0) { $0 + max(0, $1.received.count - 1) }
        && claim["lost"].counts == Dictionary(grouping: lost) { $0.dropped[0].cause }.mapValues(\.count)
        && claim["unreceived"].number
          == all.count { $0.received.isEmpty && $0.dropped.isEmpty && $0.sent >= run.begin }
        && claim["unsent"].number == 0
    },
  ]
}
