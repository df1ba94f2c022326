import Dialects
import Facts
import Timelines

extension Check {
  /// Causality: an effect does not come before its cause.
  static let noReceiveBeforeSend = Check(
    name: "no receive before its send", rule: "A message that was seen leaving arrives no earlier than it left."
  ) { facts in
    let timeline = facts.timeline
    var finding = Finding()
    for flight in timeline.flights() {
      guard let send = flight.send, let receive = flight.receive else { continue }
      finding.tried += 1
      let (left, arrived) = (timeline.events[send], timeline.events[receive])
      if receive < send || arrived.time < left.time {
        finding.fail(
          [min(send, receive), max(send, receive)], at: arrived.time,
          .arrivesBeforeItLeaves(timeline.message(flight.message), arrival: arrived.time, departure: left.time))
      }
    }
    if finding.tried == 0 { finding.reservation = "no message was seen both leaving and arriving" }
    return finding
  }

  /// A simulated run records every send. Any other may leave sends out, and is never failed for it.
  static let everyReceiveHasSend = Check(
    name: "every receive has a send", rule: "Nothing arrives that nobody sent."
  ) { facts in
    let timeline = facts.timeline
    var finding = Finding()
    var unsent = 0
    let isSimulated = if case .simulated = timeline.header.source { true } else { false }
    for flight in timeline.flights() {
      guard let receive = flight.receive else { continue }
      finding.tried += 1
      if flight.send != nil { continue }
      unsent += 1
      if !isSimulated { continue }
      finding.fail(
        [receive], at: timeline.events[receive].time,
        .neverSent(timeline.message(flight.message))
      )
    }
    if finding.tried == 0 {
      finding.reservation = "no message arrives"
    } else if unsent > 0 {
      finding.unseenSends = unsent
    }
    return finding
  }
}
