public import Timelines

/// What can become of the disk of a node during a run.
public enum DiskCondition: Hashable, Sendable {
  /// Every write takes so much longer than ``Machines/disk`` says.
  case slow(by: Elapsed)
  /// The next write fails and the node crashes, as etcd and ZooKeeper do when their log cannot grow.
  case full
  /// Neither slow nor full any more; what is corrupt stays so.
  case sound
  /// The last write that was synced no longer matches its checksum. Nobody notices before the node restarts and reads it: see
  /// ``Machines/dropsCorrupt``.
  case corrupt
}

/// The disk of one node, as a log of writes with a checksum each. A write stands for all that the node had to store then.
@usableFromInline struct Disk<Persistent> {
  struct Write {
    /// When it is on disk.
    var synced: Instant
    var state: Persistent
  }

  /// The last two that are synced, or what the node began with, and all on their way; in order.
  private(set) var writes: [Write]
  /// How much longer than usual a write takes.
  var lag = Elapsed.zero
  var isFull = false
  /// Whether a crash has cut the last write short.
  var isTorn = false
  /// What can be read before the first corrupt write; nil when none is.
  private(set) var beforeDamage: Persistent?

  init(holding state: Persistent) { writes = [Write(synced: .zero, state: state)] }

  var last: Write { writes[writes.count - 1] }

  private func lastSynced(by time: Instant) -> Int { writes.lastIndex { $0.synced <= time } ?? 0 }

  mutating func add(_ write: Write, at time: Instant) {
    writes.removeFirst(max(0, lastSynced(by: time) - 1))
    writes.append(write)
  }

  /// Returns whether there was anything to lose.
  mutating func loseUnsynced(at time: Instant) -> Bool {
    let count = writes.count - 1 - lastSynced(by: time)
    writes.removeLast(count)
    return count > 0
  }

  /// Nothing happens where nothing was written.
  mutating func corrupt(at time: Instant) {
    let place = lastSynced(by: time)
    if place > 0, beforeDamage == nil { beforeDamage = writes[place - 1].state }
  }

  /// Cuts the log off before its first corrupt write.
  mutating func dropDamage() {
    guard let state = beforeDamage else { return }
    (writes, beforeDamage, isTorn) = ([Write(synced: .zero, state: state)], nil, false)
  }
}
