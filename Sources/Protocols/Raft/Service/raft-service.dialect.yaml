# Raft with all that Ongaro's dissertation (2014) adds for a service.
dialect: raft-service
base: raft
title: Raft
capabilities:
  log:
    appends: [heartbeat, AppendEntries, InstallSnapshot]
  registers: true
  leases: true
messages:
  InstallSnapshot: {append: snapshot}
settings: {witnesses: "{value} as witness"}
reasons:
  is-told-to-stand: is told to stand
  is-removed: is removed
milestones:
  read-refused: {word: no read, tells: headline}
  snapshot-installed: {word: installed, tells: headline}
  witness-refuses: {word: refuses, tells: headline}
  read-leased: {word: leased, tells: headline}
  read-confirmed: {word: confirmed, tells: headline}
  session-expired: expired
  snapshot-taken: snapshot
# Not `decisions were asked for`: nobody asks for the entry that ends a joint configuration.
rules:
  - one leader per term
  - one vote per term
  - terms never decrease
  - logs match
  - leaders only append
  - commits agree
  - leaders have all that is committed
  - linearizable
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
