# kube-controller-manager and kube-scheduler by default: a lease of 15 s, renewed every 2 s, given up when a renewal has been tried for 10 s.
# Between the 12 s and the 15 s nobody leads, and that is the safety margin.
title: "Kubernetes: the leader is cut off from etcd"
summary: a controller that cannot renew its lease gives up, and another one takes the lock when the lease has run out
protocol: lease-lock
nodes: [A, B, etcd]
seed: 7
duration: 40s
network: {latency: 1ms..3ms}
settings: {leaseDuration: 15s, renewDeadline: 10s, retryPeriod: 2s}
events:
  - {at: 7s, partition: [[leader], [others]]}
  - {at: 34s, heal: all}
expect:
  - no leader during 19100ms..20s
  - no violations
