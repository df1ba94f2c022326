import Timelines

extension Turn {
  /// Lets a handler of another program run as a part of this one, on the same node: a protocol on top of a failure detector, say.
  ///
  /// What it records, draws and answers is this node's. Its messages and timers become this program's by `message` and `timer`, and
  /// have to be handed back to it when they arrive or run out.
  ///
  /// ```swift
  /// turn.lend(Message.inner, Timer.inner) { inner.receive(payload, from: source, &$0) }
  /// ```
  public mutating func lend<InnerPayload, InnerTimer>(
    _ message: (InnerPayload) -> Payload, _ timer: (InnerTimer) -> Timer,
    to handler: (inout Turn<InnerPayload, InnerTimer>) -> Void
  ) {
    var inner = Turn<InnerPayload, InnerTimer>(nodes: [], seed: 0)
    (inner.time, inner.node, inner.clocks) = (time, node, clocks)
    (inner.arrived, inner.asked, inner.isTrial) = (arrived, asked, isTrial)
    exchangeRecords(with: &inner)
    handler(&inner)
    exchangeRecords(with: &inner)
    for outgoing in inner.outbox { send(message(outgoing.payload), to: outgoing.target) }
    timerRequests += inner.timerRequests.map { TimerRequest(timer: timer($0.timer), delay: $0.delay) }
  }

  /// Swapped and not copied, since a timeline with two owners is copied whole at its next event.
  private mutating func exchangeRecords<InnerPayload, InnerTimer>(with other: inout Turn<InnerPayload, InnerTimer>) {
    swap(&timeline, &other.timeline)
    swap(&streams, &other.streams)
    swap(&answers, &other.answers)
    swap(&serials, &other.serials)
    swap(&replies, &other.replies)
    swap(&refusal, &other.refusal)
  }
}
