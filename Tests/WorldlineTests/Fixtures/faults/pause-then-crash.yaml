protocol: swim
nodes: [edge-lon-1, edge-lon-2, edge-lon-3, edge-lon-4, edge-lon-5, edge-lon-6]
duration: 2500ms
settings: {}
events:
  - {at: 200ms, pause: edge-lon-2}
  - {at: 400ms, crash: edge-lon-6}
  - {at: 1300ms, resume: edge-lon-2}
  - {at: 600ms, partition: [[edge-lon-4],[others]], oneWay: true}
  - {at: 900ms, heal: all}
