# Paxos Commit (Gray and Lamport 2006, §4). There is no one manager whom all wait for, so that it is not told as a `transaction`.
dialect: paxos-commit
title: Paxos Commit
words:
  era: {one: ballot, many: ballots, short: b, prose: word}
messages:
  prepare: {sender: leader, receiver: participant, deed: "asks the other participants to vote: it has the first vote"}
  prepared: {sender: participant, first-receiver: leader, receiver: acceptor, deed: sends its vote to a majority of the acceptors}
  inquiry: {receiver: acceptor, deed: "asks an acceptor how it has ended: it has waited too long"}
  phase 1a: {word: "1a: votes?", receiver: acceptor}
  phase 1b: "1b: votes"
  phase 2a: "2a: accept"
  phase 2b: {word: "2b: done", deed: reports that it has accepted a value for each participant}
  commit: {receiver: participant}
  abort: {receiver: participant}
capabilities: {election: false, log: false}
strip: none
milestones:
  terminates: {tells: headline, marked: false}
  takes-over: {marked: false}
# Participants prepare, acceptors may take over; an acceptor that only answers never hears how it has ended.
machine:
  tells: progress
  stored: true
  states:
    - {state: working, look: plain, enters: [{event: restart, from: taking over, cause: restarts}]}
    - {state: taking over, look: ruling, enters: [{event: note, code: takes-over, cause: is asked}]}
    - {state: prepared, look: probing, enters: [{event: send, type: prepared, from: working, cause: votes yes}]}
    - state: committed
      look: done
      enters:
        - {event: decide, value: commit, heard: commit, cause: is told}
        - {event: decide, value: commit, cause: a majority accepts}
    - state: aborted
      look: failed
      enters:
        - {event: decide, heard: abort, cause: is told}
        - {event: decide, heard: refused, cause: one cannot commit}
        - {event: decide, after: note, cause: a majority accepts}
        - {event: decide, cause: cannot commit}
  ways:
    - {from: working, to: prepared, cause: votes yes}
    - {from: working, to: taking over, cause: is asked}
    - {from: prepared, to: committed, cause: is told}
    - {from: prepared, to: aborted, cause: is told}
    - {from: taking over, to: committed, cause: a majority accepts}
stages:
  - {state: idle, enters: [{event: send, type: [phase 1b, phase 2b], from: [preparing, proposing]}]}
  - {state: prepared, stored: true, look: probing, enters: [{event: send, type: prepared, from: idle}]}
  - {state: preparing, look: trying, with: era, enters: [{event: send, type: phase 1a}]}
  - {state: proposing, look: ruling, with: era, enters: [{event: send, type: phase 2a, from: preparing}]}
  - {state: decided, stored: true, enters: [{event: decide}]}
rules:
  - one decision
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    takes-over: Any acceptor can finish with a higher ballot, as long as a majority of them answers.
    terminates: It goes by the votes that a majority of acceptors have. A vote that none of them has is a no.
  losses:
    prepared: The leader, an acceptor too, calls for the votes once it has the first, and a commit takes all.
  sendings:
    prepared: Each vote is decided by its own instance of Paxos among the acceptors.
