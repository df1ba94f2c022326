import Testing
import Timelines

@testable import Dialects

/// What each key of a file sets, and what is left of the base.
struct DialectKeyTests {
  private func read(_ lines: String, over base: String = "") throws -> Dialect {
    let library = try Samples.library("dialect: base\n" + base, "dialect: own\nbase: base\n" + lines)
    return try #require(library.dialect(named: "own"))
  }

  @Test func `a title and its spelling are not handed down`() throws {
    let own = try read("title: etcd\nspelling: as-written")
    #expect(own.title == "etcd" && own.keepsSpelling)
    let heir = try read("", over: "title: etcd\nspelling: as-written")
    #expect(heir.title == nil && !heir.keepsSpelling)
    #expect(try !read("spelling: sentence").keepsSpelling)
  }

  @Test func `a tie is called after the vote unless it has a word of its own`() throws {
    #expect(try read("words: {vote: voice}").words[.tie] == Noun("split voice"))
    #expect(try read("words: {vote: voice, tie: draw}").words[.tie] == Noun("draw"))
    #expect(try read("words: {era: view}", over: "words: {tie: draw}").words[.tie] == Noun("draw"))
  }

  @Test func `forms of a word that are not given are those of the base`() throws {
    let own = try read("words: {entry: {many: log}, lead: {done: ruled}, era: {prose: word}}")
    #expect(own.words[.entry] == Noun(one: "entry", many: "log"))
    #expect(own.words[.lead] == Verb(one: "leads", many: "lead", done: "ruled"))
    #expect(own.prose(Term(2)) == "term 2" && own.short(Term(2)) == "t2")
  }

  @Test func `a ribbon is kept when its role is renamed, and lent by a role that is like it`() throws {
    let own = try read("roles: {leader: chief}", over: "roles: {leader: {ribbon: ruling}}")
    #expect(own.ribbon(.leader) == "ruling" && own.word(.leader) == "chief")
    let like = try read("roles: {primary: {like: leader, ribbon: serving}}")
    #expect(like.ribbon(.leader) == "serving" && like.roles.last?.ribbon == "serving")
  }

  @Test func `a strip has a question, a subject and a word for nobody, or is none`() throws {
    let own = try read("strip: {question: 'has {a leader}', nobody: no one, asks: writer}")
    #expect(own.stripQuestion == "has a leader" && own.strip?.nobody == "no one" && own.strip?.asks == .writer)
    #expect(try read("strip: boss").stripQuestion == "boss")
    #expect(try read("strip: none").strip == nil)
  }

  @Test func `a milestone is a remark without a line unless it says otherwise`() throws {
    let own = try read("milestones: {a: cut, b: {word: snap, tells: headline, joined: true}, c: {joined: false}}")
    #expect(own.milestones.map(\.word) == ["cut", "snap", nil])
    #expect(own.milestones.map(\.tells) == [.remark, .headline, .remark])
    #expect(own.milestones.map(\.isJoined) == [false, true, false])
  }

  @Test func `a milestone has a sign unless it only explains`() throws {
    let own = try read("milestones: {a: cut, b: {marked: false}, c: {marked: true}}")
    #expect(own.milestones.map(\.isMarked) == [true, false, true])
  }

  @Test func `a milestone declares a node down only where it says so`() throws {
    #expect(try read("milestones: {a: cut, b: {declares-down: true}}").milestones.map(\.declaresDown) == [false, true])
    #expect(try read("milestones: {a: x, b: {ends-suspicion: true}}").milestones.map(\.endsSuspicion) == [false, true])
  }

  @Test func `a milestone establishes a leader only where it says so`() throws {
    let own = try read("milestones: {a: cut, b: {establishes: true}, c: {establishes: false}}")
    #expect(own.milestones.map(\.establishes) == [false, true, false])
  }

