import Protocols
import Scenarios
import Simulator
import Timelines

// How stale a quorum store is: Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012, Table 4. The
// numbers are those of an independent simulation of its model with the published fits of production latencies.

extension Science {
  /// The delays of writes, and of everything else.
  private struct Latencies {
    var name: String
    var writes: Delay
    var others: Delay
    var isWide = false
  }

  private static func exponential(_ rate: Double) -> Delay {
    .exponential(mean: .microseconds(Int64((1_000 / rate).rounded())))
  }
  private static func pareto(_ least: Int64, _ thousandths: Int) -> Delay {
    .pareto(least: .microseconds(least), thousandths: thousandths)
  }
  private static func mixed(_ first: Delay, _ millionths: Int, _ second: Delay) -> Delay {
    .mixture([.init(first, millionths: millionths), .init(second, millionths: 1_000_000 - millionths)])
  }

  private static let fast = mixed(pareto(235, 10_000), 912_200, exponential(1.66))
  private static let slow = mixed(pareto(1_050, 1_510), 380_000, exponential(0.183))
  private static let solidState = Latencies(name: "LNKD-SSD", writes: fast, others: fast)
  private static let disk = Latencies(name: "LNKD-DISK", writes: slow, others: fast)
  private static let yammer = Latencies(
    name: "YMMR", writes: mixed(pareto(3_000, 3_350), 939_000, exponential(0.0028)),
    others: mixed(pareto(1_500, 3_800), 982_000, exponential(0.0217)))
  private static let wide = Latencies(name: "WAN", writes: slow, others: fast, isWide: true)

  /// Milliseconds; the last number is the share of reads that begin with the acknowledgement and see the write.
  private struct Cell {
    var latencies: Latencies
    var reads: Int
    var writes: Int
    var readTime: Double
    var writeTime: Double
    var staleness: Double
    var share: Double
  }

  private static let cells = [
    Cell(latencies: solidState, reads: 1, writes: 1, readTime: 0.66, writeTime: 0.65, staleness: 1.97, share: 0.9737),
    Cell(latencies: solidState, reads: 1, writes: 2, readTime: 0.66, writeTime: 1.64, staleness: 1.85, share: 0.9785),
    Cell(latencies: solidState, reads: 2, writes: 1, readTime: 1.64, writeTime: 0.65, staleness: 0, share: 0.9994),
    Cell(latencies: solidState, reads: 2, writes: 2, readTime: 1.64, writeTime: 1.64, staleness: 0, share: 1),
    Cell(latencies: solidState, reads: 1, writes: 3, readTime: 0.66, writeTime: 4.1, staleness: 0, share: 1),
    Cell(latencies: solidState, reads: 3, writes: 1, readTime: 4.11, writeTime: 0.65, staleness: 0, share: 1),
    Cell(latencies: disk, reads: 1, writes: 1, readTime: 0.66, writeTime: 10.92, staleness: 52.07, share: 0.437),
    Cell(latencies: disk, reads: 2, writes: 2, readTime: 1.64, writeTime: 20.9, staleness: 0, share: 1),
    Cell(latencies: yammer, reads: 1, writes: 2, readTime: 5.59, writeTime: 429.6, staleness: 1_427.28, share: 0.916),
    Cell(latencies: wide, reads: 1, writes: 1, readTime: 3.42, writeTime: 55.35, staleness: 116.62, share: 0.3333),
    Cell(latencies: wide, reads: 2, writes: 1, readTime: 151.3, writeTime: 55.35, staleness: 30.72, share: 0.8584),
  ]

