# A chain of blocks found by work (Nakamoto 2008). Nobody leads, and nothing is ever settled for certain.
dialect: nakamoto
title: Nakamoto consensus
words:
  entry: block
capabilities:
  election: false
  log: false
  chain: true
strip: none
# On whose block a miner works. The blocks of a branch are taken in at one instant.
machine:
  tells: progress
  stored: true
  states:
    - state: following
      look: plain
      enters:
        - {event: append, first: false, heard: block, cause: the next block comes}
        - {event: truncate, heard: block, cause: a longer branch comes}
        - {event: truncate, after: append, cause: a longer branch comes}
        - {event: truncate, cause: loses blocks}
    - {state: on its own block, look: ruling, enters: [{event: append, first: true, cause: finds a block}]}
  ways:
    - {from: following, to: on its own block, cause: finds a block}
    - {from: on its own block, to: following, cause: a longer branch comes}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
