import Testing

@testable import CairoRenderer

/// Each test asks for a list of families that no other does, and so has its stacks to itself.
struct FontStackTests {
  @Test func `a stack is lent to one at a time, and again when it is given back`() throws {
    let families = ["No Such Family To Lend"] + PangoTextMeasurer.standardFamilies
    let first = try FontStack.borrow(families: families, strict: false)
    #expect(try FontStack.borrow(families: families, strict: false) !== first)
    first.giveBack()
    #expect(try FontStack.borrow(families: families, strict: false) === first)
  }

  @Test func `a measurer gives its stack back, and so does one that is refused`() throws {
    let families = ["No Such Family To Measure"] + PangoTextMeasurer.standardFamilies
    let stack = try FontStack.borrow(families: families, strict: false)
    stack.giveBack()
    _ = try PangoTextMeasurer(families: families)
    #expect(throws: RenderError.self) { try PangoTextMeasurer(families: families, strictFonts: true) }
    #expect(try FontStack.borrow(families: families, strict: false) === stack)
  }
}