  static func staleReads(runs: Int) throws -> Experiment {
    var experiment = Experiment(
      title: "Stale reads of a quorum store",
      about: """
        N = 3 copies; a write waits for W of them and a read for R. Production latencies as Bailis et al. (2012) have fitted them, against an \
        independent simulation of their model: the 99.9th percentiles of read and write (±3 %), the share of reads that see a write which was \
        acknowledged the moment before (±1 point), and how long after that 99.9 % do (±8 %).
        """, comparisons: [])
    for cell in cells {
      var found = Trial()
      // Across a WAN the tail of a single Pareto delay decides, which takes five times the operations to be measured.
      for seed in 0..<(cell.latencies.isWide ? 10 : 2) as Range<UInt64> {
        found.add(try trial(cell, count: 10 * runs, seed: seed))
      }
      let name = "\(cell.latencies.name), R = \(cell.reads), W = \(cell.writes)"
      experiment.comparisons += [
        quantile(999, of: found.reads, published: cell.readTime, within: 0.03, "\(name), read p99.9"),
        quantile(999, of: found.writes, published: cell.writeTime, within: 0.03, "\(name), write p99.9"),
      ]
      let seen = Double(found.staleness.count { $0 <= 0 }) / Double(found.staleness.count)
      let error = (cell.share * (1 - cell.share) / Double(found.staleness.count)).squareRoot()
      experiment.comparisons.append(
        Comparison(
          what: "\(name), seen at once", unit: .percent, published: 100 * cell.share, reproduced: 100 * seen,
          tolerance: 1 + 400 * error, rule: "±1 point and 4 SE", runs: found.staleness.count))
      if cell.staleness > 0 {
        experiment.comparisons.append(
          quantile(999, of: found.staleness, published: cell.staleness, within: 0.08, "\(name), 99.9 % see it after"))
      }
    }
    return experiment
  }

  /// Every write goes to W nodes and every read to R, all drawn at random; one coordinator writes 1, 2, 3 … and reads now and then.
  static func staleVersions(runs: Int) throws -> Experiment {
    var experiment = Experiment(
      title: "Stale versions of a quorum store",
      about: """
        With random quorums that do not grow, a read misses a write with the chance p = C(N − W, R) / C(N, R), and sees one of the last k \
        versions with 1 − p^k (Bailis et al. 2012, §3.1).
        """, comparisons: [])
    // Ten writes between two reads make these independent.
    let period = 11
    let events = (1...period * runs).map { step in
      Directive(
        .at(.milliseconds(100 * Int64(step))), .request(step % period == 0 ? "get x" : "x=\(step)", to: .named("N1")))
    }
    for (copies, reads, writes) in [(3, 1, 1), (5, 2, 2), (3, 2, 2)] {
      let settings = [
        Setting("copies", .integer(copies)), Setting("reads", .integer(reads)), Setting("writes", .integer(writes)),
        Setting("asks", .choice("quorum")), Setting("repair", .choice("off")),
      ]
      let timeline = try run(
        "quorum-store", nodes: copies, duration: .seconds(2 * Int64(runs)), settings: settings, events: events)
      let ages = timeline.events.filter { $0.kind == .response && $0.number % period == 0 }.map {
        $0.number - (Int(timeline.text($0.label)) ?? 0)
      }
      let miss = (0..<reads).reduce(1.0) { $0 * Double(max(0, copies - writes - $1)) / Double(copies - $1) }
      for versions in miss > 0.5 ? [1, 2, 3, 5, 10] : miss > 0 ? [1, 2] : [1] {
        let chance = 1 - repeatElement(miss, count: versions).reduce(1, *)
        experiment.comparisons.append(
          share(
            ages.count { $0 <= versions }, of: ages.count, chance: chance,
            "N = \(copies), R = \(reads), W = \(writes), k = \(versions)"))
      }
    }
    return experiment
  }

  // MARK: Trials

  /// Microseconds, one for each operation.
  private struct Trial {
    var reads: [Int64] = []
    var writes: [Int64] = []
    /// How long after the acknowledgement a read with the same delays would have to begin to see the write.
    var staleness: [Int64] = []

    mutating func add(_ other: Trial) {
      reads += other.reads
      writes += other.writes
      staleness += other.staleness
    }
  }

  /// Writes and reads far apart, coordinated by nodes that hold no copy.
  private static func trial(_ cell: Cell, count: Int, seed: UInt64) throws -> Trial {
    let copies = ["A", "B", "C"]
    let coordinators = cell.latencies.isWide ? ["D", "E", "F"] : ["D"]
    var places = Prng(seed: seed, component: .clients)
    let gap = Elapsed.milliseconds(20)
    let key = try key(on: copies, beside: coordinators)
    let events = (0..<2 * count).map { number -> Directive in
      let node = coordinators[places.draw(below: coordinators.count)]
      let command = number % 2 == 0 ? "\(key)=\(number)" : "get \(key)"
      return Directive(.at(.zero + gap * Int64(number)), .request(command, to: .named(node)))
    }
    let timeline = try scenario(cell, copies + coordinators, events, gap * Int64(2 * count) + .seconds(20)).run(
      seed: seed)
    return measure(timeline, reads: cell.reads, count: 2 * count)
  }

