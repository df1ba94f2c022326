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
settings: {witnesses: "{value} as witness without data"}
reasons:
  is-told-to-stand: is told to stand
  is-removed: is removed
milestones:
  read-refused: {word: no read, tells: headline}
  snapshot-installed: {word: installed, tells: headline}
  witness-refuses: {word: refuses, tells: headline}
  read-leased: {word: lease read, tells: headline}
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
principles:
  handover: The successor first gets the whole log, so that it can win.
  members: A node goes by the last configuration in its log, committed or not.
  steps:
    read-leased: "A lease rests on clocks: it has to end before another leader can be elected."
    read-confirmed: Otherwise a newer leader might have written meanwhile.
    read-refused: "A read waits for a majority to confirm the lead: a newer leader may have written."
    snapshot-taken: Each node compacts its own log, as far as it has applied it.
    snapshot-installed: A leader sends its snapshot where it has dropped the entries that a follower lacks.
    witness-refuses: A witness holds no commands, but knows how far the log goes.
