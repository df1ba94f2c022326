import Foundation
import Protocols
import Testing
import Timelines

/// What clients were told in drawn runs, held against a register by somebody who reads only the texts of requests and answers.
struct LinearizableTests {
  /// `WORLDLINE_SEEDS=10000` makes it a soak.
  private static let seeds =
    0..<min(10_000, UInt64(ProcessInfo.processInfo.environment["WORLDLINE_SEEDS"] ?? "") ?? 1_000)

  private struct Call {
    var command: String
    var asked: Int
    /// The place of the first yes among the events, and its text.
    var answer: (place: Int, text: String)?
    /// How often it has arrived and not been turned away.
    var tries = 0

    /// What it leaves of `key`, and answers.
    func result(_ key: String, _ value: Int?) -> (value: Int?, text: String) {
      let operand = command.split(separator: "=").last.flatMap { Int($0) }
      let new = command.hasPrefix("get") ? value : command.contains("+=") ? (value ?? 0) + (operand ?? 0) : operand
      return (new, new.map { "\(key)=\($0)" } ?? "no \(key)")
    }
  }

  private func calls(of key: String, in run: Timeline) -> [Call] {
    var calls: [Int: Call] = [:]
    for (place, event) in run.events.enumerated() {
      if event.kind == .request, calls[event.number] == nil {
        calls[event.number] = Call(command: run.text(event.label), asked: place)
      }
      if event.kind == .request { calls[event.number]?.tries += 1 }
      if event.kind == .response, !event.succeeded { calls[event.number]?.tries -= 1 }
      if event.kind == .response, event.succeeded, calls[event.number]?.answer == nil {
        calls[event.number]?.answer = (place, run.text(event.label))
      }
    }
    return calls.values.filter {
      $0.command.hasPrefix(key) && ($0.tries > 0 || $0.answer != nil) || $0.command == "get \(key)" && $0.answer != nil
    }
  }

  /// Wing and Gong's search: any call may be next that was asked before every other open one was answered. One without an answer may
  /// have taken effect at any later time, or never: so a search that has failed with some of them left fails with fewer as well, and of
  /// equal ones the first will do. Nil where the search is given up.
  private func hasOrder(_ calls: [Call], of key: String) -> Bool? {
    precondition(calls.count < Int.bitWidth, "a bit for each call")
    let calls = calls.sorted { ($0.answer?.place ?? .max, $0.asked) < ($1.answer?.place ?? .max, $1.asked) }
    let answered = 1 << calls.count { $0.answer != nil } - 1
    var tried: [[Int?]: [Int]] = [:]
    var steps = 100_000
    /// `isUnseen`: whether the last call had no answer, so that to overwrite it at once would be as if it had never been made.
    func search(_ done: Int, _ value: Int?, isUnseen: Bool) -> Bool {
      let open = calls.indices.filter { done >> $0 & 1 == 0 }
      guard let first = open.compactMap({ calls[$0].answer?.place }).min() else { return true }
      let state = [done & answered, value, isUnseen ? 1 : 0]
      if steps == 0 || tried[state, default: []].contains(where: { $0 & done == $0 }) { return false }
      tried[state, default: []].append(done)
      steps -= 1
      // A read that may be next and is right loses nothing by it.
      let read = open.first {
        calls[$0].command.hasPrefix("get") && calls[$0].asked < first
          && calls[$0].answer?.text == calls[$0].result(key, value).text
      }
      if let read { return search(done | 1 << read, value, isUnseen: false) }
      var unanswered: Set<String> = []
      return open.contains { next in
        let (call, result) = (calls[next], calls[next].result(key, value))
        let overwrites = !call.command.hasPrefix("get") && !call.command.contains("+=")
        // Multi-Paxos answers a write with the command itself.
        let isRight =
          call.answer.map { [result.text, call.command].contains($0.text) } ?? unanswered.insert(call.command).inserted
        return call.asked < first && isRight && !(isUnseen && overwrites)
          && search(done | 1 << next, result.value, isUnseen: call.answer == nil)
      }
    }
    return search(0, nil, isUnseen: false) ? true : steps > 0 ? false : nil
  }

  private func histories(_ name: String, seed: UInt64, flaws: [String] = []) throws -> [(
    calls: [Call], hasOrder: Bool?
  )] {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    let run = entry.run(Swarm.plan(of: entry, seed: seed, settings: [Setting("flaws", .words(flaws))]))
    return ["x", "y"].map { key in
      let calls = calls(of: key, in: run)
      return (calls, hasOrder(calls, of: key))
    }
  }

  @Test(arguments: ["raft-service", "multi-raft", "leased-paxos", "caspaxos"])
  func `reads through the log, by ReadIndex and under leases are linearizable (dissertation 6.4)`(name: String) throws {
    var reads = 0
    for seed in Self.seeds {
      for history in try histories(name, seed: seed) {
        reads += history.calls.count { $0.command.hasPrefix("get") }
        #expect(history.hasOrder == true, "worldline run \(name)-swarm --seed \(seed) --figure operations -o order.png")
      }
    }
    #expect(reads > Self.seeds.count)
  }

  // Not `longLease`: its shortest catch is a read that was first asked before the write, and so has an order.
  @Test(arguments: [
    ("raft-service", "readsAlone"), ("raft-service", "readsEarly"), ("raft-service", "noSessions"),
    ("multi-raft", "keepsKeys"),
    ("leased-paxos", "forgetsGrants"), ("leased-paxos", "readsEarly"),
  ])
  func `no order explains what a flawed service answers, in some of 2,000 drawn runs`(name: String, flaw: String) throws
  {
    #expect(try (0..<2_000).contains { try histories(name, seed: $0, flaws: [flaw]).contains { $0.hasOrder == false } })
  }
}
