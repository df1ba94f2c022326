# Distributed snapshots (Chandy and Lamport 1985). The instants at which the nodes record are one cut through the run.
dialect: chandy-lamport
title: Chandy–Lamport snapshot
messages:
  report: {deed: "reports its share: a marker has come on each of its links"}
capabilities: {election: false, log: false}
strip: none
milestones:
  total: {word: counts, tells: headline}
  records: {word: records, joined: true}
  on-its-way: on the way
machine:
  tells: progress
  stored: true
  states:
    - {state: running, look: plain, enters: [{event: restart, from: [recording, done], cause: has forgotten}]}
    - state: recording
      look: probing
      enters:
        - {event: note, code: records, heard: marker, cause: the first marker}
        - {event: note, code: records, cause: a client asks}
    - state: done
      look: done
      enters: [{event: send, type: report, cause: markers from all}, {event: note, code: total, cause: reports from all}]
  ways:
    - {from: running, to: recording, cause: the first marker}
    - {from: recording, to: done, cause: markers from all}
stages:
  - {state: idle, enters: [{event: send, type: report}, {event: note, code: total}]}
  - {state: recorded, look: probing, with: value, enters: [{event: note, code: records}]}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    records: A node records at its first marker at the latest, and sends one on each link.
    on-its-way: If a link keeps order and loses nothing, what precedes the marker left before its sender recorded.
    total: If links keep order and lose nothing, the run could have passed through this state.
