public import Timelines

extension Dialect {
  /// What the dialect says, a line for each part, for whoever has just written it.
  public var report: String {
    var rows = [
      [
        "eras",
        "\(words[.era].one), \(words[.era].many): \(short(Term(2))) in pictures, \(prose(Term(2))) in sentences",
      ],
      ["roles", roles.map { "\($0.name): \($0.noun.one)" }.joined(separator: ", ")],
    ]
    rows += Capability.allCases.compactMap { capability in
      capabilities.presence(of: capability).map { [capability.rawValue, told(capability, $0)] }
    }
    rows += QuorumPhase.allCases.compactMap { phase in quorums[phase].map { ["quorum of \(phase.rawValue)", $0.text] } }
    if let question = stripQuestion { rows.append(["strip", question]) }
    rows += machines.map { machine in
      ["machine", machine.states.map { $0.word.map(filled) ?? roleNoun(named: $0.key).one }.joined(separator: ", ")]
    }
    if !stages.isEmpty { rows.append(["stages", stages.map(\.key).joined(separator: ", ")]) }
    for (name, choice) in [("rules", rules), ("figures", figures), ("measures", measures), ("lessons", lessons)] {
      if case .only(let names) = choice { rows.append([name, names.joined(separator: ", ")]) }
    }
    let width = rows.map { $0[0].count }.max() ?? 0
    return rows.map { "\($0[0])\(String(repeating: " ", count: width - $0[0].count))  \($0[1])\n" }.joined()
  }

  private func told(_ capability: Capability, _ presence: Capabilities.Presence) -> String {
    let bound = capability.uses.compactMap { use -> String? in
      guard let key = use.keys.first(where: { $0.capability == capability })?.key,
        let names = capabilities.candidates(for: use).first
      else { return nil }
      return "\(key) \(names.map(\.text).joined(separator: ", "))"
    }
    return (bound + (presence == .whereSeen ? ["where a run shows it"] : [])).joined(separator: "; ")
  }

  /// The names that the dialect itself binds and that no message of the run has, each with what it is bound to: most often
  /// slips of the pen, and always worth a look.
  public func strangers(in timeline: Timeline) -> [(name: String, use: String)] {
    var isType = [Bool](repeating: false, count: timeline.labels.count)
    for message in timeline.messages { isType[Int(message.type.index)] = true }
    let types = timeline.labels.indices.filter { isType[$0] }.map { timeline.labels[$0] }
    return Capability.allCases.filter(capabilities.has).flatMap { capability in
      capability.uses.flatMap { use -> [(name: String, use: String)] in
        let key = use.keys.first { $0.capability == capability }?.key ?? ""
        let own = capabilities.candidates(for: use).first ?? []
        let guesses = Dialect.plain.capabilities.candidates(for: use).first ?? []
        return own.filter { name in !guesses.contains(name) && !types.contains(where: name.matches) }
          .map { ($0.text, "\(capability.rawValue) \(key)") }
      }
    }
  }
}
