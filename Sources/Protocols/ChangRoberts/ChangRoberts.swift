public import Simulator
public import Timelines

/// The election in a one-way ring: every node sends its number to the next one, which passes on what is higher than its own and swallows
/// what is lower; whose number comes back has won (Chang and Roberts, "An Improved Algorithm for Decentralized Extrema-Finding in
/// Circular Configurations of Processes", 1979).
///
/// **Guarantees**: nobody wins but the node with the highest number, whatever is lost. When all n nodes begin at once and their numbers
/// stand in the ring in random order, the numbers travel n·Hₙ steps on average, with Hₙ = 1 + 1/2 + … + 1/n, and n(n + 1)/2 at worst;
/// the news of the winner takes n more.
///
/// **Does not guarantee** an end when a message is lost or a node of the ring is down.
public struct ChangRoberts: NodeProgram {
  public struct Settings: Hashable, Sendable {
    /// By node: different numbers, the highest of which wins.
    public var numbers: [Int]
    /// The nodes that begin without being asked.
    public var initiators: [NodeID]
    /// The mistake `passesAll`: lower numbers are passed on, too.
    public var passesAll: Bool

    /// `numbers` has one for every node of the run.
    public init(numbers: [Int], initiators: [NodeID], passesAll: Bool = false) {
      self.numbers = numbers
      self.initiators = initiators
      self.passesAll = passesAll
    }
  }

  /// A number on its way round the ring, always to the next node.
  public enum Message: Hashable, Sendable {
    /// The highest number so far.
    case election(Int)
    /// The number that has won.
    case elected(Int)
  }

  private let me: NodeID
  private let settings: Settings
  private var isParticipant = false
  /// Whether its number came back to it.
  public private(set) var hasWon = false
  /// The winner's number, once it has heard of it.
  public private(set) var winner: Int?

  public init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    me = node
    self.settings = settings
  }

  /// The number with which this node stands; the timeline has it as its term.
  public var number: Int { settings.numbers[Int(me.index)] }

  public mutating func start(_ turn: inout Turn<Message, Never>) {
    turn.recordState(.follower, term: Term(number), Cause("starts"))
    if settings.initiators.contains(me) { stand(Cause("begins"), &turn) }
  }

  /// A higher number goes on, a lower one ends here, and this node's own has won.
  public mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Never>) {
    switch message {
    case .election(let number) where number > self.number || settings.passesAll && number != self.number:
      if !isParticipant, winner == nil, number > self.number {
        turn.recordMilestone("passes-on", "passes #\(number) on and does not stand: its own #\(self.number) is lower")
      }
      isParticipant = true
      pass(.election(number), &turn)
    case .election(let number) where number == self.number:
      win(Cause("its number comes back"), &turn)
      turn.recordMilestone("comes-back", "wins: its #\(number) has come back, past every other node")
      pass(.elected(number), &turn)
    case .election(let number):
      // Lower: it goes no further, and this node stands in its place unless its own number is on the way already.
      guard !isParticipant else { return }
      stand(Cause("hears a lower number"), &turn)
      turn.recordMilestone("replaces", "stops #\(number) and sends its own #\(self.number): that is higher")
    case .elected(let number):
      isParticipant = false
      guard number != self.number else { return }
      winner = number
      turn.recordState(.follower, term: Term(self.number), Cause("hears of the winner"))
      pass(message, &turn)
    }
  }

  private mutating func stand(_ cause: Cause, _ turn: inout Turn<Message, Never>) {
    isParticipant = true
    turn.recordState(.candidate, term: Term(number), cause)
    if settings.numbers.count == 1 { return win(Cause("is alone in the ring"), &turn) }
    pass(.election(number), &turn)
  }

  private mutating func win(_ cause: Cause, _ turn: inout Turn<Message, Never>) {
    hasWon = true
    winner = number
    turn.recordState(.leader, term: Term(number), cause)
  }

  /// To the next node of the ring; messages go one way only.
  private func pass(_ message: Message, _ turn: inout Turn<Message, Never>) {
    turn.send(message, to: NodeID((Int(me.index) + 1) % settings.numbers.count))
  }
}

extension ChangRoberts.Message: MessagePayload {
  public static let kinds = [MessageKind("number", class: .ask), MessageKind("elected", class: .yes)]

  public var kind: Int {
    switch self {
    case .election: 0
    case .elected: 1
    }
  }

  /// The number that it carries.
  public var term: Term {
    switch self {
    case .election(let number), .elected(let number): Term(number)
    }
  }
}

/// Only the highest number can pass every node.
struct HighestWins: Invariant {
  let name = "The highest number wins"

  func check(_ programs: [ChangRoberts], changed node: NodeID, names: [String]) -> String? {
    let program = programs[Int(node.index)]
    guard program.hasWon, let highest = programs.map(\.number).max(), program.number < highest else { return nil }
    return "\(names[Int(node.index)]) wins with \(program.number), and \(highest) is in the ring"
  }
}
