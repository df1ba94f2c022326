# How runs are spoken of of which nothing is known but their events. Every other dialect builds on this one.
# docs/dialects.md describes the keys.
dialect: plain

words:
  era: {one: term, many: terms, short: t, prose: short}
  election: election
  candidacy: {one: candidacy, many: candidacies}
  leadership: leadership
  vote: vote
  tie: split vote
  pre-vote: pre-vote
  answer: {one: "yes", many: yeses}
  heartbeat: heartbeat
  entry: {one: entry, many: entries}
  manager: manager
  spreading: {one: gossip, many: gossips}
  group: group
  lead: {one: leads, many: lead, done: led}
  stand: {one: stands in, many: stand in, done: stood in}
  grant: {one: says yes to, many: say yes to, done: said yes to}
  cast: {one: votes, many: vote, done: voted}
  prepare: {one: prepares, many: prepare, done: prepared}
  commit: {one: commits, many: commit, done: committed}
  abort: {one: aborts, many: abort, done: aborted}
  accuse: {one: convicts, many: convict, done: convicted}
  suspect: {one: suspects, many: suspect, done: suspected}
  decide: {one: decides, many: decide, done: decided}

# An answer that is named as one is better called by what it says.
messages:
  "*prevote*reply*": {"yes": pre-yes, "no": pre-no, ok: ok}
  "*prevote*resp*": {"yes": pre-yes, "no": pre-no, ok: ok}
  "*reply*prevote*": {"yes": pre-yes, "no": pre-no, ok: ok}
  "*resp*prevote*": {"yes": pre-yes, "no": pre-no, ok: ok}
  "*reply*": {"yes": "yes", "no": "no", ok: ok}
  "*resp*": {"yes": "yes", "no": "no", ok: ok}
  "*prevote*": {ask: pre-vote?}
  "*vote*": {ask: vote?}
answer-ending: " reply"

# What the events of a run may show, whoever made it. Names are guesses: where no type of a run has them, classes decide.
capabilities:
  election:
    when: seen
    answers: "*vote*"
    probes: ["*prevote*", "*pre-vote*", "*pre_vote*", "*pre vote*"]
    once: true
    timeouts: "*timeout*"
  log:
    when: seen
    heartbeats: "*heartbeat*"
    filler: no-op
  records:
    when: seen
    compares: [tree, digests, keys, want, state, same]
  rumors: {when: seen}
  accusation: {when: seen}

quorums:
  election: majority
  commit: majority
  transaction: all

strip: "{leader}"

settings:
  # Or what goes wrong would be blamed on the protocol.
  flaws: "broken on purpose ({words})"
  disk: "disk {value}"
  slow: "slowed ({value} times)"

reasons:
  timeout: times out
  start: starts
  restart: restarts
  heard-leader: hears the {leader}
  higher-term: "higher {era}"
  pre-votes-of-a-majority: "{pre-votes} of a majority"
  proposes: a client asks

machine:
  # Figure 4 of the Raft paper; with pre-votes (Ongaro 2014, §9.6) where a run has them.
  - when: roles
    tells: candidacies
    nouns: true
    states:
      - role: follower
        look: plain
        enters:
          - {reason: timeout, from: follower, cause: times out again}
          - {reason: none, from: none, cause: starts}
          - {reason: none, newer: true, cause: "newer {era}"}
          - {reason: none, cause: stands down}
          - {}
      - role: pre-candidate
        when: seen
        look: probing
        enters:
          - {reason: timeout, from: [pre-candidate, candidate], cause: times out again}
          # Whoever asks again stays what it is, so that no line says its role anew.
          - {event: timer, from: pre-candidate, cause: times out again}
          - {reason: none, cause: "asks for {pre-votes}"}
          - {}
      - role: candidate
        look: trying
        enters:
          - {reason: timeout, from: candidate, cause: times out again}
          - {reason: none, cause: "stands for {election}"}
          - {}
      - role: leader
        look: ruling
        enters:
          - {reason: majority, cause: "{votes} of a majority"}
          - {reason: none, cause: is elected}
          - {}
    ways:
      - {from: follower, to: candidate, cause: times out, unless: pre-candidate}
      - {from: follower, to: pre-candidate, cause: times out}
      - {from: pre-candidate, to: pre-candidate, cause: times out again}
      - {from: pre-candidate, to: candidate, cause: "{pre-votes} of a majority"}
      - {from: pre-candidate, to: follower, cause: "hears of {a leader}"}
      - {from: candidate, to: pre-candidate, cause: times out again}
      - {from: candidate, to: candidate, cause: times out again, unless: pre-candidate}
      - {from: candidate, to: leader, cause: "{votes} of a majority"}
      - {from: candidate, to: follower, cause: "hears of {a leader} or a newer {era}"}
      - {from: leader, to: follower, cause: "hears of a newer {era}"}
  # News that go round. That a node loses interest is an event of its own, `retire`; this machine does not follow it.
  - when: learning
    tells: news
    stored: true
    states:
      - {state: ignorant, look: plain}
      - state: infective
        look: ruling
        enters:
          - {event: learn, from: infective, stays: true}
          - {event: learn, after: receive, cause: hears the rumor}
          - {event: learn, cause: has the news}
    ways:
      - {from: ignorant, to: infective, cause: hears the rumor}
