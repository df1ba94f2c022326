import Synchronization
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Whole files: read at once, piece by piece or mapped, and written whole or not at all.
///
/// Nothing else opens a file, but the rows of sweeps.
enum Files {
  /// What can be read only once, standard input and pipes, by name: a recipe needs it again.
  private static let kept = Mutex<[String: [UInt8]]>([:])

  /// A file, whatever it is called.
  private struct Identity: Hashable {
    var device: UInt64
    var number: UInt64

    init(_ status: stat) { (device, number) = (UInt64(truncatingIfNeeded: status.st_dev), UInt64(status.st_ino)) }
  }

  /// What was read to be drawn from, and what was written: neither is written over.
  private static let taken = Mutex<(read: Set<Identity>, written: Set<Identity>)>(([], []))

  /// The bytes of a file, or of standard input for "-".
  /// - Parameter toReplace: the file is read to see whether it has to be written again.
  static func read(_ path: String, toReplace: Bool = false) throws -> [UInt8] {
    try kept.withLock { $0[path] } ?? load(path, toReplace: toReplace)
  }

  /// A text file, without its byte order mark.
  static func text(_ path: String) throws -> String {
    let bytes = try read(path)
    guard Reach.current.isTyped || bytes.count <= Reach.mostBytesOfText else {
      throw tooLarge(path, Reach.mostBytesOfText)
    }
    guard let text = String(validating: bytes, as: UTF8.self) else {
      throw Failure(.badInput, "\(path): the file is not UTF-8 text; save it as UTF-8")
    }
    return text.unicodeScalars.first == "\u{FEFF}" ? String(text.unicodeScalars.dropFirst()) : text
  }

  private static func load(_ path: String, toReplace: Bool) throws -> [UInt8] {
    let most = Reach.current.isTyped ? mostBytes : Reach.mostBytes
    var bytes: [UInt8] = []
    let status = try pieces(of: path, size: 1 << 18, toReplace: toReplace) { status, piece in
      if bytes.isEmpty { bytes.reserveLargePages(for: min(Int(status.st_size), 1 << 28)) }
      bytes.append(contentsOf: piece)
      guard bytes.count <= most else { throw tooLarge(path, most) }
      return true
    }
    if path == "-" || status.st_mode & S_IFMT != S_IFREG { kept.withLock { $0[path] = bytes } }
    return bytes
  }

  /// Takes the bytes of a file in one piece after the other, each as long as `size`, as long as `body` wants more.
  static func eachPiece(of path: String, size: Int = 1 << 22, _ body: ([UInt8]) throws -> Bool) throws {
    if let bytes = kept.withLock({ $0[path] }) {
      _ = try body(bytes)
    } else {
      _ = try pieces(of: path, size: size, toReplace: false) { try body(Array($1)) }
    }
  }

  /// The first bytes of a file, by which its format is told. What can be read only once is kept for ``read(_:toReplace:)``.
  static func beginning(of path: String) throws -> [UInt8] {
    let count = 16
    guard canBeReadTwice(path) else { return Array(try read(path).prefix(count)) }
    var beginning: [UInt8] = []
    try eachPiece(of: path, size: count) { piece in
      beginning = piece
      return false
    }
    return beginning
  }

  /// Whether it is a plain file with something in it.
  static func canBeReadTwice(_ path: String) -> Bool { path != "-" && size(path) > 0 }

  /// How many files are mapped into memory now: one that gets shorter meanwhile ends the program with a signal.
  static let mapped = Atomic(0)

  /// The bytes of a file, mapped into memory while `body` runs; read where they cannot be mapped, as those of a pipe.
  static func withBytes<Result>(of path: String, _ body: (UnsafeRawBufferPointer) throws -> Result) throws -> Result {
    guard canBeReadTwice(path) else { return try read(path).withUnsafeBytes(body) }
    let (descriptor, status) = try opened(path)
    defer { close(descriptor) }
    let size = Int(status.st_size)
    guard let start = mmap(nil, size, PROT_READ, MAP_PRIVATE, descriptor, 0), start != MAP_FAILED else {
      return try read(path).withUnsafeBytes(body)
    }
    taken.withLock { _ = $0.read.insert(Identity(status)) }
    mapped.add(1, ordering: .sequentiallyConsistent)
    defer {
      munmap(start, size)
      mapped.subtract(1, ordering: .sequentiallyConsistent)
    }
    return try body(UnsafeRawBufferPointer(start: start, count: size))
  }

