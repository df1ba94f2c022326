public import Dialects
import Timelines

extension ProtocolEntry {
  /// What the protocol calls things and what can be asked about its runs.
  public var dialect: Dialect { ProtocolCatalog.dialects.dialect(named: name) ?? .plain }
}

extension ProtocolCatalog {
  /// The dialects of all protocols.
  public static let dialects = library(entries)

  /// The dialect of one protocol with those that it builds on; nil for a protocol that is not of the catalog, and for one whose
  /// dialect has layers. Reading all dialects takes longer than most runs.
  public static func dialects(ofRunsOf name: String) -> DialectLibrary? {
    var family: [ProtocolEntry] = []
    var next = name
    while let entry = entry(named: next), !family.contains(where: { $0.name == next }) {
      family.append(entry)
      next = source(entry).base
    }
    guard !family.isEmpty else { return nil }
    let library = library(family)
    return library.dialect(named: name)?.layers.isEmpty ?? false ? library : nil
  }

  /// The dialect of a protocol that is not of the catalog yet, read with that of the catalog on which it builds.
  ///
  /// Throws where its text is malformed, with file and line.
  public static func dialect(readFor entry: ProtocolEntry) throws(DialectError) -> Dialect {
    let own = try DialectSource(yaml: entry.dialectText, file: "\(entry.name).dialect.yaml")
    var family = [own]
    while let base = family.last?.base, let next = self.entry(named: base), family.count <= entries.count {
      family.append(source(next))
    }
    return withFlaws(of: entry, try DialectLibrary(reading: family).dialect(named: own.name) ?? .plain)
  }

  /// What a flaw does is written once, at the setting that builds it in.
  private static func withFlaws(of entry: ProtocolEntry, _ dialect: Dialect) -> Dialect {
    guard let key = entry.settings.first(where: { $0.name == "flaws" }) else { return dialect }
    var dialect = dialect
    for (word, meaning) in zip(key.words, key.meanings) where dialect.principles[.flaw(word)] == nil {
      dialect.principles[.flaw(word)] = "The flaw: \(meaning)."
    }
    return dialect
  }

  private static func library(_ entries: [ProtocolEntry]) -> DialectLibrary {
    do throws(DialectError) {
      return DialectLibrary(zip(entries, try DialectLibrary(reading: entries.map(source)).dialects).map(withFlaws))
    } catch {
      preconditionFailure("a protocol's dialect is malformed: \(error)")
    }
  }

  private static func source(_ entry: ProtocolEntry) -> DialectSource {
    do throws(DialectError) {
      return try DialectSource(yaml: entry.dialectText, file: "\(entry.name).dialect.yaml")
    } catch {
      preconditionFailure("a protocol's dialect is malformed: \(error)")
    }
  }
}
