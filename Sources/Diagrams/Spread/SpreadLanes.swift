import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A spread among a handful of nodes: a lane for each with the version that it holds, and every message that carries one.
struct SpreadLanes {
  /// A message from its sending to its end.
  private struct Flight {
    let message: MessageID
    let source: NodeID
    let target: NodeID
    let sent: Instant
    let end: Instant
    let isLost: Bool
    /// Whether its target first hears by it.
    let isNews: Bool
    /// Whether it carries another version than the source's.
    let isOther: Bool
  }

  private let data: SpreadData
  private let page: Page
  private let names: ShownNames
  private let flights: [Flight]
  /// Those in the window, which reaches to all that rest on a message that is drawn.
  private let convictions: [Detection]
  private let window: ClosedRange<Instant>

  private static let mostNodes = 6
  private static let mostFlights = 16
  private static let ribbon = 11.0
  private static let dots = [1.6, 2.2]

  /// Nil for more nodes or messages than can be followed, for rounds, and where faults would have to be drawn.
  init?(_ data: SpreadData, _ page: Page, _ canvas: Canvas) {
    guard (2...Self.mostNodes).contains(data.nodes.count), !data.axis.isInRounds, !data.isPart,
      data.facts.outages.isEmpty, data.facts.cuts.isEmpty
    else { return nil }
    let flights = Self.flights(data)
    let messages = Set(flights.map(\.message))
    guard (1...Self.mostFlights).contains(flights.count),
      data.told.allSatisfy({ $0.message.map(messages.contains) ?? true })
    else { return nil }
    let convictions = data.facts.detections.filter { $0.evidence.contains(where: messages.contains) }
    let instants = flights.flatMap { [$0.sent, $0.end] } + data.told.map(\.time) + convictions.map(\.at)
    guard let first = instants.min(), let last = instants.max(), last - first >= Elapsed(microseconds: 100) else {
      return nil
    }
    let tenth = Elapsed(microseconds: (last - first).microseconds / 10)
    window = max(first - tenth, min(first, .zero))...(last + tenth * 3)
    names = ShownNames(data.nodes.map(data.timeline.name), size: Metrics.laneNameSize, width: 120, sign: "no. ", canvas)
    self.convictions = data.facts.detections.filter { [window] in !$0.evidence.isEmpty && window.contains($0.at) }
    (self.data, self.page, self.flights) = (data, page, flights)
  }

  /// Those that carry the item, that mislead a node, and that are evidence together with one of these. A message whose sending
  /// is not seen, or that stays at its node, is none.
  private static func flights(_ data: SpreadData) -> [Flight] {
    let timeline = data.timeline
    var carriers: Set<MessageID> = []
    data.spread.forEachArrival(in: timeline, isOnly: data.facts.spreads.count == 1) { carriers.insert($0.message) }
    let tellings = Set(data.told.compactMap(\.message))
    let lies = Set(data.told.filter(\.isMisled).compactMap(\.message))
    let evidence = data.facts.detections.map(\.evidence).filter { !tellings.isDisjoint(with: $0) }.joined()
    var open = carriers.union(tellings).union(evidence)
    var sendings: [MessageID: Instant] = [:]
    var flights: [Flight] = []
    for event in timeline.events where event.isMessage && open.contains(event.message) {
      let (id, message) = (event.message, timeline.message(event.message))
      if event.kind == .send { sendings[id] = event.time }
      guard event.kind != .send, let sent = sendings[id], message.source != message.target else { continue }
      open.remove(id)
      let isMisled = data.misled.contains { $0.node == message.source }
      flights.append(
        Flight(
          message: id, source: message.source, target: message.target, sent: sent, end: event.time,
          isLost: event.kind == .drop, isNews: tellings.contains(id),
          isOther: lies.contains(id) || !carriers.contains(id) && (isMisled || message.lie != nil)))
    }
    return flights
  }

  var key: [KeyEntry] { names.key }

  var account: Scene.MessageAccount {
    var account = Scene.MessageAccount()
    (account.total, account.drawn) = (data.timeline.messages.count, flights.count)
    account.outside = account.total - account.drawn
    return account
  }

  /// A sentence, or nothing.
  var leftOut: String {
    account.outside == 0 ? "" : "Not drawn: \(Wording.count(account.outside, "other message", digits: true))."
  }

