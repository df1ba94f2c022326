protocol: raft
nodes: 5
duration: 3s
events:
  - {at: 1s, pause: A}
  - {at: 1.2s, restart: A}
  - {at: 1.3s, crash: B}
  - {at: 1.4s, resume: B}
  - {at: 1.5s, wipe: C}
  - {at: 1.6s, restart: D}
  - {at: 1.7s, propose: x=1, to: B}
  - {at: 1.8s, crash: follower 4}
  - {at: 2s, note: hello pager}
  - {when: E crashes, note: never}
