import Timelines

/// The first pass: frames every line of every file, asks the rules, and notes who is who.
struct LogReader {
  var session: Session
  var framer: Framer
  var book: RuleBook
  private var skimmer: Skimmer?
  /// Whether the last line told nothing. Such lines come in runs, and a glance at any other one is wasted.
  private var wasDull = false
  var wordings = Wordings()
  var record = Record()
  var ahead = Record()
  /// For each node the time up to which its lines have been read, and its last known term.
  private var clocks: [Int64?] = []
  var terms: [Int?] = []
  /// Whose name the history of the record has.
  private var speaker: Int?
  /// For each node the events with coarse stamps that a later line may still bound.
  var coarse: [[Int]] = []
  /// The receipt on the current line.
  var lastReceipt: Int?
  /// How many entries lines have told by their number alone.
  var countedEntries = 0
  /// The order that vector clocks tell.
  private var order = CausalOrder([])
  /// The group that is told of, where nodes take part in several.
  var group: String?
  /// The first time of all logs that did not tell its whole date.
  private var firstUndated: Int64?
  /// What the node of the current line knew of the others.
  var clock: VectorClock?
  /// The files of which it was reported that their time runs backwards.
  private var runsBackwards = Set<String>()
  private var repetitions = Repetitions()
  /// For each node what its current process has said.
  var boots: [Boot] = []
  /// The starts in the current file that follow another process, in order.
  var returns: [Return] = []

  init(_ session: Session) {
    self.session = session
    let date = session.options.date.map { (Int64($0.year), Int64($0.month), Int64($0.day)) }
    framer = Framer(session.mapping, zone: session.options.zoneOffset, date: date ?? (2_000, 1, 1))
    book = RuleBook(session.mapping)
    skimmer = Skimmer(session.mapping)
  }

  static func read(_ files: [ImportFile], into session: inout Session) throws(ImportError) {
    var reader = LogReader(session)
    reader.session.files = files.map(\.baseName)
    var lines = files.map { LogLines($0, &reader.framer) }
    for (file, lines) in zip(files, lines) {
      if let remark = lines.remark { reader.session.report.find(.note, "\(file.baseName): \(remark)") }
    }
    try reader.chooseGroup(files, lines)
    /// The place among those given of each file that is read; a `cat` of several logs is read as these.
    var places = Array(files.indices)
    var owners = Owners(files, lines, group: reader.group, &reader.framer)
    if !session.mapping.namesNodes, owners.mixed != nil || files.count == 1 || lines.contains(where: \.isLong) {
      let parts = zip(files, lines).map { $1.parts(of: $0.bytes, &reader.framer) }
      let split = parts.indices.flatMap { place in parts[place].map { _ in place } }
      if split != places {
        let named = Owners(split.map { files[$0] }, Array(parts.joined()), group: reader.group, &reader.framer)
        if named.mixed == nil, named.count > owners.count {
          (places, lines, owners) = (split, Array(parts.joined()), named)
        } else if files.count == 1, owners.count == 1, owners.mixed == nil {
          try LogLines.refuseSeveralLogs(parts[0], in: files[0])
        }
      }
    }
    if let mixed = owners.mixed, !session.mapping.namesNodes {
      throw .severalNodes(file: files[mixed.file].baseName, nodes: mixed.nodes)
    }
    for (name, given) in owners.renamed { reader.session.nodes.rename(name, to: given) }
    let parts = places.map { files[$0] }
    if session.mapping.hasClocks {
      reader.readClocks(parts, &lines)
    } else if !session.mapping.namesNodes {
      for name in owners.sorted { _ = reader.session.makeNode(name) }
    }
    // Room costs nothing until it is used, and drafts are large to move.
    let (lineCount, byteCount) = (lines.reduce(0) { $0 + $1.ranges.count }, files.reduce(0) { $0 + $1.bytes.count })
    reader.session.drafts.reserveCapacity(min(2 * lineCount, byteCount / 100))
    for part in reader.order(parts, lines, owners) {
      try reader.read(parts[part], lines[part], number: places[part], part: part, owners)
    }
    session = reader.session
    session.nodes.shortenNames()
  }

