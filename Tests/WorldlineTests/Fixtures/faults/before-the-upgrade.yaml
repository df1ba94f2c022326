title: Before the upgrade
protocol: raft
nodes: [kafka-controller-blue-1, kafka-controller-blue-2, kafka-controller-green-1, kafka-controller-green-2, arbiter]
seed: 88
duration: 2s
events:
 - {at: 50ms, note: NOTEONE rollout starts}
 - {at: 180ms, note: NOTETWO disk warning, of: arbiter}
 - {at: 400ms, note: NOTELEAD look at the leader, of: leader}
 - {at: 500ms, crash: leader}
 - {at: 520ms, note: NOTETHREE pager, of: leader}
 - {at: 900ms, restart: stopped}
 - {at: 1900ms, note: NOTEFOUR done}
