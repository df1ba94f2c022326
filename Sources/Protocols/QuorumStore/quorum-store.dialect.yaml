# Quorums of reads and writes, as in Dynamo (DeCandia et al. 2007). Nobody leads.
dialect: quorum-store
title: Quorum store
messages:
  write: {deed: sends the write to nodes that are to keep it}
  read: {deed: asks for the copies of the key}
  repair: {deed: repairs a copy that a read has found to be old}
  handoff: {deed: hands over what it has taken as a stand-in}
  records: {deed: sends records in which hash trees differ}
capabilities:
  election: false
  log: false
  registers: true
  records: false
  rumors: false
quorums: {read: reads, write: writes}
settings: {copies: "N = {value}", reads: "R = {value}", writes: "W = {value}", sloppy=on: sloppy}
strip: {question: quorum, nobody: none, asks: quorum}
milestones:
  sloppy: {marked: false}
# A node that coordinates what a client asks for; as a replica, it only answers.
machine:
  each: request
  stored: true
  states:
    - state: idle
      look: plain
      enters:
        - {event: response, code: no-quorum, cause: no quorum in time}
        - {event: response, cause: a quorum answers}
        - {event: restart, cause: restarts}
    - {state: reading, look: probing, enters: [{event: request, function: read, cause: a client reads}]}
    - state: writing
      look: ruling
      enters: [{event: request, function: write, cause: a client writes}, {event: request, function: delete, cause: a client deletes}]
  ways:
    - {from: idle, to: reading, cause: a client reads}
    - {from: reading, to: idle, cause: a quorum answers}
    - {from: idle, to: writing, cause: a client writes}
    - {from: writing, to: idle, cause: a quorum answers}
stages:
  - {state: idle, enters: [{event: response}]}
  - {state: waits, word: waits for a quorum, look: trying, enters: [{event: request}]}
# Not `linearizable`: siblings are no fault here.
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  write: A key has N copies, and a write waits for W answers.
  read: A read waits for R answers. It is sure to meet a write only if R + W > N, without stand-ins.
  refusal: "A write that misses its quorum is not undone: a copy that it has reached keeps it."
  siblings: A write replaces only what its coordinator has seen. Other values stay, for a client to merge.
  steps:
    sloppy: Stand-ins count towards a quorum, so two quorums need no longer meet.
