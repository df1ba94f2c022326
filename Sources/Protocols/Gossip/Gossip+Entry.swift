extension Gossip {
  static let entry = {
    var entry = ProtocolEntry(
      folder: "Gossip", name: "gossip",
      summary: "gossip: direct mail, push, pull, push-pull and rumor mongering, in rounds or with latencies",
      settings: settingKeys,
      scenarios: [
        "gossip-push", "gossip-pull", "gossip-push-pull", "gossip-direct-mail-with-loss", "gossip-rumor",
        "gossip-anti-entropy", "gossip-thousand",
      ], run: run)
    entry.nodeLimit = 10_000_000
    entry.events = events
    entry.objection = objection
    return entry
  }()
}
