protocol: lease-lock
nodes: [kcm-1, kcm-2, kcm-3, kcm-4, apiserver]
duration: 6000ms
settings: {}
events:
  - {at: 400ms, pause: leader}
  - {at: 1300ms, resume: stopped}
  - {at: 1500ms, crash: apiserver}
  - {at: 1700ms, crash: kcm-3}
  - {at: 5000ms, restart: apiserver}
