import StrictYAML
import Timelines

extension DialectReader {
  static let machineKeys = ["when", "setting", "tells", "each", "stored", "nouns", "states", "ways"]
  static let stateKeys = ["state", "role", "word", "look", "when", "enters"]
  static let stageKeys = stateKeys + ["with", "stored"]
  static let wayKeys = ["from", "to", "cause", "unless"]
  static let entryKeys = [
    "event", "role", "type", "value", "reason", "code", "from", "been", "not-been", "after", "heard", "newer",
    "function", "first", "conflict", "cause", "stays",
  ]

  /// One machine, or a list of which the first that fits a run is taken.
  func readMachines(_ node: Node, _ dialect: Dialect) throws(DialectError) -> [MachineForm] {
    guard let items = node.list else { return [try machine(node, dialect)] }
    guard !items.isEmpty else { throw error(node, "an empty list", "a table with states for machine") }
    var machines: [MachineForm] = []
    for item in items { machines.append(try machine(item, dialect)) }
    return machines
  }

  private func machine(_ node: Node, _ dialect: Dialect) throws(DialectError) -> MachineForm {
    let map = try DialectMap(node, file: file, expected: "a table with states for machine")
    try map.allow(Self.machineKeys)
    var machine = MachineForm()
    if let word = try choice(map, "when", of: MachineForm.Condition.allCases.map(\.rawValue)),
      let condition = MachineForm.Condition(rawValue: word)
    {
      machine.condition = condition
    }
    if let node = map["setting"] { machine.setting = try setting(node) }
    machine.subject = try choice(map, "each", of: StateMachine.Subject.allCases.map(\.rawValue))
      .flatMap(StateMachine.Subject.init)
    machine.isStored = try map.flag("stored")
    machine.wordsAreNouns = try map.flag("nouns")
    machine.states = try states(try map.list("states"), with: Self.stateKeys, dialect)
    guard !machine.states.isEmpty else {
      throw map.error("a machine without states", expected: "the key states: a list")
    }
    for item in try map.list("ways") { machine.ways.append(try way(item, machine, dialect)) }
    machine.tale = try tale(map, machine)
    return machine
  }

  private func setting(_ node: Node) throws(DialectError) -> Header.Parameter {
    let parts = (node.text ?? "").split(separator: "=", maxSplits: 1).map(String.init)
    guard parts.count == 2 else { throw error(node, "no setting with a value", "one such as strategy=direct-mail") }
    return Header.Parameter(key: parts[0], value: parts[1])
  }

  /// The states of a machine that is only drawn along lanes, or `none`.
  func readStages(_ top: DialectMap, _ dialect: Dialect) throws(DialectError) -> [MachineForm.State] {
    if top["stages"]?.text == "none" { return [] }
    let items = try top.list("stages")
    let stages = try states(items, with: Self.stageKeys, dialect)
    guard let first = items.first, stages[0].look != .plain else { return stages }
    throw error(first, "a first stage with a look", "a plain one, in which every node begins")
  }

  private func states(_ items: [Node], with keys: [String], _ dialect: Dialect) throws(DialectError) -> [MachineForm
    .State]
  {
    var states: [MachineForm.State] = []
    for item in items {
      let state = try self.state(item, with: keys, dialect)
      guard !states.contains(where: { $0.key == state.key }) else {
        throw error(item, "the state \"\(state.key)\" a second time", "each state once")
      }
      states.append(state)
      guard states.count <= Self.mostStates else {
        throw error(item, "more than \(Self.mostStates) states", "as many as a picture has room for")
      }
    }
    try checkOrigins(of: items, states)
    return states
  }

  private static let mostStates = 30

  /// What the headline counts has its place among the states.
  private func tale(_ map: DialectMap, _ machine: MachineForm) throws(DialectError) -> StateTale? {
    guard let word = try choice(map, "tells", of: StateTale.allCases.map(\.rawValue)),
      let tale = StateTale(rawValue: word)
    else { return nil }
    if tale.fits(machine.states.map(\.look)) { return tale }
    throw error(map["tells"] ?? map.node, "tells: \(word)", "\(tale.expected) for that")
  }

  // MARK: States

  private func state(_ node: Node, with keys: [String], _ dialect: Dialect) throws(DialectError) -> MachineForm.State {
    let map = try DialectMap(node, file: file, expected: "a table such as {role: leader, look: ruling} in states")
    try map.allow(keys)
    let role = try map.string("role")
    if let role, !dialect.roles.contains(where: { $0.name == role }) {
      let names = dialect.roles.map(\.name)
      throw error(
        map["role"] ?? node, "the unknown role \"\(role)\"\(hint(role, among: names))", "one of \(list(names))")
    }
    let word = try map["state"].map { node throws(DialectError) in try template(node, "state", dialect) }
    guard let key = word ?? role, word == nil || role == nil else {
      throw map.error(
        word == nil ? "a state without a name" : "a state with both state and role", expected: "one of state, role")
    }
    var state = MachineForm.State(
      key: key,
      word: try map["word"].map { node throws(DialectError) in
        try template(node, "word", dialect)
      } ?? word)
    if let look = try choice(map, "look", of: StateLook.allCases.map(\.rawValue)) {
      state.look = StateLook(rawValue: look) ?? .plain
    }
    state.detail = try choice(map, "with", of: StateMachine.Detail.allCases.map(\.rawValue))
      .flatMap(StateMachine.Detail.init)
    state.isStored = try map.flag("stored")
    state.isOnlyWhereSeen = try choice(map, "when", of: ["always", "seen"]) == "seen"
    for item in try map.list("enters") { state.entries.append(try entry(item, role: role, dialect)) }
    if map["enters"] == nil, let role {
      var entry = StateEntry()
      entry.roles = [role]
      state.entries = [entry]
    }
    guard !state.isOnlyWhereSeen || role != nil else {
      throw error(map["when"] ?? node, "when: seen", "it beside a role: no other state is seen before it is entered")
    }
    return state
  }

