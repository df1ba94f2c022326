import Timelines

extension Session {
  /// Which messages a send and a receipt can both belong to.
  struct Channel: Hashable {
    var type: String
    var source: Int
    var target: Int
  }

  /// The sends and receipts of one channel, by index into the drafts, in time order.
  private struct Ends {
    var sends: [Int] = []
    var receipts: [Int] = []
  }

  /// Makes parcels of sends and receipts.
  ///
  /// A key that occurs once at each end pairs however long the message took: a partition delays it by seconds. Repeated keys
  /// are matched backwards in time, each receipt with the latest send not after it, never crossing: first-in-first-out
  /// would shift all later pairs by one after every lost message. Opposite verdicts never pair.
  mutating func pair() {
    var channels: [Channel: Ends] = [:]
    var order: [Channel] = []
    for index in endsByTime() {
      let draft = drafts[index]
      guard let peer = draft.peer, !draft.isDropped, draft.message == nil else { continue }
      let isSend = draft.kind == .send
      let channel = Channel(
        type: draft[.type] ?? "", source: isSend ? draft.node : peer, target: isSend ? peer : draft.node)
      if channels[channel] == nil { order.append(channel) }
      if isSend {
        channels[channel, default: Ends()].sends.append(index)
      } else {
        channels[channel, default: Ends()].receipts.append(index)
      }
    }
    for channel in order { if let ends = channels[channel] { pair(channel, ends) } }
    pairUnknownPeers()
    for channel in order {
      guard let ends = channels[channel] else { continue }
      for index in ends.sends + ends.receipts where drafts[index].message == nil { single(index, channel) }
    }
    sortParcels()
  }

  /// Whether a receipt can be that of a send: none arrives before it was sent, where the clocks of both are known, or where their other
  /// messages do not either.
  private func isPossible(_ send: Int, _ receipt: Int) -> Bool {
    let wait = drafts[receipt].time - drafts[send].time + drafts[receipt].resolution + ClockCourse.slack
    if wait >= 0 { return true }
    if drafts[send].hasCommonKey || drafts[receipt].hasCommonKey { return false }
    let (source, target) = (drafts[send].node, drafts[receipt].node)
    if let lead = clocks?.lead(of: target, over: source) { return wait >= lead.ahead - lead.error }
    return usualWaits[[source, target]].map { $0 < -ClockCourse.slack } ?? true
  }

  /// What tells a message from others of its channel: the key that the mapping gives it, else its term.
  private func key(_ index: Int) -> String? { drafts[index][.key] ?? drafts[index].term.map { "t\($0)" } }

  /// The messages that belong together whatever the clocks show: of their channel and key there is one send and one receipt.
  func uniquePairs() -> [(send: Int, receive: Int)] {
    struct Kind: Hashable {
      var channel: Channel
      var key: String
    }
    var ends: [Kind: Ends] = [:]
    for index in indices(of: .send, .receive) where drafts[index].message == nil {
      let draft = drafts[index]
      guard !draft.hasCommonKey, let peer = draft.peer,
        let key = key(index)
      else { continue }
      let (source, target) = draft.kind == .send ? (draft.node, peer) : (peer, draft.node)
      let kind = Kind(channel: Channel(type: draft[.type] ?? "", source: source, target: target), key: key)
      if draft.kind == .send {
        ends[kind, default: Ends()].sends.append(index)
      } else {
        ends[kind, default: Ends()].receipts.append(index)
      }
    }
    return ends.values.compactMap { ends in
      guard ends.sends.count == 1, ends.receipts.count == 1,
        drafts[ends.sends[0]].verdict.agrees(with: drafts[ends.receipts[0]].verdict)
      else { return nil }
      return (ends.sends[0], ends.receipts[0])
    }
  }

  /// All sends and receipts by time; those of one node keep their order.
  private func endsByTime() -> [Int] {
    var ends: [(time: Int64, rank: Int, node: Int, index: Int)] = []
    for (node, sequence) in sequences.enumerated() {
      for (rank, index) in sequence.enumerated()
      where drafts.kind(at: index) == .send || drafts.kind(at: index) == .receive {
        ends.append((drafts[index].time, rank, node, index))
      }
    }
    return ends.sorted(by: <).map(\.index)
  }

  private mutating func pair(_ channel: Channel, _ ends: Ends) {
    var groups: [String: Ends] = [:]
    var keys: [String] = []
    for (index, isSend) in ends.sends.map({ ($0, true) }) + ends.receipts.map({ ($0, false) }) {
      guard let key = key(index) else { continue }
      if groups[key] == nil { keys.append(key) }
      if isSend {
        groups[key, default: Ends()].sends.append(index)
      } else {
        groups[key, default: Ends()].receipts.append(index)
      }
    }
    for key in keys {
      guard let group = groups[key] else { continue }
      if group.sends.count == 1, group.receipts.count == 1, isPossible(group.sends[0], group.receipts[0]) {
        join(group.sends[0], group.receipts[0], channel)
      } else {
        pairByTime(group.sends, group.receipts, channel)
      }
    }
    // Receipts that do not say which message it was take what is left, and so do sends.
    let restSends = ends.sends.filter { drafts[$0].message == nil }
    let restReceipts = ends.receipts.filter { drafts[$0].message == nil }
    func isKeyless(_ index: Int) -> Bool { drafts[index][.key] == nil && drafts[index].term == nil }
    pairByTime(restSends, restReceipts.filter(isKeyless), channel)
    pairByTime(
      restSends.filter { isKeyless($0) && drafts[$0].message == nil },
      restReceipts.filter { drafts[$0].message == nil && !isKeyless($0) }, channel)
  }

