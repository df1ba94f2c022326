extension InspectedScene {
  /// L21. How far the ends of messages, commits and decisions are drawn from the instants of their events, along the axis of
  /// time; and how far crosses are from where something stopped their messages.
  ///
  /// With ends at their instants, the order of ends on a lane is the order of events.
  func eventPlaces() -> LegibilityResult {
    let truths = Dictionary(grouping: scene.truth.ends, by: \.message)
    var (measured, largest) = (0, 0.0)
    var offenders: [LegibilityResult.Offender] = []
    func compare(_ end: Point?, _ arrow: DrawnArrow, isArrival: Bool) {
      guard let end, let known = truths[arrow.message] else { return }
      // An overview and an enlargement have lanes of their own.
      let distances = known.filter { $0.isArrival == isArrival && abs(across($0.place) - across(end)) < 1 }
        .map { abs(along($0.place) - along(end)) }
      guard let distance = distances.min() else { return }
      measured += 1
      largest = max(largest, distance)
      guard distance > 1 else { return }
      let what = isArrival ? "arrival" : "sending"
      offenders.append(offender(item: arrow.index, at: end, "\(distance.rounded(decimals: 1)) px from its \(what)"))
    }
    for arrow in arrows {
      compare(departure(of: arrow), arrow, isArrival: false)
      compare(arrival(of: arrow), arrow, isArrival: true)
    }
    let losses = Dictionary(grouping: scene.truth.losses, by: \.message)
    for (item, box) in zip(scene.items, bounds) where [.lostCross, .blockedCross].contains(item.tag.kind) {
      guard let box, let known = item.tag.message.flatMap({ losses[$0] }) else { continue }
      let place = along(box.center)
      guard let distance = known.map({ max($0.along.lowerBound - place, place - $0.along.upperBound, 0) }).min() else {
        continue
      }
      measured += 1
      largest = max(largest, distance)
      guard distance > 1 else { continue }
      offenders.append(
        .init(
          tag: "\(item.tag)", place: box.center,
          reason: "\(distance.rounded(decimals: 1)) px from where something stopped it"))
    }
    for (item, box) in zip(scene.items, bounds) where item.tag.kind == .mark {
      guard let box, let style = item.tag.style, ["commit", "decision"].contains(style) else { continue }
      // One that gives way to a term stands beside its lane.
      let distance = scene.truth.marks.filter {
        $0.node == item.tag.node && abs(across($0.place) - across(box.center)) < 30
      }
      .map { abs(along($0.place) - along(box.center)) }.min()
      guard let distance else { continue }
      measured += 1
      largest = max(largest, distance)
      guard distance > 1 else { continue }
      offenders.append(
        .init(tag: "\(item.tag)", place: box.center, reason: "\(distance.rounded(decimals: 1)) px from its instant"))
    }
    guard measured > 0 else { return LegibilityResult(.eventPlaces, notApplicable: "needs the run") }
    return LegibilityResult(
      .eventPlaces, [.init("ends", measured), .init("largest px", largest)], offenders.isEmpty ? .pass : .fail,
      offenders: offenders)
  }

  /// L22. Whether every change of term lies under a pill that names it, or has its tick under a bracket and above the ribbon, and every
  /// pill names what lies under it.
  func changePlaces() -> LegibilityResult {
    let changes = scene.truth.changes
    guard !changes.isEmpty else { return LegibilityResult(.changePlaces, notApplicable: "needs the run") }
    var offenders: [LegibilityResult.Offender] = []
    var marks: [String: [(box: Rect, words: String?)]] = [:]
    /// Where bands were drawn, and after how many items.
    var ribbons: [String: [(box: Rect, place: Int)]] = [:]
    for (place, item) in scene.items.enumerated() where item.tag.kind == .ribbon {
      guard case .fill = item.shape, let node = item.tag.node, let box = bounds[place] else { continue }
      ribbons[node, default: []].append((box, place))
    }
    for (place, (item, box)) in zip(scene.items, bounds).enumerated() {
      guard item.tag.kind == .pill, let node = item.tag.node, let style = item.tag.style, let box else { continue }
      if style == "change", ribbons[node]?.contains(where: { $0.place > place && $0.box.contains(box.center) }) ?? false
      {
        continue
      }
      marks[node, default: []].append((box, style == "change" ? nil : style))
    }
    func covers(_ box: Rect, _ place: Point) -> Bool { box.inset(by: -1).contains(place) }
    /// Of a pill over several changes, "t2–t5" or "x=1 → x=3", the first and the last.
    func ends(of words: String) -> [Substring] { words.split(separator: words.contains(" → ") ? " → " : "–") }
    for change in changes {
      let over = (marks[change.node] ?? []).filter { covers($0.box, change.place) }
      let isNamed = over.contains { mark in
        mark.words.map { $0 == change.word || ends(of: $0).count > 1 } ?? (along(mark.box) < 4)
      }
      // Ticks closer than that are one.
      let hasTick = (marks[change.node] ?? []).contains { mark in
        mark.words == nil && along(mark.box) < 4 && covers(mark.box.inset(by: -3), change.place)
      }
      if change.isBefore {
        let isAlone = !changes.contains {
          !$0.isBefore && $0.node == change.node && abs(along($0.place) - along(change.place)) < 6
        }
        if hasTick, isAlone, !over.contains(where: { $0.words != nil }) {
          offenders.append(
            .init(
              tag: "pill @\(change.node)", place: change.place, reason: "\(change.word) is no change, and has a tick"))
        }
      } else if !isNamed, !hasTick {
        offenders.append(.init(tag: "pill @\(change.node)", place: change.place, reason: "\(change.word) has no mark"))
      }
    }
    for (node, marks) in marks.sorted(by: { $0.key < $1.key }) {
      for mark in marks {
        guard let words = mark.words else { continue }
        let under = changes.filter { $0.node == node && covers(mark.box, $0.place) }
        // The pill of a bracket stands anywhere on it.
        let isOnBracket = marks.contains { $0.words == nil && along($0.box) >= 4 && $0.box.touches(mark.box) }
        if !isOnBracket, !ends(of: words).allSatisfy({ word in under.contains { $0.word == word } }) {
          offenders.append(
            .init(tag: "pill @\(node)", text: words, place: mark.box.center, reason: "names what is not there"))
        }
      }
    }
    return LegibilityResult(
      .changePlaces, [.init("changes", changes.count)], offenders.isEmpty ? .pass : .fail, offenders: offenders)
  }

  private func along(_ box: Rect) -> Double { runsDown == false ? box.width : box.height }

  /// L23. Whether no message that arrives, on the page or after it, crosses a wall that stands at that instant.
  func walls() -> LegibilityResult {
    let walls = scene.items.indices.filter {
      scene.items[$0].tag.kind == .wall && scene.items[$0].tag.style?.hasPrefix("cut ") ?? false
    }.compactMap { bounds[$0] }
    guard !walls.isEmpty else { return LegibilityResult(.walls, notApplicable: "no walls") }
    let offenders = arrows.filter { arrow in
      (arrow.head != nil || arrow.cross == nil)
        && arrow.segments.contains { segment in walls.contains { segment.length(inside: $0) > 2 } }
    }.map { offender(item: $0.index, "arrives through a wall") }
    return LegibilityResult(
      .walls, [.init("walls", walls.count)], offenders.isEmpty ? .pass : .fail, offenders: offenders)
  }

  /// L24. Whether no two lanes have the same name as it is drawn.
  func laneNames() -> LegibilityResult {
    let names = labels.filter { $0.tag.kind == .laneName }
    guard !names.isEmpty else { return LegibilityResult(.laneNames, notApplicable: "no names of lanes") }
    let nodes = Dictionary(grouping: names, by: \.text.string).mapValues { Set($0.map(\.tag.node)) }
    let offenders = names.filter { (nodes[$0.text.string]?.count ?? 0) > 1 }.map {
      offender($0, "another lane has this name")
    }
    return LegibilityResult(
      .laneNames, [.init("names", nodes.count)], offenders.isEmpty ? .pass : .fail, offenders: offenders)
  }

  /// L26. Whether no message is sent or received where its node is drawn as down or paused, and none of these is said to
  /// lead then. A message may arrive at a paused node and wait there, unless the run says that it is taken at once.
  func silentNodes() -> LegibilityResult {
    var (silent, down): ([String: [Rect]], [String: [Rect]]) = ([:], [:])
    for (item, box) in zip(scene.items, bounds) {
      guard item.tag.kind == .lane, let node = item.tag.node, let box, ["down", "paused"].contains(item.tag.style)
      else { continue }
      silent[node, default: []].append(box)
      if item.tag.style == "down" { down[node, default: []].append(box) }
    }
    guard !silent.isEmpty else { return LegibilityResult(.silentNodes, notApplicable: "nobody is down or paused") }
    func isSilent(_ node: String?, _ place: Point?, on lanes: [String: [Rect]]) -> Bool {
      guard let place, let boxes = node.flatMap({ lanes[$0] }) else { return false }
      return boxes.contains { box in
        let (from, to) = runsDown == false ? (box.minX, box.maxX) : (box.minY, box.maxY)
        let middle = runsDown == false ? box.center.y : box.center.x
        return abs(across(place) - middle) < 1 && from + 1 < along(place) && along(place) < to - 1
      }
    }
    var offenders: [LegibilityResult.Offender] = []
    for (item, box) in zip(scene.items, bounds) where item.tag.kind == .strip && item.tag.style == "leader" {
      guard let node = item.tag.node, let box, let boxes = silent[node] else { continue }
      func extent(_ box: Rect) -> (from: Double, to: Double) {
        runsDown == false ? (box.minX, box.maxX) : (box.minY, box.maxY)
      }
      // The strip speaks of the panel below it, not of an enlargement.
      let lane = lanePositions[node]?.filter { $0 > across(box.center) }.min()
      let isToldToLead = boxes.contains { silence in
        lane.map { abs(across(silence.center) - $0) < 1 } ?? true
          && min(extent(silence).to, extent(box).to) - max(extent(silence).from, extent(box).from) > 2
      }
      if isToldToLead {
        offenders.append(
          .init(tag: item.tag.description, place: box.center, reason: "told to lead while it is down or paused"))
      }
    }
    // Where the run is known, a message that was sent before the page begins only enters there.
    let sent = Set(scene.truth.ends.filter { !$0.isArrival }.map(\.message))
    let takenAtOnce = Set(scene.truth.ends.filter(\.isArrival).map(\.message))
      .subtracting(scene.truth.ends.filter(\.waits).map(\.message))
    for arrow in arrows {
      if scene.truth.ends.isEmpty || sent.contains(arrow.message),
        isSilent(arrow.source, departure(of: arrow), on: silent)
      {
        offenders.append(offender(item: arrow.index, "sent by a node that is down or paused"))
      }
      if isSilent(arrow.target, arrival(of: arrow), on: takenAtOnce.contains(arrow.message) ? silent : down) {
        offenders.append(offender(item: arrow.index, "received by a node that is down or paused"))
      }
    }
    return LegibilityResult(
      .silentNodes, [.init("nodes", silent.count)], offenders.isEmpty ? .pass : .fail, offenders: offenders)
  }
}
