public import Facts

/// A file of rows that grows while a sweep runs, and from which a sweep that was killed goes on.
///
/// ``Sweep/run(into:threads:each:)`` appends whole lines as they come. While it is open the file is locked, so that two sweeps do
/// not write into each other.
public struct RowFile {
  let reader: RowReader
  /// The rows that stood in the file when it was opened, by position.
  let blocks: [RowBlock]
  /// Whether appending the missing rows makes the file what one undisturbed sweep would have written. It does not where, say,
  /// more seeds are asked for of each combination; ``copyInOrder(to:)`` then has what has to take its place.
  public let staysInOrder: Bool

  /// Opens or makes the file and checks what stands in it. A line that a kill cut off is dropped, and so is a damaged
  /// last one.
  public init(_ path: String, _ coder: RowCoder) throws(SweepError) {
    let file = try OpenFile(appending: path)
    reader = RowReader(file: file, coder: coder)
    let survey = try Self.hasHeader(file, coder) ? reader.survey() : RowReader.Survey()
    blocks = survey.blocks.sorted { $0.positions.lowerBound < $1.positions.lowerBound }
    for (earlier, later) in zip(blocks, blocks.dropFirst()) where earlier.positions.overlaps(later.positions) {
      throw .repeatedRow(file: path, other: path, run: coder.plan.name(at: later.positions.lowerBound))
    }
    staysInOrder = !survey.isEdited && blocks.allSatisfy { $0.positions.first == coder.plan.positions.first }
    if survey.end < file.size { try file.truncate(to: survey.end) }
    if survey.end == 0 { try file.append(coder.header) }
  }

  /// What the rows at `path` have columns for; nil where there is no file of rows.
  public static func measures(in path: String) -> [Measure]? {
    guard let file = try? OpenFile(reading: path), let recipe = try? file.recipe() else { return nil }
    return try? recipe.measures.map { try MeasureCatalog.measure(named: $0) }
  }

  /// As it was given.
  public var path: String { reader.file.path }

  /// How many rows stood in the file when it was opened.
  public var rowCount: Int { blocks.reduce(0) { $0 + $1.positions.count } }

  /// Appends those of `rows`, of which the first stands at `position`, that the file did not hold.
  func append(_ rows: [SweepRow], from position: Int) throws(SweepError) {
    let new = zip(position..., rows).filter { !holds($0.0) }.map(\.1)
    try reader.file.append(reader.coder.lines(of: new))
  }

  /// Waits until the disk has all rows.
  public func flush() throws(SweepError) { try reader.file.flush() }

  /// Hands over the header and then all rows in their order, in pieces.
  public func copyInOrder(to write: ([UInt8]) throws -> Void) throws {
    try write(reader.coder.header)
    for block in try reader.survey().blocks.sorted(by: { $0.positions.lowerBound < $1.positions.lowerBound }) {
      try reader.read(block, from: block.positions.lowerBound) { try write(reader.coder.lines(of: $0)) }
    }
  }

  private func holds(_ position: Int) -> Bool {
    let before = blocks.countOfPrefix { $0.positions.upperBound <= position }
    return before < blocks.count && blocks[before].positions.contains(position)
  }

  /// False where the file is empty, or a kill cut the header off. It throws where the file begins with anything else.
  private static func hasHeader(_ file: OpenFile, _ coder: RowCoder) throws(SweepError) -> Bool {
    let (header, mark) = (coder.header, LineReader.byteOrderMark)
    // An editor may have added the mark, and a carriage return to each line.
    let room = header.count + mark.count + coder.headerLines.count
    let bytes = try file.bytes(at: 0..<room)
    let found = bytes.dropFirst(bytes.starts(with: mark) ? mark.count : 0).filter { $0 != 0x0D }
    if found.starts(with: header) { return true }
    if header.starts(with: found), file.size < room { return false }
    let (part, theirs, ours) = coder.recipe.difference(to: try file.recipe()) ?? ("form", "another", "this version's")
    throw .otherRecipe(file: file.path, part: part, found: theirs, expected: ours)
  }
}

extension OpenFile {
  /// What a file of rows begins with.
  func recipe() throws(SweepError) -> SweepRecipe {
    var lines = LineReader(self)
    guard let recipe = try lines.next().flatMap(SweepRecipe.init(line:)) else {
      throw .notRows(file: path, line: 1, expected: "the recipe of a sweep")
    }
    return recipe
  }
}
