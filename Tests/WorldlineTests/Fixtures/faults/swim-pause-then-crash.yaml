protocol: swim
nodes: [oslo, bergen, paris, milan, porto]
duration: 2s
events:
  - {at: 200ms, pause: paris}
  - {at: 400ms, crash: porto}
  - {at: 700ms, resume: paris}
