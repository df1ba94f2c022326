/// A client's command in its parts, as the timeline has them.
public struct ClientCommand: Hashable, Sendable {
  /// `write`, `read`, `increment` and the like.
  public var function: String
  /// What is written or read; nil where a command has no key.
  public var key: String?
  /// What is written or added; for an increment, by how much.
  public var value: String?

  /// `ClientCommand("write", key: "x", value: "1")` is what a replicated log reads in `x=1`.
  public init(_ function: String, key: String? = nil, value: String? = nil) {
    self.function = function
    self.key = key
    self.value = value
  }
}

extension ClientCommand {
  /// The name that `get x` reads; nil for any other text.
  package static func key(readBy text: String) -> String? {
    guard text.hasPrefix("get "), text.count > 4 else { return nil }
    let key = text.dropFirst(4)
    return key.allSatisfy { !$0.isWhitespace && !"=,;:|".contains($0) } ? String(key) : nil
  }

  /// A command of a replicated log: `x=1` writes, `x+=1` adds, `get x` reads. Nil for any other text.
  package init?(assignment text: String) {
    if let key = Self.key(readBy: text) {
      self.init("read", key: key)
      return
    }
    guard let sign = text.firstIndex(of: "=") else { return nil }
    let value = text[text.index(after: sign)...]
    var key = text[..<sign]
    let adds = key.last == "+"
    if adds { key.removeLast() }
    if adds, Int(value) == nil { return nil }
    guard !key.isEmpty, key.last != "-", key.allSatisfy({ !$0.isWhitespace && !",;:|".contains($0) }) else {
      return nil
    }
    self.init(adds ? "increment" : "write", key: String(key), value: String(value))
  }
}