  /// Reads what every line says its node knew, and orders lines without times by it.
  private mutating func readClocks(_ files: [ImportFile], _ lines: inout [LogLines]) {
    var isTimed = false
    let known = zip(files, lines).map { file, lines in
      lines.ranges.map { line -> (node: String?, clock: VectorClock?) in
        guard framer.frame(file.bytes, line, into: &record), let node = record.node else { return (nil, nil) }
        guard let text = framer.mapping.framings[record.framing].clock.flatMap({ record.field($0) }) else {
          return (node, nil)
        }
        isTimed = isTimed || record.hasTime
        return (node, VectorClock(host: node, Slice(record.buffer.bytes, text)))
      }
    }
    let all = known.joined().compactMap(\.clock)
    // Lines in no order of their own leave that of the lanes to the names.
    if !isTimed {
      for host in Set(all.map(\.host)).sorted(by: { ($0.count, $0) < ($1.count, $1) }) { _ = session.makeNode(host) }
    }
    var seen: [String: VectorClock] = [:]
    for clock in all {
      let event = "\(clock.host) \(clock.own)"
      if let other = seen.updateValue(clock, forKey: event), other != clock {
        session.report.find(
          .warning,
          "\(clock.host) counts event \(clock.own) twice: these are logs of two executions, which lie over each other; "
            + "read one at a time")
        break
      }
    }
    order = CausalOrder(all)
    for index in lines.indices {
      lines[index].arrange(known[index].map(\.clock), of: known[index].map(\.node), isTimed: isTimed)
    }
  }

  /// The order in which to read: as given, but files of one node by the time of their first line.
  private mutating func order(_ files: [ImportFile], _ lines: [LogLines], _ owners: Owners) -> [Int] {
    var order = Array(files.indices)
    var groups: [String: [Int]] = [:]
    for index in order { groups[owners.name(file: index, collected: ""), default: []].append(index) }
    for key in groups.keys.sorted() {
      guard let places = groups[key], places.count > 1 else { continue }
      let starts = places.map { peek(files[$0].bytes, lines[$0].ranges, from: 0) ?? .max }
      let sorted = places.indices.sorted { (starts[$0], $0) < (starts[$1], $1) }
      for (place, index) in zip(places, sorted) { order[place] = places[index] }
    }
    return order
  }

  /// The time of the next framed line, looking at no more than 50.
  private mutating func peek(_ bytes: [UInt8], _ lines: [Range<Int>], from first: Int) -> Int64? {
    for line in lines[min(first, lines.count)...].prefix(50)
    where framer.frame(bytes, line, into: &ahead) && ahead.hasTime {
      return ahead.stamp.microseconds
    }
    return nil
  }

