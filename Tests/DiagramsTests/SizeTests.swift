import Facts
import Testing

@testable import Diagrams

/// The code that copies a struct grows with its size, and with it the time of a build: see `Boxed`.
struct SizeTests {
  @Test func `the types that hold most others stay below two kilobytes`() {
    let sizes = [
      MemoryLayout<StripForm>.size, MemoryLayout<TextureForm>.size, MemoryLayout<StoryForm>.size,
      MemoryLayout<ContentsPanel>.size, MemoryLayout<SpreadPage>.size, MemoryLayout<RowsLayout>.size,
      MemoryLayout<DrawnRun>.size, MemoryLayout<FigureOptions>.size, MemoryLayout<RunFacts>.size,
    ]
    #expect(sizes.allSatisfy { $0 < 2048 }, "\(sizes)")
  }
}
