public import Timelines

// Links that keep their order, have lines of limited width or lose everything for a while, and rules that keep messages back.

extension Simulation {
  /// What lines and links do to a message that leaves now.
  @usableFromInline
  mutating func travel(from source: NodeID, to target: NodeID, size: Int, _ passage: inout Passage) {
    if network.sending > .zero, passage.cause != .byzantine {
      passage.delay = passage.delay + waitForLine(of: source, size, &passage.cause)
    }
    guard network.isOrdered || network.bursts != nil else { return }
    let key = UInt64(source.index) << 32 | UInt64(target.index)
    var link = links[key] ?? LinkState(seed, from: source, to: target, hasBursts: network.bursts != nil)
    if let bursts = network.bursts, link.loses(at: now, bursts), passage.cause == nil { passage.cause = .loss }
    if network.isOrdered, passage.cause == nil {
      passage.delay = max(passage.delay, link.lastArrival - now)
      link.lastArrival = now + passage.delay
    }
    links[key] = link
  }

  /// How long a message waits for those before it and is sent itself.
  private mutating func waitForLine(of node: NodeID, _ size: Int, _ cause: inout DropCause?) -> Elapsed {
    if lineFree.isEmpty { lineFree = Array(repeating: .zero, count: states.count + clients.count) }
    let wait = max(lineFree[Int(node.index)] - now, .zero)
    if let queue = network.queue, wait.microseconds / network.sending.microseconds >= Int64(queue) {
      cause = .overflow
      return .zero
    }
    let length = network.sending * Int64(max(1, size))
    lineFree[Int(node.index)] = now + wait + length
    return wait + length
  }

  /// What was kept back until such a message of a later term arrives there, arrives.
  @usableFromInline
  mutating func releaseHeld(for target: NodeID, after payload: Program.Payload) {
    let (rules, type, term) = (rules, kinds[payload.kind].type, payload.term)
    releaseErrands { $0.target == target && rules[$0.rule].rule.verdict == .hold(until: type) }
    release { held in
      guard held.parcel.target == target, rules[held.rule].rule.verdict == .hold(until: type) else { return false }
      let own = held.parcel.payload.term
      return !own.isKnown || !term.isKnown || own < term
    }
  }

  /// All that a rule has kept back arrives.
  @usableFromInline
  mutating func releaseHeld(by rule: Int) {
    release { $0.rule == rule }
    releaseErrands { $0.rule == rule }
  }

  mutating func release(_ isDue: (HeldParcel<Program.Payload>) -> Bool) {
    let due = held.filter(isDue)
    guard !due.isEmpty else { return }
    held.removeAll(where: isDue)
    for parcel in due { enqueue(.delivery, at: now, slot: parcels.insert(parcel.parcel)) }
  }
}

/// A message that a rule keeps back.
@usableFromInline struct HeldParcel<Payload> {
  @usableFromInline let parcel: Parcel<Payload>
  @usableFromInline let rule: Int

  @inlinable init(parcel: Parcel<Payload>, rule: Int) {
    self.parcel = parcel
    self.rule = rule
  }
}
