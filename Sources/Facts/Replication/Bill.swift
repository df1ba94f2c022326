package import Timelines

/// What one exchange sent, by what it was for, and what sending every record instead would have taken.
package struct Bill: Hashable, Sendable {
  /// So many things in so many bytes, lost messages included.
  package struct Item: Hashable, Sendable {
    package var count = 0
    package var bytes = 0

    fileprivate mutating func add(_ count: Int, bytes: Int) {
      self = Item(count: self.count.adding(count), bytes: self.bytes.adding(bytes))
    }
  }

  /// The number of the exchange.
  package let number: Int
  package private(set) var hashes = Item()
  package private(set) var digests = Item()
  package private(set) var records = Item()
  /// Messages that carry none of these: they ask for records, or say that nothing differs.
  package private(set) var others = Item()
  /// All records that those who may send hold during the exchange, of keys that both keep, without what it brings them;
  /// nil where the run does not tell their sizes.
  package private(set) var everything: Item?
  /// Whether ``everything`` has records that were there from the start, and the setting `preloadBytes` does not tell their size: each
  /// then counts as the smallest that was written.
  package private(set) var isEstimate = false

  package var bytes: Int { [hashes, digests, records, others].reduce(0) { $0.adding($1.bytes) } }

  /// O(events).
  package init(_ exchange: Exchange, _ facts: RunFacts) {
    number = exchange.number
    for content in exchange.messages.compactMap(facts.timeline.content) {
      guard let said = content.exchange else { continue }
      let bytes = content.bytes ?? 0
      if let count = said.hashes {
        hashes.add(count, bytes: bytes)
      } else if let count = said.digests {
        digests.add(count, bytes: bytes)
      } else if !said.items.isEmpty {
        records.add(said.items.count, bytes: bytes)
      } else {
        others.add(1, bytes: bytes)
      }
    }
    weighEverything(exchange, facts)
  }

  private mutating func weighEverything(_ exchange: Exchange, _ facts: RunFacts) {
    let timeline = facts.timeline
    let senders = facts.onlySender(in: exchange).map { [$0] } ?? [exchange.initiator, exchange.peer]
    var held = senders.map { _ in [LabelID: Int]() }
    var smallest: Int?
    let placement = Placement(timeline)
    let own = Set(exchange.messages)
    var receipts = senders.map { _ in Instant?.none }
    for (index, event) in timeline.events.enumerated() {
      let sender = event.time <= exchange.stretch.to ? senders.firstIndex(of: event.node) : nil
      if let sender, event.time <= exchange.stretch.from {
        if timeline.isWipe(index) { held[sender] = [:] }
        if let key = timeline.key(ofEvent: index, thatIs: .lost) { held[sender][key] = nil }
      } else if let sender, event.kind == .receive {
        receipts[sender] = own.contains(event.message) ? event.time : nil
      }
      guard event.kind == .learn else { continue }
      // A record travels with its key, which takes two bytes more than its letters.
      guard let size = timeline.bytes(ofEvent: index)?.adding(2 + timeline.text(event.label).utf8.count) else { return }
      smallest = min(smallest ?? size, size)
      let isShared = [exchange.initiator, exchange.peer].allSatisfy(placement.keepers(of: event.label).contains)
      if let sender, isShared, receipts[sender] != event.time { held[sender][event.label] = size }
    }
    let preloaded = facts.preloadedKeys
    guard let smallest else { return }
    let told = facts.header.setting("preloadBytes").flatMap { Int($0) }.map { max($0, 0) }
    var all = Item()
    for sizes in held {
      let untold = max(0, preloaded - sizes.keys.count { facts.isPreloaded(timeline.text($0)) })
      all.add(
        sizes.count + untold, bytes: sizes.values.reduce(untold * min(told ?? smallest, 1 << 30)) { $0.adding($1) })
    }
    (everything, isEstimate) = (all, preloaded > 0 && told == nil)
  }
}

extension Bill: Fact {
  package var claim: Claim {
    let items = [("hashes", hashes), ("digests", digests), ("records", records), ("all_records", everything)]
    return Claim(
      "costs",
      [.init("number", .number(number)), .init("bytes", .number(bytes)), .init("estimate", .flag(isEstimate))]
        + items.flatMap { [.init($0, .number($1?.count)), .init($0 + "_bytes", .number($1?.bytes))] })
  }
}

extension RunFacts {
  /// How many keys all replicas of a store hold from the start; no event tells of them.
  fileprivate var preloadedKeys: Int { min(max(header.setting("preload").flatMap { Int($0) } ?? 0, 0), 1 << 30) }

  /// Whether it is one of those: "k001" … with as many digits as the last needs.
  package func isPreloaded(_ key: String) -> Bool {
    let digits = key.dropFirst()
    return key.first == "k" && digits.count == String(preloadedKeys).count && digits.allSatisfy(\.isNumber)
      && Int(digits).map { 0 < $0 && $0 <= preloadedKeys } ?? false
  }
}

extension RunFacts {
  /// The one of the two that may send records; nil where both may.
  package func onlySender(in exchange: Exchange) -> NodeID? {
    header.setting("flow").flatMap { ["push": exchange.initiator, "pull": exchange.peer][$0] }
  }
}
