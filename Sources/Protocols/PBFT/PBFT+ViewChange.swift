import Simulator
import Timelines

// Another primary: whoever waits too long gives up the view and tells everybody what it has prepared; the next primary begins its view with
// all that may have been executed (§4.4).

extension PBFT {
  mutating func leave(for view: Int, _ turn: inout Turn<Message, Timer>) {
    guard view > stored.view || view == stored.view && stored.isActive else { return }
    if isPrimary { turn.recordState(.follower, term: Term(stored.view), Cause("gives up the view")) }
    stored.view = view
    stored.isActive = false
    failures += 1
    askForView(&turn)
  }

  /// Tells all that this replica wants the view for which it waits, and what it has prepared.
  mutating func askForView(_ turn: inout Turn<Message, Timer>) {
    let view = stored.view
    var prepared: [Certificate] = []
    for place in stored.places where place.index > stored.stable && isPrepared(place) && !settings.forgetsPrepared {
      guard let command = place.proposal else { continue }
      prepared.append(Certificate(view: place.view, index: place.index, command: command))
    }
    let farewell = Farewell(node: me, stable: stored.stable, prepared: prepared)
    turn.broadcast(.viewChange(view: view, farewell))
    // If that view brings nothing either, the one after it will be asked for.
    isWaiting = false
    watch(&turn)
    receive(farewell, for: view, &turn)
  }

  mutating func receive(_ farewell: Farewell, for view: Int, _ turn: inout Turn<Message, Timer>) {
    guard view > stored.view || view == stored.view && !stored.isActive else { return }
    let known = farewells.firstIndex { $0.view == view }
    if known == nil { farewells.append((view, [])) }
    let place = known ?? farewells.count - 1
    guard !farewells[place].said.contains(where: { $0.node == farewell.node }) else { return }
    farewells[place].said.append(farewell)
    // f + 1 cannot all be liars: somebody honest has waited too long.
    let later = farewells.map(\.view).filter { $0 > stored.view && wanting(atLeast: $0) > settings.faulty }
    if let later = later.max() { return leave(for: later, &turn) }
    guard primary(of: view) == me, view == stored.view, farewells[place].said.count >= quorum else { return }
    let said = farewells[place].said
    turn.broadcast(.newView(view: view, said))
    begin(view, said, &turn)
  }

  /// How many replicas are known to want this view or a later one.
  func wanting(atLeast view: Int) -> Int { Set(farewells.filter { $0.view >= view }.flatMap(\.said).map(\.node)).count }

  /// Up to here all was settled before the present view began, so that nothing is proposed there.
  var floor: Int { max(stored.stable, stored.certificate.map(\.stable).max() ?? 0) }

  /// Everybody works out alike what the view begins with, so that its primary can leave nothing out, and whoever shows that so many want the
  /// view can begin it.
  mutating func begin(_ view: Int, _ said: [Farewell], _ turn: inout Turn<Message, Timer>) {
    guard said.count >= quorum, view > stored.view || view == stored.view && !stored.isActive else { return }
    stored.view = view
    stored.certificate = said
    stored.isActive = true
    farewells.removeAll { $0.view <= view }
    recordView(Cause("new view", because: primary(of: view) == me ? nil : turn.message), &turn)
    let stable = said.map(\.stable).max() ?? 0
    let prepared = said.flatMap(\.prepared)
    for index in stride(from: stable + 1, through: prepared.map(\.index).max() ?? 0, by: 1) {
      let latest = prepared.filter { $0.index == index }.max { $0.view < $1.view }
      accept(latest?.command ?? .none, at: index, &turn)
    }
    if isPrimary { for command in stored.wanted { propose(command, &turn) } }
    let waited = early.filter { $0.view == view }
    early.removeAll { $0.view <= view }
    for early in waited { receive(early.message, from: early.source, &turn) }
    watch(&turn)
  }
}
