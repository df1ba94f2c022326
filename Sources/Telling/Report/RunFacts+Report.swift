import Dialects
public import Facts
import Timelines

extension RunFacts {
  /// The facts as plain text: headline, subtitle, facts in aligned lines, then the story.
  public var report: String { header.measured { text } }

  private var text: String {
    let words = Wording(self)
    let isDecree = dialect.capabilities.has(.decree)
    let caption = Caption(of: self)
    var text = caption.headline + "\n" + caption.subtitle + "\n"
    let leaders = isDecree ? ballotLines(words) : leaderLines(words)
    for section in [
      leaders, isDecree ? [] : electionLines(words), logLines(words),
      replication == nil ? spreadLines(words) : replicationLines(words), lieLines(words),
      faultLines(words), messageLines(), violationLines(words),
    ]
    where !section.isEmpty {
      text += "\n" + Self.align(section)
    }
    if let silence = longestSilence {
      text +=
        "\n"
        + words.opened("Longest silence of a node that follows: \(HearsNothing(silence: silence).told(in: words)).")
        + "\n"
    }
    // Where nodes wait out what they do not know of the time, rounding must not swallow that wait.
    let doubt = milestones.compactMap(\.bounds).map { $0.upperBound - $0.lowerBound }.filter { $0 > .zero }.min()
    func when(_ instant: Instant) -> String {
      guard clock == nil else { return words.instant(instant) }
      if instant == .zero { return "0" }
      return doubt.map { instant.text(within: Elapsed(microseconds: $0.microseconds / 10 + 1)) }
        ?? words.instant(instant)
    }
    let callouts = withWholeNotes(caption.callouts)
    if !callouts.isEmpty { text += "\n" + Self.align(callouts.map { [when($0.at), $0.text.plain] }) }
    let missing = LogEvidence(of: self).missingLogs
    let remarks = (missing.isEmpty ? [] : ["no log of \(words.list(missing)) was read"]) + header.remarks
    if !remarks.isEmpty {
      text += "\n" + remarks.map { Wording.tame($0, limit: 200) + "\n" }.joined()
    }
    return text
  }

  /// Rows of a section beyond this many are counted instead of listed.
  private static let rowCount = 40

  static func align(_ rows: [[String]]) -> String {
    var shown = Array(rows.prefix(rowCount))
    if rows.count > rowCount { shown.append(["", "… and \(Wording.count(rows.count - rowCount, "more line"))"]) }
    var widths: [Int] = []
    for row in shown {
      for (column, cell) in row.enumerated() {
        if column == widths.count { widths.append(0) }
        if column < row.count - 1 { widths[column] = max(widths[column], cell.cells) }
      }
    }
    return shown.map { row in
      row.enumerated().map { column, cell in
        column == row.count - 1 ? cell : cell + cell.blanks(to: widths[column])
      }.joined(separator: "  ") + "\n"
    }.joined()
  }

  // MARK: Sections

  func span(_ stretch: Stretch, _ words: Wording) -> String {
    "\(words.start(of: stretch)) \(stretch.isOpen ? words.end(of: stretch) : "to \(words.instant(stretch.to))")"
  }

  private func leaderLines(_ words: Wording) -> [[String]] {
    let led = leaderships.map { leadership in
      let stale =
        leadership.staleFrom.map {
          $0 == begin && leadership.stretch.isEarlier ? ", stale already" : ", stale from \(words.instant($0))"
        } ?? ""
      let unproven = leadership.unprovenFrom.map { ", not proven after \(words.instant($0))" } ?? ""
      return [
        words.leader.one, leadership.term.isKnown ? words.term(leadership.term) : "", words.name(leadership.node),
        span(leadership.stretch, words) + stale + unproven,
      ]
    }
    func rows(_ what: String, _ stretches: [Stretch]) -> [[String]] {
      stretches.map { [what, "", "", "\(span($0, words)), \(Wording.length(of: $0))"] }
    }
    return led + rows("no \(words.leader.one)", leaderless) + rows("\(words.leader.one) not known", leaderUnknown)
  }

