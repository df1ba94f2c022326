import Testing
import Timelines

struct BoxedTests {
  private struct Holder: Hashable {
    @Boxed var numbers = [1, 2]
  }

  @Test func `a change to a copy leaves the original as it was`() {
    let original = Holder()
    var copy = original
    copy.numbers.append(3)
    #expect(original.numbers == [1, 2] && copy.numbers == [1, 2, 3])
    #expect(original != copy)
  }

  @Test func `equal values are equal in different boxes, and take one word`() {
    #expect(Set([Holder(), Holder(numbers: [1, 2]), Holder(numbers: [])]).count == 2)
    #expect(MemoryLayout<Boxed<Timeline>>.size == MemoryLayout<Int>.size)
  }
}
