import Testing

@testable import Protocols

/// The machine behind the replicated logs.
struct RegistersTests {
  @Test func `commands set, add and read, and any other is its own answer`() {
    var registers = Registers()
    let commands = ["get x", "x+=2", "x+=-5", "x+=a", "get x", "x=a=b", "x+=1", "x-=1", "hello", "y=", "get y"]
    let answers = commands.map { registers.apply($0, number: nil) }
    #expect(answers == ["no x", "x=2", "x=-3", "x+=a", "x=-3", "x=a=b", "x=1", "x-=1", "hello", "y=", "y="])
    #expect(registers.value(of: "x-") == nil)
  }

  @Test func `a request is executed once for as long as its answer is remembered (Raft 8)`() {
    var registers = Registers()
    let answers = [1, 2, 1].map { registers.apply("x+=1", number: $0) }
    #expect(answers == ["x=1", "x=2", "x=1"] && registers.count == 3)
    registers.forgetAnswer(to: 1)
    let again = registers.apply("x+=1", number: 1)
    #expect(again == "x=3")
  }

  @Test func `some names are taken over from another machine, with all answers that are not known here`() {
    var (mine, other) = (Registers(), Registers())
    for (number, command) in ["x=1", "y=1", "z=1"].enumerated() { _ = mine.apply(command, number: number + 1) }
    for (number, command) in ["x=2", "y=2"].enumerated() { _ = other.apply(command, number: number + 3) }
    mine.take(from: other) { $0 != "x" }
    #expect(["x", "y", "z"].map(mine.value(of:)) == [1, 2, nil])
    #expect(mine.answer(to: 3) == "z=1" && mine.answer(to: 4) == "y=2")
  }
}
