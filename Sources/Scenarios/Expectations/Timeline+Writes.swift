import Dialects
import Facts
import Protocols
import Timelines

extension Timeline {
  /// The first acknowledged write of a replicated store that nobody holds at the end and that no later write superseded.
  func lostWrite() -> Evidence? {
    guard ProtocolCatalog.dialects.dialect(of: header).capabilities.has(.records) else {
      return (header.end, "the run is not one of a replicated store (protocol: store)")
    }
    // What a replica forgets, by a crash or by a mistake of the program, is reported where it happens.
    let rules = ["No Lost Write", "Clock Monotonicity"]
    let broken = events.indices.first { rule(ofEvent: $0).map { rules.contains(text($0)) } ?? false }
    if let broken { return (events[broken].time, text(events[broken].label)) }
    guard let lost = LostWrite.all(in: self).first else { return nil }
    let place = "\(name(lost.node)) acknowledged at \(lost.at)"
    if lost.winner.isEmpty {
      let fate = lost.isWiped ? "goes with the disk of" : "is forgotten by"
      return (lost.givenUp, "\(lost.text), which \(place), \(fate) \(name(lost.loser))")
    }
    return (
      lost.givenUp,
      "\(name(lost.loser)) gives up \(lost.text), which \(place), for \(lost.winner); neither knew of "
        + "the other, and nobody holds that write at the end"
    )
  }
}
