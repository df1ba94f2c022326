import Testing
import Timelines

/// Our `sorted(by:)` beside the library's `sort(by:)`.
struct SortedTests {
  @Test(arguments: [0, 1, 2, 3, 63, 64, 1_000])
  func `the order is the library's, that of equal elements too`(count: Int) {
    let numbers = (0..<count).map { (count - $0) * 7_919 % 1_009 }
    var expected = numbers
    expected.sort { $0 % 7 > $1 % 7 }
    #expect(numbers.sorted { $0 % 7 > $1 % 7 } == expected)
    #expect(([0] + numbers).dropFirst().sorted { $0 % 7 > $1 % 7 } == expected)
    #expect(numbers.sorted(by: <) == numbers.sorted() && numbers.sorted(by: >) == numbers.sorted().reversed())
  }
}
