import Facts
import Simulator
import Testing
import Timelines

/// What logs of real systems tell and no simulated protocol does.
struct LoggedTruthTests {
  private static func run(seed: UInt64) -> Timeline {
    var random = Prng(seed: seed)
    var timeline = Timeline(nodes: (1...6).map { "n\($0)" })
    let codes = Hindrance.Kind.allCases.map(\.rawValue) + ["takes-writes"]
    var (now, voters) = (Instant.zero, Set(0..<4))
    func membership() -> Membership { Membership(voters: voters.sorted().map { NodeID($0) }) }
    timeline.recordMembership(membership(), at: now, node: NodeID(0))
    timeline.recordState(.leader, term: Term(2), at: now, node: NodeID(0))
    for _ in 0..<60 {
      now = now + .milliseconds(Int64(1 + random.draw(below: 2_500)))
      if random.draw(below: 6) == 0 {
        let node = 1 + random.draw(below: 5)
        if voters.remove(node) == nil { voters.insert(node) }
        timeline.recordMembership(membership(), at: now, node: NodeID(0))
      } else {
        timeline.recordNote(
          "!", code: codes[random.draw(below: codes.count)], at: now, node: NodeID(random.draw(below: 2)))
      }
    }
    timeline.header.end = now + .seconds(1)
    return timeline
  }

  @Test func `what an author has noted is claimed as it stands in the file`() throws {
    var run = Timeline(nodes: ["A", "B"])
    for number in 1...11 {
      run.recordNote(
        "remark \(number)", at: .milliseconds(Int64(number)), node: number.isMultiple(of: 2) ? NodeID(1) : .network)
    }
    run.header.end = .seconds(1)
    let (told, check) = (try Told(run), try #require(NaiveChecks.byKind["author notes"]))
    let claims = told.claims.filter { $0.kind == "author notes" }
    #expect(Set(claims.map { $0["text"].text }).count == 11)
    for claim in claims {
      #expect(check(told.run, claim), "\(claim)")
      for key in claim.arguments.keys.sorted() {
        for altered in claim.alterations(of: key, nodes: told.run.nodes) where altered[key] != claim[key] {
          #expect(!check(told.run, altered), "\(altered)")
        }
      }
    }
  }

  @Test(arguments: 0..<40 as Range<UInt64>)
  func `what is said of complaints and of members is true`(seed: UInt64) throws {
    let told = try Told(Self.run(seed: seed))
    for kind in ["is hindered", "members change"] {
      let check = try #require(NaiveChecks.byKind[kind])
      let claims = (told.claims + told.lists).filter { $0.kind == kind }
      #expect(claims.count > 2, "\(kind), seed \(seed)")
      for claim in claims {
        #expect(check(told.run, claim), "seed \(seed): \(claim)")
        for key in ["count", "at_us"] where claim.arguments[key] != nil {
          for altered in claim.alterations(of: key, nodes: told.run.nodes) where altered[key] != claim[key] {
            #expect(!check(told.run, altered), "seed \(seed): \(altered)")
          }
        }
      }
    }
  }
}