  private static func scenario(
    _ cell: Cell, _ nodes: [String], _ events: [Directive], _ duration: Elapsed
  ) -> Scenario {
    var rules = [NetworkRule(MessageMatch(type: "write"), .delay(cell.latencies.writes))]
    if cell.latencies.isWide {
      // Each coordinator has one copy beside it, and the others 75 ms away.
      for (place, copy) in nodes.prefix(3).enumerated() {
        for (other, coordinator) in nodes.dropFirst(3).enumerated() where other != place {
          for (source, target) in [(copy, coordinator), (coordinator, copy)] {
            rules.append(
              NetworkRule(
                MessageMatch(from: source, to: target), .delay(.beyond(.milliseconds(75), cell.latencies.others))))
          }
          rules.append(
            NetworkRule(
              MessageMatch(type: "write", from: coordinator, to: copy),
              .delay(.beyond(.milliseconds(75), cell.latencies.writes))))
        }
      }
    }
    return Scenario(
      name: "stale-reads", title: "", summary: "", system: "quorum-store", nodes: nodes, seed: 7, duration: duration,
      network: Network(latency: cell.latencies.others, rules: rules),
      settings: [
        Setting("reads", .integer(cell.reads)), Setting("writes", .integer(cell.writes)),
        Setting("repair", .choice("off")), Setting("patience", .elapsed(.seconds(10))),
      ], events: events)
  }

  /// A key that lies on `copies` and not on `others`.
  private static func key(on copies: [String], beside others: [String]) throws -> String {
    for number in 0..<1_000 {
      let event = Directive(.at(.zero), .request("k\(number)=1", to: .named(others[0])))
      let timeline = try scenario(cells[0], copies + others, [event], .seconds(1)).run()
      let targets = timeline.messages.filter { timeline.text($0.type) == "write" }.map { timeline.name($0.target) }
      if targets.sorted() == copies { return "k\(number)" }
    }
    preconditionFailure("no key of a thousand lies on \(copies)")
  }

  /// The run tells when each write reached each copy, and when each copy was asked and had answered.
  private static func measure(_ timeline: Timeline, reads: Int, count: Int) -> Trial {
    /// By request: when it was made and answered, and by copy when it arrived there.
    struct Operation {
      var begin = Instant.zero
      var end: Instant?
      var arrivals: [NodeID: Instant] = [:]
      var answers: [NodeID] = []
    }
    var operations = [Operation](repeating: Operation(), count: count)
    var requests: [MessageID: Int] = [:]
    var open: [NodeID: [MessageID: Int]] = [:]
    var asked = 0
    for event in timeline.events {
      switch event.kind {
      case .request:
        asked = event.number - 1
        operations[asked].begin = event.time
      case .response: operations[event.number - 1].end = event.time
      case .send:
        let message = timeline.message(event.message)
        switch timeline.text(message.type) {
        // Sent in the handler of the request.
        case "write", "read": requests[event.message] = asked
        case "value": requests[event.message] = open[event.node]?.values.first
        default: break
        }
      case .receive:
        let message = timeline.message(event.message)
        guard let number = requests[event.message] else { continue }
        if timeline.text(message.type) == "value" {
          operations[number].answers.append(message.source)
        } else {
          operations[number].arrivals[event.node] = event.time
          // The answer leaves at once.
          open[event.node] = [event.message: number]
        }
      default: break
      }
    }
    var trial = Trial()
    for place in stride(from: 0, to: count - 1, by: 2) {
      let (write, read) = (operations[place], operations[place + 1])
      guard let written = write.end, let answered = read.end else { continue }
      trial.writes.append((written - write.begin).microseconds)
      trial.reads.append((answered - read.begin).microseconds)
      let waits = read.answers.prefix(reads).compactMap { node -> Int64? in
        guard let arrival = write.arrivals[node], let ask = read.arrivals[node] else { return nil }
        return (arrival - written).microseconds - (ask - read.begin).microseconds
      }
      if let wait = waits.min() { trial.staleness.append(wait) }
    }
    return trial
  }
}
