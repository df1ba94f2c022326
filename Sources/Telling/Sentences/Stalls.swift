import Dialects
import Facts
import Timelines

/// "A stalls on its disk: it sends nothing while it waits for a write."
struct LeaderStalls: Remark {
  let stall: LeaderStall

  func told(in words: Wording) -> Prose {
    let effect =
      switch stall.cause {
      case .disk: "sends nothing while it waits for a write"
      case .handover: "takes no write meanwhile"
      case .losses: "exchanges none with a \(words.majority)"
      case .answers: "\(words.commit.one) nothing meanwhile"
      }
    return say("", words.told(stall), ": it \(effect).")
  }
}

/// "A stalls on its disk: writes stop for 205 ms".
struct StallCosts: Headline {
  /// Which a stall begins.
  let interruption: Interruption

  func wordings(in words: Wording) -> [String] {
    guard let stall = interruption.trigger.stall else { return [] }
    let gap = interruption.stretch
    let length = gap.isOpen && !gap.isLater ? "for \(gap.length), to the end" : "for \(Wording.length(of: gap))"
    return ["\(words.told(stall)): \(words.told(interruption.lack)) \(length)"]
  }
}

extension Wording {
  func told(_ stall: LeaderStall) -> String {
    let subject = name(stall.node) + (stall.stretch.isEarlier ? " still" : "")
    return switch stall.cause {
    case .disk: "\(subject) stalls on its disk"
    case .losses: "\(name(stall.node)) is \(stall.stretch.isEarlier ? "still " : "")cut off by lost messages"
    case .answers: "\(subject) waits in vain for answers"
    case .handover(let successor): "\(subject) waits in vain for \(name(successor)) to take over"
    }
  }
}
