import Facts
import Timelines

/// "D crashes; the request for x=2 waits 200 ms, to the end", "Several faults; three requests are not answered by the end."
struct LeftWaiting: Headline {
  let request: ClientRequest
  /// With it, all that have no answer.
  let all: [ClientRequest]
  /// With ``cuts``, the faults that bear on its wait; one at least.
  let outages: [Outage]
  let cuts: [Cut]
  let run: Span
  /// Where the run has no other.
  let only: OnlyFault?

  func wordings(in words: Wording) -> [String] {
    let fault =
      outages.count + cuts.count > 1
      ? "Several faults"
      : outages.first.map { "\(words.name($0.node)) \(words.falls($0))" } ?? only?.strike(in: words)
        ?? "The network is cut"
    let wait = "waits \(run.end - request.at), to the end"
    let waits =
      all.count > 1
      ? ["\(Wording.count(all.count, "request")) are not answered \(words.byTheEnd)"]
      : ["the request for \(words.value(request.text)) \(wait)", "a request \(wait)"]
    return waits.map { "\(fault); \($0)" } + waits.suffix(1).map(Wording.capitalised)
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }
}

/// "B has not answered the request for x=2 by the end."
struct StillWaits: Remark {
  let request: ClientRequest
  let run: Span

  func told(in words: Wording) -> Prose {
    let node = words.name(request.attempts[request.attempts.count - 1].node)
    return say("", "\(node) has not answered", " the request for \(words.value(request.text)) \(words.byTheEnd).")
  }
}
