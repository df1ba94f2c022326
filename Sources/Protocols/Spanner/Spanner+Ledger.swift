import Simulator
import Timelines

extension Spanner {
  struct Write: Hashable, Sendable {
    var key: String
    var value: String

    /// Of `x=1,y=2`; nil for any other text.
    static func all(in text: some StringProtocol) -> [Write]? {
      let parts = text.split(separator: ",").map { ClientCommand(assignment: String($0)) }
      guard !parts.isEmpty, parts.allSatisfy({ $0?.function == "write" }) else { return nil }
      return parts.map { Write(key: $0?.key ?? "", value: $0?.value ?? "") }
    }
  }

  /// A transaction as the log of one group has it.
  struct Transaction: Hashable, Sendable {
    enum Phase: String, Hashable, Sendable {
      case prepared = "prepare"
      case committed = "commit"
      case aborted = "abort"
    }

    var phase: Phase
    /// It will not commit at an earlier time; once it has, that of its commit.
    var stamp = Instant.zero
    /// The place of the coordinator's group.
    var coordinator: Int
    /// All of them, of whatever group.
    var writes: [Write] = []

    func touches(_ key: String) -> Bool { writes.contains { $0.key == key } }
  }

  /// What stands in one slot of a group's log.
  struct Record: Hashable {
    enum Step: Hashable {
      /// The first record of a new leader. What an earlier one proposed may still be decided after it, and is void: this one has served
      /// reads without it.
      case lead
      case change(Int, to: Transaction)
    }

    var step: Step
    /// Of the leader that proposed it first.
    var ballot: Int

    /// "b4 lead", "b4 commit T7 at 12000 by 1 x=1,y=2".
    var text: String {
      guard case .change(let number, let new) = step else { return "b\(ballot) lead" }
      let writes = new.writes.map { "\($0.key)=\($0.value)" }.joined(separator: ",")
      return
        "b\(ballot) \(new.phase.rawValue) T\(number) at \(new.stamp.microseconds) by \(new.coordinator + 1) \(writes)"
    }
  }

  /// What the records of a log come to. A transaction that has ended stays as it is, whatever follows.
  struct Ledger {
    /// By the number of the client's request.
    private(set) var transactions = SharedTable<Transaction>()
    /// The numbers of those that are prepared.
    private var prepared: [Int] = []
    /// By key, the committed transactions that write it, by stamp and then by number. Only looked up.
    private var commits: [String: SharedList<(stamp: Instant, number: Int)>] = [:]
    /// That of the latest leader.
    private(set) var ballot = 0

    /// Returns which transaction has changed, if any.
    @discardableResult
    mutating func apply(_ text: String?) -> Int? {
      guard let record = text.flatMap(Record.init), record.ballot >= ballot else { return nil }
      ballot = record.ballot
      guard case .change(let number, let new) = record.step, transactions[number]?.phase ?? .prepared == .prepared
      else {
        return nil
      }
      transactions[number] = new
      prepared.removeAll { $0 == number }
      if new.phase == .prepared { prepared.append(number) }
      for write in new.writes where new.phase == .committed {
        let place = commits[write.key]?.lastIndex { $0 <= (new.stamp, number) }.map { $0 + 1 } ?? 0
        commits[write.key, default: []].insert((new.stamp, number), at: place)
      }
      return number
    }

    /// The transactions that write `key` and are prepared, or committed with a stamp from `earliest` on; by number.
    func recent(writing key: String, since earliest: Instant) -> [Transaction] {
      let committed = commits[key]?.reversed().prefix { $0.stamp >= earliest }.map(\.number) ?? []
      return Set(prepared + committed).sorted().compactMap { transactions[$0] }.filter { $0.touches(key) }
    }

    /// The last committed transaction up to `stamp` that writes `key`.
    func last(writing key: String, upTo stamp: Instant) -> Transaction? {
      commits[key]?.last { $0.stamp <= stamp }.flatMap { transactions[$0.number] }
    }
  }
}

extension Spanner.Record {
  /// Nil for the filler of a gap.
  init?(_ text: String) {
    let words = text.utf8.split(separator: UInt8(ascii: " "), maxSplits: 7).map { Substring($0) }
    guard let ballot = words.first.flatMap({ Int($0.dropFirst()) }) else { return nil }
    self.init(step: .lead, ballot: ballot)
    guard words.count >= 7, let phase = Spanner.Transaction.Phase(rawValue: String(words[1])),
      let number = Int(words[2].dropFirst()), let stamp = Int64(words[4]), let group = Int(words[6])
    else { return }
    let writes = words.count > 7 ? Spanner.Write.all(in: words[7]) ?? [] : []
    step = .change(
      number, to: .init(phase: phase, stamp: Instant(microseconds: stamp), coordinator: group - 1, writes: writes))
  }
}