  private mutating func read(
    _ file: ImportFile, _ lines: LogLines, number: Int, part: Int, _ owners: Owners
  ) throws(ImportError) {
    var canContinue = false
    /// By what a tool calls it.
    var nodes: [String: Int] = [:]
    /// That of lines that no tool names, as most are: it is asked for on every line.
    var own: Int?
    /// Whose line the last one was: those of a document need not say it.
    var last: Int?
    var (untimed, level): (Int64, Int64?) = (0, nil)
    var cut = CutLines(width: lines.ranges)
    repetitions.open(file.bytes, lines.ranges)
    defer {
      if repetitions.count > 0 {
        session.report.find(.note, "\(file.baseName): \(repetitions.count) lines had been read before, and count once")
      }
      if cut.areUsual, !session.remarks.contains(CutLines.reservation) { session.remarks.append(CutLines.reservation) }
      if let remark = cut.remark(file.bytes) { session.report.find(.note, "\(file.baseName): \(remark)") }
    }
    session.report.lines += file.passed
    session.report.framed += file.passed
    /// The last time that did not tell its whole date, and how many days or years have passed that such times do not tell.
    var (undated, passed): (Int64?, Int64) = (nil, 0)
    let (namesNodes, hasClocks) = (session.mapping.namesNodes, session.mapping.hasClocks)
    for (index, line) in lines.ranges.enumerated() {
      if repetitions.continues(at: index) { continue }
      session.report.lines += 1
      if wasDull, let own, skim(file.bytes, line, own) {
        canContinue = true
        continue
      }
      guard framer.frame(file.bytes, line, into: &record) else {
        // A line that is damaged behind a dull sentence counts the same wherever it stands.
        if !wasDull, let own, skim(file.bytes, line, own) {
          canContinue = true
        } else if canContinue, framer.continues(file.bytes, line) {
          session.report.continuations += 1
        } else {
          session.report.unmatched += 1
          cut.absorb(line)
        }
        continue
      }
      canContinue = true
      session.report.framed += 1
      if let other = record.group, other != group {
        // The process is that of all its groups.
        if record.hasTime, let node = record.node.map({ nodes[$0] }) ?? own {
          noteLife(of: node, at: record.stamp.microseconds)
        }
        continue
      }
      clock = lines.clocks.isEmpty ? nil : lines.clocks[index]
      if !record.hasTime {
        // Among lines with clocks, one without belongs to the step of that above it.
        level = clock.map { Int64(order.level(of: $0)) } ?? level
        untimed = level.map { clock == nil ? max($0, last.flatMap { clocks[$0] } ?? 0) : $0 } ?? untimed + 1
        record.stamp.microseconds = untimed
      }
      if let pattern = session.mapping.framings[record.framing].pattern, !pattern.hasYear {
        let period: Int64 = (pattern.hasDay ? framer.daysOfYear : 1) * 86_400_000_000
        // Midnight or New Year has passed when it is suddenly much earlier.
        if let latest = undated ?? firstUndated, record.stamp.microseconds + passed < latest - period / 2 {
          passed += period
        }
        record.stamp.microseconds += passed
        undated = record.stamp.microseconds
        firstUndated = firstUndated ?? undated
      }
      let collected = record.node ?? ""
      let node: Int?
      if let name = namesNodes ? ownerOfRule() : nil {
        node = session.makeNode(name)
      } else if collected.isEmpty, hasClocks || file.lineNumbers != nil && namesNodes {
        guard let last else { continue }
        node = last
      } else {
        let known = collected.isEmpty ? own : nodes[collected]
        node = known ?? session.makeNode(owners.name(file: part, collected: collected))
        if collected.isEmpty { own = node } else { nodes[collected] = node }
      }
      guard let node else {
        throw .tooManyNodes(file: file.name, line: lines.numbers[index], limit: NodeTable.limit)
      }
      last = node
      if record.hasTime, node < clocks.count, let before = clocks[node],
        before - record.stamp.microseconds >= max(1, record.stamp.resolution), repetitions.begins(at: index)
      {
        session.report.lines -= 1
        session.report.framed -= 1
        continue
      }
      noteTiming()
      let time = place(node, file, lines, index)
      apply(node, time, SourceLine(file: number, line: lines.numbers[index]))
    }
    findLastLines(in: file, lines, number: number, of: own.map { nodes.merging(["": $0]) { $1 } } ?? nodes)
  }

  /// Takes a line that tells nothing but that its node lives; false when it has to be read in full.
  private mutating func skim(_ bytes: [UInt8], _ line: Range<Int>, _ node: Int) -> Bool {
    guard coarse[node].isEmpty, let glance = bytes.withUnsafeBufferPointer({ skimmer?.glance($0, line) }),
      let stamp = framer.stamp(bytes, glance.time, framing: 0), noteLife(of: node, at: stamp.microseconds)
    else { return false }
    session.report.framed += 1
    return true
  }

  /// Notes that a node has printed a line; false, and nothing is noted, for its first and for one whose time may be damage.
  @discardableResult
  private mutating func noteLife(of node: Int, at time: Int64) -> Bool {
    guard let before = clocks[node], time >= before, time - before < Self.leap else { return false }
    if time - before >= Session.Life.silence { session.lives[node].addSilence(from: before, to: time) }
    session.lives[node].last = time
    clocks[node] = time
    return true
  }

  /// A time that is so much later than that of the line before may be damage.
  private static let leap: Int64 = 3_600_000_000

  /// The node that the rule of the current line says it is about.
  private mutating func ownerOfRule() -> String? {
    guard let index = book.rule(for: &record), let name = session.mapping.rules[index].node?.evaluate(&record) else {
      return nil
    }
    return session.mapping.rules[index].host?.evaluate(&record).map { NodeTable.name(name, on: $0) } ?? name
  }

