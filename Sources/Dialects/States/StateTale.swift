/// What the headline of a state machine counts. Raw values are the words of a dialect's file.
public enum StateTale: String, CaseIterable, Sendable {
  /// How many stand, and how many of them win: the state with look `trying` and the one after it.
  case candidacies
  /// How many eras are prepared and proposed in, and who decides: the second, third and fourth state.
  case ballots
  /// Who gets ready, and who commits or aborts: the second state, and the last with the looks `done` and `failed`, or else the third and fourth.
  case transaction
  /// How many nodes the news reach: the second state.
  case news
  /// How far nodes get: the states with the looks `done` and `failed` that are entered, or else the last one that is not plain and in
  /// which nobody starts.
  case progress

  /// Whether what is counted has its place among states that look so.
  func fits(_ looks: [StateLook]) -> Bool {
    switch self {
    case .candidacies: looks.firstIndex(of: .trying).map { $0 + 1 < looks.count } ?? false
    case .ballots, .transaction: looks.count >= 4
    case .news, .progress: looks.count >= 2
    }
  }

  /// Which states it needs.
  var expected: String {
    switch self {
    case .candidacies: "a state with look trying, and one after it"
    case .ballots, .transaction: "at least four states"
    case .news, .progress: "at least two states"
    }
  }
}
