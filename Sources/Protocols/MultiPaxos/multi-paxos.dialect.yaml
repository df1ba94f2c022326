# Multi-Paxos (Lamport 2001, §3): a leader whose ballot was promised by a majority for all slots at once.
dialect: multi-paxos
title: Multi-Paxos
words:
  era: {one: ballot, many: ballots, short: b, prose: word}
  vote: promise
  tie: split vote
  answer: promise
  stand: {one: prepares, many: prepare, done: prepared}
  grant: {one: promises, many: promise, done: promised}
capabilities:
  # A promise of one ballot is no vote that another one would miss.
  election: {asks: prepare, answers: [promise, nack], once: false, timeouts: timeout}
  log: false
  slots:
    appends: [accept, heartbeat]
    acknowledges: accepted
    heartbeats: heartbeat
    heartbeats-answered: false
    filler: no-op
quorums:
  election: if(flaws=halfIsEnough, max(n / 2, 1), majority)
  commit: if(flaws=halfIsEnough, max(n / 2, 1), majority)
reasons:
  higher-ballot: "higher {era}"
# The roles of Raft's Figure 4, with its words.
# A slot is settled for itself: logs have gaps, and a new leader fills them with what it learns.
rules:
  - one leader per term
  - one vote per term
  - terms never decrease
  - commits agree
  - one decision
  - decisions were asked for
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - linearizable
  - no violation recorded
  - no honest node accused
  - evidence was seen
strip: {question: writes, nobody: nobody, asks: writer}
machine:
  tells: candidacies
  when: roles
  nouns: true
  states:
    - role: follower
      look: plain
      enters:
        - {reason: timeout, from: follower, cause: times out again}
        - {reason: none, from: none, cause: starts}
        - {reason: none, newer: true, cause: "newer {era}"}
        - {reason: none, cause: stands down}
        - {}
    - role: candidate
      look: trying
      enters:
        - {reason: timeout, from: candidate, cause: times out again}
        - {reason: none, cause: stands for election}
        - {}
    - role: leader
      look: ruling
      enters:
        - {reason: majority, cause: promises of a majority}
        - {reason: none, cause: is elected}
        - {}
  ways:
    - {from: follower, to: candidate, cause: times out}
    - {from: candidate, to: candidate, cause: times out again}
    - {from: candidate, to: leader, cause: votes of a majority}
    - {from: candidate, to: follower, cause: "hears of a leader or a newer {era}"}
    - {from: leader, to: follower, cause: "hears of a newer {era}"}
principles:
  fall: "Followers are not told: they only miss its heartbeats."
  restart: What it has promised and accepted is on its disk.
  isolation: "A leader cannot see a cut: it only misses the answers."
  candidacy: One prepare asks for all slots at once.
  storage: It is chosen all the same, though nobody knows.
  report: A new leader has to propose again what the promises report.
  victory: A majority now rejects lower ballots.
  overlap: A majority has promised the higher ballot, and accepts nothing of the old one.
  deposition: "A higher ballot always wins, whoever brings it."
  succession: Each node has ballot numbers of its own, so that they may jump.
  tolerance: "A majority is enough: nobody waits for the others."
  standstill: A write takes a leader that a majority both hears and answers.
  futility: Each attempt takes a higher ballot, even if nobody has answered the last.
  disruption: A higher ballot ends a lead, even if it comes from a node that cannot win.
  commit: Every later leader hears of it from one of this majority.
