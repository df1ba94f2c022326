import Facts
import Scenes
import Timelines

extension Canvas {
  /// The names of the lanes of `nodes`, cut as by ``clipped(apart:size:weight:width:)``. Where that does not tell them apart they are numbers, which
  /// ``nameKey`` explains: the place of each node in its run, and so the same in every plot.
  func names(of nodes: [NodeID], in timeline: Timeline, size: Double, width: Double) -> [String] {
    labels(for: nodes.map(timeline.name), numbers: nodes.map { Int($0.index) + 1 }, size: size, width: width)
  }

  /// The same for any `names`, each with the number that may have to stand for it.
  func labels(for names: [String], numbers: [Int], size: Double, width: Double) -> [String] {
    let cut = cut(apart: names, size: size, weight: .semibold, width: width)
    guard cut.contains(nil) else { return cut.compactMap(\.self) }
    // One excerpt among numbers would be read as another kind of thing, and a name that looks like a number as that.
    return names.indices.map {
      cut[$0] == names[$0] && !names[$0].hasPrefix("#") ? names[$0] : "#\(numbers[$0])"
    }
  }

  /// Names, each cut to `width` so that those that differ still do, if they can: by their beginnings, their ends, or the words in which they
  /// differ. A single name that is cut keeps its end, which is what tells nodes apart elsewhere.
  func clipped(apart names: [String], size: Double, weight: TextRun.Weight = .semibold, width: Double) -> [String] {
    zip(cut(apart: names, size: size, weight: weight, width: width), names).map {
      $0 ?? clipped($1, size: size, weight: weight, width: width)
    }
  }

  /// The key to the names of nodes that had to be cut, as long as they are few, and to all that have become numbers.
  var nameKey: [Page.LegendEntry] {
    var told: Set<[String]> = []
    let cut = items.compactMap { item -> (shown: String, name: String)? in
      guard case .text(let text) = item.shape, let name = item.tag.node, !name.isEmpty, text.string != name,
        item.tag.kind == .laneName || item.tag.kind == .barText && text.string.hasPrefix("#"),
        told.insert(text.string.hasPrefix("#") ? [name, text.string] : [name]).inserted
      else { return nil }
      return (text.string, name)
    }
    let areFew = Set(cut.map(\.name)).count <= 9
    return cut.filter { areFew || $0.shown.hasPrefix("#") }.map { .note("\($0.shown) is \($0.name.tamed(to: 120))") }
  }

  /// What runs right to left is isolated with its ellipsis, which would else stand at the end that was kept.
  private func cut(apart names: [String], size: Double, weight: TextRun.Weight, width: Double) -> [String?] {
    zip(names, parts(of: names, size: size, weight: weight, width: width)).map { $1 == $0 ? $0 : $1?.tamed(to: 240) }
  }

  private func parts(of names: [String], size: Double, weight: TextRun.Weight, width: Double) -> [String?] {
    let ends = names.map { clippedBefore($0, size: size, weight: weight, width: width) }
    // As in sentences, those that begin alike keep their ends.
    if ends != names, NameCut.keepsEnd(names), Set(ends).count == Set(names).count {
      return Self.cutAlike(names, ends)
    }
    let beginnings = names.map { clipped($0, size: size, weight: weight, width: width) }
    let count = Set(names).count
    // "db-ams…" beside "db-ams-1" differs from that, and has lost what tells them apart.
    let whole = zip(names, beginnings).filter(==).map(\.0)
    let isAmbiguous = zip(names, beginnings).contains { name, cut in
      name != cut && whole.contains { $0.hasPrefix(cut.dropLast()) }
    }
    if isAmbiguous, Set(ends).count == count { return ends }
    if Set(beginnings).count == count, count > 1 || beginnings == names { return beginnings }
    if Set(ends).count == count { return ends }
    return NameCut.excerpts(of: names) { self.width($0, size: size, weight: weight) <= width }
  }

  /// The `ends` of names, of which those that only just fit lose the beginning that their siblings have lost.
  private static func cutAlike(_ names: [String], _ ends: [String]) -> [String] {
    let lost = zip(names, ends).filter { $0 != $1 }.map { $0.dropLast($1.count - 1) }.filter { $0.count > 3 }
    let alike = zip(names, ends).map { name, end in
      lost.first { name == end && name.hasPrefix($0) && name.count > $0.count + 8 }.map {
        "…" + name.dropFirst($0.count)
      } ?? end
    }
    return Set(alike).count == Set(ends).count ? alike : ends
  }

  /// The end of a name that is too long, behind an ellipsis.
  func clippedBefore(_ name: String, size: Double, weight: TextRun.Weight, width: Double) -> String {
    guard self.width(name, size: size, weight: weight) > width else { return name }
    var kept = name.suffix(200)
    while !kept.isEmpty, self.width("…" + kept, size: size, weight: weight) > width { kept.removeFirst() }
    return "…" + NameCut.wholeWords(ending: kept)
  }
}

extension DrawnRun {
  /// For a label of about `limit` letters: cut, if need be, to what tells the node from all others.
  func name(of node: NodeID, within limit: Int) -> String {
    let whole = timeline.name(node)
    guard whole.count > limit, node != .network else { return whole.tamed(to: limit) }
    return NameCut.fitting(timeline.nodes.map { $0.tamed(to: 120) }, to: limit)[Int(node.index)]
  }
}

extension Scene {
  /// In letters: no sentence cuts a shorter name.
  private static let longestWholeName = 16

  /// What the first lane of each node with a long name is called, where that is a part of the name or a number. O(items).
  func cutLaneNames(of facts: RunFacts) -> [NodeID: String] {
    let long = facts.nodeIDs.filter { facts.name($0).count > Self.longestWholeName }
    guard !long.isEmpty else { return [:] }
    let nodes = Dictionary(long.map { (facts.name($0), $0) }) { first, _ in first }
    var labels: [NodeID: String] = [:]
    for item in items where item.tag.kind == .laneName {
      guard case .text(let text) = item.shape, let name = item.tag.node, let node = nodes[name] else { continue }
      let isNumber = text.string.hasPrefix("#") || text.string.hasPrefix(ShownNames.numberSign)
      if labels[node] == nil, text.string.contains("…") || isNumber { labels[node] = text.string }
    }
    return Set(labels.values).count == labels.count ? labels : [:]
  }

  /// Makes the page longer by quiet words at its foot.
  mutating func addFootnote(_ words: String, _ options: FigureOptions, _ measurer: any TextMeasurer) {
    var canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [])
    let lines = canvas.lines(of: words, size: Metrics.labelSize, width: width - 2 * Metrics.margin)
    canvas.text(
      lines: lines, size: Metrics.labelSize, leading: 16, color: options.theme.muted,
      at: Point(Metrics.margin, height + 6), Tag(.legendText))
    items += canvas.items
    height += 8 + 16 * Double(lines.count)
  }
}

extension Canvas {
  /// The word beside the `name` of a node that lies.
  mutating func markLiar(_ name: String, at place: Point, anchor: Text.Anchor = .start) {
    text(
      "liar", size: Metrics.smallSize, weight: .semibold, color: theme.fail, at: place, anchor: anchor,
      Tag(.roleWord, node: name, style: "liar"))
  }
}
