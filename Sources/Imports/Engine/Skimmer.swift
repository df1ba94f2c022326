/// Knows sentences that no rule and no identity can take, so that the lines with them need not be looked into: of most logs these are
/// most lines.
///
/// It learns them from lines that were read in full. What a selector looks for in another field than the sentence makes any line worth
/// reading that has a field of that name.
struct Skimmer {
  /// What is taken from a line at a glance.
  struct Glance {
    var time: Range<Int>
    var sentence: Range<Int>
    /// Where in the line a field may stand in which a selector looks.
    var rest: Range<Int>
  }

  private let time: [UInt8]
  private let sentence: [UInt8]
  /// Without these fields an object is no line.
  private let required: [[UInt8]]
  /// The names of the fields in which selectors look.
  private let telling: [[UInt8]]
  /// How long these are, which rules out most keys.
  private var tellingLengths = ByteSet()
  private var dull = SentenceSet()

  /// Nil for a mapping whose lines say more than their time and sentence, such as whose they are.
  init?(_ mapping: Mapping) {
    guard let framing = mapping.framings.first, case .json(let time?, let message, nil) = framing.form,
      framing.pattern == nil, framing.group == nil, framing.clock == nil, !mapping.hasGroups,
      !mapping.namesNodes, !mapping.hasClocks, ([time, message] + framing.required).allSatisfy({ $0.steps.count == 1 })
    else { return nil }
    (self.time, sentence, required) = (time.whole, message.whole, framing.required.map(\.whole))
    let selectors = mapping.rules.map(\.selector) + mapping.identities.map(\.selector)
    telling = Set(selectors.compactMap { $0.field?.steps.last }).sorted { $0.count < $1.count }
    // A name with an escape in it is not found at a glance.
    if telling.joined().contains(UInt8(ascii: "\\")) { return nil }
    for name in telling { tellingLengths.insert(UInt8(clamping: name.count)) }
  }

  /// Remembers a sentence that no selector takes which looks at sentences.
  mutating func learn(_ sentence: Slice) { dull.insertShort(sentence) }

  /// Where time and sentence of a line lie that tells nothing else; nil when it has to be read in full.
  func glance(_ bytes: UnsafeBufferPointer<UInt8>, _ line: Range<Int>) -> Glance? {
    head(bytes, line).flatMap { isDull(bytes, $0) ? $0 : nil }
  }

  /// Whether no rule and no identity can take a line.
  func isDull(_ bytes: UnsafeBufferPointer<UInt8>, _ head: Glance) -> Bool {
    dull.contains(bytes, head.sentence) && !hasTellingField(bytes, head.rest)
  }

  /// Where time and sentence of a line lie; nil for one that begins otherwise than loggers write it.
  func head(_ bytes: UnsafeBufferPointer<UInt8>, _ line: Range<Int>) -> Glance? {
    guard line.count > 2, bytes[line.lowerBound] == UInt8(ascii: "{"), bytes[line.upperBound - 1] == UInt8(ascii: "}")
    else { return nil }
    var (time, sentence, missing): (Range<Int>?, Range<Int>?, Int) = (nil, nil, required.count)
    var position = line.lowerBound + 1
    var tells = false
    // Fields whose values are plain strings, up to the last of those that count.
    while time == nil || sentence == nil || missing > 0 {
      guard let key = plainString(bytes, &position, line.upperBound), position < line.upperBound,
        bytes[position] == UInt8(ascii: ":")
      else { return nil }
      position += 1
      guard let value = plainString(bytes, &position, line.upperBound), position < line.upperBound else { return nil }
      if bytes.holds(self.time, at: key) {
        time = value
      } else if bytes.holds(self.sentence, at: key) {
        sentence = value
      }
      if isTelling(bytes, key) { tells = true }
      if required.contains(where: { bytes.holds($0, at: key) }) { missing -= 1 }
      guard bytes[position] == UInt8(ascii: ",") || bytes[position] == UInt8(ascii: "}") else { return nil }
      position += 1
    }
    guard let time, let sentence else { return nil }
    return Glance(time: time, sentence: sentence, rest: tells ? line : position..<line.upperBound)
  }

  /// The contents of a string without escapes that begins at `position`, which then lies behind it.
  @inline(__always) private func plainString(
    _ bytes: UnsafeBufferPointer<UInt8>, _ position: inout Int, _ end: Int
  ) -> Range<Int>? {
    guard position < end, bytes[position] == UInt8(ascii: "\"") else { return nil }
    let start = position + 1
    let next = bytes.endOfPlainText(from: start, to: end)
    guard next < end, bytes[next] == UInt8(ascii: "\"") else { return nil }
    position = next + 1
    return start..<next
  }

  /// Whether the name of a field in which a selector looks stands between two quotation marks in `range`.
  private func hasTellingField(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool {
    var start = range.lowerBound
    while case let end = bytes.endOfPlainText(from: start, to: range.upperBound), end < range.upperBound {
      if isTelling(bytes, start..<end) { return true }
      start = end + 1
    }
    return false
  }

  @inline(__always) private func isTelling(_ bytes: UnsafeBufferPointer<UInt8>, _ name: Range<Int>) -> Bool {
    tellingLengths.contains(UInt8(clamping: name.count)) && telling.contains { bytes.holds($0, at: name) }
  }
}
