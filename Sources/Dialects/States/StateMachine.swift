/// The states that a node of a protocol can be in, and the ways between them: drawn the same for every run.
public struct StateMachine: Hashable, Sendable {
  /// A state under the name that the run's dialect gives it.
  public struct State: Hashable, Sendable {
    /// By which entries know it.
    public var key: String
    /// The protocol's word: "candidate".
    public var word: String
    /// What figures draw it by, so that equal parts of different protocols look alike.
    public var look: StateLook
    /// What follows its word along a lane; nil for nothing.
    public var detail: Detail?
    /// Of a stage: whether a node is still in it when it comes back from a crash.
    public var isStored = false
  }

  /// What the event that begins a stage has to add to its word. Raw values are the words of a dialect's file.
  public enum Detail: String, CaseIterable, Hashable, Sendable {
    /// What its message carries, or the first word of a note that has a digit: "accepted x".
    case value
    /// The era of its message: "preparing b2".
    case era
    /// The other nodes that it is about: "suspects F". A node then has a stage for each of them, as with ``Subject/peer``.
    case peer
  }

  /// Of what a node has several at once, each in a state of its own. Raw values are the words of a dialect's file.
  public enum Subject: String, CaseIterable, Hashable, Sendable {
    /// Another node: the suspect of a `detect`, or the one that the key of a `note` names.
    case peer
    /// What a client has asked for: the number of a `request` or `response`.
    case request
  }

  /// A way that the protocol knows, with its usual cause.
  public struct Edge: Hashable, Sendable {
    /// A place in ``StateMachine/states``.
    public var from: Int
    /// A place in ``StateMachine/states``; equal to ``from`` for a way back into the same state.
    public var to: Int
    /// In the words of the dialect: "times out", "hears of a newer epoch".
    public var cause: String
  }

  /// In the order in which a node passes them when all goes well; the first one is where it starts.
  public var states: [State]
  /// Ways that a run need not take.
  public var edges: [Edge]
  /// How a state is entered, in the order in which it is tried; `state` is a place in ``states``.
  public var entries: [(state: Int, entry: StateEntry)] {
    get { Array(zip(entryStates, entryRules)) }
    set { (entryStates, entryRules) = (newValue.map(\.state), newValue.map(\.entry)) }
  }
  /// What its headline counts; nil for the ways that were taken.
  public var tale: StateTale?
  /// Where it is set, a node is in the last of the states that its subjects are in.
  public var subject: Subject?
  /// Whether the state is on stable storage, so that a node has one from the start and keeps it through a crash.
  public var isStored: Bool
  /// Whether the words name what a node is, not what it does: "crashes as leader", "crashes while preparing".
  public var wordsAreNouns: Bool

  private var entryStates: [Int] = []
  private var entryRules: [StateEntry] = []

  init(tale: StateTale?, isStored: Bool, wordsAreNouns: Bool) {
    states = []
    edges = []
    self.tale = tale
    self.isStored = isStored
    self.wordsAreNouns = wordsAreNouns
  }
}
