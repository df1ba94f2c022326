import Synchronization

/// Which files some work has read: what it yields can be remembered only if its recipe covers all of them.
final class FilesRead: Sendable {
  /// Told by ``Files`` of each file that it opens.
  @TaskLocal static var current: FilesRead?

  private let paths = Mutex<Set<String>>([])

  func add(_ path: String) { paths.withLock { _ = $0.insert(path) } }

  /// What `body` returns, and whether it read no other files than `inputs`: no theme, no dialect, no list of neighbours.
  static func only<Result>(
    _ inputs: [String], by body: () throws -> Result
  ) rethrows -> (result: Result, isSelfContained: Bool) {
    let read = FilesRead()
    let result = try $current.withValue(read, operation: body)
    return (result, read.paths.withLock { $0.isSubset(of: inputs) })
  }
}
