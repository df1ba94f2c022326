import Dialects
import Timelines

/// Follows the roles in all groups. Who can commit is judged when an instant is over, for the groups that it has touched.
struct GroupTracker {
  private struct Group {
    /// By node: the place of its open spell, and the highest term that it has been in.
    var spells: [NodeID: Int] = [:]
    var terms: [NodeID: Term] = [:]
    var voters: [NodeID]
    /// By node: when its disk has lost entries, if it has been given none since. Whoever led then does not count it.
    var losses: [NodeID: Instant] = [:]
    /// The place of the reign or the stall that is open.
    var reign: Int?
    var stall: Int?
  }

  private let run: Timeline
  private var history = GroupHistory()
  private var groups: [LabelID: Group] = [:]
  private var touched: Set<LabelID> = []
  private var silent: Set<NodeID> = []
  private let stalls: StallTracker
  private var stalled: Set<NodeID> = []
  private var cuts = ActiveCuts()
  private var now = Instant.zero

  init(_ run: Timeline, _ dialect: Dialect) { (self.run, stalls) = (run, StallTracker(run, dialect)) }

  mutating func absorb(_ event: Event, _ index: Int) {
    if event.time > now { judge() }
    now = event.time
    if let nodes = stalls.nodes(stallingAfter: index) { (stalled, touched) = (nodes, Set(history.groups)) }
    switch event.kind {
    case .crash, .stop, .pause, .restart, .resume:
      if event.kind == .restart || event.kind == .resume {
        silent.remove(event.node)
      } else {
        silent.insert(event.node)
      }
      if event.kind == .crash || event.kind == .stop {
        for name in history.groups { endSpell(of: event.node, in: name) }
      }
      touched = Set(history.groups)
    case .partition, .heal:
      cuts.absorb(event, in: run)
      touched = Set(history.groups)
    case .state, .membership, .note: if let name = run.group(ofEvent: index) { absorb(event, index, of: name) }
    case .truncate where run.isLossOfEntries(index):
      if let name = run.group(ofEvent: index) { groups[name]?.losses[event.node] = now }
    case .append:
      guard let name = run.group(ofEvent: index), groups[name]?.losses[event.node] ?? now < now else { return }
      groups[name]?.losses[event.node] = nil
      touched.insert(name)
    default: break
    }
  }

  private mutating func absorb(_ event: Event, _ index: Int, of name: LabelID) {
    if event.kind == .note {
      guard let kind = run.code(ofEvent: index).flatMap({ GroupNote(rawValue: run.text($0)) }),
        let other = run.key(ofEvent: index), !history.changes.contains(where: { $0.kind == kind && $0.other == other })
      else { return }
      if kind != .split {
        history.lives[other]?.close(at: now)
        touched.insert(other)
      }
      return history.changes.append(GroupChange(kind: kind, group: name, other: other, at: now))
    }
    if groups[name] == nil { groups[name] = Group(voters: run.nodeIDs) }
    touched.insert(name)
    guard event.kind == .state else {
      groups[name]?.voters = run.membership(ofEvent: index).voters
      return
    }
    endSpell(of: event.node, in: name)
    guard event.role != .unknown else { return }
    if history.lives[name] == nil {
      history.groups.append(name)
      history.lives[name] = open
    }
    let before = groups[name]?.terms[event.node] ?? event.term
    if event.term.isKnown { groups[name]?.terms[event.node] = max(before, event.term) }
    groups[name]?.spells[event.node] = history.spells.count
    history.spells.append(Spell(group: name, node: event.node, role: event.role, term: event.term, stretch: open))
  }

  private var open: Stretch { Stretch(from: now, to: now, isOpen: true) }

  private mutating func endSpell(of node: NodeID, in name: LabelID) {
    if let place = groups[name]?.spells.removeValue(forKey: node) { history.spells[place].stretch.close(at: now) }
  }

  private func writer(of group: Group) -> NodeID? {
    let silent = silent.union(stalled)
    let leads = group.spells.values.sorted().map { history.spells[$0] }.filter {
      $0.role == .leader && !silent.contains($0.node)
    }
    return leads.filter { lead in
      let following = group.voters.count { voter in
        group.spells[voter] != nil && !silent.contains(voter) && cuts.connects(lead.node, voter)
          && group.terms[voter].map { $0 <= lead.term } ?? true
          && group.losses[voter].map { $0 < lead.stretch.from } ?? true
      }
      return following > group.voters.count / 2
    }.max { $0.term < $1.term }?.node
  }

  private mutating func judge() {
    guard !touched.isEmpty else { return }
    for name in history.groups where touched.contains(name) {
      guard var group = groups[name] else { continue }
      let lives = history.lives[name]?.isOpen ?? false
      let (old, new) = (group.reign.map { history.reigns[$0].node }, lives ? writer(of: group) : nil)
      if let place = group.stall, new != nil || !lives {
        history.stalls[place].stretch.close(at: now)
        (history.stalls[place].after, group.stall) = (new, nil)
      }
      if old != new {
        if let place = group.reign { history.reigns[place].stretch.close(at: now) }
        group.reign = new.map { _ in history.reigns.count }
        if let new {
          history.reigns.append(GroupReign(group: name, node: new, stretch: open))
        } else if let old, lives {
          group.stall = history.stalls.count
          history.stalls.append(Stall(group: name, before: old, stretch: open))
        }
      }
      groups[name] = group
    }
    touched = []
  }

  mutating func finish(at end: Instant) -> GroupHistory {
    judge()
    for place in history.spells.indices { history.spells[place].stretch.last(until: end) }
    for place in history.reigns.indices { history.reigns[place].stretch.last(until: end) }
    for place in history.stalls.indices { history.stalls[place].stretch.last(until: end) }
    for name in history.groups { history.lives[name]?.last(until: end) }
    func key(_ name: LabelID) -> [Int] { run.text(name).split { !$0.isNumber }.map { Int($0) ?? .max } }
    history.groups.sort {
      key($0) == key($1) ? run.text($0) < run.text($1) : key($0).lexicographicallyPrecedes(key($1))
    }
    return history
  }
}

extension Stretch {
  fileprivate mutating func close(at time: Instant) { if isOpen { (to, isOpen) = (time, false) } }
  fileprivate mutating func last(until end: Instant) { if isOpen { to = end } }
}
