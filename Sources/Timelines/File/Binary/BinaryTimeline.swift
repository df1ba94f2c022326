/// The frame of a binary timeline file (`docs/binary-timeline.md`).
///
/// The file is a row of little-endian words of eight bytes: five that say what it is and how much it holds, three for each event,
/// three for each message, the tables, and a checksum of all before it.
package enum BinaryTimeline {
  /// As that of PNG, it does not survive whatever takes the file for text.
  static let signature: [UInt8] = [0x89, 0x57, 0x4C, 0x4E, 0x0D, 0x0A, 0x1A, 0x0A]
  static let version: UInt64 = 1

  /// Where the words after the signature stand, in bytes.
  enum Offset {
    static let (version, length, eventCount, messageCount, events) = (8, 16, 24, 32, 40)
  }

  /// The bytes of an event, and those of a message.
  static let recordSize = 24

  /// The checksum that a file carries in its last word, right or not: a number for its bytes that costs no reading. O(1).
  package static func statedChecksum(of file: UnsafeRawBufferPointer) -> UInt64 {
    file.count < 8 ? 0 : file.word(at: file.count - 8)
  }

  /// The checksum that a file should carry. Each step can be undone, so that a change within one word always changes it.
  static func checksum(of file: UnsafeRawBufferPointer) -> UInt64 {
    stride(from: 0, to: file.count - 8, by: 8).reduce(FNV.offsetBasis) { FNV.fold(file.word(at: $1), into: $0) }
  }

  /// `file` with its length and its checksum put right, as an attacker would: for tests of what is checked behind them.
  package static func sealed(_ file: [UInt8]) -> [UInt8] {
    guard file.count >= Offset.events else { return file }
    var file = file + repeatElement(0, count: -file.count & 7)
    file.withUnsafeMutableBytes { bytes in
      bytes.storeBytes(of: UInt64(bytes.count).littleEndian, toByteOffset: Offset.length, as: UInt64.self)
      let checksum = checksum(of: UnsafeRawBufferPointer(bytes))
      bytes.storeBytes(of: checksum.littleEndian, toByteOffset: bytes.count - 8, as: UInt64.self)
    }
    return file
  }
}
