import Facts
import Scenes
import Timelines

// Where a command has no room, it keeps what tells it from the others: see `LongValues`.

extension Canvas {
  /// As much of a command as `width` pixels hold.
  func clipped(
    _ command: String, among values: LongValues, size: Double, weight: TextRun.Weight = .regular, width: Double
  ) -> String {
    let limits = [Int.max] + stride(from: 40, through: 3, by: -1)
    return limits.lazy.map { values.abridged(command, toward: $0).isolatedInParts }.first {
      self.width($0, size: size, weight: weight) <= width
    } ?? clipped(command, size: size, weight: weight, width: width).isolatedInParts
  }
}

extension DrawnRun {
  /// A text of the run in at most `limit` letters.
  func text(_ label: LabelID, limit: Int) -> String { seen.longValues.tamed(timeline.text(label), to: limit) }

  /// What a message carries, with keys and values that have room on its line. Where nodes quote a liar, a value has to be known again.
  func carried(by message: Message) -> String {
    let (text, values) = (timeline.text(message.detail), seen.longValues)
    return (facts.liars.isEmpty ? values.abridged(text, toward: 16) : values.evenlyAbridged(text)).isolatedInParts
  }
}