  private func electionLines(_ words: Wording) -> [[String]] {
    let episodes = Episodes(of: self)
    return elections.map { election in
      let outcome: String
      switch election.outcome {
      case .won(let winner, let at): outcome = "won by \(words.name(winner)) at \(words.instant(at))"
      case _ where isImported && episodes.hasLeader(in: election.term): outcome = "has a \(words.leader.one) already"
      case .split where episodes.couldBeWon(election): outcome = "split"
      case .split, .failed: outcome = "no majority"
      case .open: outcome = "open \(words.atTheEnd)"
      }
      let over = election.rivals.map { $0.end ?? .never }.max() ?? .never
      let candidates = election.candidacies.map { candidacy in
        let later =
          election.outcome == .split && candidacy.start >= over ? " (at \(words.instant(candidacy.start)))" : ""
        // "node 4 3" would be one number.
        let name = words.name(candidacy.node)
        return "\(name)\(name.contains(" ") ? " has" : "") \(candidacy.votesInTime)\(later)"
      }
      return [
        words.election.one, words.term(election.term), "at \(words.instant(election.start))", outcome,
        "\(words.vote.many)\(isImported ? " seen" : ""): \(candidates.joined(separator: ", "))",
      ]
    }
  }

  /// Ballots that decide one value, in the place of elections and leaders.
  private func ballotLines(_ words: Wording) -> [[String]] {
    elections.map { ballot in
      let proposer = words.name(ballot.candidacies[0].node)
      let enough = dialect.hasQuorumsByPhase ? "quorum" : "majority"
      var outcome = "no \(enough) of \(words.vote.many)"
      if case .won(_, let at) = ballot.outcome {
        outcome = "\(words.grant.done) by a \(enough) at \(words.instant(at))"
      }
      return [words.term(ballot.term), proposer, "at \(words.instant(ballot.start))", outcome]
    }
  }

  /// What was decided and committed, entries that were given up, and requests asked more than once or in vain.
  private func logLines(_ words: Wording) -> [[String]] {
    func text(_ label: LabelID) -> String { longValues.tamed(self.text(label), to: 32) }
    var rows = decisions.map { decision in
      [
        words.decide.done, text(decision.what),
        "by \(words.name(decision.nodes[0])) at \(words.instant(decision.stretch.from))",
      ]
    }
    rows += commitments.map { commitment in
      [
        "\(words.commit.many) \(commitment.index)", text(commitment.value),
        "of \(words.term(commitment.term)), by \(words.name(commitment.node)) at \(words.instant(commitment.at))",
      ]
    }
    rows += overwritings.map { lost in
      [
        "\([lost].fate) \(lost.index)", text(lost.old),
        (lost.new == .empty ? "" : "by \(text(lost.new)) ")
          + "on \(words.name(lost.node)) at \(words.instant(lost.at))",
      ]
    }
    rows += discards.map { discard in
      [
        "discarded from \(discard.index)", discard.term.isKnown ? words.term(discard.term) : "",
        "on \(words.name(discard.node)) at \(words.instant(discard.at))",
      ]
    }
    // Where nobody decides anything, a request is news to spread, and wants no answer.
    let answers = hasRoles || !decisions.isEmpty || requests.contains { $0.answered != nil }
    for request in requests where request.attempts.count > 1 || !request.succeeded && answers {
      let asked = request.attempts.count > 1 ? "\(words.repeats(of: request)), " : ""
      rows.append(["request \(request.number)", text(request.text), asked + fate(of: request, words)])
    }
    return rows
  }

