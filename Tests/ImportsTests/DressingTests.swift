import Imports
import Testing
import Timelines

/// The same logs as the tools that collect, keep and export logs hand them out.
@Suite struct Dressing {
  /// A node's name and its lines.
  typealias Log = (node: String, lines: [String])

  static func logs() throws -> [Log] {
    try zip(["n1", "n2", "n3"], Samples.logs("3n-leader-kill")).map { node, file in
      (node, String(decoding: file.bytes, as: UTF8.self).split(separator: "\n").map(String.init))
    }
  }

  /// `text` as JSON text in quotes.
  static func quoted(_ text: String) -> String {
    "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
  }

  /// Lines of all nodes in one file, in the order of their times, as far as they have any.
  static func merged(_ logs: [Log], _ dress: (String, String) -> String) -> String {
    var rows: [(stamp: String, line: String)] = []
    for log in logs {
      var stamp = ""
      for line in log.lines {
        if let start = line.firstRange(of: "\"ts\":\"")?.upperBound { stamp = String(line[start...].prefix(24)) }
        rows.append((stamp, dress(log.node, line)))
      }
    }
    return rows.enumerated().sorted { ($0.element.stamp, $0.offset) < ($1.element.stamp, $1.offset) }
      .map(\.element.line).joined(separator: "\n")
  }

