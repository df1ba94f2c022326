import Facts
import Timelines

/// "R + W > N: every read meets the last write", "R + W ≤ N: two of five reads share no node with the last write".
struct ReadsMeetWrites: Headline, Remark {
  let all: ReadsAndWrites
  /// The two that share least.
  let write: Quorum
  let read: Quorum

  private var copies: Int { read.access?.holders.count ?? 0 }
  private var mustMeet: Bool { read.members.count + write.members.count > copies }

  func wordings(in words: Wording) -> [String] {
    let rule = mustMeet ? "R + W > N" : "R + W ≤ N"
    let (reads, apart) = (all.meetings.count, all.apart)
    guard apart > 0 else {
      let meeting =
        reads == 1
        ? "the read meets the last write in \(words.list(read.shared(with: write)))" : "every read meets the last write"
      if mustMeet, all.hasStandIns {
        return ["In spite of stand-ins, \(reads == 1 ? "the read" : "each of these reads") meets the last write"]
      }
      return mustMeet
        ? ["\(rule): \(meeting)", "\(rule): the read meets the last write"]
        : ["\(rule), and yet \(reads == 1 ? "the" : "every") read meets the last write"]
    }
    let which = reads == 1 ? "the read" : "\(Wording.share(apart, of: reads)) reads"
    // The table has more reads than are counted, where some follow no write.
    let (after, write) = all.reads > reads ? (" after a write", "it") : ("", "the last write")
    let miss =
      apart == reads && reads > 1
      ? "no read shares a node with the last write"
      : "\(which)\(after) \(apart == 1 ? "shares" : "share") no node with \(write)"
    return [mustMeet ? "\(rule), and yet \(miss)" : "\(rule): \(miss)", Wording.capitalised(miss)]
  }

  /// "Row 2 reads from two nodes, and row 1 wrote to two: 2 + 2 > 3, and they share A."
  func told(in words: Wording) -> Prose {
    guard let closest = all.closest else { return Prose([]) }
    let (written, asked) = (write.members.count, read.members.count)
    let sum = "\(asked) + \(written) \(mustMeet ? ">" : "≤") \(copies)".replacing(" ", with: "\u{A0}")
    let hasStandIns = [write, read].contains { !Set($0.members).isSubset(of: $0.access?.holders ?? []) }
    let outcome =
      closest.shared.isEmpty
      ? (mustMeet && hasStandIns ? "but with stand-ins they share no node" : "and they share no node")
      : "\(mustMeet ? "and" : "and by luck") they share \(words.list(closest.shared))"
    return Prose(
      "Row \(closest.read + 1) reads from \(Wording.count(asked, "node")), row \(closest.write + 1) waited for \(Wording.word(written)): "
        + "\(sum), \(outcome).")
  }
}

/// "A read meets the last write only in C, whose disk has lost writes".
struct MeetInForgetful: Headline, Remark {
  let write: Quorum
  let read: Quorum
  /// Between the two, one for each node that they share.
  let disks: [DiskFault]

  private func loss(_ words: Wording) -> String {
    "\(words.list(disks.map(\.node))), whose \(disks.count == 1 ? "disk has" : "disks have") lost writes"
  }

  func wordings(in words: Wording) -> [String] {
    [
      "A read meets the last write only in \(loss(words))",
      "A read meets the last write only on disks that have failed",
    ]
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }

  func told(in words: Wording) -> Prose {
    say(
      "The ringed rows share only \(loss(words)) in between. ", "Quorums that meet help only while nodes remember", ".")
  }
}

/// "No read follows a write of its key": there is nothing that would have to meet.
struct NoReadAfterWrite: Headline {
  let all: ReadsAndWrites

  func wordings(in words: Wording) -> [String] { ["No read follows an acknowledged write of its key"] }
}

/// "In all three runs the quorums that must meet share a node", "half quorum: two quorums share no node".
struct QuorumsOfRuns: Sentence {
  let overlaps: [QuorumOverlap]
  let accesses: [ReadsAndWrites]
  let runs: Count

  /// - Parameter apart: what those runs are called in which two that must meet share no node.
  func told(apart: [String]) -> String {
    let all = Wording.count(runs.number, "run")
    guard !apart.isEmpty else {
      return "In \(runs.number == 2 ? "both runs" : "all \(all)") the quorums that must meet share a node"
    }
    let names = Wording.join(apart)
    return names.count <= 36
      ? "\(names): two quorums share no node" : "In \(Wording.word(apart.count)) of \(all) two quorums share no node"
  }
}
