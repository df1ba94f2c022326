import Foundation
import Testing

/// Comparisons as a user meets them.
struct CompareCommandTests {
  @Test func `two settings are drawn, and told without a file`() throws {
    let folder = try Scratch()
    let files = ["sheet.png", "sheet.svg", "sheet.txt"]
    let command = ["compare", "raft-pre-vote", "--vary", "preVote=off,on"]
    let drawn = try Program.run(command + files.flatMap { ["-o", $0] }, in: folder.url)
    #expect(drawn.status == 0 && drawn.output == "", "\(drawn.errors)")
    #expect(folder.names == files.sorted())
    let told = try Program.run(command)
    #expect(told.output.hasPrefix("With pre-vote on: one election instead of four\n"))
    #expect(told.output.contains("first difference at 150 ms: A becomes pre-candidate in t0"))
  }

  @Test func `a run that never converges wins nothing`() throws {
    let told = try Program.run([
      "compare", "gossip-merkle", "--set", "loss=30%", "--vary", "comparison=full,digests,merkle",
    ])
    #expect(
      told.output.hasPrefix("With merkle, the run ends with replicas apart\n") && told.output.contains("≥ 990 ms"))
  }

  @Test func `faults that all runs share are told, and tables are called by what they differ in`() throws {
    let folder = try Scratch()
    let events = "[{at: 0ms, partition: [[A, B, C, D], [others]]}, {at: 350ms, crash: B}, {at: 1s, heal: all}]"
    let news = try folder.write(
      "{protocol: gossip, nodes: 20, duration: 4s, network: {loss: 20%}, events: \(events)}", to: "g.yaml")
    func drawn(_ words: String...) throws -> String {
      let outcome = try Program.run(["compare"] + words + ["-o", "sheet.txt"], in: folder.url)
      #expect(outcome.status == 0, "\(outcome.errors)")
      return try String(contentsOf: folder.file("sheet.txt"), encoding: .utf8)
    }
    let curves = try drawn(news, "--vary", "strategy=push,pull", "--figure", "spread")
    #expect(curves.contains("one crash, one network cut") && curves.contains("Hatched above the curves"))
    #expect(try drawn("raft-election", "--vary", "nodes=3,5", "--figure", "quorums").contains("5 nodes"))
  }

  @Test func `files of one name have labels that differ`() throws {
    let folder = try Scratch()
    let paths = ["old/a.jsonl", "new/a.jsonl", "old/b.jsonl", "new/b.jsonl"]
    for (seed, path) in paths.enumerated() {
      try FileManager.default.createDirectory(
        at: folder.file(path).deletingLastPathComponent(), withIntermediateDirectories: true)
      _ = try Program.run(["run", "raft-election", "--seed", "\(seed)", "-o", path], in: folder.url)
    }
    for (count, labels) in [(2, ["old", "new"]), (4, paths)] {
      _ = try Program.run(["compare"] + paths.prefix(count) + ["-o", "sheet.txt"], in: folder.url)
      let text = try String(contentsOf: folder.file("sheet.txt"), encoding: .utf8)
      for label in labels { #expect(text.contains("\"\(label)\""), "\(label)") }
    }
  }

  @Test func `the recipe in the picture is the whole command`() throws {
    let folder = try Scratch()
    let words = [
      "compare", "raft-election@3:loss=5%", "raft-election@4", "--set", "duration=1s", "--align",
      "a node becomes leader",
      "--form", "mirror", "--label", "one", "--label", "two", "--theme", "dark", "--to", "200ms",
    ]
    let first = try Program.run(words + ["-o", "sheet.txt"], in: folder.url)
    #expect(first.status == 0, "\(first.errors)")
    let text = try String(contentsOf: folder.file("sheet.txt"), encoding: .utf8)
    for word in words where word != "--form" && word != "a node becomes leader" {
      #expect(text.contains(word), "\(word)")
    }
    #expect(text.contains("--form mirror") && text.contains("'a node becomes leader'"))
  }

  @Test func `many seeds give median runs, the same at any number of threads`() throws {
    let folder = try Scratch()
    let command = [
      "compare", "raft-failover", "--align", "crash", "--seeds", "0..<40", "--vary",
      "electionTimeout=150ms..155ms,150ms..175ms,150ms..300ms",
    ]
    for threads in ["1", "3"] {
      let outcome = try Program.run(command + ["--threads", threads, "-o", "sheet\(threads).txt"], in: folder.url)
      #expect(outcome.status == 0, "\(outcome.errors)")
    }
    let one = try Data(contentsOf: folder.file("sheet1.txt"))
    #expect(try one == Data(contentsOf: folder.file("sheet3.txt")))
    let text = String(decoding: one, as: UTF8.self)
    #expect(text.contains("median run") && text.contains("runs; the bars show all"))
  }

  @Test func `a real cluster stands beside a simulated one, matched by role`() throws {
    let outcome = try Program.run(["compare", "raft-leader-crash", "examples/etcd/3n-leader-kill", "--align", "crash"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(outcome.output.hasPrefix("Simulated and real: "))
    #expect(outcome.output.contains("Nodes are matched by the order in which they lead."))
    #expect(outcome.output.contains("Only roles and faults are compared."))
  }

  @Test(arguments: [
    ("two-phase-commit --vary loss=0,5%,30%", "No loss and 5 % loss: “commit”; 30 % loss: “abort”"),
    ("two-phase-commit --vary loss=0,30% --seeds 0..<20", "of runs abort; with no loss, none"),
    ("gossip-byzantine --vary lies=A:equivocate,C:equivocate", "C equivocates: C is convicted"),
    ("gossip-push gossip-pull", "six rounds against nine"),
    ("gossip-merkle --vary comparison=full,merkle --figure merkle", "1,332 bytes instead of 7,008"),
    ("gossip-merkle --vary comparison=full,merkle --figure convergence", "163 ms apart instead of 107 ms"),
    ("raft-election --vary nodes=3,5,9", "Less time leaderless with 9 nodes than with 3 nodes"),
  ])
  func `the headline is about what the protocol is for`(runs: String, ending: String) throws {
    let outcome = try Program.run(["compare"] + runs.split(separator: " ").map(String.init))
    #expect(outcome.output.contains(ending + "\n"), "\(outcome.output)\(outcome.errors)")
  }

  @Test func `a timeline file equals the run it was written from`() throws {
    let folder = try Scratch()
    _ = try Program.run(["run", "raft-election", "--timeline", "run.jsonl"], in: folder.url)
    let outcome = try Program.run(["compare", "raft-election", "run.jsonl"], in: folder.url)
    #expect(outcome.output.contains("the same events at the same times as"), "\(outcome.output)")
  }

  @Test(arguments: [
    (["raft-election"], "nothing to compare"),
    (["raft-election", "--seeds", "1"], "nothing to compare"),
    (["raft-election", "raft-pre-vote", "--seeds", "0..<13", "--vary", "loss=0,1%,2%,3%,4%,5%,6%"], "at most 12"),
    (Array(repeating: "raft-election", count: 13), "13 runs do not fit"),
    (["raft-election@x", "raft-election"], "after @ stands the seed"),
    (["raft-election@1", "raft-election", "--seeds", "1,2,3"], "leave one out"),
    (["raft-election", "raft-elction"], "did you mean 'raft-election'"),
    (["raft-election:lss=1%", "raft-election"], "did you mean 'loss'"),
    (["raft-election", "raft-pre-vote", "--align", "crash"], "never happens in this run"),
    (["raft-election", "raft-pre-vote", "--align", "the moon rises"], "--align 'the moon rises'"),
    (["raft-election", "raft-pre-vote", "--figure", "distribution"], "space-time, spread, log-grid"),
    (["raft-election", "raft-pre-vote", "--figure", "spread"], "nothing to show"),
    (["raft-election", "raft-pre-vote", "paxos-basic", "--form", "mirror"], "compares 2 runs, not 3"),
    (["raft-election", "raft-pre-vote", "--orientation", "down"], "--orientation is for one run"),
    (["raft-election", "raft-pre-vote", "--no-enlargements"], "--no-enlargements is for one run"),
    (["raft-election", "--vary", "loss=0,1%", "--set", "loss=2%"], "both set and varied"),
    (["examples/etcd/3n-leader-kill", "raft-election", "--seeds", "1,2"], "leave them out"),
    (["raft-election", "raft-pre-vote", "-o", "sheet.gif"], "the ending must be"),
    (["raft-election", "raft-pre-vote", "--nodes", "A,Z"], "has no node 'Z'"),
  ])
  func `what cannot be compared is refused with a way out`(words: [String], message: String) throws {
    let outcome = try Program.run(["compare"] + words)
    #expect(outcome.status == 64 || outcome.status == 65, "\(outcome.status)")
    #expect(outcome.errors.contains(message), "\(outcome.errors)")
    #expect(outcome.output == "")
  }

  @Test func `empty timelines are drawn, and a missing file is bad input`() throws {
    let folder = try Scratch()
    try Data("{\"worldline\":1,\"nodes\":[\"A\",\"B\"]}\n".utf8).write(to: folder.file("empty.jsonl"))
    let empty = try Program.run(["compare", "empty.jsonl", "empty.jsonl", "-o", "sheet.svg"], in: folder.url)
    #expect(empty.status == 0, "\(empty.errors)")
    let missing = try Program.run(["compare", "empty.jsonl", "no.jsonl"], in: folder.url)
    #expect(missing.status == 65 && missing.errors.contains("no such file"), "\(missing.errors)")
  }

  @Test func `too many seeds of one scenario are told as that`() throws {
    let scratch = try Scratch()
    let outcome = try Program.run(["compare", "raft-election", "--seeds", "1...13", "-o", scratch.path("c.svg")])
    #expect(outcome.status == 64 && outcome.errors.contains("13 seeds of one scenario"), "\(outcome.errors)")
  }
}
