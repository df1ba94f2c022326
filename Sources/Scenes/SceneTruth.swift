/// A value that is made when somebody asks for it. Any two are equal: what they make follows from what they stand beside.
public struct OnDemand<Value>: Hashable, Sendable {
  /// Makes the value anew at every call; nothing is kept.
  public let make: @Sendable () -> Value

  /// `make` must give the same value whenever it is called.
  public init(_ make: @escaping @Sendable () -> Value) { self.make = make }

  public static func == (left: OnDemand, right: OnDemand) -> Bool { true }
  public func hash(into hasher: inout Hasher) {}
}

/// Where the run says that things lie on the page: what the truth checks hold a picture to.
///
/// Diagrams tell it from instants and the time axis alone, never from where something was drawn. It is no part of the
/// picture: a dump does not hold it, and a scene that is read back has none.
public struct SceneTruth: Hashable, Sendable {
  /// When a message was sent or arrived, in the middle of the node's lane.
  public struct End: Hashable, Sendable {
    /// The index in the timeline, as in the tag of its arrow.
    public var message: Int
    /// False for the sending.
    public var isArrival: Bool
    /// Its coordinate along time is what check L21 compares.
    public var place: Point
    /// Whether the message lies at its target for a while before that takes it: only then may it arrive at a paused node (check L26).
    public var waits: Bool

    /// One for each end that lies on the page: an arrow may have two, one or none.
    public init(message: Int, isArrival: Bool, place: Point, waits: Bool = false) {
      self.waits = waits
      self.message = message
      self.isArrival = isArrival
      self.place = place
    }
  }

  /// Where a message can have been lost: on its way, while what stopped it was there.
  public struct Loss: Hashable, Sendable {
    /// The index in the timeline, as in the tag of its cross.
    public var message: Int
    /// Places along the axis of time.
    public var along: ClosedRange<Double>

    /// A message whose loss has no known place has none of these.
    public init(message: Int, along: ClosedRange<Double>) {
      self.message = message
      self.along = along
    }
  }

  /// When a node changed its term, ballot or epoch, in the middle of its lane.
  public struct Change: Hashable, Sendable {
    /// By name, as in the tags of its lane.
    public var node: String
    /// "t2".
    public var word: String
    /// Has to lie under a pill with `word`, or at a tick.
    public var place: Point
    /// Whether it was so already when the page begins: named there if there is room, and no change.
    public var isBefore: Bool

    /// A change on the page, unless `isBefore`.
    public init(node: String, word: String, place: Point, isBefore: Bool = false) {
      self.node = node
      self.word = word
      self.place = place
      self.isBefore = isBefore
    }
  }

  /// When a node committed or decided something, in the middle of its lane.
  public struct Mark: Hashable, Sendable {
    /// By name, as in the tags of its lane.
    public var node: String
    /// Where the middle of its diamond belongs along time.
    public var place: Point

    /// One for each commit or decision that is drawn as a mark.
    public init(node: String, place: Point) {
      self.node = node
      self.place = place
    }
  }

  /// A sentence that stands in the picture, and what its claims need to be true.
  public struct Saying: Hashable, Sendable {
    /// As it is said, whole: check L27 looks for words such as "never" and "will" in it.
    public var text: String
    /// The instants that it names or rests on, in microseconds of the run.
    public var instants: [Int64]
    /// Whether something proves what it says beyond the end: the run came to rest, or what it tells of cannot change.
    public var isForGood: Bool

    /// Without instants a sentence passes check L25 in every window.
    public init(text: String, instants: [Int64], isForGood: Bool) {
      self.text = text
      self.instants = instants
      self.isForGood = isForGood
    }
  }

  /// Something drawn that no line of a log says.
  public enum Guess: Hashable, Sendable {
    /// Its sending or its arrival is inferred or assumed; by its index in the timeline.
    case message(Int)
    /// How a node came to be down.
    case outage(node: String)
    /// That nodes were cut off from each other; one stands for all cuts of a panel.
    case cut
  }

  /// The part of the run that is drawn, in microseconds; nil when the maker does not tell.
  public var window: ClosedRange<Int64>?
  /// Between which instants its axes of time run, in microseconds.
  public var axis: ClosedRange<Int64>?
  /// The instants that an axis has to reach, or the picture shows less than it says.
  public var bounds: [Int64] = []
  /// What the picture says. Made when a check asks for it: most pictures are never checked.
  public var sayings: [Saying] {
    get { told.make() }
    set { told = OnDemand { newValue } }
  }
  /// Where ``sayings`` come from; set this one when they take time to make.
  public var told = OnDemand<[Saying]> { [] }
  /// Has to be drawn with broken lines, and explained in words (check L28).
  public var guesses: [Guess] = []
  /// Where the ends of messages belong (check L21); only those that lie on the page.
  public var ends: [End] = []
  /// Where crosses may stand (check L21).
  public var losses: [Loss] = []
  /// What pills have to name (check L22).
  public var changes: [Change] = []
  /// Where diamonds of commits and decisions have to stand (check L21).
  public var marks: [Mark] = []

  /// Nothing is known of the run: the checks that need it do not apply.
  public init() {}

  /// The places and guesses of two panels together; window, axis, bounds and sayings are those of `left`.
  public static func + (left: SceneTruth, right: SceneTruth) -> SceneTruth {
    var sum = left
    sum.ends += right.ends
    sum.losses += right.losses
    sum.changes += right.changes
    sum.marks += right.marks
    sum.guesses += right.guesses
    return sum
  }
}
