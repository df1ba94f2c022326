import Foundation
import Testing
import Timelines

/// Timeline files of both formats, as commands write and read them.
struct TimelineFileTests {
  let folder: Scratch

  init() throws {
    folder = try Scratch()
    try succeed("run", "raft-lost-vote", "-o", "run.wl", "-o", "run.jsonl")
  }

  @discardableResult
  private func succeed(_ arguments: String...) throws -> String {
    let outcome = try Program.run(arguments, in: folder.url)
    try #require(outcome.status == 0, "\(arguments): \(outcome.errors)")
    return outcome.output
  }

  private func bytes(_ name: String) throws -> [UInt8] { Array(try Data(contentsOf: folder.file(name))) }

  private func shell(_ line: String) throws -> Program.Outcome {
    try Shell.run(
      line.replacing("worldline", with: "'\(Program.products.appending(path: "worldline").path)'"), in: folder.url)
  }

  /// Lines for several pieces of 256 kB.
  private func longRun() -> [String] {
    [#"{"worldline":2,"nodes":["A","B"]}"#]
      + (0..<12_000).map { #"{"t":\#($0),"node":"A","event":"send","message":\#($0),"to":"B"}"# }
  }

  @Test func `a timeline is converted both ways without loss`() throws {
    #expect(TimelineFormat(beginning: try bytes("run.wl")) == .binary)
    try succeed("convert", "run.jsonl", "-o", "again.wl")
    for name in ["run.wl", "again.wl"] { #expect(Array(try succeed("convert", name).utf8) == (try bytes("run.jsonl"))) }
    #expect(try Program.run(["convert", "run.wl", "-o", "run.png"], in: folder.url).status == 64)
  }

  @Test func `an import is the same in both formats`() throws {
    let logs = Program.root.appending(path: "examples/etcd/3n-leader-kill").path
    try succeed("import", "etcd", logs, "-o", "cluster.wl")
    #expect(TimelineFormat(beginning: try bytes("cluster.wl")) == .binary)
    #expect(try succeed("convert", "cluster.wl") == succeed("import", "etcd", logs))
  }

  @Test func `commands say of a binary timeline what they say of its lines`() throws {
    for command in ["describe", "check"] { #expect(try succeed(command, "run.wl") == succeed(command, "run.jsonl")) }
    #expect(try shell("cat run.wl | worldline describe -").output == succeed("describe", "run.jsonl"))
    try FileManager.default.copyItem(at: folder.file("run.wl"), to: folder.file("nameless"))
    #expect(try succeed("check", "nameless") == succeed("check", "run.jsonl"))
    try succeed("compare", "run.wl", "run.jsonl", "-o", "both.txt")
  }

  @Test func `a picture of a binary timeline is drawn again, and notices another one`() throws {
    try succeed("draw", "run.wl", "-o", "run.svg")
    try succeed("redraw", "--check", "run.svg")
    try succeed("run", "raft-election", "-o", "run.wl")
    #expect(try Program.run(["redraw", "--check", "run.svg"], in: folder.url).status != 0)
  }

  @Test func `a damaged binary timeline is bad input, and one that was read is not written over`() throws {
    let file = try bytes("run.wl")
    try Data(file.dropLast(9)).write(to: folder.file("cut.wl"))
    let cut = try Program.run(["draw", "cut.wl", "-o", "cut.png"], in: folder.url)
    #expect(cut.status == 65 && cut.errors.contains("cut.wl: byte 16: found a file of"), "\(cut.errors)")
    #expect(try Program.run(["convert", "run.wl", "-o", "run.wl"], in: folder.url).status == 64)
    #expect(try bytes("run.wl") == file && folder.names == ["cut.wl", "run.jsonl", "run.wl"])
  }

  @Test func `a file that cannot be written to its end leaves the old one`() throws {
    try folder.write(longRun().joined(separator: "\n"), to: "long.jsonl")
    let old = try bytes("run.wl")
    let outcome = try shell("trap '' XFSZ; ulimit -f 200; worldline convert long.jsonl -o run.wl")
    #expect(outcome.status == 73 && outcome.errors.contains("cannot write"), "\(outcome.errors)")
    #expect(try bytes("run.wl") == old && folder.names == ["long.jsonl", "run.jsonl", "run.wl"])
  }

  @Test func `the hash that is made while a long file is read is that of its bytes`() throws {
    try folder.write(longRun().joined(separator: "\n"), to: "long.jsonl")
    try succeed("draw", "long.jsonl", "--to", "10us", "-o", "long.svg")
    let hash = String(FNV.hash(try bytes("long.jsonl")), radix: 16)
    #expect(String(decoding: try bytes("long.svg"), as: UTF8.self).contains(hash))
  }

  @Test func `a late line of a long file is told by its number, or sorted`() throws {
    let lines = longRun()
    try folder.write((lines + ["{}"]).joined(separator: "\n"), to: "wrong.jsonl")
    let wrong = try Program.run(["check", "wrong.jsonl"], in: folder.url)
    #expect(wrong.status == 65 && wrong.errors.contains("wrong.jsonl:12002:1: "), "\(wrong.errors)")
    try folder.write(lines.joined(separator: "\n"), to: "sorted.jsonl")
    try folder.write(([lines[0]] + lines[2...] + [lines[1]]).joined(separator: "\n"), to: "unsorted.jsonl")
    #expect(try succeed("convert", "unsorted.jsonl") == succeed("convert", "sorted.jsonl"))
  }
}
