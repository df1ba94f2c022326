package import Timelines

extension Replication {
  /// How the replicas divide by what they hold, from an instant on.
  package struct Camps: Hashable, Sendable {
    package var at: Instant
    /// How many different contents are held.
    package var count: Int
    /// Replicas that do not hold what most do.
    package var dissenters: Int
  }

  /// One for each instant at which a replica came to hold something else. O(changes · log changes).
  package var camps: [Camps] {
    let moves = states.flatMap { own in
      zip([0] + own.map(\.state), own).map { (at: $1.at, old: $0, new: $1.state) }
    }.sorted { $0.at < $1.at }
    var sizes = [0: states.count]
    // By size, how many camps have it: the largest is then found without a search.
    var ofSize = [Int](repeating: 0, count: states.count + 1)
    ofSize[states.count] = 1
    var largest = states.count
    var camps: [Camps] = []
    for move in moves where move.old != move.new {
      for (state, step) in [(move.old, -1), (move.new, 1)] {
        let size = sizes[state, default: 0] + step
        sizes[state] = size == 0 ? nil : size
        ofSize[size - step] -= 1
        ofSize[size] += 1
        if size > largest || ofSize[largest] == 0 { largest = size }
      }
      if camps.last?.at == move.at { camps.removeLast() }
      camps.append(Camps(at: move.at, count: sizes.count, dissenters: states.count - largest))
    }
    return camps
  }
}
