import Scenes
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Finds places for words beside slanted lines: greedy, in a fixed order of importance, so that a small change of the
/// run moves few labels.
struct LabelPlacer {
  /// What a label must not cover.
  struct Obstacles {
    var messages = GridIndex<Line>()
    /// Words may stand closer to these than to their own message, if need be.
    var faintLines = GridIndex<Line>()
    /// Whether words may cover those, where no better place is free.
    var mayCoverFaintLines = false
    /// The edges of heads, each with the message it belongs to.
    var heads = GridIndex<(segment: Segment, message: Int)>()
    /// Lanes, pills, walls, folds.
    var solids = GridIndex<OrientedBox>()
    var crosses = GridIndex<OrientedBox>()
    /// Crosses that would seem to be named by any words near them, each with its message.
    var losses: [(at: Point, message: Int)] = []
    var texts = GridIndex<OrientedBox>()
  }

  /// A straight piece of a message.
  struct Line {
    var segment: Segment
    /// Half of its width.
    var half: Double
    var message: Int
    /// How the message is drawn: the words of a label have the colour of its kind.
    var kind: String
    var fan: Fan
  }

  struct Request {
    var message: Int
    var kind: String
    var fan: Fan
    /// From the preferred to the shortest.
    var words: [String]
    var segment: Segment
    /// Half of the width with which it is drawn.
    var half: Double
    /// The parts of it that are seen; a label stands beside one of them, not beside a tunnel.
    var pieces: [Segment]
    var group: Group
    /// What its type is called in full. Either all messages of a type are called so, or none.
    var name: String
    var weight: TextRun.Weight
    var color: Color
    var need: Need
    /// Of the twins in a fan only one is labelled; nil for a message that has none.
    var twins: Twins?
    /// What it costs more to stand before or above the line, and behind or below it.
    var sides = (before: 0.0, behind: 3.0)
    /// Whether its words say what its receiver has counted, and so belong near its head.
    var isOfReceiver = false
    /// Whether its words say for whom it was, which is not true of the line that hides it.
    var namesTarget = false
    /// What stands below its words where these do not end in it: "to all", "4 of 7". A place with room for that is better.
    var secondLine: String?

    /// The place of some words among those of a group.
    typealias Form = (group: Group, rank: Int)

    func rank(of text: Text) -> Int { words.firstIndex(of: text.string) ?? 0 }
  }

  /// What messages have in common that are worded alike.
  struct Group: Hashable {
    var messageClass: MessageClass
    var type: String
    /// Whatever else changes their words, such as a loss.
    var traits: [Bool]
    /// Where their words are what they carry.
    var fan: Fan?
  }

  /// What messages have in common for which one label will do.
  struct Twins: Hashable {
    /// On which side of the sender's lane they run.
    var isBehind: Bool
    var type: String
    var contents: String
    var isDuplicate: Bool
  }

  /// When a label is placed at the least bad place rather than dropped.
  enum Need { case always, onceInFan, never }

  struct Placement {
    var message: Int
    var text: Text
  }

  /// Above this cost the next shorter form is tried, and after the shortest the label is dropped.
  static let limit = 25.0
  var obstacles: Obstacles
  /// Labels stay inside.
  let area: Rect
  let halo: Color
  /// Lines steeper than this many degrees get horizontal words beside them.
  let steepest: Double
  /// The cost up to which a label that is needed is placed.
  let tolerance: Double
  let manner: Manner
  /// Where words stand, by what they say and in which colour.
  var said: [[TextRun]: [OrientedBox]] = [:]

  /// How much room words ask for.
  enum Manner {
    /// Lines are many, and any free place will do.
    case dense
    /// Lines are few and bold, as in the story of a gist. Words keep their descenders off them and do not stand in stacks, and those of
    /// answers stand nearer to their senders: towards their target the lines run together.
    case sparse
    /// Lines are few and flat, as in the enlargement of a gist. Words lie level, and keep clear of each other and of the lanes.
    case level

    /// Words that are closer than this, in pixels, are read as one.
    var gap: (lengthwise: Double, above: Double) {
      self == .level ? (2 * Metrics.labelSize, 6) : (Metrics.labelSize / 2, 1.2)
    }
    /// Where they can, words keep so many pixels from other words.
    var elbowRoom: Double { self == .level ? 18 : 10 }
    /// Where they can, labels of messages keep so many pixels from lanes and pills.
    var air: Double { self == .dense ? 0 : 8 }
  }

