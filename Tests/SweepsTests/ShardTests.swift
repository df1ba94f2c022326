import Testing

@testable import Sweeps

/// Seeds as ranges, and shards, against plain lists.
struct ShardTests {
  @Test(arguments: [1, 7, 24, 100], [1, 3, 8, 30])
  func `shards hold each row once, differ by one row at most, and are found by their rows`(runs: Int, count: Int) throws
  {
    let shards = try (1...count).map { try Shard(parsing: "\($0)/\(count)") }
    let parts = shards.map { $0.positions(among: runs) }
    #expect(Array(parts.joined()) == Array(0..<runs))
    #expect(parts.allSatisfy { (runs / count...runs / count + 1).contains($0.count) })
    for position in 0..<runs {
      let found = shards[0].siblings(holding: [position..<position + 1], among: runs, atMost: 9)
      #expect(found == shards.filter { $0.positions(among: runs).contains(position) })
    }
  }

  @Test(arguments: ["", "3", "0/3", "4/3", "1/0", "-1/3", "1/2/3", "a/b", "1/9223372036854775807"])
  func `other shards are refused`(text: String) {
    #expect(throws: SweepError.malformedShard(found: text)) { try Shard(parsing: text) }
  }

  @Test func `seeds in ranges are the list that they stand for`() throws {
    let list: [UInt64] = [20, 21, 22, 23, 5, 0, 1, 2, 9, 6]
    let seeds = try Seeds(parsing: "20..<23,23,5,0...2,9,6")
    #expect(Array(seeds) == list && seeds == Seeds(list) && seeds.text == "20...23,5,0...2,9,6")
    for seed in 0..<30 as Range<UInt64> { #expect(seeds.place(of: seed) == list.firstIndex(of: seed)) }
    #expect(Seeds([.max, 0]).values == [.max, 0])
  }
}
