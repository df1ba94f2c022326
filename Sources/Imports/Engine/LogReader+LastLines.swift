import Timelines

extension LogReader {
  /// A process that follows another one.
  struct Return {
    var node: Int
    /// When the one before it printed last.
    var lastSeen: Int64
    /// The number of the line that tells of the start.
    var line: Int
  }

  /// How far back a last line is looked for.
  private static let reach = 200

  /// Notes the last line of every process in a file that has been read: the proof that it lived until then.
  ///
  /// They are looked for afterwards, so that reading need not keep track of them. `nodes` are those of the file, by what a tool calls them.
  mutating func findLastLines(in file: ImportFile, _ lines: LogLines, number: Int, of nodes: [String: Int]) {
    func find(_ node: Int, at time: Int64, before end: Int) {
      for index in (max(0, end - Self.reach)..<end).reversed()
      where framer.frame(file.bytes, lines.ranges[index], into: &ahead) && nodes[ahead.node ?? ""] == node {
        if ahead.stamp.microseconds < time { return }
        guard ahead.stamp.microseconds == time else { continue }
        return session.lives[node].lastLines.append((time, SourceLine(file: number, line: lines.numbers[index])))
      }
    }
    var place = 0
    for start in returns {
      place = lines.numbers[place...].firstIndex(of: start.line) ?? place
      find(start.node, at: start.lastSeen, before: place)
    }
    returns = []
    for node in Set(nodes.values).sorted() { find(node, at: session.lives[node].last, before: lines.ranges.count) }
  }
}
