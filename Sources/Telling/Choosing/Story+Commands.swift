import Facts
import Timelines

extension Story {
  /// What became of the commands that clients asked for.
  func commandRemarks() -> [Draft] {
    commitmentRemarks() + retryRemarks() + strandedRemarks() + overwritingRemarks() + logRemarks()
      + facts.discards.prefix(2).map { Draft(Discards(discard: $0), at: $0.at, node: $0.node, Weight.discard) }
  }

  /// An entry that a majority held and that was overwritten all the same, and logs that a new leader found to differ.
  private func logRemarks() -> [Draft] {
    let unsafe = episodes.overwrittenCommands().first { $0.holders.count >= majority.size }
    let held = majority.isKnown && facts.hasFixedVoters ? unsafe.flatMap { facts.held($0, by: majority.size) } : nil
    let repaired = episodes.repairedLogs()
    return [
      held.map {
        Draft(OnMajority(entry: $0, majority: majority), at: $0.at, node: $0.nodes.last, Weight.unsafeMajority)
      },
      repaired.map { Draft(FindsOtherLogs(repaired: $0), at: $0.at, node: $0.leader, Weight.repairedLogs) },
    ].compactMap { $0 }
  }

  private func commitmentRemarks() -> [Draft] {
    let inherited = Set(episodes.inheritedCommands().map(\.command.request.number))
    let plain = episodes.commands.filter {
      $0.request.attempts.count == 1 && !inherited.contains($0.request.number)
    }
    var drafts = episodes.commands.filter { inherited.contains($0.request.number) }.prefix(2).map {
      remark(on: $0, isInherited: true, Weight.finishedCommand)
    }
    let isNews = episodes.falls.isEmpty && episodes.divisions.isEmpty
    let told = plain.count > 3 ? 1 : 3
    for (index, command) in plain.prefix(told).enumerated() {
      let weight = Weight.commitment(isNews: isNews, isLast: index == plain.count - 1)
      drafts.append(remark(on: command, isInherited: false, weight))
    }
    let rest = Array(plain.dropFirst(told))
    // True once the last of them is.
    if let last = rest.last {
      drafts.append(
        Draft(
          MoreCommitted(commands: rest), at: last.commitment.at, node: last.commitment.node,
          Weight.moreCommitments(isNews: isNews)))
    }
    return drafts
  }

  private func remark(on command: Command, isInherited: Bool, _ weight: Int) -> Draft {
    Draft(
      CommandCommitted(command: command, isInherited: isInherited, nodes: Count("nodes", facts.nodes.count)),
      at: command.commitment.at, node: command.commitment.node, weight)
  }

  // MARK: Commands asked for again

  private func retryRemarks() -> [Draft] {
    let again = facts.requests.filter { $0.attempts.count > 1 }.prefix(2).map { request in
      let last = request.attempts[request.attempts.count - 1]
      return Draft(
        AskedAgain(request: request, retries: request.attempts.dropFirst().map(Retry.init)), at: last.at,
        node: last.node, Weight.askedAgain)
    }
    return again
      + episodes.commands.filter { $0.request.attempts.count > 1 }.prefix(2).map { command in
        guard command.tookEffectOnce, command.request.succeeded, let answer = command.request.answered else {
          return remark(on: command, isInherited: false, Weight.repeatedCommitment)
        }
        return Draft(
          TakesEffectOnce(command: command, answer: answer), at: answer.at, node: answer.node, Weight.takesEffectOnce)
      }
  }

  // MARK: Commands that came to nothing

  /// Those that the same nodes hold are told together.
  private func strandedRemarks() -> [Draft] {
    // An entry of which the run goes on may still reach one.
    if facts.end < facts.header.end || !facts.hasFixedVoters { return [] }
    let asked = Set(facts.requests.map(\.text))
    let stranded = facts.uncommitted.filter { asked.contains($0.value) && $0.holders.count < majority.size }
    return Self.grouped(stranded) { $0.holders == $1.holders }.prefix(2).map { group in
      let last = group.max { $0.lastHeld < $1.lastHeld } ?? group[0]
      return Draft(
        ReachesNoMajority(entries: group), at: last.lastHeld, node: last.holders.last ?? last.holders[0],
        Weight.stranded)
    }
  }

  /// Those that a node gives up at one instant are told together.
  private func overwritingRemarks() -> [Draft] {
    Self.grouped(episodes.overwrittenCommands()) { $0.node == $1.node && $0.at == $1.at }.prefix(2).map { group in
      let lost = group[0]
      // The one that had kept the new entry from it, if any.
      let leader = episodes.leader(at: lost.at)?.node
      let cut = facts.cuts.last { cut in
        !cut.stretch.isOpen && cut.stretch.to <= lost.at && leader.map { cut.separates($0, from: lost.node) } ?? false
      }
      return Draft(EntryOverwritten(entries: group, cut: cut), at: lost.at, node: lost.node, Weight.overwritten)
    }
  }

  /// In groups of those that are alike, by their firsts.
  private static func grouped<Element>(
    _ elements: [Element], by areAlike: (Element, Element) -> Bool
  ) -> [[Element]] {
    elements.reduce(into: []) { groups, element in
      if let known = groups.firstIndex(where: { areAlike($0[0], element) }) {
        groups[known].append(element)
      } else {
        groups.append([element])
      }
    }
  }
}
