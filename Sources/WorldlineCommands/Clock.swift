import Sketches
import Synchronization
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// The clocks of the machine: only the command line reads them, and only for what an option asks for.
enum Clock {
  private static let zones = "/usr/share/zoneinfo/"

  /// The clock called `name` for a run: `utc`, `local` or a time zone, at the beginning of the run; nil for `run`, and for a run that
  /// does not know when it was.
  static func wallClock(_ name: String, of header: Header) throws -> WallClock? {
    let utc = WallClock(of: header)
    let zone: String?
    switch name.lowercased() {
    case "run": return nil
    case "utc": return utc
    case "local": zone = nil
    default:
      let isPlain = name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "/_+-".contains($0)) }
      guard isPlain, !name.isEmpty, Files.isPlain(zones + name) else {
        throw Failure(.usage, "--clock \(name): expected utc, local, run or a time zone such as Europe/Berlin")
      }
      zone = name
    }
    guard let utc else { return nil }
    let (parts, abbreviation) = localTime(time_t(utc.origin / 1_000_000), in: zone)
    return WallClock(origin: utc.origin, offset: Int(parts.tm_gmtoff), zone: abbreviation)
  }

  /// The user's time zone, as the variable TZ says it. The C library has one zone for all threads, and this is its lock.
  private static let usersZone = Mutex(getenv("TZ").map { String(cString: $0) } ?? ":/etc/localtime")

  /// Changing a variable of the environment is safe while other threads read it; adding one is not.
  static func prepareForThreads() { usersZone.withLock { _ = setenv("TZ", $0, 0) } }

  /// - Parameter zone: nil for the user's.
  private static func localTime(_ instant: time_t, in zone: String?) -> (parts: tm, abbreviation: String) {
    var (seconds, parts, abbreviation) = (instant, tm(), "")
    usersZone.withLock { usersZone in
      setenv("TZ", zone ?? usersZone, 1)
      tzset()
      localtime_r(&seconds, &parts)
      abbreviation = parts.tm_zone.map { String(cString: $0) } ?? ""
    }
    return (parts, abbreviation)
  }

  /// Microseconds since midnight of "03:25" or "03:25:14.313"; nil for any other text.
  static func timeOfDay(_ text: String) -> Int64? {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard (2...3).contains(parts.count), parts[0].count <= 2, parts[1].count == 2, let hours = Int64(parts[0]),
      let minutes = Int64(parts[1]), (0..<24).contains(hours), (0..<60).contains(minutes)
    else { return nil }
    let seconds = parts.count == 3 ? Elapsed(parsing: String(parts[2]) + "s")?.microseconds : 0
    guard let seconds, seconds < 61_000_000 else { return nil }
    return (hours * 60 + minutes) * 60_000_000 + seconds
  }

  /// The first instant of a run at which `clock` shows a time of day.
  static func instant(at timeOfDay: Int64, on clock: WallClock) -> Instant {
    let day: Int64 = 86_400_000_000
    let begin = (clock.origin + Int64(clock.offset) * 1_000_000) % day
    return Instant(microseconds: (timeOfDay - begin + 2 * day) % day)
  }

  /// Today's date where the user is.
  static var today: CalendarDate {
    let parts = localTime(time(nil), in: nil).parts
    return CalendarDate(year: Int(parts.tm_year) + 1900, month: Int(parts.tm_mon) + 1, day: Int(parts.tm_mday))
      ?? CalendarDate(dayNumber: 0)
  }
}
