duration: 1200ms
events:
- at: 300ms
  crash: A
- at: 850ms
  restart: A
- at: 100ms
  note: NOTE1 we rolled out the new configuration to all racks and then waited for
    the alarm we rolled out the new configuration to all racks and then waited for
    the alarm we rolled out the new configuration to all racks and then waited for
    the alarm we rolled out the new configuration to all racks and then waited for
    the alarm THEEND
  of: B
- at: 160ms
  note: NOTE2
  of: B
- at: 220ms
  note: NOTE3
  of: B
- at: 280ms
  note: NOTE4
  of: B
- at: 340ms
  note: NOTE5
  of: B
- at: 400ms
  note: NOTE6
  of: B
- at: 460ms
  note: NOTE7
  of: B
- at: 520ms
  note: NOTE8
  of: B
- at: 580ms
  note: NOTE9
  of: B
- at: 640ms
  note: NOTE10
  of: B
- at: 700ms
  note: NOTE11
  of: B
- at: 760ms
  note: NOTE12
  of: B
expect:
- no violations
figure: groups
network:
  latency: 3ms..8ms
nodes:
- A
- B
- C
- D
protocol: multi-raft
seed: '7'
settings:
  ranges: '9'
summary: one of four nodes crashes, and each range that it led elects another leader
title: we rolled out the new configuration to all racks and then waited for the alarm
  we rolled out the new configuration to all racks and then waited for the alarm we
  rolled out the new configuration to all racks and then waited for the alarm we rolled
  out the new configuration to all racks and then waited for the alarm THEEND
