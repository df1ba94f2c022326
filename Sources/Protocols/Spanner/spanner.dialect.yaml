# Spanner (Corbett et al. 2012). Its milestones have TrueTime's interval as their bounds.
dialect: spanner
title: Spanner
words:
  era: {one: ballot, many: ballots, short: b, prose: word}
  vote: promise
capabilities: {election: false, log: false}
settings: {epsilon: "ε = {value}"}
strip: none
reasons:
  higher-ballot: "higher {era}"
messages:
  prepare to commit: {ask: "prepared?", sender: coordinator, deed: "asks another group to prepare: the write has a key there"}
  prepared: {sender: participant, deed: "votes yes: its group has logged that it is prepared"}
  accepted: {sender: replica}
milestones:
  hurried: {word: commits, tells: headline}
  finishes: {word: finishes, tells: headline}
  aborts: {word: aborts, tells: headline}
  waited: {word: commits, tells: headline}
  reads: {word: reads, tells: headline}
  stamps: stamps
  answers: {marked: false}
rules:
  - one leader per term
  - terms never decrease
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    stamps: A clock gives an interval that should hold the true time; the stamp is at least its end.
    waited: "This is the commit wait: while clocks keep within ε, what begins later is stamped later."
