public import Dialects
public import Facts
public import Timelines

/// Single runs side by side: numbers in which they differ, and the sentences about them.
public struct ComparedRuns: Sendable {
  /// What the runs are called, in their order.
  public let labels: [String]
  /// What sentences call them: "9 nodes" for the row "9".
  private let names: [String]
  /// The name of the measure that the headline is to tell, if the runs differ in it.
  private let asked: String?
  private let parameter: String
  /// The others are compared with the first.
  public let runs: [AlignedRun]
  /// By run: everything from its own start on.
  public let wholeFacts: [RunFacts]
  /// Since the zero of each run.
  public let facts: [RunFacts]
  /// What is said of each run alone.
  private let stories: [Story]
  private let sources: RunSources
  /// Which nodes stand in for each other, and where each run departs from the first.
  public let comparison: RunComparison
  /// The numbers in which they differ, the most telling first.
  public let numbers: [ComparedNumber]
  private let zero: String?

  /// - Parameters:
  ///   - runs: one at least; the others are compared with the first.
  ///   - labels: what they are called, one for each.
  ///   - zero: what the axis calls zero: "the first leader"; nil for the start of each run.
  ///   - parameter: what the labels are values of: "loss"; empty when there is no one thing.
  ///   - measure: what the headline tells if they differ in it and in nothing grave; nil for what matters most.
  ///   - library: the dialects in which the runs are told.
  public init(
    _ runs: [AlignedRun], labels: [String], zero: String? = nil, parameter: String = "", by measure: Measure? = nil,
    in library: DialectLibrary
  ) {
    precondition(runs.count == labels.count, "\(labels.count) labels for \(runs.count) runs")
    self.runs = runs
    self.labels = labels
    names = labels.map { Wording.called($0, under: parameter) }
    asked = measure?.name
    self.parameter = parameter
    self.zero = zero
    wholeFacts = runs.map { RunFacts(of: $0.timeline, in: library) }
    facts = zip(runs, wholeFacts).map { $1.since($0.zero) }
    stories = wholeFacts.map { Story($0) }
    sources = RunSources(wholeFacts)
    comparison = RunComparison(of: runs)
    numbers = ComparedNumber.differing(facts, of: wholeFacts, labels: names, asked: measure?.name)
  }

  // MARK: Headline

  /// The lesson, and what it rests on; nil for a single run.
  package var headlineSentence: (any Sentence)? { runs.count > 1 ? lesson : nil }

  /// What was changed, and what that did: "With pre vote on: one election instead of two".
  public var headline: String {
    runs.count > 1 ? Wording.opened(lesson.title, under: parameter) : Caption(stories[0]).headline
  }

  /// Nil where all decide the same, or one is about no decision.
  private var decisions: ComparedDecisions? {
    let decided = ComparedDecisions(names, facts.map { run in run.honestDecisions.map { run.text($0.what) }.sorted() })
    return Set(decided.values).count > 1 && facts.allSatisfy(\.tellsOfDecisions) ? decided : nil
  }

  /// Nil where all convict the same nodes, or one cannot convict.
  private var convictions: ComparedConvictions? {
    let convicted = ComparedConvictions(names, facts)
    return Set(convicted.suspects).count > 1 && facts.allSatisfy(\.tellsOfAccusations) ? convicted : nil
  }

  /// What differs and is no number, for the head of the table: its name, and words for each run.
  public var findings: [(name: String, words: [String])] {
    [("decided", decisions?.values), ("convicted", convictions?.suspects)].compactMap { name, lists in
      lists.map {
        (name, $0.map { $0.isEmpty ? "none" : $0.map { Wording.tame($0, limit: 40) }.joined(separator: ", ") })
      }
    }
  }

  /// The name of the number that the headline tells; nil where it tells none.
  public var headlineNumber: String? {
    let lesson = runs.count > 1 ? lesson : nil
    let number = (lesson as? NumberDiffers)?.number ?? (lesson as? NumberRanges)?.number
    return (number ?? (lesson as? EndsUnfinished)?.number ?? (lesson as? TimesUnsure)?.number)?.measure.title
  }

