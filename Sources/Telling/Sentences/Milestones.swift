import Dialects
import Facts
import Timelines

/// "C installs the snapshot up to entry 8: three chunks": the node, and its own words.
struct TakesStep: Headline, Remark {
  let milestone: Milestone
  /// The steps of other nodes that follow it in the very same words.
  var alike: [Milestone] = []
  /// The cut whose end has made it possible.
  var heal: Cut?

  private func parts(_ words: Wording) -> (deed: String, rest: String) {
    let text = words.longValues.evenlyAbridged(words.text(milestone.text))
    let (deed, rest) = Wording.parted(Wording.tame(text, limit: 160))
    return ("\(words.name(milestone.node)) \(deed)", rest)
  }

  func wordings(in words: Wording) -> [String] {
    let (deed, rest) = parts(words)
    let (name, whole) = (words.name(milestone.node), Wording.parted(words.text(milestone.text)).0)
    let tight = words.longValues.abridged(whole, toward: TitleLength.comfort - name.count)
    return [deed + rest, deed] + (tight == whole ? [] : ["\(name) \(Wording.tame(tight, limit: 160))"])
  }

  func title(in words: Wording) -> String? { Self.longest(of: wordings(in: words)) }

  /// What stands behind the colon is the lesson, and worth a longer line.
  static func longest(of wordings: [String]) -> String? { wordings.first { $0.count <= TitleLength.stretched } }

  func told(in words: Wording) -> Prose {
    let (deed, rest) = parts(words)
    let since = heal.map { ", \(Wording.delay(Stretch(from: $0.stretch.to, to: milestone.at))) after the heal" }
    return say("", deed, (since ?? "") + likewise(words) + rest + ".")
  }

  /// ", as does B", ", as do five more within 12 ms".
  private func likewise(_ words: Wording) -> String {
    let others = alike.map(\.node).sorted()
    if others.isEmpty { return "" }
    let who = words.isNamed(others) ? words.list(others) : "\(Wording.word(others.count)) more"
    let last = alike.map(\.at).max() ?? milestone.at
    let verb = words.text(milestone.text).hasPrefix("is ") ? (one: "is", many: "are") : (one: "does", many: "do")
    return ", as \(others.count == 1 ? verb.one : verb.many) \(who)"
      + (last > milestone.at ? " within \(last - milestone.at)" : "")
  }
}

/// "Cut off, A reads x under its lease; it steps down after 1.36 s."
struct TakesStepCutOff: Headline {
  let milestone: Milestone
  /// The node is alone on its side.
  let cut: Cut
  /// Where it led before the cut, and gives that up behind it after this step.
  let leadership: Leadership?

  func wordings(in words: Wording) -> [String] {
    let plain = TakesStep(milestone: milestone).wordings(in: words)
    let end = leadership.map { ["Cut off, \(plain[1]); it steps down after \($0.stretch.to - cut.stretch.from)"] } ?? []
    return end + plain.flatMap { ["Cut off, \($0)", $0] }
  }

  func title(in words: Wording) -> String? { TakesStep.longest(of: wordings(in: words)) }
}

/// "B declares A dead, although A runs behind a cut".
struct DeclaresRunningDown: Headline {
  let milestone: Milestone
  /// Between the two, then or before.
  let cut: Cut?

  func wordings(in words: Wording) -> [String] {
    let deed = TakesStep(milestone: milestone).wordings(in: words)[1]
    let plain = "\(deed), although \(milestone.peer.map(words.name) ?? "it") runs"
    let parted = cut.map { [$0.stretch.holds(at: milestone.at) ? plain + " behind a cut" : "After a cut, \(plain)"] }
    return (parted ?? []) + [plain, "A node that runs is taken for dead"]
  }
}

/// "Behind a cut, B wrongly suspects A for 533 ms", "A pauses, and B suspects it for 120 ms".
struct SuspectsTheRunning: Headline {
  let detection: Detection
  /// The step that takes the suspicion back; nil where none does.
  let end: Milestone?
  /// Of the suspect, as it comes to be suspected.
  let pause: Outage?
  /// Between the two, at that instant.
  let cut: Cut?

  func wordings(in words: Wording) -> [String] {
    let (watcher, suspect) = (words.name(detection.node), words.name(detection.suspect))
    let (verb, length) = (words.verb(of: detection), end.map { "for \($0.at - detection.at)" } ?? "to the end")
    if let pause {
      let state = pause.stretch.isEarlier ? "is paused" : "pauses"
      return [
        "\(suspect) \(state), and \(watcher) \(verb.one) it \(length)", "A paused node is \(verb.done) \(length)",
      ]
    }
    let plain = "\(watcher) wrongly \(verb.one) \(suspect) \(length)"
    return (cut == nil ? [] : ["Behind a cut, \(plain)"]) + [plain, "A node is wrongly \(verb.done) \(length)"]
  }
}

extension Wording {
  /// What a node does, and why: the rest of the text, from its first colon on.
  static func parted(_ text: String) -> (deed: String, reason: String) {
    let colon = text.firstRange(of: ": ")?.lowerBound ?? text.endIndex
    return (String(text[..<colon]), String(text[colon...]))
  }
}
