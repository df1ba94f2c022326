# The state trace of the etcd raft library (built with its with_tla tag): every message at both ends, one JSON event a line.
name: etcd-raft
title: state traces of the etcd raft library (ndjson), all nodes in one file
system: raft
dialect: {dialect: etcd-raft, base: etcd}

framings:
  - name: trace
    json: {time: ts, message: event.name, node: event.nid}
    time: epoch
    requires: [event.nid, event.state.term]
  - name: trace, dated
    json: {time: ts, message: event.name, node: event.nid}
    requires: [event.nid, event.state.term]

messages:
  MsgVote: ask
  MsgPreVote: ask
  MsgVoteResp: answer
  MsgPreVoteResp: answer
  MsgApp: append
  MsgAppResp: ok
  MsgHeartbeat: append
  MsgHeartbeatResp: ok
  MsgSnap: append
  MsgTimeoutNow: ask
  MsgProp: client

# A node answers itself when its own disk has written: these are messages of the trace like all others.
self-messages: true

rules:
  # The whole message is the key: index, commit and entries tell messages of one term apart. A number that its kind of
  # message does not use is 0, and nothing is said of it. The trace writes a snapshot as so many entries after the first.
  - name: requests sent
    text: [SendAppendEntriesRequest, SendRequestVoteRequest, SendPreVoteRequest, SendSnapshot]
    emit:
      - when: {event.msg.type: MsgApp}
        send:
          type: '{event.msg.type}'
          to: '{event.msg.to}'
          term: '{event.msg.term}'
          key: '{event.msg}'
          detail: '{event.msg.entries} entries after {event.msg.index}'
          says:
            previous: ['{event.msg.index}', '{event.msg.logTerm}']
            commit: '{event.msg.commit}'
            entries: {count: '{event.msg.entries}', after: '{event.msg.index}'}
      - when: {event.msg.type: MsgSnap}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', detail: '{event.msg.entries} entries after {event.msg.index}', says: {index: '{event.msg.entries}'}}
      - when: {event.msg.type: MsgHeartbeat}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', says: {commit: '{event.msg.commit}', entries: []}}
      - when: {event.msg.type: [MsgVote, MsgPreVote]}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', says: {last: ['{event.msg.index}', '{event.msg.logTerm}']}}
      - when: {event.msg.type: MsgTimeoutNow}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}'}
  - name: answers sent
    text: [SendAppendEntriesResponse, SendRequestVoteResponse, SendPreVoteResponse]
    emit:
      - when: {event.msg.type: MsgAppResp, event.msg.reject: 'false'}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', verdict: yes, detail: 'index {event.msg.index}', says: {match: '{event.msg.index}'}}
      - when: {event.msg.type: MsgAppResp, event.msg.reject: 'true'}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', verdict: no, detail: 'index {event.msg.index}', says: {code: log-mismatch, index: '{event.msg.index}'}}
      - when: {event.msg.type: MsgVoteResp, event.msg.reject: 'false'}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', verdict: yes, says: {vote: '{event.msg.to}'}}
      # Whoever has not voted has the vote 0.
      - when: {event.msg.type: MsgVoteResp, event.msg.reject: 'true'}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', verdict: no, says: {vote: "{event.state.vote | find '^[1-9]\\d*$'}"}}
      - when: {event.msg.type: [MsgHeartbeatResp, MsgPreVoteResp]}
        send: {type: '{event.msg.type}', to: '{event.msg.to}', term: '{event.msg.term}', key: '{event.msg}', verdict: '{event.msg.reject | map true=no false=yes}'}
  - name: append received
    text: ReceiveAppendEntriesRequest
    when: {event.msg.type: MsgApp}
    emit:
      receive:
        type: '{event.msg.type}'
        from: '{event.msg.from}'
        term: '{event.msg.term}'
        key: '{event.msg}'
        says:
          previous: ['{event.msg.index}', '{event.msg.logTerm}']
          commit: '{event.msg.commit}'
          entries: {count: '{event.msg.entries}', after: '{event.msg.index}'}
  - name: heartbeat received
    text: ReceiveAppendEntriesRequest
    when: {event.msg.type: MsgHeartbeat}
    emit: {receive: {type: '{event.msg.type}', from: '{event.msg.from}', term: '{event.msg.term}', key: '{event.msg}', says: {commit: '{event.msg.commit}', entries: []}}}
  - name: snapshot received
    text: [ReceiveAppendEntriesRequest, ReceiveSnapshot]
    when: {event.msg.type: MsgSnap}
    emit: {receive: {type: '{event.msg.type}', from: '{event.msg.from}', term: '{event.msg.term}', key: '{event.msg}', says: {index: '{event.msg.entries}'}}}
  - name: question received
    text: [ReceiveRequestVoteRequest, ReceivePreVoteRequest]
    when: {event.msg.type: [MsgVote, MsgPreVote]}
    emit: {receive: {type: '{event.msg.type}', from: '{event.msg.from}', term: '{event.msg.term}', key: '{event.msg}', says: {last: ['{event.msg.index}', '{event.msg.logTerm}']}}}
  - name: acknowledgement received
    text: ReceiveAppendEntriesResponse
    when: {event.msg.type: MsgAppResp}
    emit:
      - when: {event.msg.reject: 'false'}
        receive: {type: '{event.msg.type}', from: '{event.msg.from}', term: '{event.msg.term}', key: '{event.msg}', says: {match: '{event.msg.index}'}}
      - when: {event.msg.reject: 'true'}
        receive: {type: '{event.msg.type}', from: '{event.msg.from}', term: '{event.msg.term}', key: '{event.msg}', says: {code: log-mismatch, index: '{event.msg.index}'}}
  - name: received
    text:
      - ReceiveAppendEntriesRequest
      - ReceiveAppendEntriesResponse
      - ReceiveRequestVoteRequest
      - ReceiveRequestVoteResponse
      - ReceivePreVoteRequest
      - ReceivePreVoteResponse
      - ReceiveSnapshot
    emit: {receive: {type: '{event.msg.type}', from: '{event.msg.from}', term: '{event.msg.term}', key: '{event.msg}'}}
  - name: start
    text: InitState
    emit:
      - start
      - {role: {role: '{event.role | map StateFollower=follower StateCandidate=candidate StateLeader=leader StatePreCandidate=pre-candidate}', term: '{event.state.term}'}}
  - name: role
    text: [BecomeFollower, BecomeCandidate, BecomePreCandidate, BecomeLeader]
    emit: {role: {role: '{event.role | map StateFollower=follower StateCandidate=candidate StateLeader=leader StatePreCandidate=pre-candidate}', term: '{event.state.term}'}}
  - name: commit
    text: Commit
    emit: {log: {change: commit, index: '{event.state.commit}'}}
  - name: proposal
    text: Replicate
    emit: {log: {change: append, index: '{event.log | plus 1}', term: '{event.state.term}'}}
  - name: configuration proposed
    text: ChangeConf
    emit:
      - {note: {text: 'proposes a configuration change'}}
      - {log: {change: append, index: '{event.log | plus 1}', term: '{event.state.term}'}}
  - name: configuration applied
    text: ApplyConfChange
    emit:
      - {note: {text: 'configuration {event.prop.cc.newconf | or none}'}}
      - {membership: {voters: '{event.prop.cc.newconf}'}}
  - name: ready
    text: Ready
    emit: []