  /// Places as many labels as possible; the words of those that found no place are returned as dropped messages.
  ///
  /// When one message of a group finds room for a short form only, the whole group is worded by it, and its type has that name on
  /// all messages.
  mutating func place(_ requests: [Request], on canvas: Canvas) -> (placed: [Placement], dropped: [Int]) {
    var requests = requests
    while true {
      var attempt = self
      let result = attempt.placeOnce(requests, on: canvas)
      guard let alike = Self.wordedAlike(requests, as: result.placed) else {
        self = attempt
        return result
      }
      requests = alike
    }
  }

  /// The requests without the forms that others of their group or type had no room for; nil when that changes nothing.
  private static func wordedAlike(_ requests: [Request], as placed: [Placement]) -> [Request]? {
    let words = Dictionary(placed.map { ($0.message, $0.text.string) }) { first, _ in first }
    var shortest: [Group: Int] = [:]
    var abridged: Set<String> = []
    for request in requests {
      guard let words = words[request.message], let form = request.words.firstIndex(of: words) else { continue }
      shortest[request.group] = max(shortest[request.group] ?? 0, form)
      if request.words[..<form].contains(where: { $0.contains(request.name) }), !words.contains(request.name) {
        abridged.insert(request.name)
      }
    }
    var isChanged = false
    let alike = requests.map { request in
      var request = request
      var words = Array(request.words.dropFirst(min(shortest[request.group] ?? 0, request.words.count - 1)))
      if abridged.contains(request.name) {
        let short = words.filter { !$0.contains(request.name) }
        if !short.isEmpty { words = short }
      }
      if words != request.words { isChanged = true }
      request.words = words
      return request
    }
    return isChanged ? alike : nil
  }

  private mutating func placeOnce(_ requests: [Request], on canvas: Canvas) -> (placed: [Placement], dropped: [Int]) {
    var placed: [Placement] = []
    var dropped: [Int] = []
    var named: [Fan: Set<Twins?>] = [:]
    var worded: Set<Group> = []
    var left = requests[...]
    var fullest: [Fan: Request.Form] = [:]
    while var request = left.popFirst() {
      guard request.twins == nil || named[request.fan]?.contains(request.twins) != true else { continue }
      if manner == .sparse, request.twins != nil, request.need != .always {
        if let form = fullest[request.fan] {
          // A second label is not worth shorter words on the first.
          if form.group == request.group { request.words = Array(request.words.prefix(form.rank + 1)) }
        } else if let index = roomier(than: request, among: left, on: canvas) {
          swap(&request, &left[index])
        }
      }
      // Among few lines, neither an answer that looks like one with words nor the other side of a fan is worth a bad place.
      let isLikeAnother = [.yes, .ok].contains(request.group.messageClass) && worded.contains(request.group)
      let isKnown = manner == .sparse && (isLikeAnother || request.twins != nil && named[request.fan] != nil)
      let isRequired = request.need == .always || request.need == .onceInFan && named[request.fan] == nil && !isKnown
      if let text = best(
        for: request, isRequired: isRequired, limit: isKnown && !isRequired ? Self.limit / 2 : Self.limit, on: canvas)
      {
        named[request.fan, default: []].insert(request.twins)
        worded.insert(request.group)
        if fullest[request.fan] == nil { fullest[request.fan] = (request.group, request.rank(of: text)) }
        take(text)
        placed.append(Placement(message: request.message, text: text))
      } else {
        dropped.append(request.message)
      }
    }
    return (placed, dropped)
  }

  /// The line of the same broadcast that has room for the fullest words, where these are fuller than those of `request`.
  private func roomier(than request: Request, among others: ArraySlice<Request>, on canvas: Canvas) -> Int? {
    func rank(_ request: Request) -> Int {
      best(for: request, isRequired: false, limit: Self.limit, on: canvas).map(request.rank) ?? .max
    }
    let alike = others.indices.filter { others[$0].fan == request.fan && others[$0].words == request.words }
    guard !alike.isEmpty, case let own = rank(request), own > 0 else { return nil }
    return alike.map { (index: $0, rank: rank(others[$0])) }.filter { $0.rank < own }.min { $0.rank < $1.rank }?.index
  }

  /// Keeps later words off these.
  mutating func take(_ text: Text) {
    obstacles.texts.insert(OrientedBox(text))
    said[text.runs, default: []].append(OrientedBox(text))
  }

