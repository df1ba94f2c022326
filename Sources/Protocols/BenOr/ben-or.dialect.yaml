# Ben-Or's randomised agreement (1983): rounds of two phases, and no leader.
dialect: ben-or
title: Ben-Or
words:
  era: {one: round, many: rounds, short: r, prose: word}
roles:
  member: {one: member, many: members, ribbon: undecided}
capabilities:
  election: false
  log: false
quorums: {commit: n / 2 + 1}
strip: {question: quorum, nobody: none, asks: quorum}
settings:
  inputs=mixed: inputs 0 and 1 in turn
  inputs=zeros: all inputs 0
  inputs=ones: all inputs 1
  inputs=random: random inputs
  coins=off: no coins
reasons:
  begins-with: begins
  keeps: sees no majority
  hears-of: hears of a majority
  tosses: tosses a coin
rules:
  - one decision
  - terms never decrease
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
machine:
  tells: progress
  stored: true
  states:
    - {state: undecided, look: plain, enters: [{event: state, been: decided, stays: true}, {event: state}]}
    - state: decided
      look: done
      enters:
        - {event: decide, heard: decided, cause: hears the decision}
        - {event: decide, cause: enough propose it}
  ways:
    - {from: undecided, to: decided, cause: enough propose it}
principles:
  toss: It has seen no value proposed. Once enough tosses fall alike, a value has its majority.
  counts:
    report: A value is proposed only if more than half of all nodes have reported it.
    proposal: It decides when more proposals name a value than nodes may crash.