  /// A broken rule, another decision, another culprit; then what is grave, what differs markedly, and whatever differs.
  private var lesson: any TableSentence {
    let by = sources.difference(labels: names)
    let isFlattered = facts.contains(where: ComparedNumber.isFlatteredByOffice)
    let fair = numbers.filter { $0.isLesson && !(isFlattered && $0.isOfOffice && $0.compared.measure.name != asked) }
    let lessons = fair.isEmpty ? numbers.filter(\.isLesson) : fair
    let wanted = lessons.contains(where: \.isGrave) ? nil : lessons.first { $0.compared.measure.name == asked }
    if wanted == nil, !numbers.contains(where: { $0.compared.measure.name == "violations" }) {
      if let decisions { return DecisionsDiffer(by: by, decisions: decisions, isChange: sources.isChange) }
      if let convictions { return ConvictionsDiffer(by: by, convictions: convictions, isChange: sources.isChange) }
    }
    guard let chosen = wanted ?? Self.mostTelling(of: lessons.filter(\.isOfAll)) ?? lessons.first
    else {
      return NoNumberDiffers(
        by: by,
        hasSameEvents: comparison.divergences.allSatisfy { $0 == nil } && !comparison.common.contains(0),
        hasSameTimes: comparison.shifts.allSatisfy { $0 == nil }, areComparable: ComparedNumber.areComparable(facts))
    }
    let number = chosen.compared
    if chosen.isCutShort.contains(true), let end = number.measure.openEnd?.measure {
      let unfinished = ComparedValues(end, names, facts.map(end.value))
      return EndsUnfinished(
        by: by, number: number, unfinished: unfinished, hasNames: !sources.seedsDiffer,
        leader: chosen.isVacancy ? leader : nil,
        areOthersApart: number.measure.openEnd == .unfinished
          && zip(facts, chosen.isCutShort).contains { !$1 && $0.replication?.divergences.last?.stretch.isOpen == true })
    }
    if number.measure.isWait, chosen.isOfAll, number.values.contains(nil) {
      return EndsUnfinished(by: by, number: number, unfinished: nil, hasNames: !sources.seedsDiffer)
    }
    if chosen.isRough { return TimesUnsure(by: by, number: number, times: chosen.words) }
    if runs.count == 2, number.values.allSatisfy({ $0 != nil }) {
      return NumberDiffers(by: by, number: number, isChange: sources.isChange)
    }
    return NumberRanges(by: by, number: number, hasNames: !sources.seedsDiffer, factors: sources.factors)
  }

  /// A run that is left without a leader has not done better by having had fewer elections; nor are runs alike of which one takes twice
  /// the messages.
  private static func mostTelling(of numbers: [ComparedNumber]) -> ComparedNumber? {
    let stuck = numbers.first { $0.tellsWhoIsStuck && $0.isVacancy } ?? numbers.first(where: \.tellsWhoIsStuck)
    if let number = numbers.first(where: \.isGrave) ?? stuck { return number }
    if let marked = numbers.first(where: \.isMarked) {
      // Answers that take a few milliseconds more are no lesson beside standstills that differ by far more.
      let vacancy = numbers.first { $0.isVacancy && $0.spread > 5 * marked.spread }
      return marked.compared.measure.name == "time-to-answer" ? vacancy ?? marked : marked
    }
    let traffic = numbers.first { number in
      let known = number.values.compactMap(\.self)
      return number.compared.measure.name == "messages-sent" && known.max() ?? 0 >= 2 * (known.min() ?? 0)
    }
    return numbers.first?.compared.alike == nil ? numbers.first : traffic ?? numbers.first
  }

  /// "a primary", where all call it so.
  private var leader: String {
    Set(stories.map(\.words.leader.one)).count == 1 ? stories[0].words.leader.withArticle : "a leader"
  }

  // MARK: Subtitle

