import Timelines

/// Reads a log piece by piece and keeps the lines that may tell something, so that memory grows with what a log says and not with its
/// length.
///
/// What it leaves out are lines that only show that their node lives: no rule takes them. One in a quarter of
/// a second stays, and those on both sides of a silence, so that an import finds the same in what is kept as in the whole file. Where
/// many lines tell something, stretches are kept whole.
public struct LogSieve {
  private var framer: Framer
  private var book: RuleBook
  private var skimmer: Skimmer
  private var record = Record()
  /// Sentences that a rule may take.
  private var telling = SentenceSet()

  private var kept: [UInt8] = []
  private var numbers: [Int] = []
  /// See ``ImportFile/plainLines``.
  private var plainLines: [Range<Int>]? = []
  private var passed = 0
  /// The beginning of a line of which the rest is still to come.
  private var rest: [UInt8] = []
  private var number = 0
  /// When the last line was printed that was kept and has a time.
  private var last: Int64?
  /// The last line that was left out, in the piece that is being read; a copy of it where it is from the one before.
  private var pending: (line: Range<Int>, number: Int, time: Int64, copy: [UInt8]?)?

  /// Of the lines that were looked at since the last decision, how many there were and how many may tell something.
  private var tally = (seen: 0, telling: 0)
  /// Up to this line all stay without a look.
  private var unsieved = first
  private var leap = sample

  /// Where a quarter of so many lines may tell something, to look at each costs more than the others weigh. Then twice as many stay
  /// unseen, and twice as many again each time that it is still so, up to 16,384.
  private static let sample = 256
  /// Importers are chosen by the first lines, which stay whatever they say.
  private static let first = 5_000

  /// Nil where lines say more than their time and sentence, or where no importer understands the files.
  /// - Parameters:
  ///   - heads: The first lines of each file.
  ///   - format: The importer that is to read the files, if it is not found by their first lines.
  ///   - mappingFile: The user's own in its place.
  public init?(for heads: [ImportFile], format: String = "auto", mappingFile: ImportFile? = nil) {
    let choice: Mapping? =
      if let mappingFile {
        try? MappingReader.read(String(decoding: mappingFile.bytes, as: UTF8.self), file: mappingFile.name)
      } else if format == "auto" {
        try? ImporterCatalog.recognise(heads, zone: 0).mapping
      } else {
        try? ImporterCatalog.mapping(named: format)
      }
    guard let choice else { return nil }
    self.init(choice)
  }

  init?(_ mapping: Mapping) {
    guard let skimmer = Skimmer(mapping) else { return nil }
    self.skimmer = skimmer
    framer = Framer(mapping, zone: 0, date: (2_000, 1, 1))
    book = RuleBook(mapping)
  }

  /// Makes room for a file of that size, which costs nothing as far as it is not used.
  public mutating func expect(bytes: Int) {
    kept.reserveLargePages(for: min(bytes + 1, 1 << 30))
    // Few lines are shorter.
    let lines = min(bytes, 1 << 30) / 128
    numbers.reserveCapacity(lines)
    plainLines?.reserveCapacity(lines)
  }

  /// Takes in the next bytes of the file, which may end in the middle of a line.
  public mutating func add(_ piece: [UInt8]) {
    if piece.place(of: 0x1B) != nil { plainLines = nil }
    var start = 0
    if !rest.isEmpty {
      guard let stop = piece.place(of: 0x0A) else {
        rest += piece
        return
      }
      let line = rest + piece[..<stop]
      take(line, 0..<line.count)
      copyPending(from: line)
      start = stop + 1
    }
    while let stop = piece.place(of: 0x0A, from: start) {
      take(piece, start..<stop)
      start = stop + 1
    }
    rest = Array(piece[start...])
    copyPending(from: piece)
  }

  /// The bytes in which the pending line lies are about to go.
  private mutating func copyPending(from bytes: [UInt8]) {
    if let line = pending?.line, pending?.copy == nil { pending?.copy = Array(bytes[line]) }
  }

