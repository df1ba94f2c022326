# PySyncObj, a Raft library for Python, wrapped so that it prints every message and every change of state as a JSON line. Its followers
# refuse a vote by saying nothing.
name: pysyncobj
title: PySyncObj with a wrapper that prints messages as JSON, one file a node
system: PySyncObj

dialect:
  dialect: pysyncobj
  spelling: as-written
  capabilities:
    election: {asks: request_vote, answers: response_vote}
    log: {appends: append_entries, acknowledges: next_node_idx, heartbeats: [append_entries, next_node_idx]}
  strip: {question: writes, nobody: nobody, asks: writer}

framings:
  - name: events
    json: {time: ts, message: ev, node: node}
    requires: [seq]

messages:
  request_vote: ask
  response_vote: answer
  append_entries: append
  next_node_idx: ok
  apply_command: client
  apply_command_response: client

rules:
  # Only changes of state are printed, and every node begins as a follower.
  - {name: start, text: start, emit: [start, {role: {role: follower}}]}
  - name: state
    text: state
    emit: {role: {role: '{new}', term: '{term}'}}
  - name: vote sent
    text: send
    when: {msg.type: response_vote}
    emit: {send: {type: '{msg.type}', to: '{to}', term: '{msg.term}', verdict: yes}}
  - name: vote received
    text: recv
    when: {msg.type: response_vote}
    emit: {receive: {type: '{msg.type}', from: '{frm}', term: '{msg.term}', verdict: yes}}
  - name: request sent
    text: send
    when: {msg.type: request_vote}
    # A candidate that stands again prints no state.
    emit:
      - {role: {role: candidate, term: '{msg.term}'}}
      - {send: {type: '{msg.type}', to: '{to}', term: '{msg.term}', says: {last: ['{msg.last_log_index}', '{msg.last_log_term}']}}}
  - name: request received
    text: recv
    when: {msg.type: request_vote}
    emit: {receive: {type: '{msg.type}', from: '{frm}', term: '{msg.term}', says: {last: ['{msg.last_log_index}', '{msg.last_log_term}']}}}
  - name: entries refused
    text: send
    when: {msg.success: 'false'}
    emit: {send: {type: '{msg.type}', to: '{to}', key: '{msg}', verdict: no}}
  - name: refusal of entries received
    text: recv
    when: {msg.success: 'false'}
    emit: {receive: {type: '{msg.type}', from: '{frm}', key: '{msg}', verdict: no}}
  - name: sent
    text: send
    emit: {send: {type: '{msg.type}', to: '{to}', term: '{msg.term}', key: '{msg}'}}
  - name: received
    text: recv
    emit: {receive: {type: '{msg.type}', from: '{frm}', term: '{msg.term}', key: '{msg}'}}
  - name: send failed
    text: send_failed
    emit: {send-failed: {to: '{to}', type: '{msg.type}'}}
  # Healthy links that idle are reported as lost when an election begins.
  - name: connected
    text: connected
    emit: {link: {state: up, peer: '{peer}'}}
  - name: disconnected
    text: disconnected
    emit: {link: {state: down, peer: '{peer}', name: disconnected, stale: true}}
  - name: client
    text: client_result
    emit: {note: {text: "write of {key} {ok | map true=succeeds false=fails}"}}
