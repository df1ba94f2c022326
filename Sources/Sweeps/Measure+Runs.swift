public import Dialects
public import Facts
public import Protocols
public import Timelines

extension Measure {
  /// The number that one run yields, whether simulated or imported; nil when it yields none.
  public func value(of timeline: Timeline, in library: DialectLibrary = ProtocolCatalog.dialects) -> Int64? {
    value(RunFacts(of: timeline, in: library))
  }
}

extension MeasureCatalog {
  /// Where the measure called `name`, which must be of the catalog, stands among the values of a row.
  static func column(of name: String) -> Int {
    guard let index = measures.firstIndex(where: { $0.name == name }) else {
      preconditionFailure("\(name) is no measure of the catalog")
    }
    return index
  }

  /// The measure called `name`.
  public static func measure(named name: String) throws(SweepError) -> Measure {
    try measure(named: name, among: measures)
  }

  /// The same, of those that a comparison can be made by: it needs no column for it.
  package static func comparedMeasure(named name: String) throws(SweepError) -> Measure {
    try measure(named: name, among: measures + ofComparisons)
  }

  private static func measure(named name: String, among measures: [Measure]) throws(SweepError) -> Measure {
    if let measure = measures.first(where: { $0.name == name }) { return measure }
    throw .unknownMeasure(
      found: name, suggestion: nearestWord(to: name, among: measures.map(\.name)), known: measures.map(\.name))
  }
}
