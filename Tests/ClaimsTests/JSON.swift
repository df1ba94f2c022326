import Foundation

/// A value of a JSON file, told apart as the file does.
enum JSON: Hashable {
  case null
  case flag(Bool)
  case number(Int)
  case text(String)
  case list([JSON])
  case object([String: JSON])

  private init(_ value: Any) {
    switch value {
    case let text as String: self = .text(text)
    case let list as [Any]: self = .list(list.map(JSON.init))
    case let members as [String: Any]: self = .object(members.mapValues(JSON.init))
    // A flag is a number of one byte.
    case let number as NSNumber where ["c", "B"].contains(String(cString: number.objCType)):
      self = .flag(number.boolValue)
    case let number as NSNumber: self = .number(number.intValue)
    default: self = .null
    }
  }

  /// Half of the time of these tests went into Foundation's reader. It now reads only what is not plain, and says what is wrong.
  static func reading(_ bytes: some Sequence<UInt8>) throws -> JSON {
    try PlainJSON.value(of: Array(bytes)) ?? readingSlowly(bytes)
  }

  static func readingSlowly(_ bytes: some Sequence<UInt8>) throws -> JSON {
    JSON(try JSONSerialization.jsonObject(with: Data(bytes)))
  }

  subscript(key: String) -> JSON {
    if case .object(let members) = self { return members[key] ?? .null }
    return .null
  }

  /// Its members, and those of `other` that it lacks.
  func over(_ other: JSON) -> JSON {
    guard case .object(let own) = self, case .object(let others) = other else { return self }
    return .object(others.merging(own) { $1 })
  }

  var number: Int? { if case .number(let number) = self { number } else { nil } }
  var text: String? { if case .text(let text) = self { text } else { nil } }
  /// What is not there is not so.
  var flag: Bool { self == .flag(true) }
  var list: [JSON] { if case .list(let list) = self { list } else { [] } }
  var texts: [String] { list.compactMap(\.text) }
  /// Names with numbers above zero.
  var counts: [String: Int] {
    guard case .object(let members) = self else { return [:] }
    return members.compactMapValues(\.number).filter { $0.value > 0 }
  }
}
