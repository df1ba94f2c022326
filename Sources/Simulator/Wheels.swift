import Timelines

/// The memory of an ``EventQueue``: eleven wheels of 64 buckets, each a list of happenings.
///
/// Buffers and not arrays, whose checks at every step are measured to cost more than the steps. Debug builds check the bounds.
final class Wheels {
  /// A happening in the list of its bucket, or a free place in the list of those.
  struct Link {
    var pending = Pending(.timer, at: .zero, sequence: 0, slot: 0)
    /// An index of ``Wheels/links``.
    var next = Wheels.nowhere
  }

  private struct Bucket {
    var first: UInt32 = 0
    var last: UInt32 = 0
  }

  /// Ends a list.
  static var nowhere: Int { -1 }

  let links: UnsafeMutableBufferPointer<Link>
  /// By wheel and then by digit; meaningful only where `occupied` says so.
  private let buckets = UnsafeMutableBufferPointer<Bucket>.allocate(capacity: 11 * 64)
  /// By wheel, a bit for each bucket that holds something.
  private let occupied = UnsafeMutableBufferPointer<UInt64>.allocate(capacity: 11)

  init(capacity: Int) {
    links = .allocate(capacity: capacity)
    links.initialize(repeating: Link())
    buckets.initialize(repeating: Bucket())
    occupied.initialize(repeating: 0)
  }

  /// `capacity` is at least that of `other`.
  convenience init(copying other: Wheels, capacity: Int) {
    self.init(capacity: capacity)
    _ = links.update(fromContentsOf: other.links)
    _ = buckets.update(fromContentsOf: other.buckets)
    _ = occupied.update(fromContentsOf: other.occupied)
  }

  deinit {
    links.deallocate()
    buckets.deallocate()
    occupied.deallocate()
  }

  /// The one that holds the earliest happening; nil when all are empty.
  @inline(__always) var firstBucket: Int? {
    for wheel in 0..<11 where occupied[wheel] != 0 { return wheel &* 64 &+ occupied[wheel].trailingZeroBitCount }
    return nil
  }

  /// Whether that is certain without a look at them: a bucket of the lowest wheel is one microsecond wide.
  @inline(__always) func holdsOneInstant(_ bucket: Int) -> Bool {
    bucket < 64 || buckets[bucket].first == buckets[bucket].last
  }

  /// The first instant in a bucket that holds something, in microseconds.
  @inline(__always) func earliest(in bucket: Int) -> Int64 {
    var link = links[Int(buckets[bucket].first)]
    var time = link.pending.time.microseconds
    while bucket >= 64, link.next != Self.nowhere {
      link = links[link.next]
      time = min(time, link.pending.time.microseconds)
    }
    return time
  }

  /// Puts the link at `place` at the end of the bucket for its instant, which is not before `present`.
  @inline(__always) func file(_ place: Int, seenFrom present: Int64) {
    let time = links[place].pending.time.microseconds
    let highestBit = UInt8(truncatingIfNeeded: 63 &- (time ^ present | 1).leadingZeroBitCount)
    let wheel = Int(highestBit / 6)
    let digit = Int(time &>> (wheel &* 6)) & 63
    let bucket = wheel &* 64 &+ digit
    if occupied[wheel] & 1 &<< digit == 0 {
      occupied[wheel] |= 1 &<< digit
      buckets[bucket].first = UInt32(truncatingIfNeeded: place)
    } else {
      links[Int(buckets[bucket].last)].next = place
    }
    buckets[bucket].last = UInt32(truncatingIfNeeded: place)
    links[place].next = Self.nowhere
  }

  /// Takes the list out of a bucket, and returns its first link.
  @inline(__always) func empty(_ bucket: Int) -> Int {
    occupied[bucket >> 6] &= ~(1 &<< (bucket & 63))
    return Int(buckets[bucket].first)
  }

  /// Spreads a bucket that the present has reached over the lower wheels, in its order.
  func fileAnew(_ bucket: Int, seenFrom present: Int64) {
    var place = empty(bucket)
    while place != Self.nowhere {
      let next = links[place].next
      file(place, seenFrom: present)
      place = next
    }
  }
}