  @Test func `principles are added to those of the base, and none takes them back`() throws {
    let base = "milestones: {cut: cut}\nprinciples: {fall: Old., tie: Kept., victory: Gone., steps: {cut: Step.}}"
    let own = try read(
      "principles: {fall: New., victory: none, sendings: {a: Sent.}, losses: {a: Lost.}, counts: {a: Counted.}, flaws: {b: Flawed.}}",
      over: base)
    #expect(
      own.principles == [
        .moment(.fall): "New.", .moment(.tie): "Kept.", .step("cut"): "Step.", .sending("a"): "Sent.",
        .loss("a"): "Lost.",
        .count("a"): "Counted.", .flaw("b"): "Flawed.",
      ])
    for lines in ["principles: none", "words: {era: epoch}", "roles: {leader: chief}"] {
      #expect(try read(lines, over: base).principles.isEmpty)
    }
  }

  @Test(arguments: [
    ("principles: {victroy: Yes.}", "did you mean victory?"), ("principles: all", "none, or a table"),
    ("milestones: {snapshot: s}\nprinciples: {steps: {snapshto: Yes.}}", "did you mean snapshot?"),
    ("principles: {fall: \(String(repeating: "a", count: 101))}", "1 to 100 letters"),
    ("principles: {counts: [a]}", "a table of counts"),
  ])
  func `a mistake among the principles is named`(lines: String, words: String) {
    let error = #expect(throws: DialectError.self) { try read(lines) }
    #expect(error?.description.contains(words) == true, "\(error?.description ?? "")")
  }

  @Test func `rows of one's own come first and replace those of the same name`() throws {
    let milestones = try read("milestones: {b: new}", over: "milestones: {a: kept, b: old}").milestones
    #expect(milestones.map(\.word) == ["new", "kept"])
    let settings = try read("settings: {b=1: new}", over: "settings: {a: kept, b: old}").settings
    #expect(
      settings.map(\.words) == ["new", "kept", "broken on purpose ({words})", "disk {value}", "slowed ({value} times)"])
    #expect(settings[0].tells("b", "1") && !settings[0].tells("b", "2") && !settings[0].tells("a", "1"))
    #expect(settings[1].tells("a", "anything"))
    let messages = try read("messages: {b: {word: new}}", over: "messages: {a: kept, b: old}").messages
    #expect(messages.compactMap(\.word) == ["new", "kept"])
    let reasons = try read("reasons: {b: new}", over: "reasons: {a: kept, b: old}").reasons
    #expect(reasons.prefix(3).map(\.words) == ["new", "kept", "times out"])
  }

  @Test func `capitals count in reasons, but not in types of messages`() throws {
    let own = try read("reasons: {lost *: loses}\ncapabilities: {election: {timeouts: 'late*', asks: 'ask*'}}")
    #expect(own.words(ofReason: "lost-lease") == "loses" && own.words(ofReason: "Lost-lease") == nil)
    let timeout = try #require(own.capabilities.timeouts.first)
    #expect(timeout.matches("later") && !timeout.matches("Later"))
    #expect(own.capabilities.candidates(for: .asks)[0][0].matches("AskAll"))
  }

  @Test func `an answer is known by its ending`() throws {
    let own = try read("answer-ending: Resp\nmessages: {App: append}")
    #expect(own.word(answeredBy: "AppResp") == "append" && own.word(answeredBy: "App reply") == nil)
  }

  @Test func `where nothing is said, votes are spent, pre-votes asked and heartbeats answered`() {
    let usual = Capabilities()
    #expect(usual.votesOnce && usual.hasPreVotes && usual.heartbeatsAreAnswered)
    #expect(usual.heartbeatsConfirm == nil && !usual.hasVotes && !usual.settlesSingly)
  }

  @Test(arguments: [true, false])
  func `the switches of a capability are as the file says`(isOn: Bool) throws {
    let election = "election: {once: \(isOn), pre-votes: \(isOn)}"
    let log = "log: {heartbeats-confirm: \(isOn), heartbeats-answered: \(isOn), filler: skip}"
    let own = try read("capabilities: {\(election), \(log), transaction: {good-end: done}}").capabilities
    #expect([own.votesOnce, own.hasPreVotes, own.heartbeatsAreAnswered] == [isOn, isOn, isOn])
    #expect(own.heartbeatsConfirm == isOn && own.filler == "skip" && own.goodEnd == "done")
  }

  @Test func `slots and decrees settle singly, elections and decrees have votes`() {
    for capability in Capability.allCases {
      var one = Capabilities()
      one.set(capability, .always)
      #expect(one.settlesSingly == [.slots, .decree].contains(capability))
      #expect(one.hasVotes == [.election, .decree].contains(capability))
    }
  }

  // MARK: Machines

  @Test func `a machine is stored and speaks in nouns only where it says so`() throws {
    let machines = try read(
      "machine: [{stored: true, when: states, states: [{state: a}]}, {nouns: true, states: [{state: a}]}]"
    ).machines
    #expect(machines.map(\.isStored) == [true, false])
    #expect(machines.map(\.wordsAreNouns) == [false, true])
    #expect(machines.map(\.condition) == [.states, .always])
  }

  @Test func `the state of a role is entered by taking that role`() throws {
    let states = try read("machine: {states: [{role: leader}, {state: idle}]}").machines[0].states
    #expect(states[0].entries.map(\.roles) == [["leader"]])
    #expect(states[0].entries.map(\.stays) == [false])
    #expect(states[1].entries.isEmpty && !states[1].isOnlyWhereSeen)
  }

  @Test func `stages are handed down unless they are taken back`() throws {
    let base =
      "stages: [{state: idle}, {state: busy, look: trying, with: era, stored: true, enters: [{event: note, code: [a, b]}]}]"
    let busy = try read("", over: base).stages[1]
    #expect(busy.detail == .era && busy.isStored && busy.entries.map(\.codes) == [["a", "b"]])
    #expect(try read("stages: none", over: base).stages.isEmpty)
  }

  @Test(arguments: [
    ("{state: a, look: done}", "found a first stage with a look; expected a plain one"),
    ("{state: a, enters: [{event: send, code: x}]}", "found code of an event that is no note"),
    ("{state: a, enters: [{event: note, from: b}]}", "found the unknown state \"b\""),
    ("{state: a, with: term}", "expected one of value, era, peer for with"),
  ])
  func `a mistake in a stage is told`(stage: String, expected: String) {
    let error = #expect(throws: DialectError.self) { try read("stages: [\(stage)]") }
    #expect(error?.description.contains(expected) ?? false, "\(error?.description ?? "")")
  }

  private func entry(_ keys: String) throws -> StateEntry {
    try read("machine: {states: [{state: a}, {role: leader, enters: [{\(keys)}]}]}").machines[0].states[1].entries[0]
  }

  @Test func `an entry says which event it waits for`() throws {
    #expect(try entry("").roles == ["leader"])
    #expect(try entry("role: [follower, member]").roles == ["follower", "member"])
    let send = try entry("event: send, type: Ping")
    #expect(send.event == .send && send.roles == nil && send.types == [NamePattern("Ping")])
    #expect(try entry("event: decide, value: v, newer: false").value == "v")
    #expect(try entry("reason: heard leader").reason == "heard-leader")
    #expect(try entry("reason: none").reason == "")
  }

  @Test func `an entry says what must have gone before, and what follows`() throws {
    #expect(try entry("from: none").from == .nothing)
    #expect(try entry("from: [a, leader]").from == .states(["a", "leader"]))
    #expect(try entry("been: a").been?.hasBeen == true)
    #expect(try entry("not-been: a").been?.hasBeen == false)
    #expect(try entry("after: timer").after == .event(.timer))
    #expect(try entry("heard: Ping").after == .hearing([NamePattern("Ping")]))
    let full = try entry("newer: true, conflict: false, stays: true, cause: wins")
    #expect(full.isNewer == true && full.isInConflict == false && full.stays && full.cause == "wins")
    let bare = try entry("")
    #expect(bare.isNewer == nil && bare.isInConflict == nil && !bare.stays && bare.from == nil && bare.been == nil)
  }
}
