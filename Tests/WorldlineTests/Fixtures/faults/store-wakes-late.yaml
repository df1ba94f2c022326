title: Incident 35
protocol: store
nodes: ["ip-10-0-3-201.ec2.internal", "ip-10-1-20-192.ec2.internal", "ip-10-2-37-183.ec2.internal", "ip-10-0-54-174.ec2.internal", "ip-10-1-71-165.ec2.internal", "ip-10-2-88-156.ec2.internal", "ip-10-0-105-147.ec2.internal", "ip-10-1-122-138.ec2.internal", "ip-10-2-139-129.ec2.internal"]
seed: 35
duration: 3600s
settings: {"exchangeEvery": "18000ms", "conflicts": "siblings"}
events:
 - {"at": "99603ms", "pause": "ip-10-1-122-138.ec2.internal"}
 - {"at": "160116ms", "resume": "ip-10-1-122-138.ec2.internal"}
 - {"at": "198262ms", "partition": [["ip-10-2-88-156.ec2.internal"], ["others"]], "oneWay": true}
 - {"at": "223313ms", "pause": "ip-10-0-105-147.ec2.internal"}
 - {"at": "382023ms", "propose": "cart/8841=gold4", "to": "ip-10-0-105-147.ec2.internal"}
 - {"at": "589229ms", "heal": "all"}
 - {"at": "631952ms", "note": "pager fires"}
 - {"at": "853102ms", "propose": "plan=premium6", "to": "ip-10-0-3-201.ec2.internal"}
 - {"at": "1042173ms", "resume": "ip-10-0-105-147.ec2.internal"}
 - {"at": "1323140ms", "propose": "cart/8841=gold1", "to": "ip-10-0-3-201.ec2.internal"}
 - {"at": "1455512ms", "partition": [["ip-10-2-88-156.ec2.internal", "ip-10-1-20-192.ec2.internal"], ["others"]], "oneWay": false}
 - {"at": "1472827ms", "propose": "plan=free5", "to": "ip-10-1-71-165.ec2.internal"}
 - {"at": "1801288ms", "propose": "plan=gold0", "to": "ip-10-1-122-138.ec2.internal"}
 - {"at": "1813233ms", "note": "rollback of release 2027.01.3 begins", "of": "ip-10-1-122-138.ec2.internal"}
 - {"at": "2067159ms", "heal": "all"}
 - {"at": "2212840ms", "note": "all clear", "of": "ip-10-1-122-138.ec2.internal"}
 - {"at": "2322810ms", "crash": "ip-10-1-71-165.ec2.internal"}
 - {"at": "2530709ms", "propose": "cart/8841=gold2", "to": "ip-10-2-139-129.ec2.internal"}
 - {"at": "2888254ms", "propose": "plan=free3", "to": "ip-10-2-88-156.ec2.internal"}
 - {"at": "3287299ms", "restart": "ip-10-1-71-165.ec2.internal"}