  func legend(_ theme: Theme) -> [Page.LegendEntry] {
    let arrows = [
      (flights.contains { !$0.isOther && $0.isNews }, SpreadLegend.arrow("tells it first", theme.append, width: 2)),
      (
        flights.contains { !$0.isOther && !$0.isNews },
        SpreadLegend.arrow("passes it on", theme.append, width: 1.4, dash: Self.dots)
      ),
      (flights.contains(where: \.isOther), SpreadLegend.arrow("tells another version", theme.fail, dash: [5, 2.5])),
    ]
    let loss = Page.LegendEntry(words: "lost", swatchWidth: 6) { $0.drawLossCross(at: $1 + Point(3, 0), Tag(.legend)) }
    return arrows.filter(\.0).map(\.1) + (flights.contains(where: \.isLost) ? [loss] : [])
  }

  // MARK: Drawing

  private var start: Double { page.left + max(names.width, 24) + 14 }
  private var scale: Double { (page.right - start) / Double((window.upperBound - window.lowerBound).microseconds) }
  private var gap: Double { min(104, 330 / Double(data.nodes.count - 1)) }

  private func x(_ instant: Instant) -> Double { start + Double((instant - window.lowerBound).microseconds) * scale }
  private func y(_ node: NodeID, _ top: Double) -> Double { top + 36 + gap * Double(node.index) }

