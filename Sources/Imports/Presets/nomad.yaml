# Nomad from 1.9 on, Vault with integrated storage from 1.18 on and Consul from 1.20 on: servers with hashicorp/raft 1.7, which asks for
# pre-votes. JSON or text, at the level info or finer. Its sentences are those of consul.yaml, but "entering candidate state" means a
# pre-vote for the next term, and no new term. No line says whom a server follows, and votes are printed at the level debug by who gets them.
# Tried with Nomad 1.11 and Vault 2.0.
name: nomad
title: Nomad, Vault and new Consul servers (hashicorp/raft with pre-votes), JSON or text, one file a node
system: HashiCorp Raft

dialect:
  dialect: nomad
  spelling: as-written
  capabilities:
    election: {asks: RequestVote, answers: RequestVoteResponse, probes: [RequestPreVote, RequestPreVoteResponse], timeouts: election}
  strip: {question: writes, nobody: nobody, asks: writer}

framings:
  - name: JSON
    json: {time: '@timestamp', message: '@message'}
    requires: ['@level']
  # A sentence, and after its colon the fields.
  - name: text
    regex: '^ *(?<time>\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d)) \[[A-Z]+\] +(?:\S+\.go:\d+: )?(?:(?<module>[\w.-]+): )?(?<message>.*)$'
    pairs: true

continuation:
  - '^\s'
  - '^==> '

messages:
  RequestVote: ask
  RequestVoteResponse: answer
  RequestPreVote: ask
  RequestPreVoteResponse: answer

identities:
  # Where the node itself listens, which JSON loses.
  - {match: '^entering \w+ state: ', id: "{follower, node, leader | find '^Node at (\\S+) '}"}
  - {match: 'LocalID:"(?<id>[^"]+)"', in: config, id: '{id}'}
  # Gossip tells who has which address, and replication which id belongs to it.
  - {match: '^serf: EventMemberJoin: (?<name>[^. ]+) (?<address>[\d.]+)$', id: '{address}:8300', name: '{name}'}
  - {match: '^Adding LAN server', id: "{server | find 'tcp/([\\d.:]+)'}", name: "{server | find '^\\S+'}", member: true}
  - {match: '^adding server: ', id: '{addr}', name: "{name | find '^(.+)\\.[^.]+$'}", member: true}
  - {text: adding server, id: '{addr.IP}:{addr.Port}', name: "{name | find '^(.+)\\.[^.]+$'}", member: true}
  - {match: 'Suffrage:Voter ID:(?<id>\S+) Address:(?<address>[^ }]+)', in: servers, scan: true, id: '{id}', also: '{address}', member: true}
  - {match: 'ID:(?<id>\S+) Address:(?<address>[^ }]+)', in: servers, scan: true, id: '{address}', also: '{id}'}
  # Ids are UUIDs, but whoever runs Vault may choose them: shorter ones are names.
  - {match: 'ID:(?<id>\S{1,35}) Address:', in: servers, scan: true, id: '{id}', name: '{id}'}
  - {match: '^heartbeat timeout reached', id: '{last-leader-id}', also: '{last-leader-addr}'}
  - {match: '^rejecting (?:pre-)?vote request', id: '{leader-id}', also: '{leader}'}
  - {match: '^(?:pipelining replication|failed to appendEntries to)', id: "{peer.ID, peer | find '^(?:\\W\\w+ )?(\\S+)'}", also: "{peer.Address, peer | find '([^ ]+?)}?$'}"}
  - {match: '^pipelining replication: peer="\WVoter ', id: "{peer | find '^\\W\\w+ (\\S+)'}", also: "{peer | find '([^ ]+)}$'}", member: true}
  - {text: pipelining replication, when: {peer.Suffrage: '0'}, id: '{peer.ID}', also: '{peer.Address}', member: true}
  - {match: '^failed to make requestVote RPC', id: "{target.ID, target | find '^(?:\\W\\w+ )?(\\S+)'}", also: "{target.Address, target | find '([^ ]+?)}?$'}"}
  # The first vote that a candidate counts is its own.
  - {match: '^vote granted', when: {tally: '1'}, id: '{from}'}
  - {match: '^unable to get address for sever', id: '{id}', also: '{fallback}'}

