import Timelines

/// The timeline that was imported from the log of one node, as a witness in an import of the whole cluster.
struct HostTimeline {
  /// The setting under which such a timeline says what others call its node.
  static let idKey = "node-id"

  let file: String
  let format: String
  let timeline: Timeline
  /// Whose log it was.
  let node: NodeID
  /// Microseconds since 1970.
  let origin: Int64
  private let logs: [String]

  init(_ source: ImportFile) throws(ImportError) {
    let file = source.baseName
    let timeline: Timeline
    do { timeline = try Timeline(reading: source.bytes, named: file) } catch { throw .badTimeline(error.description) }
    guard case .imported(let format, let logs) = timeline.header.source else {
      throw .badLine(file: file, line: 1, found: "no import", expected: "one like the timelines beside it")
    }
    let speakers = Set(
      timeline.events.indices.filter { timeline.sourceLine(ofEvent: $0) != nil }.map { timeline.events[$0].node })
    guard speakers.count == 1, let node = speakers.first, node != .network else {
      throw .badLine(file: file, line: 1, found: "not the import of one node's log alone", expected: Self.together)
    }
    guard let origin = timeline.header.origin.flatMap({ TimeReader.read($0)?.microseconds }) else {
      throw .badLine(file: file, line: 1, found: "no 'origin'", expected: "an import that knows its day (--date)")
    }
    (self.file, self.format, self.timeline, self.node, self.origin, self.logs) = (
      file, format, timeline, node, origin, logs
    )
  }

  private static let together = "one such for each node, without --faults and --messages; or import the logs together"

  func refusal(_ found: String, expected: String = together, line: Int = 1) -> ImportError {
    .badLine(file: file, line: line, found: found, expected: expected)
  }

  /// The group that it tells of, where its node takes part in several.
  var group: String? { timeline.events.indices.lazy.compactMap(timeline.group(ofEvent:)).first.map(timeline.text) }

  func time(_ instant: Instant) -> Int64 { origin + instant.microseconds }

  /// Adds the node with what its log said.
  func read(into session: inout Session) throws(ImportError) {
    let name = timeline.name(node)
    guard session.nodes.existing(name) == nil else {
      throw refusal("a second timeline of \(name)", expected: "one for each node; name it at the import: NODE=FILE")
    }
    guard let own = session.makeNode(name) else { throw .tooManyNodes(file: file, line: 1, limit: NodeTable.limit) }
    for setting in timeline.header.settings where setting.key == Self.idKey {
      _ = session.nodes.tie(setting.value, to: own)
    }
    for other in timeline.nodes where other != name { session.nodes.addMember(other) }
    let system = timeline.header.system
    if system != session.mapping.system, !session.systems.contains(system) { session.systems.append(system) }
    session.remarks += timeline.header.remarks.filter { $0.hasPrefix("the times of \(name) ") }
    session.lives[own] = life()
    var reader = HostReader(self, node: own, firstFile: session.files.count, mapping: session.mapping)
    session.files += logs
    for index in timeline.events.indices { try reader.read(event: index, into: &session) }
  }

  /// Lines that told nothing are not in a timeline: between two that are, the node may have been silent.
  private func life() -> Session.Life {
    var life = Session.Life(first: origin, last: time(timeline.header.end))
    let told = timeline.events.indices.filter { index in
      let event = timeline.events[index]
      return timeline.sourceLine(ofEvent: index) != nil && (event.kind != .crash || event.provenance != .inferred)
    }
    let times = [life.first] + told.map { time(timeline.events[$0].time) } + [life.last]
    for (start, end) in zip(times, times.dropFirst()) where end - start >= Session.Life.silence {
      life.addSilence(from: start, to: end)
    }
    return life
  }
}