  /// What was kept of the file, as an import takes it.
  public mutating func file(node: String?, name: String) -> ImportFile {
    if !rest.isEmpty { take(rest, 0..<rest.count) }
    keepPending(rest)
    if kept.last == 0x0A { kept.removeLast() }
    var file = ImportFile(node: node, name: name, bytes: kept)
    if passed > 0 { (file.keptLines, file.passed) = (numbers, passed) }
    // A last line that is empty is none, and a byte order mark moves all.
    if plainLines?.last?.isEmpty == false, file.bytes.count == kept.count { file.plainLines = plainLines }
    return file
  }

  private mutating func take(_ bytes: [UInt8], _ line: Range<Int>) {
    number += 1
    guard number > unsieved else {
      keepPending(bytes)
      return keep(bytes, line, number, at: nil)
    }
    let tells = sieve(bytes, line)
    tally = (tally.seen + 1, tally.telling + (tells ? 1 : 0))
    guard tally.seen == Self.sample else { return }
    let isDense = tally.telling * 4 >= tally.seen
    leap = isDense ? min(2 * leap, 64 * Self.sample) : Self.sample
    if isDense { unsieved = number + leap }
    tally = (0, 0)
  }

  /// Keeps a line or leaves it out; false for one that tells nothing, whichever it is.
  private mutating func sieve(_ bytes: [UInt8], _ line: Range<Int>) -> Bool {
    guard let head = bytes.withUnsafeBufferPointer({ skimmer.head($0, line) }),
      let stamp = framer.stamp(bytes, head.time, framing: 0),
      stamp.resolution <= LogReader.fineUnit
    else {
      // Of a line without a time nobody knows how long it was silent before.
      keepPending(bytes)
      keep(bytes, line, number, at: nil)
      return true
    }
    let time = stamp.microseconds
    if let last, time - last >= Session.Life.silence { keepPending(bytes) }
    let isDull = isDull(bytes, line, head)
    if isDull, let last, time >= last, time - last < Session.Life.silence {
      pending = (line, number, time, nil)
      passed += 1
      return false
    }
    pending = nil
    keep(bytes, line, number, at: time)
    return !isDull
  }

  /// Whether a line tells nothing. Sentences are looked into when they come up first.
  private mutating func isDull(_ bytes: [UInt8], _ line: Range<Int>, _ head: Skimmer.Glance) -> Bool {
    let (isKnown, tells) = bytes.withUnsafeBufferPointer { buffer in
      (skimmer.isDull(buffer, head), telling.contains(buffer, head.sentence))
    }
    if isKnown { return true }
    guard framer.frame(bytes, line, into: &record), record.framing == 0 else { return false }
    if !tells {
      if book.shortlist(for: record).isDull {
        skimmer.learn(record.sentence)
      } else {
        telling.insertShort(record.sentence)
      }
    }
    // A rule may want the sentence and not its fields, as that of writes does with the reads of a debug log.
    return book.passesOver(&record)
  }

  private mutating func keepPending(_ bytes: [UInt8]) {
    guard let pending else { return }
    self.pending = nil
    passed -= 1
    let (source, line) = pending.copy.map { ($0, 0..<$0.count) } ?? (bytes, pending.line)
    keep(source, line, pending.number, at: pending.time)
  }

  private mutating func keep(_ bytes: [UInt8], _ line: Range<Int>, _ number: Int, at time: Int64?) {
    plainLines?.append(kept.count..<kept.count + line.count)
    bytes.withUnsafeBufferPointer { bytes in
      let letters = UnsafeBufferPointer(rebasing: bytes[line])
      if letters.last == 0x0D || ImportFile.mayBePart(letters) { plainLines = nil }
      kept.append(contentsOf: letters)
    }
    kept.append(0x0A)
    numbers.append(number)
    last = time ?? last
  }
}
