title: Profile store, one working day
protocol: store
nodes: [東京-レプリカ-1, 東京-レプリカ-2, 서울-복제본, دبي-الأول, دبي-الثاني, 🇧🇷-são-paulo, oregon]
seed: 2
duration: 8h
settings: {exchangeEvery: 60s}
events:
 - {at: 10min, propose: "plan=free", to: oregon}
 - {at: 11min, propose: "name=Yuki", to: oregon}
 - {at: 1h, partition: [[東京-レプリカ-1, 東京-レプリカ-2],[others]]}
 - {at: 70min, propose: "plan=premium-annual", to: 東京-レプリカ-1}
 - {at: 80min, propose: "plan=premium-monthly", to: دبي-الأول}
 - {at: 85min, propose: "delete name", to: 서울-복제본}
 - {at: 90min, partition: [[oregon],[others]]}
 - {at: 100min, propose: "plan=cancelled", to: oregon}
 - {at: 101min, propose: "increment visits", to: oregon}
 - {at: 102min, propose: "increment visits", to: 東京-レプリカ-2}
 - {at: 2h, crash: oregon}
 - {at: 3h, heal: all}
 - {at: 4h, wipe: oregon}
 - {at: 4h, note: "disk replaced", of: oregon}
 - {at: 5h, restart: oregon}
