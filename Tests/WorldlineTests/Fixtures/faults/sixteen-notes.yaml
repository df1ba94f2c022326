protocol: raft
nodes: [A,B,C]
seed: 3
duration: 400ms
events:
  - {at: 200ms, note: "step 0 of the runbook", of: A}
  - {at: 203ms, note: "step 1 of the runbook", of: B}
  - {at: 206ms, note: "step 2 of the runbook", of: C}
  - {at: 209ms, note: "step 3 of the runbook", of: A}
  - {at: 212ms, note: "step 4 of the runbook", of: B}
  - {at: 215ms, note: "step 5 of the runbook", of: C}
  - {at: 218ms, note: "step 6 of the runbook", of: A}
  - {at: 221ms, note: "step 7 of the runbook", of: B}
  - {at: 224ms, note: "step 8 of the runbook", of: C}
  - {at: 227ms, note: "step 9 of the runbook", of: A}
  - {at: 230ms, note: "step 10 of the runbook", of: B}
  - {at: 233ms, note: "step 11 of the runbook", of: C}
  - {at: 236ms, note: "step 12 of the runbook", of: A}
  - {at: 239ms, note: "step 13 of the runbook", of: B}
  - {at: 5ms, note: "EARLY"}
  - {at: 399ms, note: "LATE"}