  /// Pairs by time. What arrives after the sender's log has ended may have left after that, too: it takes only what the others leave over.
  private mutating func pairByTime(_ sends: [Int], _ receipts: [Int], _ channel: Channel) {
    guard !sends.isEmpty else { return }
    let end = isOrder || mapping.namesNodes ? .max : lives[channel.source].last
    let place = receipts.partitioningIndex { drafts[$0].time > end }
    // The last message of a node may be under way when its log ends.
    guard receipts.count - place > 1 || receipts.count > sends.count else { return walkBack(sends, receipts, channel) }
    walkBack(sends, Array(receipts[..<place]), channel)
    let left = sends.reversed().prefix { drafts[$0].message == nil }
    let soon = receipts[place...].prefix(left.count).filter { drafts[$0].time - end <= 1_000_000 }
    walkBack(left.reversed(), soon, channel)
  }

  /// Pairs each receipt, latest first, with the latest send not after it and before the one paired last.
  private mutating func walkBack(_ sends: [Int], _ receipts: [Int], _ channel: Channel) {
    var next = sends.count - 1
    // Where there is no clock, an order is exact.
    let least: Int64 = isOrder ? 0 : 1_000
    let widest = (sends + receipts).reduce(least) { max($0, isOrder ? 0 : drafts[$1].resolution) }
    for receipt in receipts.reversed() {
      // What is sent long after this receipt is sent after all earlier ones, too.
      while next >= 0, drafts[sends[next]].time - drafts[receipt].time > widest { next -= 1 }
      let slack = isOrder ? 0 : max(drafts[receipt].resolution, least)
      var place = next
      while place >= 0 {
        let send = sends[place]
        let isEarlier = drafts[send].time <= drafts[receipt].time + max(slack, isOrder ? 0 : drafts[send].resolution)
        if isEarlier, drafts[send].message == nil, drafts[send].verdict.agrees(with: drafts[receipt].verdict) { break }
        place -= 1
      }
      guard place >= 0 else { continue }
      join(sends[place], receipt, channel)
      next = place - 1
    }
  }

  mutating func join(_ send: Int, _ receipt: Int, _ channel: Channel) {
    guard drafts[send].verdict.agrees(with: drafts[receipt].verdict) else { return }
    let verdict = drafts[send].verdict == .unknown ? drafts[receipt].verdict : drafts[send].verdict
    let details = [drafts[send][.detail], drafts[receipt][.detail]].compactMap { $0 }
    parcels.append(
      Parcel(
        source: channel.source, target: channel.target, type: channel.type,
        messageClass: messageClass(channel.type, verdict), term: drafts[send].term ?? drafts[receipt].term,
        detail: details.count == 2 && details[0] != details[1] ? details.joined(separator: "; ") : details.first ?? "",
        fields: fields(of: send, and: receipt), send: send, receive: receipt))
    drafts[send].message = parcels.count - 1
    drafts[receipt].message = parcels.count - 1
    report.paired += 1
  }

  private mutating func single(_ index: Int, _ channel: Channel) {
    let draft = drafts[index]
    let isSend = draft.kind == .send
    parcels.append(
      Parcel(
        source: channel.source, target: channel.target, type: channel.type,
        messageClass: messageClass(channel.type, draft.verdict), term: draft.term, detail: draft[.detail] ?? "",
        fields: draft.messageFields, send: isSend ? index : nil, receive: isSend ? nil : index))
    drafts[index].message = parcels.count - 1
    if isSend { report.unreceived += 1 } else { report.unsent += 1 }
  }

  func messageClass(_ type: String, _ verdict: Verdict) -> MessageClass {
    (mapping.messages[type] ?? .other).messageClass(verdict)
  }

  /// Parcels stand in the order in which they were sent, not in that of their channels.
  private mutating func sortParcels() {
    let time = { (parcel: Parcel) in
      [parcel.send, parcel.receive].compactMap { $0 }.map { drafts[$0].time }.min() ?? 0
    }
    let times = parcels.map(time)
    let order = parcels.indices.sorted { (times[$0], $0) < (times[$1], $1) }
    parcels = order.map { parcels[$0] }
    for (index, parcel) in parcels.enumerated() {
      if let send = parcel.send { drafts[send].message = index }
      if let receive = parcel.receive { drafts[receive].message = index }
    }
  }
}