  /// The size of a file in bytes; 0 for what is none.
  static func size(_ path: String) -> Int {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : 0
  }

  private static func pieces(
    of path: String, size: Int, toReplace: Bool, _ body: (stat, ArraySlice<UInt8>) throws -> Bool
  ) throws -> stat {
    let (descriptor, status) = try opened(path)
    defer { if path != "-" { close(descriptor) } }
    taken.withLock { taken in
      if !toReplace { taken.read.insert(Identity(status)) }
    }
    var buffer = [UInt8](repeating: 0, count: size)
    while true {
      let count = buffer.withUnsafeMutableBytes { systemRead(descriptor, $0.baseAddress, $0.count) }
      if count < 0 {
        if errno == EINTR { continue }
        throw Failure(.badInput, "cannot read \(path): \(reason)")
      }
      if count == 0 { return status }
      guard try body(status, buffer[..<count]) else { return status }
    }
  }

  /// The only place that opens a file to read it.
  private static func opened(_ path: String) throws -> (descriptor: Int32, status: stat) {
    let reach = Reach.current
    let isStandard = path == "-"
    FilesRead.current?.add(path)
    guard reach.isTyped || !isStandard else {
      throw Failure(.badInput, "standard input is not read for a file; name another")
    }
    // Whether there is such a file elsewhere is nobody's business either.
    let place = reach.isTyped ? path : self.place(of: path)
    guard reach.holds(place) else { throw reach.refusal(of: path) }
    if !reach.isTyped, !exists(path) { throw Failure(.badInput, "cannot read \(path): there is no such file") }
    // Without waiting: a pipe that nobody fills would hold us up before we see that it is one.
    let flags = O_RDONLY | O_CLOEXEC | O_NOCTTY | (reach.isTyped ? 0 : O_NONBLOCK | O_NOFOLLOW)
    let descriptor = isStandard ? 0 : open(place, flags)
    guard descriptor >= 0 else { throw Failure(.badInput, "cannot read \(path): \(reason)") }
    var status = stat()
    let kind = fstat(descriptor, &status) == 0 ? status.st_mode & S_IFMT : S_IFDIR
    let most = reach.isTyped ? mostBytes : Reach.mostBytes
    let fault: Failure? =
      if kind == S_IFDIR {
        Failure(.badInput, "cannot read \(path): it is a folder; name the file inside it")
      } else if !reach.isTyped, kind != S_IFREG {
        Failure(.badInput, "cannot read \(path): it is a device or a pipe; name a file")
      } else if Int(status.st_size) > most {
        tooLarge(path, most)
      } else {
        nil
      }
    if let fault {
      if !isStandard { close(descriptor) }
      throw fault
    }
    return (descriptor, status)
  }

  /// Half of the machine's memory: what is larger cannot be read whole, and some devices never end.
  private static let mostBytes = sysconf(Int32(_SC_PHYS_PAGES)) / 2 * sysconf(Int32(_SC_PAGESIZE))

  private static func tooLarge(_ path: String, _ most: Int) -> Failure {
    Failure(.badInput, "cannot read \(path): it is larger than \(most >> 20) MB")
  }

  static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

  static func isFolder(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
  }

  /// Whether `path` is a file or a folder, and no device or pipe.
  static func isPlain(_ path: String) -> Bool {
    var status = stat()
    guard stat(path, &status) == 0 else { return false }
    return status.st_mode & S_IFMT == S_IFREG || status.st_mode & S_IFMT == S_IFDIR
  }