  /// Whether the same words stand right above or below, so that both would look like a misprint.
  func stutters(_ text: Text) -> Bool {
    guard let others = said[text.runs] else { return false }
    return others.contains(where: OrientedBox(text).grown(by: Metrics.labelSize, lengthwise: 0).overlaps)
  }

  private func best(for request: Request, isRequired: Bool, limit: Double, on canvas: Canvas) -> Text? {
    var fallback: (cost: Double, text: Text)?
    for words in request.words {
      let run = TextRun(words, weight: request.weight, color: request.color)
      let extent = canvas.extent([run], size: Metrics.labelSize)
      var least: (cost: Double, text: Text)?
      let height = (extent.ascent + extent.descent) * 0.76
      for place in places(for: request) {
        let best = least?.cost ?? .infinity
        guard place.cost < best else { continue }
        let text = text(run, extent, height: height, at: place, beside: request)
        var cost = cost(of: text, request, place.cost, below: best)
        if cost < min(best, limit), let second = request.secondLine, !words.hasSuffix(second),
          room(for: second, below: text, on: canvas) == nil
        {
          // It stays a place that will do.
          cost += (limit - cost) * 0.9
        }
        if cost < best - 1e-9 { least = (cost, text) }
      }
      guard let least else { continue }
      if least.cost < limit { return least.text }
      if least.cost < (fallback?.cost ?? .infinity) { fallback = least }
    }
    guard isRequired, let fallback, fallback.cost < tolerance else { return nil }
    return fallback.text
  }

  /// Beside which point of a message a label may stand.
  private struct Place {
    var base: Point
    var isBelow: Bool
    /// Before anything is known of what stands there.
    var cost: Double
  }

  private func places(for request: Request) -> [Place] {
    let (segment, pieces) = (request.segment, request.pieces)
    let usual = manner == .sparse && [.yes, .ok].contains(request.group.messageClass) ? 0.33 : 0.45
    let best = request.isOfReceiver ? 0.75 : usual
    guard segment.length > 4 else { return [] }
    return (5...35).flatMap { step -> [Place] in
      let fraction = Double(step) / 40
      let base = segment.point(at: fraction)
      guard pieces.contains(where: { $0.length > 14 && $0.distance(to: base) < 1 }) else { return [] }
      let cost = 6 * abs(fraction - best)
      return [
        Place(base: base, isBelow: false, cost: cost + request.sides.before),
        Place(base: base, isBelow: true, cost: cost + request.sides.behind),
      ]
    }
  }

  /// The degrees by which words along a line are turned, from −90 to 90.
  private static func angle(of segment: Segment) -> Double {
    let direction = segment.end - segment.start
    let angle = atan2(direction.y, direction.x) * 180 / .pi
    return angle > 90 ? angle - 180 : angle <= -90 ? angle + 180 : angle
  }

  /// The words beside a place: along the line, or upright where that is steep.
  private func text(_ run: TextRun, _ extent: TextExtent, height: Double, at place: Place, beside request: Request)
    -> Text
  {
    let segment = request.segment
    let direction = segment.end - segment.start
    let angle = Self.angle(of: segment)
    let middle = (extent.ascent - extent.descent) / 2
    let side: Double = place.isBelow ? 1 : -1
    let halo = Text.Halo(color: halo, width: 2.2)
    // Where there is room, the halo of the words takes nothing from their line.
    let clearance = request.half + halo.width
    if abs(angle) > steepest {
      let slope = abs(direction.y) < 0.01 ? 0 : abs(direction.x / direction.y)
      // Above a flat line, the tail of a "y" would touch it.
      let depth = height / 2 + (side * direction.x * direction.y > 0 ? Self.descender : 0)
      let offset =
        manner == .dense
        ? 4.5 + 0.38 * height * slope : depth * slope + max(4.5, clearance * (1 + slope * slope).squareRoot())
      return Text(
        [run], size: Metrics.labelSize, at: Point(place.base.x + side * offset, place.base.y + middle),
        anchor: place.isBelow ? .start : .end, angle: 0, halo: halo, extent: extent)
    }
    let normal = Point(0, side).rotated(degrees: angle)
    let distance = manner == .dense ? 2.6 : clearance + (place.isBelow ? 0 : Self.descender)
    let centre = place.base + normal * (height / 2 + distance)
    return Text(
      [run], size: Metrics.labelSize, at: centre + Point(0, middle).rotated(degrees: angle), anchor: .middle,
      angle: angle,
      halo: halo, extent: extent)
  }

