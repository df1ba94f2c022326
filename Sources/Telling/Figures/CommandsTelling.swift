package import Facts
import Timelines

/// Chooses the sentences of a picture of what clients asked for.
package struct CommandsTelling {
  private let words: Wording
  private let fates: [CommandFate]
  private let isImported: Bool
  private let lesson: CommandsAnswered
  package let subtitle: String

  package init(_ fates: [CommandFate], _ facts: RunFacts) {
    words = Wording(facts)
    self.fates = fates
    isImported = facts.isImported
    lesson = CommandsAnswered(fates: fates.filter { !$0.isUnderWay }, underWay: fates.filter(\.isUnderWay))
    subtitle = Caption(of: facts).subtitle
  }

  package var headline: String {
    lesson.wordings(in: words).first { $0.count <= TitleLength.limit } ?? lesson.wordings(in: words)[0]
  }

  /// What the row is called: "x=1".
  package func label(of fate: CommandFate, limit: Int = 20) -> String {
    guard fate.request.text == .empty else { return words.value(fate.request.text, limit: limit) }
    return [fate.request.function, fate.request.key, fate.request.value].compactMap {
      $0.map { words.text($0, limit: limit) }
    }
    .joined(separator: " ")
  }

  /// "52 ms, asked twice", "no answer".
  package func note(on fate: CommandFate) -> String { wait(fate).told(in: words) }

  private func wait(_ fate: CommandFate) -> WaitOfClient { WaitOfClient(fate: fate, isImported: isImported) }

  /// "not drawn: 22 more answered within 21 ms".
  package func note(onUndrawn rest: [CommandFate]) -> String {
    let waits = rest.compactMap { fate in fate.done.map { $0 - fate.begun } }
    let (young, lost) = (rest.count(where: \.isUnderWay), rest.count(where: \.isAmiss))
    let bound = rest.contains(where: \.isTakenOnWaking) ? "" : " within \(waits.max() ?? .zero)"
    let parts = [
      (waits.count, "answered" + bound), (lost, "not confirmed"), (young, "under way"),
    ]
    return "not drawn: " + parts.filter { $0.0 > 0 }.map { "\(Wording.digits($0)) more \($1)" }.joined(separator: ", ")
  }

  /// For readers who cannot see the picture.
  package var description: String {
    let rows = fates.prefix(12).map { "\(label(of: $0)) at \(words.instant($0.begun)): \(note(on: $0))" }
    let more = fates.count > 12 ? "; \(Wording.digits(fates.count - 12)) more" : ""
    return "\(headline). \(rows.joined(separator: "; "))\(more)."
  }

  /// All that is said beside the bars.
  package var sentences: [any Sentence] { [lesson] + fates.map(wait) }
}
