title: A day in the life
protocol: raft
nodes: [東京-1, 大阪-2, القاهرة, 🚀launch, são-paulo]
seed: 5
duration: 24h
settings: {electionTimeout: 10s..20s, heartbeat: 4s}
events:
 - {at: 2h, crash: leader}
 - {at: 3h, crash: leader}
 - {at: 4h, pause: follower 1}
 - {at: 5h, note: "交換部品が到着しました", of: 大阪-2}
 - {at: 19817s, restart: stopped}
 - {at: 6h, resume: stopped}
 - {at: 23h, partition: [[leader],[others]]}
 - {at: 82900s, heal: all}
 - {at: 85000s, note: "انتهى العطل 🎉"}
