// Directions between two nodes on which everything is lost.

extension NaiveRun {
  typealias DeadLink = (ends: Set<String>, from: Int, to: Int)

  /// Three losses or more over 50 ms or more between two arrivals: from the first to the next arrival, or where that is long in coming to the last
  /// news of any message before another loss was due.
  static func deadLinks(among events: [Event], until end: Int) -> [DeadLink] {
    var links: [Int: [String]] = [:]
    var fates: [[String]: [Event]] = [:]
    for event in events {
      guard let id = event.number("message") else { continue }
      if event.kind == "send" {
        links[id] = [event.node ?? "", event.text("to") ?? event.number("like").flatMap { links[$0]?[1] } ?? ""]
      }
      let isLost = event.kind == "drop" && event.text("code") == "dead-link"
      if isLost || event.kind == "receive" { fates[links[id] ?? [], default: []].append(event) }
    }
    return fates.flatMap { link, fates in
      fates.split { $0.kind == "receive" }.compactMap { losses -> DeadLink? in
        let (times, next) = (losses.map(\.time), fates[losses.endIndex...].first?.time)
        guard let first = times.first, let last = times.last, times.count >= 3, last - first >= 50_000 else {
          return nil
        }
        let longest = zip(times.dropFirst(), times).map(-).max() ?? 0
        let news = events.last { ["send", "receive", "drop"].contains($0.kind) && $0.time <= last + longest }?.time
        return (Set(link), first, (next ?? end) - last <= 2 * longest ? next ?? .max : news ?? last)
      }
    }
  }

  func isDead(between one: String, and other: String, at time: Int) -> Bool {
    deadLinks.contains { $0.ends == [one, other] && $0.from <= time && time < $0.to } && hasVotes && family != "paxos"
  }
}
