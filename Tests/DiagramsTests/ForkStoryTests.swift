import Diagrams
import Facts
import Scenes
import Testing
import Timelines

struct ForkStoryTests: SpaceTimeCases {
  @Test(arguments: ["nakamoto", "nakamoto-selfish"])
  func `a picture of messages tells of the forks that its headline counts`(name: String) throws {
    let forked = try pictures(of: name).filter { $0.run.events.contains { $0.kind == .truncate } }
    #expect(forked.count > 2)
    for (_, scene, call) in forked {
      #expect(scene.saysWhole("abandons") && scene.saysWhole("same parent"), "\(call)")
      #expect(scene.lintFailures == [], "\(call)")
    }
  }
}
