# Quorums of reads and writes, as in Dynamo (DeCandia et al. 2007). Nobody leads.
dialect: quorum-store
title: Quorum store
messages:
  write: {deed: sends the write to nodes that are to keep it}
  read: {deed: asks for the copies of the key}
  repair: {deed: repairs a copy that a read has found to be old}
  handoff: {deed: hands over what it has taken for another node}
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
# Its nodes record no states. Without this they would get the machine of a rumor, since they record what they learn.
machine: {when: states, states: [{state: replica}]}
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
  read: A read waits for R answers. With R + W ≤ N, or with stand-ins, it may miss an acknowledged write.
  steps:
    sloppy: Stand-ins count towards a quorum, so two quorums need no longer meet.
