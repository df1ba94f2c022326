protocol: raft
nodes: [東京データセンター第一, 大阪データセンター第二, 北京市朝阳区机房, 서울특별시센터, 上海浦东新区机房, 札幌, 福岡]
duration: 3s
events:
  - {at: 500ms, crash: leader}
  - {at: 1200ms, restart: stopped}
  - {at: 1500ms, pause: leader}
  - {at: 2200ms, resume: stopped}