  private func list(_ names: [String]) -> String { names.joined(separator: ", ") }

  private func entry(_ node: Node, role: String?, _ dialect: Dialect) throws(DialectError) -> StateEntry {
    let map = try DialectMap(node, file: file, expected: "a table such as {event: decide} in enters")
    try map.allow(Self.entryKeys)
    var entry = StateEntry()
    let events = EventKind.allCases.map(\.word)
    if let word = try choice(map, "event", of: events) {
      entry.event = EventKind.allCases.first { $0.word == word } ?? .state
    }
    let roles = try map.texts("role").map(\.text)
    entry.roles = roles.isEmpty ? role.map { [$0] } : roles
    if entry.event != .state { entry.roles = nil }
    if let types = map["type"] { entry.types = try patterns(types, "type") }
    entry.value = try map.string("value")
    entry.reason = try map.string("reason").map { $0 == "none" ? "" : Self.reasonCode($0) }
    if let codes = map["code"] {
      guard entry.event == .note || entry.event == .response else {
        throw error(codes, "code of an event that is no note", "event: note or response beside it")
      }
      entry.codes = try map.texts("code").map(\.text)
    }
    entry.function = try map.string("function")
    if map["first"] != nil { entry.isFirst = try map.flag("first") }
    for (key, kind) in [("function", EventKind.request), ("first", .append)] where entry.event != kind {
      guard let value = map[key] else { continue }
      throw error(value, "\(key) of an event that is no \(kind.word)", "event: \(kind.word) beside it")
    }
    let from = try map.texts("from").map(\.text)
    if !from.isEmpty { entry.from = from == ["none"] ? .nothing : .states(from) }
    if let key = try map.string("been") { entry.been = (key, true) }
    if let key = try map.string("not-been") { entry.been = (key, false) }
    if let word = try choice(map, "after", of: events), let kind = EventKind.allCases.first(where: { $0.word == word })
    {
      entry.after = .event(kind)
    }
    if let heard = map["heard"] { entry.after = .hearing(try patterns(heard, "heard")) }
    if map["newer"] != nil { entry.isNewer = try map.flag("newer") }
    if map["conflict"] != nil { entry.isInConflict = try map.flag("conflict") }
    if let cause = map["cause"] { entry.cause = try template(cause, "cause", dialect) }
    entry.stays = try map.flag("stays")
    for key in ["type", "value"] where map[key] != nil && entry.event == .state {
      throw error(map[key] ?? node, "\(key) of a state event", "event: send, receive, decide or learn beside it")
    }
    if let newer = map["newer"], entry.event != .state, entry.event != .decide {
      throw error(newer, "newer for an event without a term", "event: state or decide beside it")
    }
    return entry
  }

  /// Entries and ways can only name states that there are.
  private func checkOrigins(of items: [Node], _ states: [MachineForm.State]) throws(DialectError) {
    for item in items {
      let state = try DialectMap(item, file: file, expected: "a table")
      for entry in try state.list("enters") {
        let entry = try DialectMap(entry, file: file, expected: "a table")
        for key in ["from", "been", "not-been"] {
          for (name, node) in try entry.texts(key) where !(key == "from" && name == "none") {
            try checkState(name, node, states)
          }
        }
      }
    }
  }

  private func checkState(_ name: String, _ node: Node, _ states: [MachineForm.State]) throws(DialectError) {
    let keys = states.map(\.key)
    if keys.contains(name) { return }
    throw error(node, "the unknown state \"\(name)\"\(hint(name, among: keys))", "one of \(list(keys))")
  }

  private func way(_ node: Node, _ machine: MachineForm, _ dialect: Dialect) throws(DialectError) -> MachineForm.Way {
    let map = try DialectMap(node, file: file, expected: "a table such as {from: idle, to: busy, cause: …} in ways")
    try map.allow(Self.wayKeys)
    let (from, to) = (try map.required("from"), try map.required("to"))
    for key in ["from", "to", "unless"] {
      if let name = try map.string(key), let value = map[key] { try checkState(name, value, machine.states) }
    }
    guard let cause = map["cause"] else { throw map.error("no cause", expected: "the key cause: why the way is taken") }
    return MachineForm.Way(
      from: from, to: to, cause: try template(cause, "cause", dialect), unless: try map.string("unless"))
  }
}
