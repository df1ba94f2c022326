#if canImport(Glibc)
  import Glibc
#endif

extension Array {
  /// Makes room for `count` elements that are about to come, in pages of 2 MB where Linux gives them on request.
  ///
  /// The first write to each page costs a fault. With the usual ones of 4 KB these are a tenth of the time of an import.
  package mutating func reserveLargePages(for count: Int) {
    reserveCapacity(count)
    #if canImport(Glibc)
      let (size, page) = (capacity * MemoryLayout<Element>.stride, 1 << 21)
      guard size >= 2 * page else { return }
      withUnsafeBytes { room in
        let start = Int(bitPattern: room.baseAddress)
        let (first, end) = ((start + page - 1) / page * page, (start + size) / page * page)
        _ = madvise(UnsafeMutableRawPointer(bitPattern: first), end - first, MADV_HUGEPAGE)
      }
    #endif
  }
}
