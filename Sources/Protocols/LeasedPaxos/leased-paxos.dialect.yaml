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
principles:
  resignation: A leader gives up when its lease ends, unless a majority has renewed it.
  victory: Acceptors first wait out any lease granted to another node.
  steps:
    read-leased: A node that answers a heartbeat helps to elect nobody else until the lease is over.
