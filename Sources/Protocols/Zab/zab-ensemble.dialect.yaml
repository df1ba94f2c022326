# Zab (Junqueira, Reed and Serafini 2011). What is counted as an election is its discovery: an epoch is promised once.
dialect: zab-ensemble
title: Zab
words:
  era: {one: epoch, many: epochs, short: e, prose: word}
  vote: promise
  tie: split vote
  answer: promise
  heartbeat: ping
  stand: {one: proposes, many: propose, done: proposed}
  grant: {one: promises, many: promise, done: promised}
roles:
  pre-candidate: {ribbon: looking}
  candidate: {ribbon: discovering}
messages:
  notification: {other: vote}
  FOLLOWERINFO: {deed: reports the last epoch that it has promised}
capabilities:
  election: {asks: NEWEPOCH, answers: ACKEPOCH, pre-votes: false}
  log:
    appends: [NEWLEADER, PROPOSAL, ping]
    acknowledges: [ACK, ping reply]
    heartbeats: [ping, ping reply]
  registers: true
  rumors: false
quorums: {commit: "if(flaws=commitsAlone, 1, majority)"}
strip: {question: writes, nobody: nobody, asks: writer}
milestones:
  reads-unheard: {word: reads, tells: headline}
  recent-history: {word: more recent, tells: headline}
  chosen: {marked: false}
  rejoins: {marked: false}
  asks-again: {marked: false}
  established: {word: "established: can commit", tells: calm, establishes: true}
reasons:
  has-found-a-leader: "has found {a leader}"
  promises-the-epoch-of: "a new {era}"
  takes-the-history-of: takes the history
  lacks-the-history-of: lacks history
  higher-epoch: "higher {era}"
machine:
  when: states
  states:
    - {state: looking, look: probing, enters: [{role: pre-candidate}]}
    - {state: following, look: plain, enters: [{role: follower}]}
    - {state: discovering, look: trying, enters: [{role: candidate}]}
    - {state: leading, look: ruling, enters: [{role: leader, cause: "{votes} of a majority"}]}
  ways:
    - {from: looking, to: following, cause: "has found {a leader}"}
    - {from: looking, to: discovering, cause: is elected}
    - {from: discovering, to: leading, cause: "{votes} of a majority"}
    - {from: following, to: looking, cause: times out}
    - {from: leading, to: looking, cause: heard no majority}
# Not `linearizable`: every node reads by itself.
rules:
  - one leader per term
  - one vote per term
  - terms never decrease
  - commits agree
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  fall: "Followers are not told: they only miss its pings."
  storage: Any majority that elects a leader has a node that holds it.
  isolation: "A leader cannot see a cut: it only misses the answers."
  victory: Writes wait until a majority has taken its history.
  overlap: A majority is in a higher epoch, and takes nothing more from the old leader.
  resignation: A leader gives up when no majority has answered within its timeout.
  succession: The others look for the most recent history, and its node begins a new epoch.
  tolerance: "A majority is enough: nobody waits for the others."
  standstill: A write takes an established leader that a majority both hears and answers.
  commit: It takes a majority, so that the history of every later leader includes it.
  steps:
    reads-unheard: "Reads ask nobody: they are fast, and may be stale."
    chosen: Of equal histories the highest node wins.
    asks-again: Only a node with a majority of the votes proposes a new epoch.
    rejoins: A node that looks is told who leads, and follows without an election.
    established: First a majority agrees on the past; only then come new writes.
    recent-history: The node with the most recent history is to lead.
