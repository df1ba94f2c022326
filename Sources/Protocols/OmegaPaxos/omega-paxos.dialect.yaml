# Paxos whose proposer is named by the failure detector Ω (Chandra, Hadzilacos and Toueg 1996).
dialect: omega-paxos
base: paxos
title: Paxos with failure detector Ω
milestones:
  holds-back: {marked: false}
principles:
  retry: none
  proposal: If no promise reports a value, it takes a wish; heartbeats pass those on.
  accusation: Each node trusts the first one that it does not suspect, and proposes only if that is itself.
  steps:
    holds-back: One proposer at a time is what lets Paxos come to an end.
