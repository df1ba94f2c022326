import Timelines

/// Reads the texts of events. Events that say the same share one table of them.
///
/// Most do, but for their terms, which are kept as numbers. Such a table is made once and freed once, and the later passes, which ask
/// every event for a text or two, find it in the processor's cache.
struct Wordings {
  struct Wording {
    var values: SmallTable<Attribute, String> = [:]
    var verdict = Verdict.unknown
    /// Whether a text waits for the name of a node.
    var hasMarkers = false
  }

  /// Where the texts of the current event lie in its record's buffer, in the order of ``Emit/variables``.
  private var places: [Range<Int>?] = []
  /// The current event's kind and texts as one string of bytes.
  private var key = ByteBuffer()
  private var keys = SentenceSet()
  /// By the numbers of their keys.
  private var recent: [Wording] = []

  /// The texts that a number stands for, until the next ones are read.
  subscript(number: Int) -> Wording { @inline(__always) _read { yield recent[number] } }

  /// The number of what `emit` says in the line of `record`, and its term where that is a number. Nil when a text is missing without
  /// which it is no event.
  mutating func read(_ emit: Emit, _ record: inout Record) -> (wording: Int, term: Int?)? {
    let start = record.buffer.end
    defer { record.buffer.cut(at: start) }
    var term: Int?
    places.removeAll(keepingCapacity: true)
    key.cut(at: 0)
    append(Int(bitPattern: ObjectIdentifier(emit)))
    for index in emit.variables.indices {
      let attribute = emit.variables[index].attribute
      var place = emit.variables[index].template.place(in: &record)
      if place == nil, emit.kind.attributes.required.contains(attribute) { return nil }
      if attribute == .term, let number = place.flatMap({ Int(record.buffer.text($0)) }) {
        (term, place) = (number, nil)
      }
      places.append(place)
      append(place?.count ?? -1)
      if let place { key.append(record.buffer.bytes, place) }
    }
    let known = key.bytes.withUnsafeBufferPointer { keys.number(of: $0, 0..<key.end) }
    return (known ?? add(emit, &record), term)
  }

  @inline(__always) private mutating func append(_ number: Int) {
    key.append(atMost: 8) { _, new in
      UnsafeMutableRawBufferPointer(new).storeBytes(of: Int64(number), as: Int64.self)
      return 8
    }
  }

  private mutating func add(_ emit: Emit, _ record: inout Record) -> Int {
    var wording = Wording()
    wording.values.reserveCapacity(emit.values.pairs.count)
    for (attribute, text) in emit.constants { wording.values.add(text, for: attribute) }
    for index in places.indices {
      guard let place = places[index] else { continue }
      wording.values.add(record.text(place), for: emit.variables[index].attribute)
    }
    wording.hasMarkers = wording.values.pairs.contains { NodeMarker.isIn($0.value) }
    wording.verdict = wording.values[.verdict].flatMap { Verdict(rawValue: $0) } ?? .unknown
    if keys.isFull {
      keys.removeAll()
      recent.removeAll(keepingCapacity: true)
    }
    keys.insert(key.bytes, 0..<key.end)
    recent.append(wording)
    return recent.count - 1
  }
}
