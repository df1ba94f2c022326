import Foundation
import Testing

/// What a sweep says of many runs, held against its rows by somebody who has the file and nothing else.
struct SweepTruthTests {
  private struct Table {
    /// By the value that varies, then by measure: one for each run; nil where a run has none.
    var values: [String: [String: [Int?]]] = [:]

    init(csv: String, varied: String) {
      let lines = csv.split(separator: "\n").dropFirst().map {
        $0.split(separator: ",", omittingEmptySubsequences: false)
      }
      guard let names = lines.first, let key = names.firstIndex(of: Substring(varied)) else { return }
      for line in lines.dropFirst() {
        let isUnfinished = zip(names, line).contains { $0 == "still-leaderless" && $1 == "1" }
        for (name, value) in zip(names, line) {
          // A time that the end cuts short is only a bound.
          let isBound = isUnfinished && name == "time-without-leader"
          values[String(line[key]), default: [:]][String(name), default: []].append(isBound ? nil : Int(value))
        }
      }
    }
  }

  /// The least value that so many of a hundred do not exceed.
  private func quantile(_ percent: Int, of values: [Int]) -> Int? {
    values.sorted().first { value in values.count { $0 <= value } * 100 >= percent * values.count }
  }

  private static let numbers = ["runs", "min", "median", "max", "p95", "missing"]

  /// What the number of a row has to be, by the values of all its runs.
  private func truth(_ number: String, of all: [Int?]) -> Int? {
    let present = all.compactMap { $0 }
    return switch number {
    case "runs": present.count
    case "missing": all.count - present.count
    case "min": present.min()
    case "max": present.max()
    case "median": quantile(50, of: present)
    default: quantile(95, of: present)
    }
  }

  private func isTrue(_ row: [String: Any], of all: [Int?]) -> Bool {
    Self.numbers.allSatisfy { row[$0] as? Int == truth($0, of: all) }
  }

  @Test(arguments: [
    ("raft-leader-crash", "electionTimeout", "150ms..155ms,150ms..300ms", ["time-without-leader", "elections"]),
    ("gossip-push", "fanout", "1,2,3", ["time-to-all", "nodes-left-out"]),
    ("multi-paxos-failover", "loss", "0,10%", ["split-votes", "messages-lost", "time-to-first-leader"]),
  ])
  func `numbers and claims of a sweep are those of its rows`(
    scenario: String, key: String, values: String, measures: [String]
  ) throws {
    let folder = try Scratch()
    let asked = measures.flatMap { ["--measure", $0] }
    let outcome = try Program.run(
      ["sweep", scenario, "--seeds", "100..<140", "--vary", "\(key)=\(values)", "--json", "-o", "rows.csv"] + asked,
      in: folder.url)
    let table = Table(csv: try String(contentsOf: folder.file("rows.csv"), encoding: .utf8), varied: key)
    let lines = outcome.output.split(separator: "\n")
    #expect(lines.count == measures.count)
    for (line, measure) in zip(lines, measures) {
      let said = try #require(try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any])
      let rows = try #require(said["rows"] as? [[String: Any]])
      let claims = try #require(said["claims"] as? [[String: Any]])
      #expect(rows.count == table.values.count && !claims.isEmpty)
      var truths: [[Int?]] = []
      for row in rows {
        let setting = (row["settings"] as? [String: String])?[key] ?? ""
        let all = try #require(table.values[setting]?[measure])
        truths.append(Self.numbers.map { truth($0, of: all) })
        #expect(isTrue(row, of: all))
        for name in Self.numbers where row[name] is Int {
          #expect(!isTrue(row.merging([name: (row[name] as? Int ?? 0) + 1]) { $1 }, of: all), "\(name)")
        }
      }
      for claim in claims where claim["claim"] as? String == "is distributed" {
        #expect(claim["measure"] as? String == measure)
        #expect(truths.contains { $0.prefix(4).elementsEqual(Self.numbers.prefix(4).map { claim[$0] as? Int }) })
      }
      for claim in claims where claim["claim"] as? String == "moves with a setting" {
        let medians = truths.map { $0[2] ?? 0 }
        let isTail = claim["tail"] as? Bool ?? false
        #expect(isTail || medians == (claim["falls"] as? Bool == true ? medians.sorted(by: >) : medians.sorted()))
      }
    }
  }
}
