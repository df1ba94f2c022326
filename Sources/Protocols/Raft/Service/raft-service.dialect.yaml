# Raft with all that Ongaro's dissertation (2014) adds for a service.
dialect: raft-service
base: raft
title: Raft
capabilities:
  log:
    appends: [heartbeat, AppendEntries, InstallSnapshot]
  registers: true
messages:
  InstallSnapshot: {append: snapshot}
settings:
  reads=readIndex: reads by ReadIndex
  reads=lease: reads under a lease
reasons:
  is-told-to-stand: is told to stand
  is-removed: is removed
milestones:
  read-refused: {word: no read, tells: headline}
  snapshot-installed: {word: installed, tells: headline}
  read-leased: {word: leased, tells: headline}
  read-confirmed: {word: confirmed, tells: headline}
  session-expired: expired
  snapshot-taken: snapshot
