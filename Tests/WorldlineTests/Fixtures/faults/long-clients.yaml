clients:
- after: 60ms
  asks:
  - x={n}
  - get x
  beside: production-eu-west-1-consensus-primary-rack-17-alpha
  name: checkout-service-frontend-1-production-client
  start: 400ms
- after: 80ms
  asks:
  - get x
  - x={n}
  name:
  - checkout-service-frontend-2-production-client
  - checkout-service-frontend-3-production-client
  start: 420ms
duration: 2s
events:
- at: 800ms
  partition:
  - - leader
  - - others
- at: 1500ms
  heal: all
- at: 15ms
  note: NOTEONE
- at: 850ms
  note: NOTETWO
  of: production-eu-west-1-consensus-standby-rack-17-alpha
figure: operations
nodes:
- production-eu-west-1-consensus-primary-rack-17-alpha
- production-eu-west-1-consensus-standby-rack-17-alpha
- production-us-east-2-consensus-primary-rack-17-alpha
- staging-us-east-2-consensus-primary-rack-17-beta
- production-eu-west-1-consensus-primary-rack-17-beta
protocol: raft
seed: '7'
settings:
  firstTimeouts:
    production-eu-west-1-consensus-primary-rack-17-alpha: 100ms
title: MYTITLE
