import Timelines

extension Session {
  /// Which messages a send and a receipt can both belong to.
  struct Channel: Hashable {
    var type: String
    var source: Int
    var target: Int
  }

  /// The sends and receipts of one channel, by index into the drafts.
  private struct Ends {
    let channel: Channel
    var sends: [Int] = []
    var receipts: [Int] = []
  }

  /// Makes parcels of sends and receipts.
  ///
  /// A key that occurs once at each end pairs however long the message took: a partition delays it by seconds. Repeated keys
  /// are matched backwards in time, each receipt with the latest send not after it, never crossing: first-in-first-out
  /// would shift all later pairs by one after every lost message. Opposite verdicts never pair.
  mutating func pair() {
    let channels = channels(of: endsByTime())
    parcels.reserveLargePages(for: parcels.count + channels.reduce(0) { $0 + max($1.sends.count, $1.receipts.count) })
    for ends in channels { pair(ends) }
    pairUnknownPeers()
    for ends in channels {
      for index in ends.sends + ends.receipts where drafts[index].message == nil { single(index, ends.channel) }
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

  /// Those of `ends` that have a peer and belong to no message yet, in their order.
  private func channels(of ends: [Int]) -> [Ends] {
    var channels: [Ends] = []
    var places: [Channel: Int] = [:]
    for index in ends where drafts[index].message == nil && !drafts[index].isDropped {
      guard let peer = drafts[index].peer else { continue }
      let (isSend, node, type) = (
        drafts.kind(at: index) == .send, drafts[index].node, drafts[index].values[.type] ?? ""
      )
      let channel = Channel(type: type, source: isSend ? node : peer, target: isSend ? peer : node)
      let place = places[channel] ?? channels.count
      if place == channels.count {
        places[channel] = place
        channels.append(Ends(channel: channel))
      }
      if isSend { channels[place].sends.append(index) } else { channels[place].receipts.append(index) }
    }
    return channels
  }

  /// The ends of a channel by what tells a message from its others: the key that the mapping gives it, else its term. A group says where
  /// among them the sends and receipts of one key lie, each in their order.
  private func groups(of ends: Ends) -> (ends: [Int], groups: [(sends: Range<Int>, receipts: Range<Int>)]) {
    /// Keys as numbers below zero.
    var numbers: [String: Int] = [:]
    var keyed: [(key: Int, index: Int)] = []
    for index in ends.sends + ends.receipts {
      if let key = drafts[index].values[.key] {
        let number = numbers[key] ?? -1 - numbers.count
        if number == -1 - numbers.count { numbers[key] = number }
        keyed.append((number, index))
      } else if let term = drafts[index].term {
        keyed.append((term, index))
      }
    }
    keyed.sort { $0.key < $1.key }
    var (groups, start) = ([(sends: Range<Int>, receipts: Range<Int>)](), 0)
    while start < keyed.count {
      let end = keyed[start...].firstIndex { $0.key != keyed[start].key } ?? keyed.count
      let middle = keyed[start..<end].firstIndex { drafts.kind(at: $0.index) != .send } ?? end
      groups.append((start..<middle, middle..<end))
      start = end
    }
    return (keyed.map(\.index), groups)
  }

  /// The messages that belong together whatever the clocks show: of their channel and key there is one send and one receipt.
  func uniquePairs() -> [(send: Int, receive: Int)] {
    channels(of: indices(of: .send, .receive).filter { !drafts[$0].hasCommonKey }).flatMap { channel in
      let (ends, groups) = groups(of: channel)
      return groups.compactMap { sends, receipts -> (send: Int, receive: Int)? in
        guard sends.count == 1, receipts.count == 1 else { return nil }
        let (send, receipt) = (ends[sends.lowerBound], ends[receipts.lowerBound])
        return drafts[send].verdict.agrees(with: drafts[receipt].verdict) ? (send, receipt) : nil
      }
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

  private mutating func pair(_ ends: Ends) {
    let (channel, (keyed, groups)) = (ends.channel, groups(of: ends))
    for (sends, receipts) in groups where !sends.isEmpty && !receipts.isEmpty {
      let (send, receipt) = (keyed[sends.lowerBound], keyed[receipts.lowerBound])
      if sends.count == 1, receipts.count == 1, isPossible(send, receipt) {
        join(send, receipt, channel)
      } else {
        pairByTime(Array(keyed[sends]), Array(keyed[receipts]), channel)
      }
    }
    // Receipts that do not say which message it was take what is left, and so do sends.
    let restSends = ends.sends.filter { drafts[$0].message == nil }
    let restReceipts = ends.receipts.filter { drafts[$0].message == nil }
    func isKeyless(_ index: Int) -> Bool { drafts[index].term == nil && drafts[index].values[.key] == nil }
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
    var detail = drafts[send].values[.detail]
    if let other = drafts[receipt].values[.detail], other != detail {
      detail = detail.map { "\($0); \(other)" } ?? other
    }
    parcels.append(
      Parcel(
        source: channel.source, target: channel.target, type: channel.type,
        messageClass: messageClass(channel.type, verdict), term: drafts[send].term ?? drafts[receipt].term,
        detail: detail ?? "",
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
      min(parcel.send.map { drafts[$0].time } ?? .max, parcel.receive.map { drafts[$0].time } ?? .max)
    }
    let times = parcels.map(time)
    let order = parcels.indices.sorted { (times[$0], $0) < (times[$1], $1) }
    parcels = order.map { parcels[$0] }
    for index in parcels.indices {
      if let send = parcels[index].send { drafts[send].message = index }
      if let receive = parcels[index].receive { drafts[receive].message = index }
    }
  }
}
