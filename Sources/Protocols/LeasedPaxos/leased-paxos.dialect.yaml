# Multi-Paxos whose leader holds a lease (Chandra, Griesemer and Redstone 2007, §5.2).
dialect: leased-paxos
base: multi-paxos
title: Multi-Paxos with leases
capabilities:
  slots:
    heartbeats: [heartbeat, lease]
  registers: true
  leases: true
reasons:
  lease-ended: lease ends
milestones:
  read-leased: leased
