import ArgumentParser
import Protocols
import Scenarios

/// The pages of `docs/reference`, made of the catalogs and of the help of every command.
enum ReferencePages {
  static var all: [(name: String, text: String)] {
    [("protocols.md", protocols), ("names.md", names), ("commands.md", commands)]
  }

  private static let origin = "This page is written by `make reference`; a test compares it with the program.\n"

  private static var protocols: String {
    var page = "# Protocols and their settings\n\n\(origin)"
    let head = "\n| setting | what it does | usual | what can be given |\n|---|---|---|---|\n"
    func row(_ name: String, _ summary: String, _ usual: String, _ expected: String) -> String {
      "| `\(name)` | \(escaped(summary)) | `\(usual)` | \(escaped(expected)) |\n"
    }
    page += "\n## Every protocol\n" + head
    for key in CommonSetting.all { page += row(key.name, key.summary, key.usual, key.expected) }
    for entry in ProtocolCatalog.entries {
      page += "\n## \(entry.name)\n\n\(sentence(entry.summary))\n\n"
      for file in entry.scenarios {
        let summary = (try? ScenarioCatalog.scenario(named: file.name))?.summary ?? ""
        page += "- `\(file.name)`: \(escaped(summary))\n"
      }
      page += head
      for key in entry.settings { page += row(key.name, key.summary, key.usual, key.expected) }
    }
    return page
  }

  private static var names: String {
    var page = "# Names\n\n\(origin)"
    for kind in [KnownNames.Kind.figures, .measures, .importers, .themes, .dialects, .expectations] {
      page += "\n## \(kind.rawValue.prefix(1).uppercased() + kind.rawValue.dropFirst())\n\n"
      for row in KnownNames.rows(kind) {
        page += "- `\(row.name)`" + (row.summary.isEmpty ? "" : ": \(escaped(row.summary))") + "\n"
      }
    }
    return page
  }

  private static var commands: String {
    var page = "# Commands\n\n\(origin)"
    for command in Worldline.configuration.subcommands where command.configuration.shouldDisplay {
      page += "\n## \(command._commandName)\n\n```\n\(help(of: command))\n```\n"
    }
    return page
  }

  static func help(of command: any ParsableCommand.Type) -> String {
    let lines = Worldline.helpMessage(for: command, includeHidden: false, columns: 110).split(
      separator: "\n", omittingEmptySubsequences: false)
    return lines.map { line in String(line.reversed().drop { $0 == " " }.reversed()) }.joined(separator: "\n")
  }

  /// A page of the manual for the whole program, for `man worldline`.
  static var manual: String {
    func roff(_ text: String) -> String {
      text.replacing("\\", with: "\\e").split(separator: "\n", omittingEmptySubsequences: false).map {
        $0.hasPrefix(".") || $0.hasPrefix("'") ? "\\&" + $0 : String($0)
      }.joined(separator: "\n").replacing("-", with: "\\-")
    }
    var page = """
      .TH WORLDLINE 1 "" "worldline \(DrawingCode.release)"
      .SH NAME
      worldline \\- simulates distributed protocols, imports logs of real clusters, and draws what happened
      .SH SYNOPSIS
      .nf
      \(roff(help(of: Worldline.self)))
      .fi

      """
    for command in Worldline.configuration.subcommands where command.configuration.shouldDisplay {
      page += ".SH \(command._commandName.uppercased())\n.nf\n\(roff(help(of: command)))\n.fi\n"
    }
    return page
  }

  private static func sentence(_ text: String) -> String {
    escaped(text.prefix(1).uppercased() + text.dropFirst()) + "."
  }

  private static func escaped(_ text: String) -> String {
    text.replacing("|", with: "\\|").replacing("<", with: "&lt;")
  }
}
