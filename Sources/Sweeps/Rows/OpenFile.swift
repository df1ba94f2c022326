#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// A plain file that is open as long as this object lives.
final class OpenFile {
  let path: String
  /// In bytes, when it was opened.
  let size: Int
  private let descriptor: Int32

  /// No sweep has more rows than fit into it.
  private static let mostBytes = 1 << 42

  /// Opens a file to read it, here and there.
  convenience init(reading path: String) throws(SweepError) {
    // Without waiting: a pipe that nobody fills would hold us up before we see that it is one.
    let descriptor = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
    guard descriptor >= 0 else { throw .cannotRead(file: path, reason: lastReason()) }
    try self.init(descriptor, path, ifNotPlain: .cannotRead(file: path, reason: "it is no plain file"))
  }

  /// Opens or makes a file to read it and to append to it, and locks it.
  convenience init(appending path: String) throws(SweepError) {
    let descriptor = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0o666)
    guard descriptor >= 0 else { throw .cannotWrite(file: path, reason: lastReason()) }
    // The shared disks of some clusters have no locks.
    guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK else {
      close(descriptor)
      throw .inUse(file: path)
    }
    try self.init(descriptor, path, ifNotPlain: .cannotWrite(file: path, reason: "it is no plain file"))
  }

  private init(_ descriptor: Int32, _ path: String, ifNotPlain error: SweepError) throws(SweepError) {
    var status = stat()
    let isPlain = fstat(descriptor, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    (self.descriptor, self.path, size) = (descriptor, path, Int(status.st_size))
    guard isPlain else { throw error }
    guard size <= Self.mostBytes else { throw .cannotRead(file: path, reason: "it is larger than any sweep") }
  }

  deinit { close(descriptor) }

  /// The bytes at `range`; fewer where the file ends before.
  func bytes(at range: Range<Int>) throws(SweepError) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: range.count)
    var filled = 0
    while filled < range.count {
      let count = bytes[filled...].withUnsafeMutableBytes {
        pread(descriptor, $0.baseAddress, $0.count, off_t(range.lowerBound + filled))
      }
      if count < 0, errno == EINTR { continue }
      guard count >= 0 else { throw .cannotRead(file: path, reason: lastReason()) }
      if count == 0 { break }
      filled += count
    }
    bytes.removeLast(range.count - filled)
    return bytes
  }

  func append(_ bytes: [UInt8]) throws(SweepError) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { throw .cannotWrite(file: path, reason: lastReason()) }
      rest = rest.dropFirst(count)
    }
  }

  func truncate(to size: Int) throws(SweepError) {
    guard ftruncate(descriptor, off_t(size)) == 0 else { throw .cannotWrite(file: path, reason: lastReason()) }
  }

  /// Waits until the disk has all that was appended. One behind a network may tell only now that it is full.
  func flush() throws(SweepError) {
    guard fsync(descriptor) == 0 || errno == EINVAL else { throw .cannotWrite(file: path, reason: lastReason()) }
  }
}

private func lastReason() -> String { String(cString: strerror(errno)) }
