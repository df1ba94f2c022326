import Foundation
import Testing

/// Pages about outages.
struct ReportTests {
  @Test(arguments: ["leader-kill", "leader-partition"])
  func `the committed page is what today's code writes, and quotes its logs`(name: String) throws {
    let folder = try Scratch()
    let page = folder.url.appending(path: "\(name).md")
    let outcome = try Program.run(["report", "examples/etcd/3n-\(name)", "-o", page.path])
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(folder.names == ["\(name).md", "\(name).png"])
    let text = try String(contentsOf: page, encoding: .utf8)
    let committed = Program.root.appending(path: "output/reports/\(name).md")
    #expect(text == (try String(contentsOf: committed, encoding: .utf8)), "make gallery")
    var quotes = 0
    for match in text.matches(of: /(n[123])\.log:(\d+) `([^`]*)`/) {
      let log = Program.root.appending(path: "examples/etcd/3n-\(name)/\(match.1).log")
      let lines = try String(contentsOf: log, encoding: .utf8).components(separatedBy: "\n")
      let line = lines[try #require(Int(match.2)) - 1].replacing("\\\"", with: "\"")
      // The sentence, then fields of the line by their names; some may be cut or left out.
      for part in match.3.components(separatedBy: "; ") where !part.hasSuffix("…") {
        let pieces = part.split(separator: ": ", maxSplits: 1)
        #expect(pieces.allSatisfy { line.contains($0) }, "\(match.1).log:\(match.2): \(part)")
      }
      quotes += 1
    }
    #expect(quotes > 6)
  }

  @Test func `an election is called clean only where the logs tell what came before it`() throws {
    let logs = (1...4).map { "Tests/ImportsTests/Fixtures/nomad/leader-kill-5/n\($0).log" }
    #expect(try Program.run(["describe"] + logs).output.hasPrefix("n4 leads t3 at 8.61 s\n"))
  }

  @Test func `a page knows what lines that are no messages tell of clocks`() throws {
    let page = try Program.run(["report", "Tests/ImportsTests/Fixtures/consul/3s-leader-kill", "-o", "-"]).output
    #expect(page.contains("## What is not known") && !page.contains("Whether the clocks"))
    #expect(page.contains("a timeout later: n3.log:65 `heartbeat timeout reached"))
  }

  @Test func `whatever reads logs takes the options of an import, and a picture remembers them`() throws {
    let (logs, folder) = ("Tests/ImportsTests/Fixtures/tikv/two-regions", try Scratch())
    for (group, leader) in [("48", "n3"), ("50", "n1")] {
      let told = try Program.run(["describe", logs, "--group", group]).output
      #expect(told.contains("t2  \(leader)"), "\(told)")
    }
    for verb in [["incidents"], ["check"], ["convert"], ["lint"], ["report", "-o", "-"]] {
      let outcome = try Program.run(verb + [logs, "--offset", "n9=+1h"])
      #expect(outcome.status == 65 && outcome.errors.contains("no node n9"), "\(verb)")
    }
    let picture = folder.url.appending(path: "a.svg").path
    #expect(try Program.run(["draw", logs, "--group", "50", "--offset", "n2=-1ms", "-o", picture]).status == 0)
    #expect(try Program.run(["recipe", picture]).output.contains("--group 50 --offset n2=-1ms"))
    let refused = try Program.run(["describe", "raft-election", "--group", "50"])
    #expect(refused.status == 64 && refused.errors.contains("--group is for logs"))
  }

  @Test func `logs that are imported one by one tell together what they tell at once, and a missing one is noted`()
    throws
  {
    let (logs, folder) = ("examples/etcd/3n-leader-kill", try Scratch())
    let hosts = (1...3).map { folder.url.appending(path: "n\($0).jsonl").path }
    for (place, host) in hosts.enumerated() {
      #expect(try Program.run(["import", "\(logs)/n\(place + 1).log", "-o", host]).status == 0)
    }
    #expect(try Program.run(["describe"] + hosts).output == Program.run(["describe", logs]).output)
    #expect(try Program.run(["describe", "\(logs)/n1.log", "\(logs)/n2.log"]).errors.contains("no line of n3"))
  }

  @Test func `a page tells of a request that failed and of an entry that was lost`() throws {
    let page = try Program.run(["report", "examples/etcd/3n-leader-partition", "-o", "-"]).output
    #expect(page.contains("| n2 | The request “Put minority” **fails after 2 s**. | n2.log:98 "))
    #expect(page.contains("| n2 | **n2 discards entry 12**"))
  }

  @Test(arguments: [
    "- 03:25:33 pager", "- \"03:25:33 pager\"", "- {at: 03:25:33, text: pager}", "03:25:33: pager", "03:25:33 pager",
  ])
  func `notes are read in every form that YAML has for them`(notes: String) throws {
    let folder = try Scratch()
    let (file, picture) = (folder.url.appending(path: "notes.yaml"), folder.url.appending(path: "a.svg").path)
    try notes.write(to: file, atomically: true, encoding: .utf8)
    let outcome = try Program.run(["draw", "examples/etcd/3n-leader-partition", "--notes", file.path, "-o", picture])
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try Program.run(["recipe", picture]).output.contains(/--note '03:25:33:? pager'/))
  }

  @Test func `an instant can be a time of the day`() throws {
    let logs = "examples/etcd/3n-leader-kill"
    let told = { (from: String, to: String) in
      try Program.run(["describe", logs, "--from", from, "--to", to]).output
    }
    // The logs begin at 03:25:08.945.
    #expect(try told("03:25:14.945", "3:25:18.945") == told("6s", "10s"))
    let folder = try Scratch()
    let picture = folder.url.appending(path: "a.png").path
    let nowhere = try Program.run(["draw", "raft-election", "--from", "03:25:14", "-o", picture])
    #expect(nowhere.status != 0 && nowhere.errors.contains("does not say when it was"))
  }

  @Test func `one incident of several is told alone, and one that is not there is refused with what there is`() throws {
    let logs = "Tests/ImportsTests/Fixtures/etcd/3n-rolling-restart"
    let list = try Program.run(["incidents", logs, "--clock", "Europe/Berlin"])
    #expect(list.status == 0 && list.output.split(separator: "\n").count == 4)
    #expect(list.output.contains("04:26:53"))
    let page = try Program.run(["report", logs, "--incident", "2", "-o", "-"])
    #expect(page.status == 0 && page.output.hasPrefix("# n2 hands over to n3\n"))
    let none = try Program.run(["report", logs, "--incident", "9", "-o", "-"])
    #expect(none.status != 0 && none.errors.contains("finds 3 incidents"))
    let clock = try Program.run(["incidents", logs, "--clock", "Mars/Olympus"])
    #expect(clock.status != 0 && clock.errors.contains("expected utc, local, run or a time zone"))
  }
}
