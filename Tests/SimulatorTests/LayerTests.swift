import Testing
import Timelines

@testable import Simulator

/// One program as a part of another.
struct LayerTests {
  private var turn = Turn<Word, Tick>(nodes: ["A", "B", "C"], seed: 7)

  private mutating func lend(to handler: (inout Turn<Word, Tick>) -> Void) {
    turn.lend({ (word: Word) in word == .ping ? .pong : .ping }, { (tick: Tick) in tick }, to: handler)
  }

  @Test mutating func `what the inner program sends, sets and records is the outer one's`() {
    (turn.node, turn.time) = (NodeID(1), .milliseconds(3))
    lend {
      $0.send(.ping, to: NodeID(2))
      $0.setTimer(.tick, after: .milliseconds(4))
      $0.recordNote("inside")
    }
    #expect(turn.outbox.map(\.payload) == [.pong] && turn.outbox.map(\.target) == [NodeID(2)])
    #expect(turn.timerRequests.map(\.delay) == [.milliseconds(4)])
    #expect(turn.timeline.notes(of: "B") == ["inside"] && turn.timeline.times(.note, at: "B") == [3_000])
  }

  @Test mutating func `the inner program's reason to refuse a message is the outer one's`() {
    lend { $0.giveReason(toRefuse: "forged") }
    #expect(turn.timeline.text(turn.refusal) == "forged")
  }

  @Test mutating func `both programs share their serial numbers and their random numbers`() {
    var stream = turn.random
    var (serials, draws) = ([turn.drawSerial()], [turn.random.next()])
    lend {
      serials.append($0.drawSerial())
      draws.append($0.random.next())
    }
    serials.append(turn.drawSerial())
    draws.append(turn.random.next())
    let expected = [stream.next(), stream.next(), stream.next()]
    #expect(serials == [1, 2, 3] && draws == expected)
  }

  @Test mutating func `messages are merged only with those to the same node, and confined to some nodes`() {
    turn.broadcast(.ping)
    turn.send(.ping, to: NodeID(1))
    turn.send(.pong, to: NodeID(2))
    turn.mergeMessages { $0 == $1 ? .pong : nil }
    #expect(turn.outbox.map(\.payload) == [.pong, .ping, .pong] && turn.outbox.map(\.target.index) == [1, 2, 2])
    turn.confineMessages(to: [NodeID(1)])
    #expect(turn.outbox.map(\.target.index) == [1])
  }
}
