public import Timelines

/// Coming happenings, earliest first, and those of one instant in the order in which they were added: a hierarchy of timing wheels
/// (Varghese and Lauck, "Hashed and Hierarchical Timing Wheels", 1987).
///
/// An instant is read as a number in base 64. A happening waits on the wheel of the highest digit in which its instant differs from
/// the present, in the bucket of that digit. So the first bucket of the lowest wheel in use holds the earliest one; when the present
/// moves there, its neighbours move to lower wheels. Happenings of one instant always share a bucket, and never overtake each other.
///
/// O(1) a happening, however many wait: it moves at most once a digit.
@usableFromInline struct EventQueue {
  /// The instant of what was removed last, in microseconds.
  private var present: Int64 = 0
  /// The rest of the bucket of the present. What has been added for the present since waits on the lowest wheel.
  private var due = Wheels.nowhere
  /// The first link that holds nothing.
  private var free = Wheels.nowhere
  /// How many links have ever held something.
  private var used = 0
  /// Copied before it is changed, where a copy of the queue shares it.
  private var wheels = Wheels(capacity: 64)

  @usableFromInline init() {}

  /// When the earliest happening is due; nil when there is none.
  @usableFromInline var nextTime: Instant? {
    if due != Wheels.nowhere { return Instant(microseconds: present) }
    return wheels.firstBucket.map { Instant(microseconds: wheels.earliest(in: $0)) }
  }

  /// `pending` must not be earlier than what was removed last.
  @usableFromInline mutating func push(_ pending: Pending) {
    if pending.time.microseconds < present { refuse(pending.time) }
    if !isKnownUniquelyReferenced(&wheels) || free == Wheels.nowhere { makeRoom() }
    let place = free
    free = wheels.links[place].next
    wheels.links[place].pending = pending
    wheels.file(place, seenFrom: present)
  }

  /// Removes the earliest happening, unless that is later than `end`.
  @usableFromInline mutating func popFirst(upTo end: Instant) -> Pending? {
    if !isKnownUniquelyReferenced(&wheels) { makeRoom() }
    guard present <= end.microseconds, due != Wheels.nowhere || advance(upTo: end.microseconds) else { return nil }
    let (place, link) = (due, wheels.links[due])
    wheels.links[place].next = free
    (due, free) = (link.next, place)
    return link.pending
  }

  /// Moves the present to the earliest happening and makes all of that instant due. False, and nothing changes, when there is none
  /// up to `end`.
  @inline(__always)
  private mutating func advance(upTo end: Int64) -> Bool {
    while let bucket = wheels.firstBucket {
      let time = wheels.earliest(in: bucket)
      guard time <= end else { return false }
      present = time
      if wheels.holdsOneInstant(bucket) {
        due = wheels.empty(bucket)
        return true
      }
      wheels.fileAnew(bucket, seenFrom: time)
    }
    return false
  }

  /// Afterwards this queue alone has its wheels, and a link is free.
  @inline(never)
  private mutating func makeRoom() {
    if !isKnownUniquelyReferenced(&wheels) || used == wheels.links.count {
      wheels = Wheels(copying: wheels, capacity: used == wheels.links.count ? 2 * used : wheels.links.count)
    }
    wheels.links[used].next = free
    free = used
    used += 1
  }

  @inline(never)
  private func refuse(_ time: Instant) -> Never {
    preconditionFailure("something was scheduled for \(time.microseconds) µs at \(present) µs")
  }
}
