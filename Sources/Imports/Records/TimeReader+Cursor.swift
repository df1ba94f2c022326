extension TimeReader {
  /// A place in a time stamp, for as long as its bytes are lent.
  struct Cursor {
    let bytes: UnsafeBufferPointer<UInt8>
    var position: Int
    let end: Int

    @inline(__always) private mutating func take(_ characters: StaticString) -> Bool {
      guard position < end else { return false }
      for offset in 0..<characters.utf8CodeUnitCount where characters.utf8Start[offset] == bytes[position] {
        position &+= 1
        return true
      }
      return false
    }

    /// A whole number of that many digits, nineteen at most; nil when it does not fit.
    @inline(__always) mutating func whole(digits: ClosedRange<Int>) -> Int64? {
      var (value, count) = (UInt64(0), 0)
      while count < digits.upperBound, position < end, bytes[position] &- 0x30 < 10 {
        value = value &* 10 &+ UInt64(bytes[position] &- 0x30)
        (position, count) = (position &+ 1, count &+ 1)
      }
      return count >= digits.lowerBound ? Int64(exactly: value) : nil
    }

    /// The digits after a point as millionths, and the unit of the last digit.
    @inline(__always) mutating func millionths() -> (value: Int64, resolution: Int64)? {
      let start = position
      guard let value = whole(digits: 1...6) else { return nil }
      var unit: Int64 = 1
      for _ in position &- start..<6 { unit &*= 10 }
      while position < end, bytes[position] &- 0x30 < 10 { position &+= 1 }
      return (value &* unit, unit)
    }

    private typealias Civil = (year: Int64, month: Int64, day: Int64, hour: Int64, minute: Int64, second: Int64)

    /// `2026-11-23T03:25:16`, as nearly all logs have it: every digit has its place.
    @inline(__always) private mutating func usualTime() -> Civil? {
      guard position &+ 19 <= end else { return nil }
      let (bytes, start) = (bytes, position)
      var areDigits = true
      func pair(_ offset: Int) -> Int64 {
        let (tens, ones) = (bytes[start &+ offset] &- 0x30, bytes[start &+ offset &+ 1] &- 0x30)
        if max(tens, ones) > 9 { areDigits = false }
        return Int64(tens) &* 10 &+ Int64(ones)
      }
      func has(_ mark: Unicode.Scalar, _ offset: Int) -> Bool { bytes[start &+ offset] == UInt8(ascii: mark) }
      let time = (pair(0) &* 100 &+ pair(2), pair(5), pair(8), pair(11), pair(14), pair(17))
      guard areDigits, has("-", 4), has("-", 7), has("T", 10), has(":", 13), has(":", 16) else { return nil }
      position &+= 19
      return time
    }

    private mutating func anyTime() -> Civil? {
      guard let year = whole(digits: 4...4), take("-/"), let month = whole(digits: 1...2), take("-/"),
        let day = whole(digits: 1...2), take("T t"), let hour = whole(digits: 2...2), take(":"),
        let minute = whole(digits: 2...2), take(":"), let second = whole(digits: 2...2)
      else { return nil }
      return (year, month, day, hour, minute, second)
    }

    mutating func date(zone defaultZone: Int) -> Stamp? {
      guard let (year, month, day, hour, minute, second) = usualTime() ?? anyTime(), year > 0,
        (1...12).contains(month), (1...31).contains(day), hour < 24, minute < 60, second <= 60
      else { return nil }
      var fraction: (value: Int64, resolution: Int64) = (0, 1_000_000)
      if take(".,") {
        guard let read = millionths() else { return nil }
        fraction = read
      }
      _ = take(" ")
      let offset = position < end ? zone() : defaultZone
      guard let offset else { return nil }
      let seconds = TimeReader.days(year, month, day) * 86_400 + hour * 3_600 + minute * 60 + second - Int64(offset)
      return Stamp(microseconds: seconds * 1_000_000 + fraction.value, resolution: fraction.resolution)
    }

    /// `Z`, `+02:00`, `-0700` or `+01`, in seconds.
    mutating func zone() -> Int? {
      if take("Zz") { return 0 }
      guard position < end else { return nil }
      let sign: Int64 = bytes[position] == UInt8(ascii: "-") ? -1 : 1
      guard take("+-"), let hours = whole(digits: 2...2), hours < 24 else { return nil }
      var minutes: Int64 = 0
      if position < end {
        _ = take(":")
        guard let read = whole(digits: 2...2), read < 60 else { return nil }
        minutes = read
      }
      return Int(sign * (hours * 3_600 + minutes * 60))
    }

    /// A decimal number of units of `scale` microseconds; with an exponent if need be.
    mutating func decimal(scale: Int64) -> Stamp? {
      let start = position
      guard let whole = whole(digits: 1...13) else { return nil }
      var fraction: (value: Int64, resolution: Int64) = (0, 1_000_000)
      if take(".") {
        guard let read = millionths() else { return nil }
        fraction = read
      }
      if position < end, bytes[position] | 0x20 == UInt8(ascii: "e") {
        position = end
        guard let value = Double(String(decoding: bytes[start..<end], as: UTF8.self)), value.isFinite,
          value >= 0, value * Double(scale) < 9e17
        else { return nil }
        return Stamp(microseconds: Int64(value * Double(scale)), resolution: 1)
      }
      let (product, overflow) = whole.multipliedReportingOverflow(by: scale)
      guard !overflow, product < TimeReader.tooLate else { return nil }
      return Stamp(
        microseconds: product + fraction.value * scale / 1_000_000,
        resolution: max(1, fraction.resolution * scale / 1_000_000))
    }
  }

  fileprivate static let tooLate: Int64 = 900_000_000_000_000_000
}
