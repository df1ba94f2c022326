# Two-phase commit (Gray and Lamport 2006, §3).
dialect: two-phase-commit
title: Two-phase commit
messages:
  inquiry: {deed: "asks the others how it has ended: it may not decide by itself"}
strip: none
capabilities:
  transaction: {asks: prepare, ready: prepared, refuses: refused, commits: commit, aborts: abort, good-end: commit}
# A resource manager (figure 1); the transaction manager goes straight to an end.
# Clients ask for the transaction, and not for its end.
rules:
  - one leader per term
  - one vote per term
  - terms never decrease
  - commits agree
  - one decision
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
  - no honest node accused
  - evidence was seen
machine:
  tells: transaction
  stored: true
  states:
    - {state: working, look: plain}
    - state: prepared
      look: probing
      enters:
        - {event: send, type: prepared, from: working, heard: prepare, cause: is asked to prepare}
        - {event: send, type: prepared, from: working, cause: a client asks}
    - state: committed
      look: done
      enters:
        - {event: decide, value: commit, heard: [commit, abort, outcome], cause: is told to commit}
        - {event: decide, value: commit, heard: prepared, cause: all are prepared}
        - {event: decide, value: commit, heard: refused, cause: one cannot commit}
        - {event: decide, value: commit, heard: prepare, cause: cannot commit}
        - {event: decide, value: commit, after: timer, cause: no answer in time}
        - {event: decide, value: commit, after: restart, cause: restarts undecided}
        - {event: decide, value: commit, cause: commits}
    - state: aborted
      look: failed
      enters:
        - {event: decide, heard: [commit, abort, outcome], cause: is told to abort}
        - {event: decide, heard: prepared, cause: all are prepared}
        - {event: decide, heard: refused, cause: one cannot commit}
        - {event: decide, heard: prepare, cause: cannot commit}
        - {event: decide, heard: inquiry, cause: is asked before it is ready}
        - {event: decide, after: timer, cause: no answer in time}
        - {event: decide, after: restart, cause: restarts undecided}
        - {event: decide, cause: aborts}
  ways:
    - {from: working, to: prepared, cause: is asked to prepare}
    - {from: prepared, to: committed, cause: is told to commit}
    - {from: prepared, to: aborted, cause: is told to abort}
    - {from: working, to: committed, cause: all are prepared}
    - {from: working, to: aborted, cause: cannot commit}
principles:
  preparation: A prepared node has given up its right to abort by itself.
  decision: A commit takes a yes from everyone; a refusal or a missing vote means abort.
  blocking: "For all they know, it may have decided either way: two-phase commit blocks."
  sendings:
    inquiry: A node that still waits cannot tell, and gives no answer; one that has not voted aborts.
