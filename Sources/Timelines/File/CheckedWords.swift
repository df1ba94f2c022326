/// The labels that were found to keep a ``WordRule``: a file has the same few codes and groups on every line.
struct CheckedWords {
  /// By label, a bit for each rule.
  private var passed: [UInt8] = []

  mutating func allows(_ label: LabelID, of labels: LabelTable, by rule: WordRule) -> Bool {
    let (index, bit): (Int, UInt8) = (Int(label.index), rule == .role ? 1 : 2)
    if index < passed.count, passed[index] & bit != 0 { return true }
    guard rule.allows(labels.texts[index]) else { return false }
    if passed.count <= index { passed += repeatElement(0, count: index + 1 - passed.count) }
    passed[index] |= bit
    return true
  }
}

extension WordRule {
  /// What it asks for, in the words of an error.
  var expectation: String { "a word of 1 to 64 characters" + (self == .code ? ", none of them white space" : "") }
}
