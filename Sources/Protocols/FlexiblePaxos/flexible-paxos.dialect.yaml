# Flexible Paxos (Howard, Malkhi and Spiegelman 2016). No strip: there is no one quorum that could be in reach.
dialect: flexible-paxos
base: paxos
title: Flexible Paxos
quorums:
  # As given; where that is 0, as few as meet every quorum of acceptances.
  election: "min(n, promises + (1 - min(1, promises)) * (n + 1 - min(n, acceptances)))"
  commit: "min(n, acceptances)"
settings: {acceptances: "{value} have to accept"}
strip: none
principles:
  decision: A later proposer hears of the value if its quorum of promises meets these acceptors.