rules:
  # Vault starts sealed, and its Raft when it is unsealed. Where a cluster is made, which has one server then, it starts twice.
  - {name: cluster made, match: '^initial configuration', when: {module: storage.raft, index: '1'}, emit: []}
  - {name: cluster made by JSON, match: '^initial configuration', when: {'@module': storage.raft, index: '1'}, emit: []}
  - name: start
    match: '^initial configuration'
    emit: {start: {}}
  - name: start of Vault
    match: '^proxy environment'
    emit: [{start: {}}, {system: {name: Vault}}]
  # Its Raft may be shut down without a word of its own, and the seal takes half a second more.
  - name: Vault is active no more
    text: leadership lost, stopping active operation
    emit: {role: {role: follower}}
  - name: sealed
    text: vault is sealed
    emit: {stop: {clean: true, reason: sealed}}
  - name: Nomad
    match: '^started scheduling worker'
    emit: {system: {name: Nomad}}
  - name: Vault with pre-votes
    match: 'PreVoteDisabled:false'
    in: config
    emit: []
  - name: follower
    match: '^entering follower state'
    emit: {role: {role: follower}}
  # No line says how long a node waits: a second at least, times the multiplier that is set (by default 5 in Consul and Vault, 1 in Nomad).
  - name: election timeout
    match: '^(?:heartbeat timeout reached, starting election|Election timeout reached, restarting election)'
    emit: {timeout: {name: election, by: 1s, expected: 100ms}}
  - name: pre-votes in vain
    match: '^pre-vote campaign failed'
    emit: []
  - name: pre-candidate
    match: '^entering candidate state'
    emit: {role: {role: pre-candidate}}
  - name: candidate
    match: '^pre-vote successful, starting election'
    emit: {role: {role: candidate, term: '{term}'}}
  # Whom a leader hands over to asks for no pre-vote.
  - name: election won
    match: '^election won'
    emit:
      - {role: {role: candidate, term: '{term}'}}
      - {role: {role: leader, term: '{term}'}}
  - name: leader
    match: '^entering leader state'
    emit: {role: {role: leader}}
  - name: vote granted
    match: '^vote granted'
    emit: {receive: {type: RequestVoteResponse, from: '{from}', term: '{term}', verdict: yes}}
  - name: vote refused
    match: '^rejecting vote request since (?<why>[^:]*)'
    emit:
      - {receive: {type: RequestVote, from: '{from, candidate}', detail: '{why}'}}
      - {send: {type: RequestVoteResponse, to: '{from, candidate}', verdict: no, detail: '{why}'}}
  # A voter does not say who asks it, and says nothing where the term is not new to it.
  - name: vote asked for
    match: '^asking for vote'
    emit: {send: {type: RequestVote, to: '{from}', term: '{term}'}}
  - name: vote request received
    match: '^lost leadership because received a requestVote with a newer term'
    emit: {receive: {type: RequestVote, term: newer}}
  # A pre-vote asks for the next term, and a refusal tells that of the voter: the term is no key.
  - name: pre-vote asked for
    match: '^asking for pre-vote'
    emit: {send: {type: RequestPreVote, to: '{from}', key: pre-vote, detail: 'would be term {term}', says: {asked: '{term}'}}}
  - name: pre-vote request received
    match: '^received a requestPreVote with a newer term'
    emit: {receive: {type: RequestPreVote, key: pre-vote}}
  - name: pre-vote granted
    match: '^pre-vote granted(?:: from|$)'
    emit: {receive: {type: RequestPreVoteResponse, from: '{from}', key: pre-vote, verdict: yes}}
  # Where no answer came, "denied" is printed, too, but with the term that was asked for.
  - name: pre-vote denied
    match: '^pre-vote denied(?:: from|$)'
    less: [['{term}'], ['{last.term | plus 1}']]
    emit: {receive: {type: RequestPreVoteResponse, from: '{from}', key: pre-vote, verdict: no}}
  - name: pre-vote refused
    match: '^rejecting pre-vote request since (?<why>[^:]*)'
    emit:
      - {receive: {type: RequestPreVote, from: '{from, candidate}', key: pre-vote, detail: '{why}'}}
      - {send: {type: RequestPreVoteResponse, to: '{from, candidate}', key: pre-vote, verdict: no, detail: '{why}'}}
  # A vote or a pre-vote.
  - name: vote request failed
    match: '^failed to make requestVote RPC'
    emit: {send-failed: {to: "{target.ID, target | find '^(?:\\W\\w+ )?(\\S+)'}"}}
  - name: heartbeat failed
    match: '^failed to heartbeat to'
    emit: {link: {state: down, peer: '{peer}', name: heartbeat failed}}
  - name: contact lost
    match: '^failed to contact(?::.* time=(?<silence>\S+)|:|$)'
    emit: {link: {state: down, peer: '{server-id}', name: no contact, heard: '{silence, time}'}}
  - name: replication
    match: '^pipelining replication'
    emit: {link: {state: up, peer: "{peer.ID, peer | find '^(?:\\W\\w+ )?(\\S+)'}"}}
  - name: no quorum
    match: '^failed to contact quorum of nodes, stepping down'
    emit: {reason: {text: no quorum, says: {code: heard-no-majority}}}
  - name: gossip, failed
    match: '^serf: EventMemberFailed: (?<member>[^. ]+) (?<address>[\d.]+)$'
    emit: {link: {state: down, peer: '{address}:8300', name: gossip}}
  - name: stopping
    match: '^server starting leave'
    emit: {stopping: {reason: leaves}}
  - name: stopped
    match: '^shutdown complete'
    emit: {stop: {clean: true}}
