title: "تحليل عطل etcd في مركز الرياض (3 خوادم)!"
protocol: raft
nodes: [الرياض, جدة, "خادم القاهرة 1"]
seed: 7
duration: 3s
network:
  latency: 8ms..14ms
  rules:
    - drop the first RequestVoteReply (yes) from "خادم القاهرة 1" to الرياض
settings:
  firstTimeouts: {الرياض: 150ms, جدة: 156ms, "خادم القاهرة 1": 250ms..300ms}
events:
  - {at: 170ms, note: "تلقى المهندس تنبيها من PagerDuty وبدأ فحص الشبكة ثم أعاد تشغيل etcd في الرياض.", of: جدة}
  - {when: a node becomes leader, after: 240ms, stop: run}
