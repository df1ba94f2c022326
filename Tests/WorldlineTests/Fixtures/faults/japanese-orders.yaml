title: "本番障害の振り返り：東京リージョンでリーダーが停止"
protocol: raft
nodes: [東京データセンター１号機, 東京データセンター２号機, 大阪データセンター１号機, 札幌バックアップサーバー, 福岡サーバー]
seed: 7
duration: 5s
settings:
  firstTimeouts: {東京データセンター１号機: 150ms, 東京データセンター２号機: 200ms..300ms, 大阪データセンター１号機: 200ms..300ms, 札幌バックアップサーバー: 200ms..300ms, 福岡サーバー: 200ms..300ms}
events:
  - {at: 170ms, note: "オンコール担当者がアラートを受信し、ネットワークの調査を開始しました。", of: 東京データセンター２号機}
  - {when: 東京データセンター１号機 becomes leader, after: 20ms, propose: "注文状態=支払い待ち", to: 東京データセンター１号機}
  - {when: 東京データセンター１号機 becomes leader, after: 110ms, partition: [[東京データセンター１号機], [others]]}
  - {when: 東京データセンター１号機 becomes leader, after: 130ms, propose: "注文状態=発送済み", to: 東京データセンター１号機}
  - {when: a node becomes leader (2nd), after: 30ms, propose: "注文状態=キャンセル", to: leader}
  - {when: a node becomes leader (2nd), after: 160ms, heal: all}
  - {when: a node becomes leader (2nd), after: 330ms, stop: run}
