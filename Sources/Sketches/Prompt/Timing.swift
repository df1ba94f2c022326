/// How the minutes of a session are spent.
struct Timing: Hashable, Sendable {
  struct Part: Hashable, Sendable {
    var name: String
    var seconds: Int

    /// Its name and its minutes: "thumbnails 3".
    var caption: String { "\(name) \(seconds / 60)" }
  }

  struct Phase: Hashable, Sendable {
    var name: String
    var seconds: Int
    var parts: [Part]
  }

  var seconds: Int
  var phases: [Phase]

  static let thumbnails = Part(name: "thumbnails", seconds: 180)
  static let textures = Part(name: "layered textures", seconds: InkPass.allCases.reduce(0) { $0 + $1.minutes * 60 })

  /// The exercise of 25 minutes: setup 5, construction 15, integration 5.
  static let session = Timing(
    seconds: 25 * 60,
    phases: [
      Phase(
        name: "Setup", seconds: 300,
        parts: [Part(name: "place", seconds: 120), thumbnails]),
      Phase(
        name: "Construction", seconds: 900,
        parts: [
          Part(name: "basic shapes", seconds: 240), Part(name: "relations", seconds: 180),
          textures,
        ]),
      Phase(
        name: "Integration", seconds: 300,
        parts: [
          Part(name: "shadows", seconds: 180), Part(name: "finish", seconds: 120),
        ]),
    ])

  /// The reset of 5 minutes.
  static let reset = Timing(
    seconds: 300,
    phases: [("Look", 30), ("One line", 60), ("Shadows", 120), ("One texture", 90)].map {
      Phase(name: $0.0, seconds: $0.1, parts: [])
    })

  /// What does not add up; empty when all is well.
  var faults: [CompositionFault] {
    var faults: [CompositionFault] = []
    let sum = phases.reduce(0) { $0 + $1.seconds }
    if sum != seconds { faults.append(CompositionFault(.timing, "phases take \(sum) s of \(seconds) s")) }
    for phase in phases where !phase.parts.isEmpty {
      let sum = phase.parts.reduce(0) { $0 + $1.seconds }
      if sum != phase.seconds {
        faults.append(CompositionFault(.timing, "\(phase.name) takes \(phase.seconds) s, its parts \(sum) s"))
      }
    }
    return faults
  }
}
