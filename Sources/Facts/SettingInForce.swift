import Dialects
import Timelines

/// A setting of the header that the dialect has words for.
package struct SettingInForce: Hashable, Fact {
  package let key: String
  package let value: String

  package var claim: Claim { Claim("has the setting", [.init("key", .word(key)), .init("value", .word(value))]) }
}

extension RunFacts {
  /// In the order of the dialect.
  package var toldSettings: [SettingInForce] {
    dialect.settings.compactMap { words in
      header.settings.first { words.tells($0.key, $0.value) }.map { SettingInForce(key: $0.key, value: $0.value) }
    }
  }
}

extension Header {
  /// What it says of a setting; nil where it does not have it.
  func setting(_ key: String) -> String? { settings.first { $0.key == key }?.value }
}
