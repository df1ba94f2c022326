# Paxos whose proposer is named by the failure detector Ω (Chandra, Hadzilacos and Toueg 1996).
dialect: omega-paxos
base: paxos
title: Paxos with Ω
milestones:
  holds-back: {marked: false}
