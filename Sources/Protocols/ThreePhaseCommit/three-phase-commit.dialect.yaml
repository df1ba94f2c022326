# Three-phase commit (Skeen 1981). There is no one manager whom all wait for, so that it is not told as a `transaction`.
dialect: three-phase-commit
title: Three-phase commit
messages:
  canCommit: {sender: coordinator, deed: asks all whether they can commit}
  preCommit: {deed: "announces that all have voted yes: whoever hears that could finish without it"}
capabilities: {election: false, log: false}
strip: none
milestones:
  terminates: {tells: headline, marked: false}
  misses-votes: {tells: headline, marked: false}
  third-phase: {tells: calm, marked: false}
  takes-over: takes over
  hurries: {marked: false}
machine:
  tells: transaction
  stored: true
  states:
    - {state: working, look: plain}
    - state: uncertain
      look: probing
      enters: [{event: send, type: "yes", from: working, cause: votes yes}, {event: send, type: canCommit, from: working, cause: asks all}]
    - state: precommitted
      look: trying
      enters:
        - {event: send, type: ack, from: uncertain, cause: all have voted yes}
        - {event: send, type: preCommit, from: uncertain, cause: all have voted yes}
        - {event: receive, type: state, value: precommitted, from: uncertain, cause: all have voted yes}
    - {state: committed, look: done, enters: [{event: decide, value: commit, cause: commits}]}
    - {state: aborted, look: failed, enters: [{event: decide, cause: aborts}]}
  ways:
    - {from: working, to: uncertain, cause: votes yes}
    - {from: uncertain, to: precommitted, cause: all have voted yes}
    - {from: precommitted, to: committed, cause: commits}
    - {from: working, to: aborted, cause: aborts}
    - {from: uncertain, to: aborted, cause: aborts}
stages:
  - {state: idle, enters: [{event: decide}]}
  - {state: uncertain, stored: true, look: probing, enters: [{event: send, type: "yes", from: idle}]}
  - {state: waiting, stored: true, look: probing, enters: [{event: send, type: canCommit, from: idle}]}
  - state: precommitted
    stored: true
    look: trying
    enters: [{event: send, type: [ack, preCommit]}, {event: receive, type: state, value: precommitted, from: [uncertain, waiting]}]
rules:
  - one decision
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  breach: Silence is taken for a crash, so nodes that cannot hear each other decide separately.
  steps:
    takes-over: Each node waits longer than the one before it, to give that one the first try.
    terminates: If all who answer are uncertain, it aborts; if one is precommitted, nobody has voted no.
    misses-votes: A commit takes a yes from everyone; a refusal or a missing vote means abort.
    third-phase: So nobody commits while a node that runs is still uncertain.
  counts:
    "yes": The round that now begins is the one that two-phase commit lacks.
