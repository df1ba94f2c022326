import ArgumentParser
import Protocols
import Scenarios

// What a shell offers for a word: the program is asked, so that a protocol of one's own is among it.

extension CompletionKind {
  static func names(_ kind: KnownNames.Kind) -> CompletionKind {
    .custom { _, _, _ in KnownNames.rows(kind).map(\.name) }
  }

  /// The files that begin as the word does, beside some names. The parser offers either files or words of ours, never both.
  static func files(and names: @escaping @Sendable () -> [String]) -> CompletionKind {
    .custom { _, _, begun in
      let folder = Files.folder(of: begun)
      let files = ((try? Files.names(in: folder.isEmpty ? "." : folder)) ?? []).filter { !$0.hasPrefix(".") }
      return names() + files.map { folder + $0 }.filter { $0.hasPrefix(begun) }
    }
  }

  static var scenario: CompletionKind { files { ScenarioCatalog.names + ScenarioCatalog.drawnNames } }
  static var measure: CompletionKind { names(.measures) }

  /// The settings of the scenario that stands before it, or of all protocols; after `=` the words that the setting knows.
  static var setting: CompletionKind {
    .custom { words, _, begun in
      let scenario = words.lazy.compactMap { try? ScenarioCatalog.scenario(named: $0) }.first
      let keys = ProtocolCatalog.entries.filter { scenario == nil || $0.name == scenario?.system }.flatMap(\.settings)
      let values = keys.filter { begun.hasPrefix($0.name + "=") }.flatMap { key in key.words.map { "\(key.name)=\($0)" }
      }
      let names = (CommonSetting.all.map(\.name) + keys.map(\.name)).map { $0 + "=" }
      return Set(values.isEmpty ? names : values).sorted()
    }
  }
}