  static let prefixes: [(String, @Sendable (String, String) -> String)] = [
    ("docker compose", { "\($0)-1  | \($1)" }),
    ("docker compose in colour, with times", { "\u{1B}[36m\($0)  |\u{1B}[0m 2026-11-23T03:25:08.945000000Z \($1)" }),
    ("journalctl -o short-iso", { "2026-11-23T03:25:08+0000 \($0) etcd[700]: \($1)" }),
    ("journalctl -o short-precise", { "Nov 23 03:25:08.945000 \($0) etcd[700]: \($1)" }),
    ("syslog, RFC 5424", { "<30>1 2026-11-23T03:25:08Z \($0) etcd 700 - - \($1)" }),
    ("journalctl -o short-full", { "Mon 2026-11-23 03:25:08 UTC \($0) etcd.service[700]: \($1)" }),
    ("journalctl -o short-delta", { "[  123.456789 <    0.000123 >] \($0) etcd[700]: \($1)" }),
    ("journalctl -o short-unix", { "1795404308.959000 \($0) etcd[700]: \($1)" }),
    ("journalctl -o json-sse", { #"data: {"_HOSTNAME":"\#($0)","MESSAGE":\#(quoted($1))}"# }),
    ("logcli", { #"2026-11-23T03:25:08Z {app="etcd", pod="\#($0)"} \#($1)"# }),
    ("aws logs tail", { "2026-11-23T03:25:08.959000+00:00 \($0) \($1)" }),
    ("kubectl logs --prefix", { "[pod/etcd-\($0)/etcd] \($1)" }),
    ("stern", { "etcd-\($0) etcd \($1)" }),
    ("journalctl -o json", { #"{"_HOSTNAME":"\#($0)","_PID":"7","MESSAGE":\#(quoted($1))}"# }),
    ("Loki", { #"{"labels":{"pod":"etcd-\#($0)"},"line":\#(quoted($1)),"timestamp":"1"}"# }),
    ("Elasticsearch", { #"{"_source":{"message":\#(quoted($1)),"host":{"name":"\#($0)"}}}"# }),
  ]

  @Test(arguments: ["zookeeper/3s-leader-kill", "patroni/leader-kill"])
  func `nodes are told apart deep in folders, in one file, and behind the names of pods`(folder: String) throws {
    let logs = try Presets.logs(folder)
    let deep = logs.map { ImportFile(name: "pods/\($0.baseName.prefix(2))/server/0.log", bytes: $0.bytes) }
    let named = logs.flatMap { file in
      String(decoding: file.bytes, as: UTF8.self).split(separator: "\n").map {
        "\(file.baseName.prefix(2)) server \($0)"
      }
    }
    let joined = ImportFile(name: "all.log", bytes: logs.flatMap(\.bytes))
    for files in [logs, deep, [joined], [log("stern", named)]] {
      let timeline = try Importer.import(files: files, format: String(folder.prefix { $0 != "/" })).timeline
      #expect(timeline.nodes.count == 3 && Testimony.kinds(timeline) == [.crash, .restart], "\(files[0].name)")
    }
  }

  @Test func `logs in one file that do not say whose they are, are refused with the fix`() throws {
    let joined = ImportFile(name: "all.log", bytes: try Presets.logs("nomad/leader-partition").flatMap(\.bytes))
    let error = #expect(throws: ImportError.self) { try Importer.import(files: [joined], format: "nomad") }
    #expect(error?.description.contains("a file of its own") == true)
  }

  @Test(arguments: prefixes.indices)
  func `one file of all nodes tells the same story, whatever collected it`(index: Int) throws {
    let (name, dress) = Self.prefixes[index]
    let plain = try Importer.import(files: try Samples.logs("3n-leader-kill")).timeline
    let text = Self.merged(try Self.logs(), dress)
    let dressed = try Importer.import(files: [ImportFile(name: "all.log", bytes: Array(text.utf8))]).timeline
    #expect(dressed.nodes == ["n1", "n2", "n3"], "\(name)")
    #expect(dressed.leaders == plain.leaders, "\(name)")
    #expect(dressed.events(.crash, .restart).map(\.time) == plain.events(.crash, .restart).map(\.time), "\(name)")
  }

  @Test func `the logs of all nodes one after the other are those nodes`() throws {
    let logs = try Samples.logs("3n-leader-kill")
    let plain = try Importer.import(files: logs).timeline
    let joined = try Importer.import(files: [ImportFile(name: "all.log", bytes: logs.flatMap(\.bytes))]).timeline
    #expect(joined.nodes == plain.nodes && joined.events.map(\.time) == plain.events.map(\.time))
  }

  static let files: [(String, @Sendable (Log) -> (name: String, text: String))] = [
    ("one name in several folders", { ("logs/\($0.node)/etcd.log", $0.lines.joined(separator: "\n")) }),
    ("named by address", { ("10.77.0.\($0.node.last ?? "0").log", $0.lines.joined(separator: "\n")) }),
    ("exported twice", { ("\($0.node).log", ($0.lines + $0.lines).joined(separator: "\n")) }),
    (
      "exports that overlap",
      { ("\($0.node).log", ($0.lines.prefix(120) + $0.lines.dropFirst(60)).joined(separator: "\n")) }
    ),
    (
      "journalctl -o export", { ("\($0.node).log", $0.lines.map { "_PID=7\nMESSAGE=\($0)\n" }.joined(separator: "\n")) }
    ),
    ("newest first", { ("\($0.node).log", $0.lines.reversed().joined(separator: "\n")) }),
    ("every line twice", { ("\($0.node).log", $0.lines.flatMap { [$0, $0] }.joined(separator: "\n")) }),
    (
      "docker's json-file",
      { log in
        (
          "\(log.node)-json.log",
          log.lines.map { #"{"log":\#(quoted($0).dropLast())\n","stream":"stderr"}"# }.joined(separator: "\n")
        )
      }
    ),
    (
      "long lines in parts",
      { log in
        let time = "2026-11-23T03:25:08.945000000Z stderr"
        let lines = log.lines.map { line in
          line.count < 200
            ? "\(time) F \(line)" : "\(time) P \(line.prefix(100))\n\(time) F \(line.dropFirst(100))"
        }
        return ("\(log.node).log", lines.joined(separator: "\n"))
      }
    ),
    (
      "a list printed for people",
      { log in
        let rows = log.lines.map {
          "  {\n    \"resource\": {\n      \"labels\": {\"pod_name\": \"etcd-\(log.node)\"}\n    },\n    \"textPayload\": \(quoted($0))\n  }"
        }
        return ("\(log.node).json", "[\n" + rows.joined(separator: ",\n") + "\n]\n")
      }
    ),
    (
      "a table",
      { log in
        let rows = log.lines.map { "\"Nov 23, 2026\",\(log.node),\"\($0.replacing("\"", with: "\"\""))\"" }
        return ("\(log.node).csv", "\"@timestamp\",\"host.name\",message\n" + rows.joined(separator: "\n"))
      }
    ),
  ]

  @Test(arguments: files.indices)
  func `a file a node tells the same story, whatever exported it`(index: Int) throws {
    let (name, dress) = Self.files[index]
    let plain = try Importer.import(files: try Samples.logs("3n-leader-kill")).timeline
    let files = try Self.logs().map(dress).map { ImportFile(name: $0.name, bytes: Array($0.text.utf8)) }
    let dressed = try Importer.import(files: files).timeline
    #expect(dressed.nodes == plain.nodes, "\(name)")
    #expect(dressed.story == plain.story, "\(name)")
  }

  @Test func `rotated files are one log, in whatever order they are given`() throws {
    let plain = try Importer.import(files: try Samples.logs("3n-leader-kill")).timeline
    let files = try Self.logs().flatMap { log in
      let half = log.lines.count / 2
      return [
        ImportFile(name: "\(log.node).log", bytes: Array(log.lines[half...].joined(separator: "\n").utf8)),
        ImportFile(
          name: "\(log.node)-2026-11-23T03-25-30.000.log",
          bytes: Array(log.lines[..<half].joined(separator: "\n").utf8)),
      ]
    }
    #expect(try Importer.import(files: files).timeline.story == plain.story)
  }

  @Test func `UTF-16 is read, and a damaged gzip file is refused by its name`() throws {
    let plain = try Importer.import(files: try Samples.logs("3n-leader-kill")).timeline
    let wide = try Self.logs().map { log in
      let units = Array(log.lines.joined(separator: "\r\n").utf16)
      return ImportFile(
        name: "\(log.node).log", bytes: [0xFF, 0xFE] + units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] })
    }
    #expect(try Importer.import(files: wide).timeline.story == plain.story)
    #expect(throws: ImportError.self) {
      try Importer.import(files: [ImportFile(name: "n1.log.gz", bytes: [0x1F, 0x8B, 8, 0, 1, 2, 3])])
    }
  }
}
