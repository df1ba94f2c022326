protocol: bully
nodes: 7
seed: 23
duration: 45s
events: [{at: 12749ms, crash: leader}, {at: 13049ms, partition: [[B,C],[others]]}, {at: 14749ms, heal: all}, {at: 6374ms, note: deploy}]
