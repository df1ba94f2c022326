import Timelines

extension RunFacts {
  /// Whether the node that was asked for a command committed it on an answer to a message sent when the command came.
  /// O(events between the two).
  package func isOneRoundTrip(_ request: ClientRequest, _ commitment: Commitment) -> Bool {
    let (node, from, to) = (commitment.node, request.at, commitment.at)
    guard request.attempts.count == 1, request.attempts[0].node == node else { return false }
    var asked: Set<MessageID> = []
    var reached: Set<NodeID> = []
    var answers: Set<MessageID> = []
    for event in events(from: from, to: to) where event.isMessage {
      let message = message(event.message)
      switch event.kind {
      case .send where event.time == from && event.node == node && message.messageClass == .append:
        asked.insert(event.message)
      // Sent again, whatever answers first.
      case .send where event.node == node && message.messageClass == .append && carries(event.message, request.text):
        return false
      case .receive where asked.contains(event.message): reached.insert(event.node)
      // What it says after that answers something else.
      case .receive where event.node != node: reached.remove(event.node)
      case .send where reached.contains(event.node) && message.messageClass == .ok && message.target == node:
        answers.insert(event.message)
      case .receive where event.time == to && answers.contains(event.message): return true
      default: break
      }
    }
    return false
  }

  private func carries(_ message: MessageID, _ text: LabelID) -> Bool {
    guard let content = source.timeline.content(of: message) else { return false }
    return content.value == text || content.entries?.contains { $0.value == text } ?? false
  }
}
