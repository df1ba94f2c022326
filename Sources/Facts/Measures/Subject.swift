import Dialects
import Timelines

/// What only some runs tell of: that there is none of it can be said of those alone.
enum Subject {
  case leaders
  case elections
  case ballots
  case log
  case leadersAfterStartUp
  case decisions
  case transactions
  case registers
  case clients
  case clientsUnderFaults
  case news
  case oneItem
  case accusations
  case suspicions
  case verdicts
  case chains
}

extension [Measure] {
  func about(_ subject: Subject) -> [Measure] { map { $0.about(subject) } }
}

extension RunFacts {
  func tells(of subject: Subject) -> Bool {
    let capabilities = dialect.capabilities
    return switch subject {
    // A proposer of ballots leads nobody.
    case .leaders: hasRoles && !capabilities.has(.decree) && knowsLeaders
    case .elections:
      hasRoles && capabilities.presence(of: .election) != nil && !capabilities.has(.decree) && knowsLeaders
    case .ballots: capabilities.has(.decree)
    case .log: keepsLog || highestCommit > 0
    // A liar may have a quorum and commit nothing, who needs none is not stopped by a cut, and a fault may draw the start-up out.
    case .leadersAfterStartUp:
      tells(of: .leaders) && !isImported && !hasGroups && liars.isEmpty && (keepsLog || cuts.isEmpty)
        && faults.count <= Episodes.detailed
        && firstLead ?? .zero <= faults.map(\.from).min() ?? .never
    case .decisions:
      capabilities.has(.decree) || capabilities.has(.transaction) || capabilities.has(.witnesses) || !decided.isEmpty
        || dialect.rules != .all && dialect.rules.contains("one decision") && !hasRoles
          && !capabilities.has(.records)
    case .transactions:
      capabilities.has(.transaction)
        || decisions.contains { [Self.abort, capabilities.goodEnd].contains(text($0.what)) }
    case .registers: capabilities.has(.registers) && !requests.isEmpty
    case .chains: capabilities.has(.chain)
    case .suspicions: !detections.isEmpty
    case .verdicts: !isImported && dialect.milestones.contains(where: \.declaresDown)
    case .clients: !requests.isEmpty
    case .clientsUnderFaults: ServiceRecord(of: self) != nil
    case .news: !spreads.isEmpty && replication == nil
    // What is heard first says little where there are several items.
    case .oneItem: spreads.count == 1 && replication == nil
    case .accusations: capabilities.has(.accusation) && (!liars.isEmpty || !detections.isEmpty)
    }
  }

  /// What `decide` events call the bad end of a transaction.
  package static let abort = "abort"

  /// Whether its one request is a transaction, of two phases or any other kind, and some node has ended that; none does so twice. O(decisions).
  package var commitsOrAborts: Bool {
    let ends = [dialect.capabilities.goodEnd, Self.abort]
    return requests.count == 1 && !decided.isEmpty && Set(decided.map(\.node)).count == decided.count
      && !dialect.capabilities.has(.decree) && decisions.count <= 2
      && (transaction != nil || decided.allSatisfy { ends.contains(text($0.value)) })
  }

  /// Its writes, where all requests read or write one key, and each write has a value of its own; else nil. O(requests).
  package var distinctWritesOfOneKey: [ClientRequest]? {
    let writes = requests.filter { !isRead($0) }
    let areDistinct = Set(requests.map(\.key)).count == 1 && Set(writes.compactMap(\.value)).count == writes.count
    return areDistinct && writes.allSatisfy { $0.function.map(text) == "write" } ? writes : nil
  }

  /// Whether nodes of the run may convict others, so that "nobody" says something of it.
  package var tellsOfAccusations: Bool { dialect.capabilities.has(.accusation) }

  /// Whether the run is about something to be decided, so that "no decision" says something of it.
  package var tellsOfDecisions: Bool { tells(of: .decisions) }

  /// Whether it is known who led but for a hundredth of the time in which nobody did.
  private var knowsLeaders: Bool {
    func sum(_ stretches: [Stretch]) -> Int64 { stretches.reduce(0) { $0 + $1.length.microseconds } }
    return sum(untold) * 100 <= sum(leaderless)
  }
}
