import Dialects
import Facts
import Telling
import Timelines

// Where members judge each other, a sign for each step would be a crowd that needs a legend, and still not say who is suspected for how
// long. A ribbon does: that of the worst that its node makes of any other, or of what it makes of the one whose case is told.

extension DrawnRun {
  /// The longest name that stands in a ribbon, and the most names.
  private static let longestName = 12
  private static let mostNames = 3

  /// Whether its stages are about other nodes.
  var showsOpinions: Bool { stages.contains { !$0.peers.isEmpty } }

  /// Its stages, with those of one word in a row as one, whose detail says whom they are about in this part of the run.
  var opinions: [Stage] {
    let seen = stages.filter { $0.from < to && from < $0.to }
    return nodes.flatMap { node in
      seen.filter { $0.node == node }.reduce(into: [[Stage]]()) { rows, stage in
        if let last = rows.last?.last, last.to == stage.from, last.words == stage.words {
          rows[rows.count - 1].append(stage)
        } else {
          rows.append([stage])
        }
      }.map { row in
        var whole = row[0]
        whole.to = row[row.count - 1].to
        if !whole.peers.isEmpty { whole.detail = words(for: row.map(\.peers)) }
        // Lines that bring its end would be lost on a solid one.
        if suspectOfRibbons != nil, whole.look == .ruling {
          whole.look = .plain
          whole.words +=
            whole.words[0].firstRange(of: Stage.blank).map { [String(whole.words[0][$0.lowerBound...])] } ?? []
        }
        return whole
      }
    }
  }

  /// "F", "C, F", "F, then C", "at least F", "up to four"; nothing for one after the other.
  private func words(for changing: [[NodeID]]) -> String {
    let (first, last, all) = (changing[0], changing[changing.count - 1], Set(changing.joined()))
    func names(_ nodes: [NodeID]) -> String { nodes.map(timeline.name).joined(separator: ", ") }
    let areShort = all.count <= Self.mostNames && all.allSatisfy { timeline.name($0).count <= Self.longestName }
    if changing.allSatisfy({ $0 == first }) { return areShort ? names(first) : Wording.word(first.count) }
    if areShort, all.count == 2 {
      if first.count == 1, last.count == 1, first != last { return "\(names(first)), then \(names(last))" }
      let always = first.filter { peer in changing.allSatisfy { $0.contains(peer) } }
      if !always.isEmpty { return "at least \(names(always))" }
    }
    let most = changing.map(\.count).reduce(1, max)
    return most == 1 ? "" : "up to \(Wording.word(most))"
  }

  /// Those of `arrows` upon which a node takes a step that a remark tells of.
  func bringersOfNews(among arrows: [Arrow]) -> [Arrow] {
    arrows.filter { arrow in
      arrow.fate == .received && !arrow.isDuplicate && !isFault(at: arrow.end)
        && told.contains { $0.at == arrow.end && $0.node == arrow.target }
    }
  }

  func isSuspicion(_ step: NodeStep) -> Bool { facts.detections.contains { $0.node == step.node && $0.at == step.at } }

  /// Whether a ribbon about the suspect begins or ends as it is received.
  func turnsOpinion(_ arrow: Arrow) -> Bool {
    suspectOfRibbons != nil && arrow.fate == .received && !arrow.isDuplicate
      && stages.contains { $0.node == arrow.target && ($0.from == arrow.end || $0.to == arrow.end) }
  }

  /// "ack: holds C dead", "ping: C is alive": what its sender makes of the suspect, where that is news to its receiver. Of any
  /// other message that carries something, its type alone: that is of other cases.
  func words(ofNewsIn arrow: Arrow) -> [String] {
    guard let suspect = suspectOfRibbons else { return [] }
    guard turnsOpinion(arrow) || !bringersOfNews(among: [arrow]).isEmpty else {
      return arrow.detail.isEmpty ? [] : [arrow.type]
    }
    let name = name(of: suspect, within: Self.longestName)
    let stage = stages.first { $0.node == arrow.source && $0.from <= arrow.start && arrow.start < $0.to }
    let news = stage.map { Stage.wording($0.words[0], about: name) } ?? "\(name) is alive"
    return ["\(arrow.type): \(news)", news, arrow.type]
  }

  /// The node that all its ribbons are about, where they leave out what is made of others.
  var suspectOfRibbons: NodeID? { showsOpinions ? caption.suspect : nil }

  /// Whether it is a suspicion or a step of which no remark tells, on such a ribbon or at its end; anywhere, if those are about one node.
  /// Where one of those begins or ends with a step, it says what the sign would, and has the remark.
  func isLeftToRibbon(_ sign: Sign, on lane: Lane?) -> Bool {
    let isOnRibbon = lane?.stretches.contains { $0.isOpinion && $0.from <= sign.at && sign.at <= $0.to } == true
    guard isOnRibbon || suspectOfRibbons != nil else { return false }
    let remarks = caption.callouts.filter { $0.at == sign.at && $0.node == sign.node }
    if sign.kind == .detection {
      let suspects = facts.detections.filter { $0.node == sign.node && $0.at == sign.at }.map(\.suspect)
      return remarks.isEmpty || suspectOfRibbons.map(suspects.contains) == false
    }
    guard case .milestone = sign.kind else { return false }
    if let suspect = suspectOfRibbons {
      let peer = facts.milestones[sign.source].peer
      // A remark on a node that wakes is not on what that node makes of itself or of others then.
      if peer == suspect ? isOnRibbon : sign.node != suspect { return true }
    }
    // One message may bring several news.
    let deed = timeline.text(facts.milestones[sign.source].text).prefix { $0 != ":" }
    let isOneOfSeveral = facts.milestones.count { $0.at == sign.at && $0.node == sign.node && isMarked($0) } > 1
    return isOneOfSeveral ? !remarks.contains { $0.text.plain.contains(deed) } : remarks.isEmpty
  }
}
