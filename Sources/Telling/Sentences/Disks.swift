import Dialects
import Facts
package import Timelines

/// "B’s disk is full.", "C drops a torn write, found by its checksum."
struct DiskChanges: Remark {
  let fault: DiskFault

  func told(in words: Wording) -> Prose {
    let (name, disk) = (words.name(fault.node), "\(words.possessive(fault.node)) disk")
    return switch fault.kind {
    case .writing: say("", "\(name) begins a write", ".")
    case .synced: say("", "\(name) has synced a write", ".")
    case .slow: say("", "\(disk) slows down", ".")
    case .full: say("", "\(disk) is full", ".")
    case .sound: say("", "\(disk) works again", ".")
    case .wiped: say("", "\(disk) is replaced", " by an empty one.")
    case .unsynced: say("", "\(name) loses writes", " that were not synced yet.")
    case .torn: say("", "\(name) drops a torn write", ", found by its checksum.")
    case .corrupt: say("", "\(name) does not start", ": a synced write fails its checksum.")
    case .dropped: say("", "\(name) drops a synced write", " that fails its checksum.")
    }
  }
}

/// "A cannot commit: B has lost entries, and has acknowledged none since."
struct LacksLostEntries: Remark {
  let follower: LostFollower

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(follower.leader)) cannot \(words.commit.many):",
      " \(words.name(follower.node)) has lost \(words.dialect.words[.entry].many), and has acknowledged none since.")
  }
}

/// "C answers when its disk has the vote, 9.5 ms after the request has come."
struct VotesAfterWrite: Remark {
  let wait: WaitForDisk

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(wait.node)) answers only when its disk has the \(words.vote.one)",
      ", \(wait.length) after the request has come.")
  }
}

extension Wording {
  /// In two words, for a place beside a mark.
  package static func short(_ note: DiskNote) -> String {
    switch note {
    case .writing: "writing"
    case .synced: "synced"
    case .slow: "disk slow"
    case .full: "disk full"
    case .sound: "disk sound"
    case .wiped: "disk wiped"
    case .unsynced: "writes lost"
    case .torn: "torn write"
    case .corrupt, .dropped: "corrupt write"
    }
  }
}
