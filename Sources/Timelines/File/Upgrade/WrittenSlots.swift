/// The slots of one node's log that hold one value of one term: the candidates for a request with that value.
struct WrittenSlots {
  /// In ascending order, like ``latest``.
  private var all: [Int] = []
  /// Those of them that were written when one was written last.
  private var latest: [Int] = []
  private var latestTime = Instant.zero

  mutating func insert(_ slot: Int, at time: Instant) {
    if latestTime != time { latest = [] }
    latestTime = time
    Self.insert(slot, into: &all)
    Self.insert(slot, into: &latest)
  }

  mutating func remove(_ slot: Int) {
    Self.remove(slot, from: &all)
    Self.remove(slot, from: &latest)
  }

  /// The first slot after `before` that is not among `heard`: one that was written at this `time` if there is one.
  ///
  /// O(log n) in the number of slots, and one step for each of the heard ones that it passes over.
  func first(after before: Int, at time: Instant, without heard: Set<Int>) -> Int? {
    let isFree = { !heard.contains($0) }
    let written = time == latestTime ? latest[Self.place(of: before + 1, in: latest)...].first(where: isFree) : nil
    return written ?? all[Self.place(of: before + 1, in: all)...].first(where: isFree)
  }

  private static func insert(_ slot: Int, into slots: inout [Int]) {
    let place = place(of: slot, in: slots)
    if place == slots.count || slots[place] != slot { slots.insert(slot, at: place) }
  }

  private static func remove(_ slot: Int, from slots: inout [Int]) {
    let place = place(of: slot, in: slots)
    if place < slots.count, slots[place] == slot { slots.remove(at: place) }
  }

  /// The place of the first of `slots` that is not before `slot`.
  private static func place(of slot: Int, in slots: [Int]) -> Int {
    slots.partitioningIndex { $0 >= slot }
  }
}
