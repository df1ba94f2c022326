import Simulator
import Timelines

/// The machine behind a replicated log: `x=1` sets x, `x+=1` adds to it, `get x` reads it. Any other command has no effect and is its own
/// answer.
struct Registers: Hashable, Sendable {
  /// The values by name; never walked, only looked up.
  private var values: [String: String] = [:]
  /// "If it receives a command whose serial number has already been executed, it responds immediately without re-executing the request"
  /// (Raft §8): the answer to every request executed.
  private var answers = SharedTable<String>()

  /// The value of `name`; nil unless it is set to a number.
  func value(of name: String) -> Int? { values[name].flatMap { Int($0) } }

  /// The registers that hold something else than in `other`, by name; nil for one that holds nothing.
  func changes(since other: Registers) -> [(name: String, value: String?)] {
    Set(values.keys).union(other.values.keys).filter { values[$0] != other.values[$0] }.sorted().map {
      ($0, values[$0])
    }
  }

  /// The answer to request `number`; nil before it is executed.
  func answer(to number: Int) -> String? { answers[number] }

  /// How many values and answers it holds.
  var count: Int { values.count + answers.count }

  mutating func forgetAnswer(to number: Int) { answers[number] = nil }

  /// Takes over what `other` holds under the names for which `isTaken` is true, and all its answers.
  mutating func take(from other: Registers, where isTaken: (String) -> Bool) {
    values = values.filter { !isTaken($0.key) }.merging(other.values.filter { isTaken($0.key) }) { $1 }
    for (number, answer) in other.answers.pairs where answers[number] == nil { answers[number] = answer }
  }

  /// Executes the command unless the request with this number has been executed already. Returns the answer.
  mutating func apply(_ command: String, number: Int?) -> String {
    guard let number else { return execute(command) }
    if let known = answers[number] { return known }
    let answer = execute(command)
    answers[number] = answer
    return answer
  }

  private mutating func execute(_ command: String) -> String {
    if let name = ClientCommand.key(readBy: command) { return values[name].map { "\(name)=\($0)" } ?? "no \(name)" }
    let sides = command.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard sides.count == 2, !sides[0].hasSuffix("-") else { return command }
    let (adds, operand) = (sides[0].hasSuffix("+"), Int(sides[1]))
    if adds, operand == nil { return command }
    let name = String(adds ? sides[0].dropLast() : sides[0])
    let new = adds ? "\((value(of: name) ?? 0) &+ (operand ?? 0))" : String(sides[1])
    values[name] = new
    return "\(name)=\(new)"
  }
}

extension Turn {
  /// Tells a client what ``Registers`` have answered, with key and value as fields.
  mutating func tell(_ answer: String, to number: Int) {
    let said = ClientCommand(assignment: answer)
    respond(answer, to: number, succeeded: true, key: said?.key, value: said?.value)
  }

  /// Answers `command` from what the commands in `known` have made of its key, if it is a read; returns whether it is. Nobody else is
  /// asked, so that the answer may be stale.
  mutating func answerRead(_ command: String, number: Int, from known: @autoclosure () -> [String?]) -> Bool {
    guard ClientCommand.key(readBy: command) != nil else { return false }
    var registers = Registers()
    for case let done? in known() { _ = registers.apply(done, number: nil) }
    tell(registers.apply(command, number: nil), to: number)
    return true
  }
}