  /// A label nearer to another message than to its own would be read as that message's: never when its colour does not
  /// tell them apart, unless what it says is true of both.
  private func ambiguity(of box: OrientedBox, _ request: Request) -> Double {
    let own = request.pieces.map { box.distance(to: $0) }.min() ?? box.distance(to: request.segment)
    let reach = box.bounds.inset(by: -own - 3)
    var cost = 0.0
    for line in obstacles.messages.near(reach)
    where line.message != request.message && reach.touches(line.segment.bounds) {
      let distance = box.distance(to: line.segment)
      if distance <= own + 0.1 {
        cost = max(cost, line.kind == request.kind && line.fan != request.fan ? Self.misleading : 30)
      } else if distance < own + 3 {
        cost = max(cost, request.namesTarget && line.kind == request.kind ? Self.misleading : 8)
      }
    }
    let isBehindFaintLine = obstacles.faintLines.near(reach).contains {
      $0.message != request.message && box.distance(to: $0.segment) < own
    }
    return max(cost, isBehindFaintLine ? 8 : 0)
  }

  func coversFaintLine(_ box: OrientedBox, but own: Int? = nil) -> Bool {
    let grown = box.grown(by: 1.2)
    return obstacles.faintLines.near(grown.bounds).contains { $0.message != own && grown.isTouched(by: $0.segment) }
  }

  /// Where words may cover one: less than shorter words would cost.
  static let costOfFaintLine = 15.0
  /// Pixels by which the tails of letters reach below the box of their words.
  private static let descender = 1.0
  private static let misleading = 70.0
  /// Pixels from the middle of a cross within which words are read as those of its message.
  private static let clearOfLoss = 18.0

  /// Words with less than half of their ``Manner/air`` give way to shorter ones, and stand only where they are needed; but "accept x" is worth
  /// a tight place, since "x" alone says too little.
  private func wedging(of box: OrientedBox, _ request: Request) -> Double {
    func isNear(_ room: Double) -> Bool {
      obstacles.solids.count(overlapping: box.grown(by: 1.2, lengthwise: room)) > 0
    }
    let air = manner.air
    guard air > 0, isNear(air) else { return 0 }
    guard isNear(air / 2) else { return 7 }
    return request.group.messageClass == .append || request.group.fan != nil ? 12 : Self.limit
  }

  /// What stands against `text` there; infinite as soon as it is no better than `least`.
  private func cost(of text: Text, _ request: Request, _ own: Double, below least: Double) -> Double {
    let box = OrientedBox(text)
    guard box.bounds.minX >= area.minX, box.bounds.maxX <= area.maxX, box.bounds.minY >= area.minY,
      box.bounds.maxY <= area.maxY
    else { return .infinity }
    let grown = box.grown(by: 1.2)
    let apart = box.grown(by: manner.gap.above, lengthwise: manner.gap.lengthwise)
    var cost = own + Double(100 * obstacles.texts.count(overlapping: apart))
    if cost >= least { return .infinity }
    cost += Double(60 * obstacles.solids.count(overlapping: grown) + 80 * obstacles.crosses.count(overlapping: grown))
    if cost >= least { return .infinity }
    for loss in obstacles.losses where loss.message != request.message {
      if box.distance(to: Segment(loss.at, loss.at)) < Self.clearOfLoss { cost += 40 }
    }
    cost += wedging(of: box, request) + (stutters(text) ? Self.limit / 2 : 0)
    if manner != .dense, obstacles.texts.count(overlapping: box.grown(by: manner.elbowRoom)) > 0 { cost += 5 }
    if manner == .level, obstacles.solids.count(overlapping: box.grown(by: manner.gap.above, lengthwise: 0)) > 0 {
      cost += 8
    }
    if cost >= least { return .infinity }
    for line in obstacles.messages.near(grown.bounds) where grown.bounds.touches(line.segment.bounds) {
      let isOwn = line.message == request.message
      let room = isOwn ? box : line.half > 1 ? box.grown(by: line.half + 0.2) : grown
      if room.isTouched(by: line.segment) { cost += isOwn ? 30 : 40 }
    }
    for head in obstacles.heads.near(grown.bounds) where grown.isTouched(by: head.segment) {
      cost += head.message == request.message ? 6 : 40
    }
    if coversFaintLine(box, but: request.message) { cost += obstacles.mayCoverFaintLines ? Self.costOfFaintLine : 40 }
    if cost >= least { return .infinity }
    return cost + ambiguity(of: box, request)
  }
}
