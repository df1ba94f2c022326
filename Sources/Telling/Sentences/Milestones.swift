import Facts

/// "C installs the snapshot up to entry 8: three chunks": the node, and its own words.
struct TakesStep: Headline, Remark {
  let milestone: Milestone

  private func parts(_ words: Wording) -> (deed: String, rest: String) {
    let text = words.text(milestone.text, limit: 160)
    let colon = text.firstRange(of: ": ")?.lowerBound ?? text.endIndex
    return ("\(words.name(milestone.node)) \(text[..<colon])", String(text[colon...]))
  }

  func wordings(in words: Wording) -> [String] {
    let (deed, rest) = parts(words)
    return [deed + rest, deed]
  }

  func title(in words: Wording) -> String? { wordings(in: words).first { $0.count <= TitleLength.limit - 6 } }

  func told(in words: Wording) -> Prose {
    let (deed, rest) = parts(words)
    return say("", deed, rest + ".")
  }
}