  /// What is compared with what, and on which axis.
  public var subtitle: String {
    var sentences = [about.told(in: stories.map(\.words), called: names)]
    let shared = wholeFacts.compactMap(\.sharedName)
    for (index, name) in shared.enumerated() where !shared[..<index].contains(name) {
      sentences.append(stories[0].words.told(name))
    }
    sentences += settings.map(\.title) + sharedHarms.map(\.title)
    if let zero { sentences.append(Wording.origin(zero)) }
    if partByChance || sources.differInTimes && facts.contains(where: { $0.elections.count > 1 }) {
      sentences.append(Wording.onlyOneRunEach)
    }
    return sentences.filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// How the courses of the runs were held against each other, where that is not plain; may be empty.
  public var method: String {
    let matching = comparison.matching.basis == .role ? ["Nodes are matched by the order in which they lead."] : []
    let detail = comparison.isDetailed || runs.count < 2 ? [] : ["Only roles and faults are compared."]
    return (matching + detail).joined(separator: " ")
  }

  /// Whether it teaches anything where runs part: they are two, or have one seed, and are of one kind and size. Runs of other
  /// seeds part at the first random number.
  public var haveOneCourse: Bool {
    comparison.isDetailed && Set(facts.map(\.nodes.count)).count == 1
      && (runs.count == 2 || sources.shared?.seed != nil)
  }

  /// Whether they draw other times, or lose so many messages that the first of these explains nothing.
  package var partByChance: Bool {
    sources.differInRanges
      || sources.differInChances
        && runs.contains { $0.lossesByChance > 3 }
  }

  /// The network of all, and what else differs than the names of the scenarios say.
  private var settings: [SettingOfEachRun] {
    let differing = sources.differingSettings.filter { setting in
      !zip(setting.values, labels).allSatisfy { !$0.isEmpty && $1.lowercased().contains($0.lowercased()) }
    }
    return (sources.sharedNetwork + differing.prefix(3)).map { SettingOfEachRun(setting: $0) }
  }

  /// But for that which the headline tells; none for a single run, which has its own.
  private var sharedHarms: [any TableSentence] {
    guard runs.count > 1 else { return [] }
    let told = headlineNumber
    let harms = ComparedNumber.shared(by: facts, labels: names).filter { $0.measure.title != told }
    let standstill = ComparedNumber.sharedStandstill(of: facts, labels: names).map {
      NumberOfEachRun(number: $0, isCutShort: runs.map { _ in false }, ranges: runs.map { _ in nil })
    }
    return (harms.isEmpty ? [] : [HarmsOfAllRuns(harms: harms)]) + (standstill.map { [$0] } ?? [])
  }

  private var about: RunsAbout { RunsAbout(summaries: stories.map { $0.summary() }, source: sources.shared) }

  /// For readers who cannot see the picture.
  public var description: String {
    var sentences = ["\(Wording.capitalised(Wording.word(runs.count))) runs on one time axis: \(Wording.join(labels))."]
    for index in runs.indices where divergence(of: index) != nil {
      sentences.append("\(labels[index]): \(remark(on: index)).")
    }
    return (sentences + sharedHarms.map(\.title) + told.map(\.title)).joined(separator: " ")
  }

  /// The numbers that the description gives.
  private var told: [NumberOfEachRun] {
    numbers.prefix(4).map { NumberOfEachRun(number: $0.compared, isCutShort: $0.isCutShort, ranges: $0.ranges) }
  }

  /// The headline of one run alone, where runs of different systems decide differently: no first difference says why. Else empty.
  public func lesson(of index: Int) -> String {
    decisions != nil && Set(facts.map(\.header.system)).count > 1 ? Caption(stories[index]).headline : ""
  }

  /// By run, where no first difference says why they end as they do: see ``Caption/accounts(of:_:)``.
  package var accounts: [String] { partByChance ? Caption.accounts(of: runs, wholeFacts) : runs.map { _ in "" } }

  /// What is said of one run as such.
  package func summary(of index: Int) -> any Sentence { stories[index].summary() }

  /// All that is said of the runs together, but for the headline.
  package var sentences: [any Sentence] { [about] + settings + sharedHarms + told }

  // MARK: Divergence

  /// Where a run first differs from the first one, or that it does not; nil for the first.
  package func sentence(on index: Int) -> (any Sentence)? { courseSentence(index) }

  /// Where a run first differs from the first one, on the shared axis; nil where it does not, or that goes without saying.
  public func divergence(of index: Int) -> Elapsed? {
    isUnlikeFromStart(index) || goesWithoutSaying(index) ? nil : comparison.divergences[index]?.at
  }

  /// Of another system it is no news that it begins otherwise; nor where each of many departs from the first. The logs of two
  /// systems first differ in what they print, not in what happens.
  private func isUnlikeFromStart(_ index: Int) -> Bool {
    if facts[0].isImported, facts[index].isImported, facts[0].dialect.name != facts[index].dialect.name { return true }
    return Set(facts.map(\.header.system)).count > 2
      || facts[index].header.system != facts[0].header.system && comparison.divergences[index]?.at == .zero
  }

  /// That a larger cluster differs from the start, and one with another heartbeat at a heartbeat, is true, and not worth a line of the sheet.
  private func goesWithoutSaying(_ index: Int) -> Bool {
    guard let divergence = comparison.divergences[index] else { return false }
    if facts[index].nodes.count != facts[0].nodes.count, divergence.at == .zero { return true }
    let paces = [0, index].map { facts[$0].header.settings.first { $0.key == "heartbeat" } }
    guard paces[0] != paces[1], case let first = difference(divergence, of: index),
      let event = first.isFirstHere ? first.here : first.there
    else { return false }
    return event.kind == .send && event.message?.messageClass == .append
  }

  private func courseSentence(_ index: Int) -> (any CourseSentence)? {
    if index == 0 || runs.count < 2 || isUnlikeFromStart(index) { return nil }
    if let divergence = comparison.divergences[index] { return difference(divergence, of: index) }
    // A run that ends before the other hides what would have differed later.
    let (mine, theirs) = (runs[index].end, runs[0].end)
    return SameCourse(
      common: Count("common events", comparison.common[index]),
      shift: comparison.shifts[index].map { AxisInstant($0) },
      end: mine == theirs ? nil : AxisInstant(min(mine, theirs)), isDetailed: comparison.isDetailed)
  }

  private func difference(_ divergence: Divergence, of index: Int) -> FirstDifference {
    let here = divergence.here.map(wholeFacts[index].occurrence(atEvent:))
    let there = divergence.there.map(wholeFacts[0].occurrence(atEvent:))
    return FirstDifference(
      divergence: divergence, here: here, there: there,
      isFirstHere: here.map { $0.at - runs[index].zero == divergence.at } ?? false,
      isFirstThere: there.map { $0.at - runs[0].zero == divergence.at } ?? false,
      isShifted: comparison.shifts[index].map { $0 < divergence.at } ?? false)
  }

  /// What is said of a run as a whole; empty for the first.
  public func remark(on index: Int) -> String {
    if goesWithoutSaying(index) { return "" }
    // A long label would bury the sentence.
    let first = names[0].count > 30 || names[0].contains(",") ? "the first run" : names[0]
    return courseSentence(index)?.told(in: stories[index].words, besides: stories[0].words, called: first) ?? ""
  }
}

extension Caption {
  /// By run its own headline, for the rows of a comparison, unless all goes well in it. All are empty where that would not tell them apart, where times count from
  /// another zero, and where nodes decide no single value, or do so in ballots, which a row shows itself.
  package static func accounts(of runs: [AlignedRun], _ facts: [RunFacts]) -> [String] {
    let areTold =
      runs.allSatisfy { $0.zero == .zero } && facts.allSatisfy { $0.tellsOfDecisions && $0.elections.isEmpty }
    let headlines = areTold ? facts.map { Caption(Story($0)).headline } : []
    guard Set(headlines).count > 1 else { return runs.map { _ in "" } }
    return zip(runs, zip(facts, headlines)).map { run, told in
      let (facts, headline) = told
      let isAborted = facts.decided.contains { facts.text($0.value) == RunFacts.abort }
      return facts.faults.isEmpty && run.lossesByChance == 0 && !isAborted ? "" : headline
    }
  }
}

extension AlignedRun {
  /// O(events).
  fileprivate var lossesByChance: Int { timeline.events.count { $0.kind == .drop && $0.cause == .loss } }
}