  /// The folder in which `path` lies, with a slash at its end; empty for the current one.
  static func folder(of path: String) -> String {
    // By bytes: a letter may join the slash behind it to one character.
    guard let slash = path.utf8.lastIndex(of: slash) else { return "" }
    return String(decoding: path.utf8[...slash], as: UTF8.self)
  }

  private static let slash = UInt8(ascii: "/")

  static func isAbsolute(_ path: String) -> Bool { path.utf8.first == slash }

  /// The file that `path` leads to over symbolic links, so that writing to it leaves the links in place; it need not be there.
  static func target(of path: String, links: Int = 0) -> String {
    if path == "-" || path == "/dev/stdout" { return "-" }
    // The link of a pipe is no path.
    if isDevice(path) { return path }
    if let resolved = realpath(path, nil) {
      defer { free(resolved) }
      // A folder may have a name that no text holds; the path as it was given still leads there.
      return String(validatingCString: resolved) ?? path
    }
    var link = [CChar](repeating: 0, count: Int(PATH_MAX) + 1)
    guard links < 20, readlink(path, &link, Int(PATH_MAX)) > 0 else { return path }
    let next = String(decoding: link.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    return target(of: isAbsolute(next) ? next : folder(of: path) + next, links: links + 1)
  }

  /// Whether a part of `path`, as seen from `folder`, is a link.
  static func hasLink(_ path: String, below folder: String) -> Bool {
    var place = folder
    return path.utf8.split(separator: slash).contains { part in
      place += (place.isEmpty || place.utf8.last == slash ? "" : "/") + String(decoding: part, as: UTF8.self)
      var status = stat()
      return lstat(place, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
    }
  }

  /// Where `path` leads to, or would if it were there.
  static func place(of path: String) -> String {
    let target = target(of: path)
    if isAbsolute(target) { return target }
    let folder = folder(of: target)
    let name = String(decoding: target.utf8.dropFirst(folder.utf8.count), as: UTF8.self)
    return Self.target(of: folder.isEmpty ? "." : folder) + "/" + name
  }

  /// The names in a folder, sorted.
  static func names(in folder: String) throws -> [String] {
    guard Reach.current.holds(target(of: folder)) else { throw Reach.current.refusal(of: folder) }
    guard let directory = opendir(folder) else { throw Failure(.badInput, "cannot read \(folder): \(reason)") }
    defer { closedir(directory) }
    var names: [String] = []
    while let entry = readdir(directory) {
      names.append(withUnsafeBytes(of: entry.pointee.d_name) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) })
    }
    return names.sorted()
  }

  /// Makes a folder and those above it, where they are not there yet.
  static func makeFolder(_ path: String) throws {
    var path = path[...]
    while path.hasSuffix("/"), path.count > 1 { path = path.dropLast() }
    let name = String(path)
    if name.isEmpty || isFolder(name) { return }
    try makeFolder(folder(of: name))
    guard mkdir(name, 0o777) == 0 || errno == EEXIST else {
      throw Failure(.cannotWrite, "cannot make the folder \(name): \(reason)")
    }
  }

  /// Refuses a file that can be known not to be written, before work is done for it.
  static func requireWritable(_ path: String) throws {
    if path == "-" || isDevice(path) { return }
    let path = target(of: path)
    let folder = folder(of: path)
    let place = folder.isEmpty ? "." : folder
    let fault: String? =
      if isFolder(path) || path.hasSuffix("/") {
        "it is a folder; name a file in it"
      } else if !isFolder(place) {
        "there is no folder \(place); make it first"
      } else if access(place, W_OK | X_OK) != 0 {
        "\(reason); choose a folder that is yours to write"
      } else if path.utf8.count - folder.utf8.count > 255 {
        "the name is longer than 255 bytes; choose a shorter one"
      } else if exists(path), access(path, W_OK) != 0 {
        "it is write-protected; name another file"
      } else {
        nil
      }
    if let fault { throw Failure(.cannotWrite, "cannot write \(path): \(fault)") }
  }

