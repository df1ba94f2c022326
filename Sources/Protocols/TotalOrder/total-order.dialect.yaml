# Total-order broadcast by logical clocks (Lamport 1978).
dialect: total-order
title: Total-order broadcast
messages:
  command: {deed: stamps a command with its clock and sends it to all}
capabilities: {election: false, log: false}
settings:
  clocks=lamport: with Lamport clocks
  clocks=vector: with vector clocks
strip: none
milestones:
  clock: {tells: never}
  holds-back: {tells: never, marked: false}
  jumps: {tells: headline, marked: false}
  concurrent: {tells: headline, marked: false}
  reorders: {word: delivers, tells: headline}
  delivers: {word: delivers, tells: headline}
# The head of a node's queue.
machine:
  tells: progress
  stored: true
  states:
    - state: idle
      look: plain
      enters:
        - {event: note, code: [delivers, reorders], from: holding back, cause: has heard from all}
        - {event: restart, from: holding back, cause: restarts}
    - state: holding back
      look: probing
      enters:
        - {event: request, from: idle, cause: a client asks}
        - {event: receive, type: command, from: idle, cause: a command comes}
        - {event: note, code: holds-back, cause: the next one waits}
  ways:
    - {from: idle, to: holding back, cause: a command comes}
    - {from: holding back, to: idle, cause: has heard from all}
stages:
  - {state: idle, enters: [{event: note, code: [delivers, reorders]}]}
  - state: holds back
    look: probing
    with: value
    enters:
      - {event: send, type: command, from: idle}
      - {event: receive, type: command, from: idle}
      - {event: note, code: holds-back}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    jumps: A clock moves past every stamp that it sees, so a cause has the lower number.
    concurrent: One event is before another only if no entry of its vector is higher.
    delivers: A command waits until every node has been heard with a stamp at least as high.
    reorders: Stamps decide the order, not arrivals. That takes links that keep their order.
