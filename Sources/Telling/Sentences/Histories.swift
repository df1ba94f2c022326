import Facts
import Timelines

/// "A client reads nothing from x, though x=1 was acknowledged before": a read that misses a write which was over when it began.
struct StaleRead: Headline {
  let missed: MissedWrite

  func wordings(in words: Wording) -> [String] {
    let (read, write) = (missed.read, missed.write)
    let key = Wording.tame(read.key ?? "", limit: 16)
    let (seen, missed) = (Wording.tame(read.value ?? "nothing", limit: 16), Wording.tame(write.value ?? "", limit: 16))
    let opening = "A client reads \(seen)"
    return [
      "\(opening) from \(key), though \(key)=\(missed) was acknowledged before",
      "\(opening), though \(key)=\(missed) was acknowledged", "A stale read",
    ]
  }
}

/// "No order explains “read 2 or 3”."
struct FitsNoOrder: Headline {
  let operation: ClientOperation

  func wordings(in words: Wording) -> [String] { ["No order explains “\(Wording.name(of: operation))”"] }
}

/// "Three requests done, two refused, no stale read": what a store gave up, availability or consistency.
struct RequestsServed: Headline {
  let done: Count
  let refused: Count
  let stale: Count

  var phrase: String {
    let refusals = refused.number == 0 ? "none" : Wording.word(refused.number)
    let reads = stale.number == 0 ? "no stale read" : Wording.count(stale.number, "stale read")
    return "\(Wording.count(done.number, "request")) done, \(refusals) refused, \(reads)"
  }

  func wordings(in words: Wording) -> [String] { [Wording.capitalised(phrase)] }
}
