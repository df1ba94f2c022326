public import Timelines

/// The dialects that whoever reads timelines knows. Everybody else is spoken of in the plain one.
public struct DialectLibrary: Hashable, Sendable {
  /// Knows the plain dialect alone.
  public static let plain = DialectLibrary([])

  /// In the order in which they were given.
  public private(set) var dialects: [Dialect]
  /// Spoken of every run, whatever its header says.
  public var forced: Dialect?

  /// Of two dialects of one name the first counts.
  public init(_ dialects: [Dialect]) { self.dialects = dialects }

  /// Resolves the bases of `sources` among each other and those of `known`. Throws ``DialectError`` for what a source says
  /// wrong, for a name that two have, a base that nobody is, and for bases in a circle.
  public init(
    reading sources: [DialectSource], known: DialectLibrary = .plain, catalogs: DialectCatalogs = .init()
  ) throws(DialectError) {
    var resolver = DialectResolver(sources: sources, known: known, catalogs: catalogs)
    dialects = known.dialects + (try resolver.all())
  }

  /// The dialect called `name`; "plain" is in every library.
  public func dialect(named name: String) -> Dialect? {
    dialects.first { $0.name == name } ?? (name == Dialect.plain.name ? .plain : nil)
  }

  /// Both libraries' dialects.
  public static func + (left: DialectLibrary, right: DialectLibrary) -> DialectLibrary {
    var both = DialectLibrary(left.dialects + right.dialects)
    both.forced = right.forced ?? left.forced
    return both
  }

  /// The dialect of a run: the first one that its header names or carries, where it is known and right; then that of the
  /// importer that made it; then the one whose name its system begins with; otherwise the plain one. Layers beneath it, its own
  /// and the further ones of the header, add what it does not say itself.
  ///
  /// What a header carries is read at every call; ``dialects(carriedBy:file:catalogs:)`` says what is wrong with it.
  public func dialect(of header: Header) -> Dialect {
    if let forced { return over(forced.layers.compactMap { dialect(named: $0) }, forced) }
    let said = said(by: header)
    let first = said.first.flatMap { $0 } ?? imported(header.source) ?? spoken(by: header.system) ?? .plain
    return over(first.layers.compactMap { dialect(named: $0) } + said.dropFirst().compactMap { $0 }, first)
  }

  /// The dialects that the header carries as trees, in its order. Throws ``DialectError`` for what one of them says wrong and
  /// for a base that is not in the library. `file` is the name of the timeline, for errors: their line and column count in the
  /// tree. A name that nobody knows is not an error: others may know it.
  public func dialects(
    carriedBy header: Header, file: String, catalogs: DialectCatalogs = .init()
  ) throws(DialectError) -> [Dialect] {
    var result: [Dialect] = []
    for (place, dialect) in header.dialects.enumerated() {
      guard case .tree(let json) = dialect else { continue }
      let which = header.dialects.count == 1 ? "dialect" : "dialect \(place + 1)"
      let source = try DialectSource(json: json, file: "\(file), \(which) of the header")
      result.append(try self.dialect(from: source, catalogs: catalogs))
    }
    return result
  }

  /// Reads a dialect that need not join the library: it may have the name of one that is in it, and build on that.
  public func dialect(
    from source: DialectSource, catalogs: DialectCatalogs = .init()
  ) throws(DialectError) -> Dialect {
    var resolver = DialectResolver(sources: [source], known: self, catalogs: catalogs)
    return try resolver.resolve(source)
  }

  /// What the header says, nil where that is a name that nobody knows or a tree that is wrong.
  private func said(by header: Header) -> [Dialect?] {
    header.dialects.map { said in
      switch said {
      case .named(let name): dialect(named: name)
      case .tree(let json): try? dialect(from: DialectSource(json: json, file: ""))
      }
    }
  }

  private func over(_ layers: [Dialect], _ first: Dialect) -> Dialect {
    var names = [first.name]
    return layers.reduce(first) { both, layer in
      guard !names.contains(layer.name) else { return both }
      names.append(layer.name)
      return both.over(layer)
    }
  }

  private func imported(_ source: Header.Source) -> Dialect? {
    guard case .imported(let format, _) = source else { return nil }
    return dialects.first { $0.name == format }
  }

  /// "etcd 3.4" is spoken of as "etcd"; of several names that fit the longest counts.
  private func spoken(by system: String) -> Dialect? {
    // By their places, since a dialect is dear to copy.
    let fitting = dialects.indices.filter { Dialect.isName(dialects[$0].name, of: system) }
    return fitting.max { dialects[$0].name.utf8.count < dialects[$1].name.utf8.count }.map { dialects[$0] }
  }
}

extension Dialect {
  fileprivate static func isName(_ name: String, of system: String) -> Bool {
    system.utf8.starts(with: name.utf8) && system.utf8.dropFirst(name.utf8.count).first ?? space == space
  }

  private static let space = UInt8(ascii: " ")

  /// This dialect above another one: its own words and machines, and the capabilities, messages and quorums of both.
  fileprivate func over(_ other: Dialect) -> Dialect {
    var both = self
    both.capabilities.join(other.capabilities)
    both.messages += other.messages
    for (phase, quorum) in other.quorums where both.quorums[phase] == nil { both.quorums[phase] = quorum }
    return both
  }
}
