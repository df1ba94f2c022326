import Simulator
import Testing

@testable import Protocols

/// The shared list and table against an array and a dictionary.
struct SharedListTests {
  @Test(arguments: 0..<4 as Range<UInt64>)
  func `a list does what an array does, and its earlier copies stay as they were`(seed: UInt64) {
    var prng = Prng(seed: seed)
    var (list, array) = (SharedList<Int?>(), [Int?]())
    var copies = [(list: list, array: array)]
    for _ in 0..<150 {
      let place = prng.draw(below: array.count + 1)
      let new = (0..<prng.draw(below: 120)).map { _ in [nil, 1, 2][prng.draw(below: 3)] }
      switch prng.draw(below: 6) {
      case 0 where place < array.count: (list[place], array[place]) = (new.count, new.count)
      case 1:
        let range = place..<place + prng.draw(below: array.count - place + 1)
        list.replaceSubrange(range, with: new.prefix(2))
        array.replaceSubrange(range, with: new.prefix(2))
      default:
        list += new
        array += new
      }
      let earlier = copies[prng.draw(below: copies.count)]
      let common = zip(array, earlier.array).prefix { $0 == $1 }.count
      #expect(list.commonCount(with: earlier.list) == common && earlier.list.commonCount(with: list) == common)
      #expect((list == earlier.list) == (array == earlier.array))
      copies.append((list, array))
    }
    #expect(copies.contains { $0.array.count > 256 })
    for copy in copies { #expect(Array(copy.list) == copy.array) }
  }

  @Test func `lists are equal by their elements, however long they have once been`() {
    var shrunk = SharedList(0..<5_000)
    shrunk.removeLast(4_998)
    #expect(Set([shrunk, [0, 1]]).count == 1)
    #expect(shrunk != [0, 1, 2] && shrunk != [0, 2])
  }

  @Test func `a table does what a dictionary does, with numbers of any size`() {
    var prng = Prng(seed: 7)
    var (table, dictionary) = (SharedTable<Int>(), [Int: Int]())
    for step in 0..<1_000 {
      let number = prng.draw(below: Int.max >> prng.draw(below: 62))
      #expect(table[number] == dictionary[number])
      let value = step % 4 == 0 ? nil : step
      (table[number], dictionary[number]) = (value, value)
    }
    #expect(table.count == dictionary.count && table[-1] == nil)
    #expect(table.pairs.map(\.number) == dictionary.keys.sorted())
    #expect(table.pairs.allSatisfy { dictionary[$0.number] == $0.value })
  }
}
