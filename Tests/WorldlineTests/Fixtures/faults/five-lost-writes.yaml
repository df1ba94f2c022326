protocol: store
nodes: [n1,n2,n3,n4,n5,n6,n7]
figure: convergence
duration: 10501ms
settings: {conflicts: lastWriterWins}
events:
 - {at: 1096ms, propose: x=33, to: n6}
 - {at: 2889ms, propose: y=78, to: n4}
 - {at: 2961ms, propose: x=35, to: n4}
 - {at: 2895ms, propose: x=6, to: n1}
 - {at: 3112ms, propose: x=11, to: n7}
 - {at: 3044ms, propose: x=0, to: n5}
 - {at: 4617ms, propose: x=7, to: n4}
 - {at: 4888ms, propose: x=19, to: n7}
 - {at: 4589ms, propose: y=88, to: n3}
 - {at: 4679ms, propose: x=85, to: n7}
 - {at: 4563ms, partition: [[n7],[others]]}
 - {at: 5763ms, heal: all}
 - {at: 7800ms, propose: x=14, to: n2}
 - {at: 7918ms, propose: x=34, to: n1}
 - {at: 7838ms, propose: y=77, to: n4}
 - {at: 7892ms, propose: x=20, to: n7}
 - {at: 7701ms, partition: [[n6,n3,n5],[others]]}
 - {at: 10101ms, heal: all}
