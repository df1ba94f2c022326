/// The legibility and truth checks, in the order and with the numbers of the project's picture specification.
///
/// Up to L20 each says what a reader can do with a picture that passes it, from L21 on that the picture is true of its
/// run: one that passes the first and fails one of the others is worse than none. Checks 10 and 19 look at files rather
/// than at scenes and are made by the renderer.
public enum LegibilityCheck: Int, CaseIterable, Sendable {
  /// L1. Fails when two texts touch, or two labels of messages run into one sentence.
  case labelOverlap = 1
  /// L2. Fails when the line of another thing runs through a text. Overviews may have one such text in fifty, with a
  /// halo.
  case linesThroughLabels
  /// L3. Fails when a text lies on a cross, a pill or another mark that is not its own.
  case labelsOverMarks
  /// L4. Measures the smallest text as it is shown: warns below 11 px, fails below 9.
  case textSize
  /// L5. Fails below a contrast of 4.5 (WCAG 1.4.3) with anything that lies beneath a text.
  case textContrast
  /// L6. Fails below a contrast of 3 (WCAG 1.4.11), for lines and marks that carry a meaning.
  case lineContrast
  /// L7. Fails when kinds that only colour tells apart differ by less than 11 (CIEDE2000) in one ``ColorVision``.
  case kindColors
  /// L8. Fails when two kinds look the same in grey: in dash, head, pattern, width and words.
  case kindForms
  /// L9. Fails when an item reaches into the outer 8 px of the page.
  case margins
  /// L10. Fails when a pixel of the outer 6 px is inked, whatever the items say; needs a renderer.
  case marginInk
  /// L11. Warns when a story labels less than 85 % of its messages, or not every fan-out.
  case labelShare
  /// L12. Fails above 30°; words in ribbons, folds and walls may stand upright.
  case labelTilt
  /// L13. Fails when a label is nearer to another message of the same style than to its own, warns for other styles.
  case labelOwnership
  /// L14. Warns when two messages cross at less than 15°; never fails.
  case crossings
  /// L15. Warns when two ends on a lane of a story are less than 14 px apart; never fails.
  case eventGaps
  /// L16. Fails when the parts of ``Scene/MessageAccount`` do not add up, or do not fit the arrows that are there.
  case messageAccount
  /// L17. Fails when heads are not as many as deliveries, or crosses not as many as losses.
  case arrowEnds
  /// L18. Fails when a tick stands more than 0.05 px from where a linear scale puts its number.
  case timeScale
  /// L19. Fails when a second render in any format gives other bytes; needs a renderer.
  case reproducibility
  /// L20. Fails when a line of a headline or remark has more than 75 letters, warns when a remark has four lines or
  /// more.
  case lineLength
  /// L21. Fails when an end, a cross, a commit or a decision is drawn more than 1 px from its instant.
  case eventPlaces
  /// L22. Fails when a change of term has neither pill nor tick, or a pill names what is not there.
  case changePlaces
  /// L23. Fails when a message that arrives runs through a wall.
  case walls
  /// L24. Fails when two nodes have the same name as it is drawn, for instance cut short.
  case laneNames
  /// L25. Fails when a sentence rests on what happens after the picture ends, or was over before it begins.
  case sayings
  /// L26. Fails when a node sends, receives or is said to lead while it is down or paused; a message may wait at a paused one.
  case silentNodes
  /// L27. Fails when a sentence has a word such as "never" or "will" and nothing proves it for good.
  case futures
  /// L28. Fails when what no log says is drawn with whole lines, or the picture does not say that it is inferred.
  case guesses

  /// "L1" to "L28".
  public var id: String { "L\(rawValue)" }

  /// What holds when the check passes.
  public var title: String {
    switch self {
    case .labelOverlap: "no text overlaps text"
    case .linesThroughLabels: "no foreign line touches text"
    case .labelsOverMarks: "no text lies on a mark"
    case .textSize: "text is at least 11 px high"
    case .textContrast: "text has contrast 4.5 on what lies beneath"
    case .lineContrast: "lines and marks have contrast 3 on what lies beneath"
    case .kindColors: "kinds of one form differ in colour in every vision"
    case .kindForms: "kinds differ without colour"
    case .margins: "everything lies 8 px inside the page"
    case .marginInk: "the outer 6 px are empty"
    case .labelShare: "messages and fan-outs are labelled"
    case .labelTilt: "labels are tilted 30° at most, or upright"
    case .labelOwnership: "a label is nearest to its own line"
    case .crossings: "messages cross at 15° at least"
    case .eventGaps: "message ends on a lane are 14 px apart"
    case .messageAccount: "every message is accounted for"
    case .arrowEnds: "heads are deliveries and crosses are losses"
    case .timeScale: "time is to scale inside windows"
    case .reproducibility: "two renders are the same bytes"
    case .lineLength: "lines of text are short"
    case .eventPlaces: "ends of messages stand at their instants"
    case .changePlaces: "changes of term stand at their instants"
    case .walls: "nothing arrives through a wall"
    case .laneNames: "lanes have names of their own"
    case .sayings: "what is said happens in what is drawn"
    case .silentNodes: "who is down or paused sends and hears nothing"
    case .futures: "nothing is said of the future without proof"
    case .guesses: "what is inferred is drawn as such"
    }
  }
}