  private mutating func noteTiming() {
    let format = session.mapping.framings[record.framing].time
    guard record.hasTime, format != .step else { return }
    session.hasTimes = true
    let isDated = session.mapping.framings[record.framing].pattern?.hasYear ?? true
    if format != .runNanoseconds, isDated || session.options.date != nil { session.hasWallClock = true }
  }

  /// The time of the current line on its node's own clock: never before the line above it.
  ///
  /// Stamps are cut to their unit, so a coarse stamp among finer ones comes to lie just after the line above it.
  private mutating func place(_ node: Int, _ file: ImportFile, _ lines: LogLines, _ index: Int) -> Int64 {
    while clocks.count <= node {
      clocks.append(nil)
      terms.append(nil)
      boots.append(Boot())
      coarse.append([])
    }
    var time = record.stamp.microseconds
    let before = clocks[node]
    // A time of day says nothing of the day, which has been found out by now.
    let isDated = session.mapping.framings[record.framing].pattern?.hasYear ?? true
    if isDated, before.map({ time - $0 > Self.leap }) ?? true,
      let next = peek(file.bytes, lines.ranges, from: index + 1),
      time - next > Self.leap
    {
      session.report.find(
        .warning,
        "\(file.baseName):\(lines.numbers[index]): the time is far later than that of the next line; it was not used")
      time = before ?? next
    }
    if let before, time < before {
      if before - time > max(1_000_000, record.stamp.resolution), runsBackwards.insert(file.name).inserted {
        session.report.find(
          .warning,
          "\(file.baseName): time runs backwards, first at line \(lines.numbers[index]); the order of the lines was kept"
        )
      }
      time = before
    }
    if let before, time - before >= Session.Life.silence { session.lives[node].addSilence(from: before, to: time) }
    session.lives[node].first = min(session.lives[node].first, time)
    session.lives[node].last = max(session.lives[node].last, time)
    return time
  }

  private mutating func apply(_ node: Int, _ time: Int64, _ source: SourceLine) {
    let lastSeen = clocks[node]
    clocks[node] = time
    let unit = record.stamp.resolution
    boundCoarseEvents(
      of: node, at: time, by: max(time, record.stamp.microseconds + unit - 1), isFine: unit <= Self.fineUnit)
    lastReceipt = nil
    (record.hasHistory, record.history.lastTerm) = (true, terms[node])
    if speaker != node { (speaker, record.history.nodeName) = (node, session.name(node)) }
    let shortlist = book.shortlist(for: record)
    wasDull = shortlist.isDull
    book.forEachIdentity(of: shortlist, in: &record) { identity, record in
      wasDull = false
      session.identify(identity, in: &record, of: node, source)
    }
    guard let index = book.rule(of: shortlist, for: &record) else {
      if shortlist.isDull { skimmer?.learn(record.sentence) }
      return
    }
    session.report.ruled += 1
    session.report.hits[index].count += 1
    for emit in session.mapping.rules[index].emits
    where emit.conditions.isEmpty || RuleBook.hold(emit.conditions, &record) {
      add(emit, rule: index, at: Place(node: node, time: time, lastSeen: lastSeen, source: source))
    }
  }
}

extension Session {
  /// Notes what an identity has found in a line of `node`.
  fileprivate mutating func identify(_ identity: Identity, in record: inout Record, of node: Int, _ source: SourceLine)
  {
    guard let id = identity.id.evaluate(&record) else { return }
    if identity.isMember { nodes.addMember(id) }
    if let name = identity.name?.evaluate(&record) { nodes.call(id, name) }
    if let other = identity.also?.evaluate(&record) { nodes.join(id, other) }
    if identity.name != nil || identity.also != nil, identity.node == nil { return }
    var owner = node
    if let template = identity.node {
      guard let name = template.evaluate(&record), let other = makeNode(name) else { return }
      owner = other
    }
    if !nodes.tie(id, to: owner) {
      report.find(.warning, "\(place(source)): \(id) is \(nodes.display(id)) and \(name(owner))")
    }
  }
}
