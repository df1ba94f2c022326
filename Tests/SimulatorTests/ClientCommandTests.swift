import Simulator
import Testing

struct ClientCommandTests {
  @Test func `a command writes, adds or reads`() {
    #expect(ClientCommand(assignment: "x=1") == ClientCommand("write", key: "x", value: "1"))
    #expect(ClientCommand(assignment: "x=a=b") == ClientCommand("write", key: "x", value: "a=b"))
    #expect(ClientCommand(assignment: "x+=-2") == ClientCommand("increment", key: "x", value: "-2"))
    #expect(ClientCommand(assignment: "get x") == ClientCommand("read", key: "x"))
  }

  @Test(arguments: ["", "x", "=1", "+=1", "x+=a", "x-=1", "a b=1", "a,b=1", "get ", "get a b", "get a,b", "getx"])
  func `any other text has no parts`(text: String) { #expect(ClientCommand(assignment: text) == nil) }
}