  /// Writes to a temporary file beside `path` and renames it, so that a reader sees the old file or the new one. A link is
  /// replaced, and what it leads to stays; where somebody named the file, write to its ``target(of:)``. "-" writes to standard
  /// output.
  static func write(_ bytes: [UInt8], to path: String) throws {
    if path != "-" { Console.detail("writing \(path): \(bytes.count) bytes") }
    try write(to: path) { try $0(bytes) }
  }

  /// The same for more than fits into memory: `pieces` hands over one after the other. When it throws, the old file stays.
  static func write(to path: String, pieces: (([UInt8]) throws -> Void) throws -> Void) throws {
    if path == "-" {
      return try pieces { bytes in
        guard writeAll(bytes, to: 1) else { throw Failure(.cannotWrite, "cannot write to standard output: \(reason)") }
      }
    }
    if isDevice(path) { return try writeInPlace(to: path, pieces: pieces) }
    var old = stat()
    let isThere = lstat(path, &old) == 0 && old.st_mode & S_IFMT == S_IFREG
    if isThere, taken.withLock({ $0.read.contains(Identity(old)) || $0.written.contains(Identity(old)) }) {
      throw Failure(.usage, "\(path): it was read for this, or written a moment ago; name another file")
    }
    let (descriptor, temporary) = try UnfinishedFile.make(in: folder(of: path), for: path)
    if isThere { _ = fchown(descriptor, old.st_uid, old.st_gid) }
    fchmod(descriptor, isThere ? old.st_mode & 0o777 : permissionsOfNewFiles)
    do {
      try pieces { try require(writeAll($0, to: descriptor), toWrite: path) }
      try require(fsync(descriptor) == 0 || errno == EINVAL || errno == EROFS, toWrite: path)
      try require(rename(temporary, path) == 0, toWrite: path)
    } catch {
      close(descriptor)
      UnfinishedFile.isDone(removing: true)
      throw error
    }
    UnfinishedFile.isDone(removing: false)
    var new = stat()
    if fstat(descriptor, &new) == 0 { taken.withLock { _ = $0.written.insert(Identity(new)) } }
    try require(close(descriptor) == 0, toWrite: path)
  }

  /// Throws the reason of the system where its last call has not succeeded.
  private static func require(_ hasSucceeded: Bool, toWrite path: String) throws {
    guard hasSucceeded else { throw Failure(.cannotWrite, "cannot write \(path): \(reason)") }
  }

  private static var permissionsOfNewFiles: mode_t {
    let mask = umask(0)
    _ = umask(mask)
    return 0o666 & ~mask
  }

  /// Whether `path` is a device or a pipe: it is written to, never replaced by a file.
  private static func isDevice(_ path: String) -> Bool {
    var status = stat()
    guard stat(path, &status) == 0 else { return false }
    let kind = status.st_mode & S_IFMT
    return kind != S_IFREG && kind != S_IFDIR
  }

  private static func writeInPlace(to path: String, pieces: (([UInt8]) throws -> Void) throws -> Void) throws {
    let descriptor = open(path, O_WRONLY)
    try require(descriptor >= 0, toWrite: path)
    do { try pieces { try require(writeAll($0, to: descriptor), toWrite: path) } } catch {
      close(descriptor)
      throw error
    }
    try require(close(descriptor) == 0, toWrite: path)
  }

  private static func writeAll(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { systemWrite(descriptor, $0.baseAddress, $0.count) }
      if count < 0 {
        if errno == EINTR { continue }
        return false
      }
      rest = rest.dropFirst(count)
    }
    return true
  }

  static var reason: String { String(cString: strerror(errno)) }
}

#if canImport(Darwin)
  private func systemRead(_ file: Int32, _ buffer: UnsafeMutableRawPointer?, _ count: Int) -> Int {
    Darwin.read(file, buffer, count)
  }
#else
  private func systemRead(_ file: Int32, _ buffer: UnsafeMutableRawPointer?, _ count: Int) -> Int {
    Glibc.read(file, buffer, count)
  }
#endif