  /// Draws from `top` on; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    canvas.drawHeading(["who tells whom what"], at: Point(page.left, top), width: page.right - page.left)
    let bottom = y(NodeID(data.nodes.count - 1), top) + Self.ribbon + 18
    var labels = PlotLabels(area: Rect(minX: start, minY: top + 6, maxX: page.right, maxY: bottom))
    for (node, name) in zip(data.nodes, names.labels) {
      drawLane(node, name, at: y(node, top), on: &canvas)
      let middle = Point((start + page.right) / 2, y(node, top))
      labels.avoid(Rect(center: middle, width: page.right - start, height: 2 * Self.ribbon))
    }
    let lines = flights.map { draw($0, top, on: &canvas) }
    for line in lines { labels.avoid([line.from, line.to]) }
    for (flight, line) in zip(flights, lines) { label(flight, line, &labels, on: &canvas) }
    let step = TickStep.fitting(scale: scale, spacing: 70, upTo: window.upperBound)
    let ticks = step.ticks(from: window.lowerBound, to: window.upperBound).map { (x($0), step.label($0)) }
    canvas.drawAxis(ticks, unit: step.unit, along: [start...max(start, page.right)], y: bottom, limit: page.right + 10)
    return bottom + 32
  }

  /// A line until the node hears, then a ribbon with what it holds, and in that whom it convicts.
  private func drawLane(_ node: NodeID, _ label: String, at y: Double, on canvas: inout Canvas) {
    let (theme, name, lies) = (canvas.theme, data.timeline.name(node), data.liars.contains(node))
    canvas.text(
      label, size: Metrics.laneNameSize, weight: .semibold, color: theme.ink, at: Point(page.left, y + (lies ? 0 : 5)),
      Tag(.laneName, node: name))
    if lies {
      canvas.text(
        "liar", size: Metrics.smallSize, weight: .semibold, color: theme.fail, at: Point(page.left, y + 13),
        Tag(.roleWord, node: name, style: "liar"))
    }
    let hearer = data.told.first { $0.node == node }
    let heard = hearer.map { x($0.time) } ?? page.right
    canvas.stroke(.line(Point(start, y), Point(heard, y)), theme.rule, width: 1.4, Tag(.lane, node: name), in: .lane)
    guard let hearer else { return }
    let area = Rect(minX: heard, minY: y - Self.ribbon, maxX: page.right, maxY: y + Self.ribbon)
    let tag = Tag(.strip, node: name, style: hearer.isMisled ? "misled" : "told")
    canvas.fill(.roundedRect(area, radius: 3), hearer.isMisled ? theme.failFill : theme.appendFill, tag, in: .head)
    canvas.stroke(
      .roundedRect(area, radius: 3), hearer.isMisled ? theme.fail : theme.append, width: 1,
      dash: hearer.isMisled ? [5, 2.5] : [], tag, in: .head)
    let conviction = convictions.first { $0.node == node && $0.at >= hearer.time }
    let version = data.facts.text(data.misled.first { $0.node == node }?.version ?? data.spread.what).tamed(to: 40)
    let verb = hearer.isMisled ? "believes" : "knows"
    write(
      ["\(verb) “\(version)”", verb], theme.ink, from: heard + 8, to: conviction.map { x($0.at) - 9 } ?? page.right, y,
      on: &canvas)
    guard let conviction else { return }
    let centre = Point(x(conviction.at), y)
    canvas.stroke(
      .circle(centre, radius: 5.5), theme.fail, width: 1.8, Tag(.mark, node: name, style: "detection"), in: .mark)
    canvas.fill(.circle(centre, radius: 2), theme.fail, Tag(.mark, node: name, style: "detection"), in: .mark)
    let suspect = names.labels[Int(conviction.suspect.index)]
    let accuses = data.facts.dialect.words[.accuse].one
    write(["\(accuses) \(suspect)", accuses], theme.ink, from: centre.x + 11, to: page.right, y, on: &canvas)
  }

  /// The first wording that fits.
  private func write(
    _ wordings: [String], _ color: Color, from: Double, to: Double, _ y: Double, on canvas: inout Canvas
  ) {
    let size = Metrics.noteSize
    guard let words = wordings.first(where: { canvas.width($0, size: size, weight: .semibold) <= to - from - 3 }) else {
      return
    }
    canvas.text(words, size: size, weight: .semibold, color: color, at: Point(from, y + 4.5), Tag(.stripText))
  }

  /// From the edge of one ribbon to that of another, and under those between; a lost one ends before the next lane.
  private func draw(_ flight: Flight, _ top: Double, on canvas: inout Canvas) -> (from: Point, to: Point) {
    let (theme, message) = (canvas.theme, Int(flight.message.index))
    let way = flight.target > flight.source ? Self.ribbon : -Self.ribbon
    let isHeld = data.told.contains { $0.node == flight.target && $0.time <= flight.end }
    let from = Point(x(flight.sent), y(flight.source, top) + way)
    var to = Point(x(flight.end), y(flight.target, top) - (isHeld ? way : 0))
    let (color, style) = flight.isOther ? (theme.fail, "lie") : (theme.append, flight.isNews ? "gossip" : "again")
    if flight.isLost {
      to = from.toward(to, by: (gap / 2 - Self.ribbon) / abs(to.y - from.y))
      canvas.drawLossCross(at: to, Tag(.lostCross, message: message))
    }
    let foot = flight.isLost ? to : to.toward(from, by: 9 / (to - from).length)
    canvas.stroke(
      .line(from, foot), color, width: flight.isNews ? 2 : 1.4,
      dash: flight.isOther ? [5, 2.5] : flight.isNews ? [] : Self.dots,
      Tag(.arrow, message: message, node: data.timeline.name(flight.source), style: style), in: .message)
    if !flight.isLost {
      let tag = Tag(.arrowHead, message: message, node: data.timeline.name(flight.target), style: style)
      canvas.fill(SpreadMap.head(at: to, from: foot), color, tag, in: .message)
    }
    return (from, to)
  }

  /// What a message says, beside its line and near its sender.
  private func label(
    _ flight: Flight, _ line: (from: Point, to: Point), _ labels: inout PlotLabels, on canvas: inout Canvas
  ) {
    let message = data.timeline.message(flight.message)
    let parts = [message.type, message.detail].map { data.timeline.text($0).tamed(to: 24) }
    let words = parts[1].isEmpty ? parts[0] : "\(parts[0]) “\(parts[1])”"
    let width = canvas.width(words, size: Metrics.labelSize, weight: .medium)
    let step = line.to - line.from
    let aside = Point(width / 2 + 5 + min(8 * abs(step.x / step.y), 30), 0)
    let places = [0.25, 0.35, 0.18, 0.5, 0.65, 0.8].map { line.from.toward(line.to, by: $0) }.flatMap {
      [$0 - aside, $0 + aside]
    }
    guard let centre = labels.place(width: width, height: 12, at: places) else { return }
    canvas.text(
      words, size: Metrics.labelSize, weight: .medium, color: flight.isOther ? canvas.theme.fail : canvas.theme.append,
      at: centre + Point(0, 4), anchor: .middle, Tag(.label, style: "message"))
  }
}