  /// A no to one attempt says nothing of the next, nor of those before it: one of them may take effect.
  private func fate(of request: ClientRequest, _ words: Wording) -> String {
    guard let answer = request.answered else { return words.never("answered") }
    if request.succeeded {
      let done = "done at \(words.instant(answer.at))"
      guard request.hasCrossedNetwork, request.attempts.contains(where: { $0.at > answer.at }) else { return done }
      return done
        + (request.confirmed.map { "; its client knows at \(words.instant($0))" } ?? "; its client is not told")
    }
    guard request.isRefused else { return "the last time \(words.never("answered"))" }
    let no = request.foundNodeDown ? "found \(words.name(answer.node)) down" : Wording.refused(isImported: isImported)
    return "\(request.attempts.count > 1 ? "the last time " : "")\(no) at \(words.instant(answer.at))"
  }

  /// Who lied, who was detected by what, and what was noticed without an accusation.
  private func lieLines(_ words: Wording) -> [[String]] {
    func list(_ messages: [MessageID]) -> String { messages.map { "m\($0.index)" }.joined(separator: ", ") }
    let told = liars.map { liar in
      let lies = Lie.allCases.filter { liar.count($0) > 0 }.map { "\($0.word) \(Wording.digits(liar.count($0)))" }
      return ["liar", words.name(liar.node), lies.joined(separator: ", ")]
    }
    let pairs = equivocations.map {
      ["equivocation", words.name($0.liar), "at \(words.instant($0.at)): \(list($0.pair))"]
    }
    let found = detections.map { detection in
      let reason = Wording.tame(text(detection.reason), limit: 80)
      let shown = detection.evidence.isEmpty ? "" : " (\(list(detection.evidence)))"
      return [
        "detects", words.name(detection.node),
        "\(words.name(detection.suspect)) at \(words.instant(detection.at)): \(reason)\(shown)",
      ]
    }
    let noticed = notices.map { notice in
      let verb = notice.isRefusal ? "refuses" : "notices"
      return [
        verb, words.name(notice.node),
        "at \(words.instant(notice.at)): \(Wording.tame(text(notice.text), limit: 80)) (\(list(notice.evidence)))",
      ]
    }
    return told + pairs + found + noticed
  }

  private func faultLines(_ words: Wording) -> [[String]] {
    let down = outages.map { outage in
      let led = outage.ledTerm.map { ", as \(words.leader.one)\(words.era("of", $0))" } ?? ""
      let sure = outage.provenance == .logged ? "" : " (\(outage.provenance.word))"
      return [outage.kind.rawValue, words.name(outage.node), span(outage.stretch, words) + led + sure]
    }
    return down
      + cuts.map { cut in
        let sure = cut.provenance == .logged ? "" : " (\(cut.provenance.word))"
        let way = cut.oneWay ? ", one way" : ""
        // Of what a log does not say that it arrived, nobody knows where it was lost.
        let lost = cut.provenance == .logged ? ", \(Wording.digits(cut.lost)) lost" : ""
        return [
          "cut", words.sides(cut.sides), "\(span(cut.stretch, words))\(way)\(lost)\(sure)",
        ]
      }
      + clocks.map { ["clock", words.name($0.node), "\(span($0.stretch, words)), \(words.state(of: $0))"] }
  }

  private func messageLines() -> [[String]] {
    var rows = [
      ["messages sent", Wording.digits(messages.sent)], ["messages received", Wording.digits(messages.received)],
    ]
    for cause in DropCause.allCases where messages.lost(to: cause) > 0 {
      rows.append(["lost: \(cause.word)", Wording.digits(messages.lost(to: cause))])
    }
    if messages.duplicated > 0 { rows.append(["received twice", Wording.digits(messages.duplicated)]) }
    if messages.unreceived > 0 { rows.append(["no receipt seen", Wording.digits(messages.unreceived)]) }
    if messages.unsent > 0 { rows.append(["no send seen", Wording.digits(messages.unsent)]) }
    return rows
  }

  private func violationLines(_ words: Wording) -> [[String]] {
    violations.map { ["violation", $0.at.description, words.name($0.node), Wording.tame($0.text, limit: 200)] }
  }
}
