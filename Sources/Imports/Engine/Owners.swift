/// Which node the lines of a file belong to. What a log says of itself counts most, then what the tool that collected it says, then the
/// name of the file.
struct Owners {
  /// Lines that belong together: those of one file to which a tool gives one name.
  private struct Source: Hashable {
    var file: Int
    /// Empty where no tool names the node.
    var collected: String
  }

  private var names: [Source: String] = [:]
  /// A file in which several nodes speak, with their names, and nothing tells whose line is whose.
  private(set) var mixed: (file: Int, nodes: [String])?
  /// The nodes that the user has named (`NODE=FILE`), with the names that they would have otherwise.
  private(set) var renamed: [(name: String, given: String)] = []
  private let files: [ImportFile]
  private let stems: [String]

  /// So many lines of each file are asked who speaks.
  static let sample = 5_000

  /// Ids of another group than `group` may mean other nodes.
  init(_ files: [ImportFile], _ lines: [LogLines], group: String?, _ framer: inout Framer) {
    self.files = files
    // In several folders one name means several nodes.
    let levels = Dictionary(grouping: files, by: \.stem).mapValues { Self.level(telling: Set($0.map(\.folders))) }
    stems = files.map { file in levels[file.stem]?.flatMap { file.folders.dropFirst($0).first } ?? file.stem }
    var book = RuleBook(framer.mapping)
    var nodes = NodeTable()
    var ids: [Source: [String]] = [:]
    var order: [Source] = []
    var record = Record()
    /// Most lines say again who speaks.
    var last: (source: Source, id: String)?
    for (index, file) in files.enumerated() {
      for line in lines[index].ranges.prefix(Self.sample) where framer.frame(file.bytes, line, into: &record) {
        if let other = record.group, other != group { continue }
        let source = Source(file: index, collected: record.node ?? "")
        if source != order.last, ids[source] == nil {
          ids[source] = []
          order.append(source)
        }
        book.forEachIdentity(of: book.shortlist(for: record), in: &record) { identity, record in
          guard let id = identity.id.evaluate(&record) else { return }
          if let name = identity.name?.evaluate(&record) {
            nodes.call(id, name)
          } else if let other = identity.also?.evaluate(&record) {
            nodes.join(id, other)
          } else if identity.node == nil, last?.id != id || last?.source != source {
            if ids[source]?.contains(id) == false { ids[source]?.append(id) }
            last = (source, id)
          }
        }
      }
    }
    name(order, ids, nodes)
  }

  /// How far up the nearest folders lie that tell most of `paths` apart; nil where there is only one.
  private static func level(telling paths: Set<[String]>) -> Int? {
    guard paths.count > 1 else { return nil }
    let counts = (0..<(paths.map(\.count).max() ?? 0)).map { level in Set(paths.map { $0.dropFirst(level).first }).count
    }
    return counts.max().flatMap(counts.firstIndex)
  }

  /// Sources that share an id are one node.
  private mutating func name(_ order: [Source], _ ids: [Source: [String]], _ nodes: NodeTable) {
    var nameOfID: [String: String] = [:]
    for source in order {
      let own = ids[source] ?? []
      let told = Set(own.compactMap(nodes.displayName))
      let known = own.compactMap { nameOfID[$0] }.first
      var fallback = source.collected.isEmpty ? stems[source.file] : source.collected
      // The parts of a `cat` have one file name: they are told apart by their ids, and one without any goes on.
      if source.collected.isEmpty, files.count(where: { $0.name == files[source.file].name }) > 1 {
        let isFirst = source.file == 0 || files[source.file - 1].name != files[source.file].name
        fallback = own.first ?? (isFirst ? nil : names[Source(file: source.file - 1, collected: "")]) ?? fallback
      }
      // One that has several names is the log of several nodes.
      if told.count > 1, source.collected.isEmpty, files[source.file].node == nil, mixed == nil {
        mixed = (source.file, told.sorted())
      }
      let usual = (told.count == 1 ? told.first : nil) ?? known ?? fallback
      let name = files[source.file].node ?? usual
      // A name that the logs know puts that of a file right, which may be another node's.
      if name != usual, !nodes.isDisplayName(name) { renamed.append((usual, name)) }
      names[source] = name
      for id in own where nameOfID[id] == nil { nameOfID[id] = name }
    }
  }

  /// How many different nodes are known.
  var count: Int { Set(names.values).count }

  /// The nodes of files in which several print in turn, by name: who prints first is chance. Empty where there is no such file.
  var sorted: [String] {
    let byFile = Dictionary(grouping: names.keys, by: \.file)
    guard byFile.values.contains(where: { Set($0.map { names[$0] }).count > 1 }) else { return [] }
    return Set(names.values).sorted { ($0.count, $0) < ($1.count, $1) }
  }

  /// The name of the node that a line of file `file` belongs to, if a tool calls it `collected`.
  func name(file: Int, collected: String) -> String {
    if let known = names[Source(file: file, collected: collected)] { return known }
    return collected.isEmpty ? files[file].node ?? stems[file] : collected
  }
}
