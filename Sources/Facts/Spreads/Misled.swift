public import Timelines

/// A node that holds another version of an item than its source, because somebody lied.
public struct Misled: Hashable, Sendable {
  /// Who was misled; it never heard what the source says.
  public var node: NodeID
  /// What it heard instead.
  public var version: LabelID
  /// When it first heard that version.
  public var at: Instant
  /// The falsified message that began it, perhaps at another node.
  public var lie: MessageID
}

extension RunFacts {
  /// The nodes that never heard what `spread` says, and heard another version of it: an item that begins with a falsified
  /// or forged message. In order of hearing. O(items · nodes).
  public func misled(about spread: Spread) -> [Misled] {
    guard !liars.isEmpty, spreads.count > 1 else { return [] }
    let honest = Set(spread.nodes)
    return spreads.flatMap { rival -> [Misled] in
      guard rival.what != spread.what, let lie = falsification(of: rival), truth(behind: lie, rival) == spread.what
      else {
        return []
      }
      // Two liars may hit on the same lie.
      var lies: [NodeID: MessageID] = [:]
      for case (let node, let telling?) in zip(rival.nodes, rival.tellings) {
        lies[node] = isFalsified(telling) ? telling : lies[message(telling).source]
      }
      return zip(rival.nodes, rival.hearings).compactMap { node, time in
        honest.contains(node) ? nil : Misled(node: node, version: rival.what, at: time, lie: lies[node] ?? lie)
      }
    }.sorted { ($0.at, $0.node) < ($1.at, $1.node) }
  }

  /// The messages that tell the item of `spread` under another version than its source gave it, in a run in which somebody
  /// falsifies versions; in order. O(messages).
  package func misnumberedTellings(of spread: Spread) -> [MessageID] {
    guard !liars.isEmpty, replication == nil, timeline.messages.contains(where: { $0.lie == .version }) else {
      return []
    }
    return timeline.messages.indices.map { MessageID($0) }.filter { id in
      guard message(id).messageClass == .gossip,
        case .item(spread.what, let version?) = timeline.item(in: id, message(id))
      else { return false }
      return version != spread.version
    }
  }

  /// The nodes that first heard the item of `spread` under a false number, each with the first lie that gave it that number; in order
  /// of hearing. O(messages).
  package func misnumbered(in spread: Spread) -> [Misled] {
    var firstLies: [Int: MessageID] = [:]
    var lies: [MessageID: MessageID] = [:]
    for id in misnumberedTellings(of: spread) {
      guard case .item(_, let version?) = timeline.item(in: id, message(id)) else { continue }
      if message(id).lie == .version, firstLies[version] == nil { firstLies[version] = id }
      lies[id] = message(id).lie == .version ? id : firstLies[version]
    }
    return (lies.isEmpty ? 0..<0 : spread.nodes.indices).compactMap { place in
      spread.tellings[place].flatMap { lies[$0] }.map {
        Misled(node: spread.nodes[place], version: spread.what, at: spread.hearings[place], lie: $0)
      }
    }
  }

  /// Who first heard the item of `spread` under its true number, and later takes a false one; in node order. O(events).
  package func renumbered(in spread: Spread) -> [NodeID] {
    guard !misnumberedTellings(of: spread).isEmpty else { return [] }
    let learned = timeline.events.filter { $0.kind == .learn && $0.label == spread.what && $0.time <= end }
    return Dictionary(grouping: learned, by: \.node).filter { _, own in
      own[0].number == spread.version && own.contains { $0.number != spread.version }
    }.keys.sorted()
  }

  /// The item of which `spread` is another version; itself where no lie began it.
  package func original(of spread: Spread) -> Spread {
    let truth = falsification(of: spread).flatMap { self.truth(behind: $0, spread) }
    return spreads.first { $0.what == truth } ?? spread
  }

  /// The falsified message with which an item began; nil for one that somebody knew by himself.
  private func falsification(of rival: Spread) -> MessageID? {
    guard let first = rival.tellings.first, let lie = first, isFalsified(lie) else { return nil }
    return lie
  }

  private func isFalsified(_ id: MessageID) -> Bool { [.corrupt, .equivocate, .forge].contains(message(id).lie) }

  /// What the liar had heard last when the lie arrived: of the same version, or else of an earlier one, which another may have renumbered.
  /// A forger need not have heard anything: its invention stands against the only true item, if there is but one.
  private func truth(behind lie: MessageID, _ rival: Spread) -> LabelID? {
    if message(lie).lie == .forge {
      let honest = spreads.filter { falsification(of: $0) == nil }
      return honest.count == 1 ? honest[0].what : nil
    }
    let (liar, arrival) = (message(lie).source, rival.stretch.from)
    var latest: (rank: (version: Int, at: Instant), what: LabelID)?
    for spread in spreads where spread.what != rival.what && spread.version ?? 0 <= rival.version ?? 0 {
      guard let place = spread.nodes.firstIndex(of: liar), spread.hearings[place] <= arrival else { continue }
      let rank = (spread.version ?? 0, spread.hearings[place])
      if latest.map({ $0.rank <= rank }) ?? true { latest = (rank, spread.what) }
    }
    return latest?.what
  }
}
