# The Byzantine generals (Lamport, Shostak and Pease 1982): a commander's order, passed on in rounds.
dialect: byzantine-generals
title: Byzantine generals
words:
  vote: word
messages:
  order: {sender: commander, deed: gives its order}
  passed on: {deed: "passes on what it was told: nobody takes the word of one node"}
capabilities:
  election: false
  log: false
quorums: {commit: 2f + 1}
faulty: if(traitors=0, (n - 1) / 3, traitors)
settings: {messages=signed: signed orders, messages=oral: oral orders}
strip: none
milestones:
  two-orders: {marked: false}
  late-order: {marked: false}
  both-orders: {tells: never, marked: false}
stages:
  - {state: idle, enters: [{event: note, code: late-order, from: told}]}
  - {state: told, look: probing, with: value, enters: [{event: receive, type: order, from: idle}]}
  - {state: has both, word: has both orders, look: done, enters: [{event: note, code: both-orders}]}
  - {state: decided, enters: [{event: decide}]}
# A traitor may decide as it likes: whether the loyal agree is a rule of the program.
rules:
  - no receive before its send
  - every receive has a send
  - no violation recorded
machine:
  tells: progress
  stored: true
  states:
    - {state: waiting, look: plain, enters: [{event: restart, from: [attacking, retreating], cause: has forgotten}]}
    - state: attacking
      look: done
      enters: [{event: decide, value: attack, cause: decides}]
    - state: retreating
      look: failed
      enters: [{event: decide, cause: decides}]
  ways:
    - {from: waiting, to: attacking, cause: decides}
    - {from: waiting, to: retreating, cause: decides}
principles:
  equivocation: "No node can see that by itself: the nodes have to compare what they were told."
  agreement: All honest nodes apply the same rule to what they have collected.
  steps:
    two-orders: Nobody can forge a signature, so two signed orders expose the commander.
