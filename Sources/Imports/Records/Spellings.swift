/// Texts that came up lately, so that those which come again share their storage.
///
/// A `String` of more than fifteen bytes lies on the heap, and the ids of nodes, which stand in most lines, have sixteen. Equal strings
/// with the same storage are also compared without a look at their letters.
struct Spellings {
  private static let shared = 16...64
  /// By their hashes; a new text takes the place of an old one.
  private var texts = [String](repeating: "", count: 512)

  /// With the replacement character where the bytes are not UTF-8.
  @inline(__always) mutating func text(of bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> String {
    let letters = UnsafeBufferPointer(rebasing: bytes[range])
    guard Self.shared.contains(range.count) else { return String(decoding: letters, as: UTF8.self) }
    let place = Int(bytes.hash(of: range) % 512)
    var text = texts[place]
    if text.withUTF8({ $0.count == letters.count && letters.holds($0, at: 0) }) { return text }
    texts[place] = String(decoding: letters, as: UTF8.self)
    return texts[place]
  }
}
