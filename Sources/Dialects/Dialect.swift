import Timelines

/// What a protocol calls things and which capabilities it has.
///
/// A dialect is data, read from a small file, from a part of another file, or from JSON (docs/dialects.md). Whoever asks it
/// never asks for a protocol's name.
public struct Dialect: Hashable, Sendable {
  /// By it headers and other dialects ask for this one; runs whose system begins with it are spoken of in it, too.
  public var name: String
  /// What the protocol is called in titles; nil for the word of the timeline's header.
  public var title: String?
  /// Whether the title keeps its small first letter, even at the beginning of a sentence.
  public var keepsSpelling = false
  /// Sentences and pictures take their nouns and verbs from here.
  public var words = Words()
  /// The five roles, then those with names of their own.
  public var roles: [RoleWord] = Role.known.map { RoleWord(name: $0.word, like: $0, noun: Noun($0.word)) }
  /// By the order in which they are tried.
  public var messages: [MessageWords] = []
  /// The ending of a message type that answers the type before it: " reply"; empty for none.
  public var answerEnding = ""
  /// What can be asked about runs, and by which messages the answer is found.
  public var capabilities = Capabilities()
  /// How many nodes decide; a majority for a phase that is missing, see ``quorum(_:nodes:settings:)``.
  public var quorums: [QuorumPhase: QuorumExpression] = [:]
  /// How many nodes may be faulty; nil when the protocol does not say.
  public var faulty: QuorumExpression?
  /// Nil where nothing is asked.
  public var strip: Strip?
  /// The first one that fits a run is its machine.
  public var machines: [MachineForm] = []
  /// What a node is in the middle of where its role does not say so; the space-time diagram writes that along its lane. The first is none.
  public var stages: [MachineForm.State] = []
  /// Codes or texts of reasons, and what they mean.
  public var reasons: [(code: NamePattern, words: String)] {
    get { Array(zip(reasonCodes, reasonWords)) }
    set { (reasonCodes, reasonWords) = (newValue.map(\.code), newValue.map(\.words)) }
  }
  /// The settings that subtitles tell, in this order.
  public var settings: [SettingWords] = []
  /// The notes that are marked and told, the weightiest first.
  public var milestones: [MilestoneWords] = []
  /// The rules of the protocol in a sentence each, for pictures to print under the remarks that are instances of them.
  public var principles: [Occasion: String] = [:]
  /// Which rules of Checks say something of such a run.
  public var rules = NameChoice.all
  /// Which figures can be drawn of such a run; the first one is the usual one.
  public var figures = NameChoice.all
  /// Which numbers mean something for such a run, as a comparison shows them.
  public var measures = NameChoice.all
  /// What headlines may be about.
  public var lessons = NameChoice.all
  /// Dialects of the layers beneath, by name, the upper one first.
  public var layers: [String] = []

  private var reasonCodes: [NamePattern] = []
  private var reasonWords: [String] = []

  init(name: String) { self.name = name }
}
