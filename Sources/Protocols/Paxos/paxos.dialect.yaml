# Single-decree Paxos (Lamport, "Paxos Made Simple", 2001, §2): ballots decide one value, and nobody leads.
dialect: paxos
base: multi-paxos
title: Paxos
roles:
  follower: {ribbon: idle}
  candidate: {ribbon: preparing}
  leader: {ribbon: proposing}
capabilities:
  election: false
  slots: false
  decree: {asks: prepare, answers: [promise, nack], proposes: accept, accepts: accepted}
strip: {question: quorum, nobody: none, asks: quorum}
# A proposer in its two phases, and what it learns.
machine:
  tells: ballots
  when: states
  states:
    - state: idle
      look: plain
      enters: [{role: [follower, pre-candidate, member], not-been: decided}]
    - state: preparing
      look: probing
      enters: [{role: candidate}]
    - state: proposing
      look: ruling
      enters: [{role: leader, reason: majority, cause: promises of a quorum}, {role: leader}]
    - state: decided
      look: done
      enters:
        - {event: decide, been: decided, stays: true}
        - {event: decide, from: proposing, cause: a quorum accepts}
        - {event: decide, cause: hears the decision}
        - {role: [follower, pre-candidate, member], reason: decided, stays: true}
        - {role: [follower, pre-candidate, member]}
  ways:
    - {from: idle, to: preparing, cause: a client asks}
    - {from: preparing, to: proposing, cause: promises of a quorum}
    - {from: proposing, to: decided, cause: a quorum accepts}
    - {from: preparing, to: idle, cause: higher ballot}
    - {from: proposing, to: idle, cause: higher ballot}
    - {from: idle, to: decided, cause: hears the decision}
principles:
  restart: What it has promised and accepted is on its disk.
  candidacy: An acceptor that promises a ballot refuses all lower ones.
  retry: A proposer without a decision tries again, with the next of the numbers that are its own.
  duel: No two proposers share a number, and each new ballot can spoil the one before.
  proposal: Its own promise counts. It may choose freely only if no promise reports a value.
  decision: A quorum has accepted the value, so every later proposer hears of it.
