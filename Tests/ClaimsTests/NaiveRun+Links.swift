// Directions between two nodes on which everything is lost.

extension NaiveRun {
  typealias DeadLink = (ends: Set<String>, from: Int, to: Int)

  /// Ten losses or more between two arrivals, from the first of these losses on.
  static func deadLinks(among events: [Event]) -> [DeadLink] {
    var links: [Int: [String]] = [:]
    var fates: [[String]: [Event]] = [:]
    for event in events {
      guard let id = event.number("message") else { continue }
      if event.kind == "send" {
        links[id] = [event.node ?? "", event.text("to") ?? event.number("like").flatMap { links[$0]?[1] } ?? ""]
      }
      let isLost = event.kind == "drop" && ["loss", "overflow"].contains(event.text("cause") ?? "loss")
      if isLost || event.kind == "receive" { fates[links[id] ?? [], default: []].append(event) }
    }
    return fates.flatMap { link, fates in
      fates.split { $0.kind == "receive" }.filter { $0.count >= 10 }.map { losses in
        (Set(link), losses[losses.startIndex].time, fates[losses.endIndex...].first?.time ?? .max)
      }
    }
  }

  func isDead(between one: String, and other: String, at time: Int) -> Bool {
    deadLinks.contains { $0.ends == [one, other] && $0.from <= time && time < $0.to } && hasVotes && family != "paxos"
  }
}
