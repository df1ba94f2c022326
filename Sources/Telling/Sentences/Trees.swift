import Facts
import Timelines

// What is said beside the hash trees of two replicas.

/// "B and C compare Merkle trees of 16 leaves, 1.2 s to 1.25 s."
struct TreesCompared: Sentence {
  let exchange: Exchange

  func told(in words: Wording) -> String {
    let pair = "\(words.name(exchange.initiator)) and \(words.name(exchange.peer))"
    let trees = "Merkle trees of \(Wording.count(exchange.leafCount, "leaf", plural: "leaves", digits: true))"
    let (from, to) = (exchange.stretch.from, exchange.stretch.to)
    // Late in a long run, both ends would read the same.
    let ends = [from, to].map { "\(from)" == "\(to)" ? $0.text(within: .milliseconds(1)) : "\($0)" }
    return "\(pair) compare \(trees), \(ends[0]) to \(ends[1])."
  }
}

/// "**15 of 31 hashes** compared: the roots, and two for each of 7 pairs above the leaves that differ."
struct HashesCompared: Remark {
  let exchange: Exchange

  func told(in words: Wording) -> Prose {
    // Who is asked twice answers twice.
    let pairs = exchange.differing.prefix(exchange.depth).reduce(0) { $0 + $1.count }
    let above = min((exchange.hashesCompared - 1) / 2, pairs)
    let again = exchange.hashesCompared > 1 + 2 * above ? ", some of them again" : ""
    let which =
      switch above {
      case 0:
        exchange.endsAtRoot
          ? "equal roots need no look below" : "the roots; what followed from them did not arrive"
      case _ where exchange.isComplete && exchange.differingLeaves == 0:
        "the roots, and two for each pair that differs; by the last look, nothing differs any more"
      case 1: "the roots, which differ, and the two below them"
      default:
        exchange.isComplete
          ? "the roots, and two for each of \(above) pairs above the leaves that differ"
          : "the roots, and two for each of \(above) pairs that differ"
      }
    // With repeats the count is no share of the tree.
    let ofAll = again.isEmpty ? " of \(Wording.digits(2 * exchange.leafCount - 1))" : ""
    return say("", "\(Wording.digits(exchange.hashesCompared))\(ofAll) hashes", " compared: \(which)\(again).")
  }
}

/// "**3 of 16 leaves** differ. One side lists five keys there; three keys crossed."
struct LeavesDiffer: Remark {
  let exchange: Exchange

  func told(in words: Wording) -> Prose {
    let (leaves, held) = (exchange.differingLeaves, exchange.digestsCompared)
    let listed =
      exchange.digestLists > 1
      ? "its keys there \(Wording.word(exchange.digestLists)) times" : "\(Wording.count(held, "key")) there"
    let found = held > 0 ? " One side lists \(listed); \(Wording.count(exchange.keys.count, "key")) crossed." : ""
    return say(
      "", "\(Wording.digits(leaves)) of \(Wording.digits(exchange.leafCount)) leaves",
      " \(leaves == 1 ? "differs" : "differ").\(found)")
  }
}

/// "**Three records crossed**: k1, k2 and k3, all of them news; eight messages, 1,204 bytes."
struct RecordsCrossed: Remark {
  let exchange: Exchange
  /// Whether the keys stand in the picture.
  let isNamed: Bool

  func told(in words: Wording) -> Prose {
    let (records, keys) = (exchange.crossed.count, exchange.keys)
    let names = keys.prefix(keys.count > 6 ? 3 : 6).map { words.text($0, limit: 16) }
    let few = isNamed ? "" : ": \(Wording.join(names + (keys.count > 6 ? ["more"] : [])))"
    let share = exchange.news == records ? "all" : Wording.word(ofThem: exchange.news)
    let news = records == 1 ? "which was \(exchange.news == 1 ? "" : "no ")news" : "\(share) of them news"
    let cost = "\(Wording.count(exchange.messages.count, "message")), \(Wording.digits(exchange.bytes)) bytes"
    return say(
      "", "\(Wording.capitalised(Wording.count(records, "record"))) crossed", "\(few), \(news); \(cost).")
  }
}

/// "**The bill: 1,332 bytes**, about 19 % of what sending everything takes."
struct ExchangeCosts: Remark {
  let bill: Bill
  /// One that is cut short has saved nothing.
  let isComplete: Bool

  func told(in words: Wording) -> Prose {
    let price = "The bill: \(Wording.count(bill.bytes, "byte", digits: true))"
    guard isComplete else { return say("", price, " for all that was sent, whether or not it arrived.") }
    // Sizes that no run has would overflow in a ratio.
    guard let all = bill.everything?.bytes, max(all, bill.bytes) < 1 << 48 else { return say("", price, ".") }
    if all == 0 { return say("", price, ", where there is no record to send.") }
    let ratio =
      bill.bytes > all
      ? "\(Wording.decimal(bill.bytes, by: all)) times" : "\(Wording.percent(bill.bytes, of: all)) of"
    return say("", price, ", \(bill.isEstimate ? "about " : "")\(ratio) what sending everything takes.")
  }
}

/// "**B lies:** one of these messages is forged."
struct ExchangeFalsified: Remark {
  let lie: FalsifiedExchange

  func told(in words: Wording) -> Prose {
    let done =
      switch lie.lie {
      case .corrupt, .equivocate: "damaged"
      case .forge: "forged"
      case .replay: "from before"
      case .withhold: "withheld"
      case .flood: "only a copy"
      case .delay: "held back for a while"
      case .version: "misnumbered"
      }
    let verb = lie.count == 1 ? "is" : "are"
    return say("", "\(words.name(lie.liar)) lies:", " \(Wording.word(lie.count)) of these messages \(verb) \(done).")
  }
}

/// "**Two more comparisons of trees** are not drawn." An exchange whose first message is lost compares nothing.
struct OtherComparisons: Remark {
  let others: Count

  func told(in words: Wording) -> Prose {
    let which = Wording.capitalised(Wording.count(others.number, "more comparison")) + " of trees"
    return say("", which, " \(others.number == 1 ? "is" : "are") not drawn.")
  }
}

/// "**Cut short:** two messages were lost and one message was refused."
struct ExchangeCutShort: Remark {
  let exchange: Exchange

  func told(in words: Wording) -> Prose {
    let lost = min(exchange.lost, exchange.missing - exchange.refused)
    let fates = [
      (lost, lost == 1 ? "was lost" : "were lost"),
      (exchange.missing - exchange.refused - lost, "did not arrive \(words.byTheEnd)"),
      (exchange.refused, exchange.refused == 1 ? "was refused" : "were refused"),
    ]
    let parts = fates.filter { $0.0 > 0 }.map { "\(Wording.count($0, "message")) \($1)" }
    return say("", "Cut short:", " \(Wording.join(parts)).")
  }
}
