/// What can be wrong with a request for a sweep, with the file it goes on with, or with files to merge.
public enum SweepError: Error, Hashable, Sendable {
  /// The text is no range or list of whole numbers, or a range in it is empty.
  case malformedSeeds(found: String)
  /// The text asks for more than `limit` seeds.
  case tooManySeeds(found: String, limit: Int)
  /// A word in lines of seeds is no seed and no range; `found` is empty where there is no word at all.
  case noSeed(line: Int, found: String)
  /// The text is not `i/n` with 1 ≤ i ≤ n.
  case malformedShard(found: String)
  /// Two parts of a list hold the same seed, whose run would count twice.
  case repeatedSeed(UInt64)
  /// The text has no `=`, no key before it, or an empty value after it.
  case malformedVariation(found: String)
  /// A variation holds the same value twice.
  case repeatedValue(key: String, value: String)
  /// Two variations are of the same key.
  case variedTwice(key: String)
  /// The key has a value for all runs, and values that vary.
  case variedAndSet(key: String)
  /// The seed is given as a setting; it has a place of its own, ``SweepPlan/seeds``.
  case variedSeed
  /// Seeds times combinations are more than ``Sweep/mostRuns``.
  case tooManyRuns(Int, limit: Int)
  /// The values of all variations can be combined in more ways than that.
  case tooManyCombinations(limit: Int)
  /// No measure has this name; `known` are all of them, in the order of the catalog.
  case unknownMeasure(found: String, suggestion: String?, known: [String])
  /// The file holds rows of another recipe; `part` names the part that differs.
  case otherRecipe(file: String, part: String, found: String, expected: String)
  /// The first line is no recipe of a sweep, or this line is no row: the sweep cannot go on with such a file.
  case notRows(file: String, line: Int, expected: String)
  /// The file holds a run of a seed or combination that this sweep has not, and that would be lost.
  case foreignRow(file: String, line: Int, run: String)
  /// Two files to merge are of different recipes; `part` is `found` in `file` and `expected` in `other`.
  case mixedRecipes(file: String, other: String, part: String, found: String, expected: String)
  /// Nothing says which seeds, or which values of the keys `varied`, the files to merge have to hold.
  case unknownWhole(file: String, varied: [String])
  /// A run has two rows; `file` and `other` may be the same.
  case repeatedRow(file: String, other: String, run: String)
  /// No file holds `count` of the runs; `shards` are the first of those that should, where the files are shards.
  case missingRows(count: Int, first: String, shards: [Shard])
  /// The last line of a file to merge is no whole row.
  case cutOff(file: String, line: Int)
  /// Another sweep holds the lock of the file.
  case inUse(file: String)
  /// The system refuses it, or the file is larger than any sweep or changes while it is read.
  case cannotRead(file: String, reason: String)
  /// The system refuses it, or there is something else than a plain file.
  case cannotWrite(file: String, reason: String)
}

extension SweepError: CustomStringConvertible {
  public var description: String {
    switch self {
    case .malformedSeeds(let found):
      "--seeds '\(found)': expected a range such as 0..<10000 or 1...100, or a list such as 1,5,9"
    case .tooManySeeds(let found, let limit): "--seeds '\(found)' are more than \(limit) seeds"
    case .noSeed(let line, let found):
      "standard input:\(line): found \(found.isEmpty ? "nothing" : "'\(found)'"); expected seeds such as 7, or ranges "
        + "such as 0..<10000"
    case .malformedShard(let found): "--shard '\(found)': expected i/n with i from 1 to n, such as 3/8"
    case .repeatedSeed(let seed): "--seeds: seed \(seed) stands there twice"
    case .malformedVariation(let found):
      "--vary '\(found)' is not of the form key=value,value such as electionTimeout=150ms..155ms,150ms..300ms; "
        + "values that hold commas are separated by semicolons"
    case .repeatedValue(let key, let value): "--vary \(key): the value '\(value)' stands there twice"
    case .variedTwice(let key): "--vary \(key) is given twice; put all its values into one"
    case .variedAndSet(let key): "\(key) is both set and varied; leave one out"
    case .variedSeed: "the seed is varied by --seeds, not by --vary or --set"
    case .tooManyRuns(let count, let limit): "\(count) runs are more than \(limit); take fewer seeds or values"
    case .tooManyCombinations(let limit): "--vary makes more than \(limit) combinations; take fewer values"
    case .unknownMeasure(let found, let suggestion, let known):
      "there is no measure '\(found)'" + (suggestion.map { " (did you mean '\($0)'?)" } ?? "")
        + "; the measures are \(known.joined(separator: ", "))"
    case .otherRecipe(let file, let part, let found, let expected):
      "\(file) holds the rows of another sweep: its \(part) is \(found), this sweep's is \(expected); "
        + "choose another file, or remove that one"
    case .notRows(let file, let line, let expected):
      "\(file):\(line): expected \(expected); this file holds no rows that can be used; choose another"
    case .foreignRow(let file, let line, let run):
      "\(file):\(line): the file holds a run that this sweep has not (\(run)), which would be lost; choose another "
        + "file, or ask for its seeds and values too"
    case .mixedRecipes(let file, let other, let part, let found, let expected):
      "\(file) and \(other) are not of one sweep: under '\(part)' the first has \(found), the second \(expected); "
        + "merge only what the same command and the same build have made"
    case .unknownWhole(let file, let varied):
      "\(file): say which runs the whole sweep has, as 'sweep' is told: --seeds …"
        + varied.map { " --vary \($0)=…" }.joined() + "; only files made with --shard say it themselves"
    case .repeatedRow(let file, let other, let run):
      file == other
        ? "\(file): a run stands there twice (\(run)); name each file once, and remove lines that are repeated"
        : "\(file) and \(other) overlap: both hold a run (\(run)) that would count twice; leave one of them out"
    case .missingRows(let count, let first, let shards):
      "the files lack \(count) of the runs, the first of them: \(first); "
        + (shards.isEmpty ? "make them" : "finish --shard \(shards.map(\.description).joined(separator: ", "))")
        + ", and merge again"
    case .cutOff(let file, let line):
      "\(file):\(line): the last line is no whole row; the sweep that wrote the file finishes it when it is started again"
    case .inUse(let file): "\(file): another sweep is writing to it"
    case .cannotRead(let file, let reason): "cannot read \(file): \(reason)"
    case .cannotWrite(let file, let reason): "cannot write \(file): \(reason)"
    }
  }
}
