public import Facts

/// What one run of a sweep yielded.
public struct SweepRow: Hashable, Sendable {
  /// Index in ``Sweep/combinations``.
  public var combination: Int
  /// One of ``SweepPlan/seeds``; with the combination it says which run this was.
  public var seed: UInt64
  /// One for each of `MeasureCatalog.measures`, in their order; nil where the run has no such number, or it was not
  /// asked for.
  public var values: [Int64?]
  /// Why the run could not be made; nil when it was. All values of such a row are nil.
  public var failure: String?

  /// There must be a value, or nil, for every measure of the catalog.
  public init(combination: Int, seed: UInt64, values: [Int64?], failure: String? = nil) {
    self.combination = combination
    self.seed = seed
    self.values = values
    self.failure = failure
  }

  /// Of which nothing is known yet.
  init(combination: Int, seed: UInt64) {
    self.init(combination: combination, seed: seed, values: Array(repeating: nil, count: MeasureCatalog.measures.count))
  }

  /// The value of `measure`, which must be of the catalog.
  public func value(of measure: Measure) -> Int64? { values[MeasureCatalog.column(of: measure.name)] }
}
