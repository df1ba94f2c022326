/// Takes the values of runs one by one, for exact ``Statistics`` of more runs than fit into memory.
///
/// It keeps how often each value occurs: its size grows with the number of different values, not with that of the runs.
public struct ValueCounter: Sendable {
  private(set) var values: [Int64: Int] = [:]
  private(set) var censored: [Int64: Int] = [:]
  private(set) var missing = 0

  /// Of no run.
  public init() {}

  /// Counts a run in O(1); `value` is nil where it has none.
  public mutating func add(_ value: Int64?) {
    if let value { values[value, default: 0] += 1 } else { missing += 1 }
  }

  /// Notes that one of the runs without a value still waited for it when it ended, after `time`.
  public mutating func censor(after time: Int64) { censored[time, default: 0] += 1 }
}
