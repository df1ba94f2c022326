# CASPaxos (Rystsov 2018). Nobody leads; every command is decided by the node that was asked, in a ballot of its own.
dialect: caspaxos
title: CASPaxos
words:
  era: {one: ballot, many: ballots, short: b, prose: word}
messages:
  prepare: {deed: "begins a ballot of its own: any node may"}
  accept: {deed: proposes the state that its command makes}
capabilities:
  election: false
  log: false
  registers: true
  records: false
  rumors: false
  witnesses: {counts: accepted}
strip: {question: quorum, nobody: none, asks: quorum}
lessons: [broken rule, left waiting, milestone]
milestones:
  outbid: {word: outbid, tells: headline}
  finds: {word: takes later state, tells: headline}
  ignores: {marked: false}
  retries: {marked: false}
# A proposer; as an acceptor, a node only answers.
machine:
  tells: progress
  stored: true
  states:
    - state: idle
      look: plain
      enters:
        - {event: decide, from: [preparing, proposing], cause: a majority accepts}
        - {event: note, code: outbid, cause: is outbid}
        - {event: restart, from: [preparing, proposing], cause: restarts}
    - state: preparing
      look: trying
      enters:
        - {event: note, code: retries, from: [preparing, proposing], cause: times out}
        - {event: send, type: prepare, from: idle, cause: a command waits}
    - state: proposing
      look: ruling
      enters: [{event: send, type: accept, from: preparing, cause: a majority promises}]
  ways:
    - {from: idle, to: preparing, cause: a command waits}
    - {from: preparing, to: proposing, cause: a majority promises}
    - {from: preparing, to: idle, cause: is outbid}
    - {from: proposing, to: idle, cause: a majority accepts}
stages:
  - {state: idle, enters: [{event: decide}, {event: note, code: outbid}]}
  - {state: preparing, look: trying, with: era, enters: [{event: send, type: prepare}]}
  - {state: proposing, look: ruling, with: value, enters: [{event: send, type: accept}]}
rules:
  - decisions were asked for
  - linearizable
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  write: It answers once a majority has accepted the new state.
  read: "A read is a ballot too: it proposes the state unchanged."
  steps:
    outbid: An acceptor refuses every ballot below the highest that it has promised.
    finds: Any two majorities share a node, so some promise has the last state.
  sendings:
    prepare: Each promise brings the state that its acceptor has accepted last.
    accept: The command is applied to the latest state among the promises of a majority.
