# Viewstamped Replication (Liskov and Cowling 2012). Nobody is voted for: the primary of a view is the next node in turn.
dialect: viewstamped
title: Viewstamped Replication
words:
  era: {one: view, many: views, short: v, prose: word}
  lead: {one: is primary, many: are primaries, done: was primary}
roles:
  leader: {one: primary, many: primaries, ribbon: primary}
  follower: {one: backup, many: backups, ribbon: backup}
  candidate: {ribbon: view change}
  pre-candidate: {ribbon: recovering}
messages:
  Recovery: {deed: "asks the others for the state: it has no disk"}
  RecoveryResponse: {"yes": response}
capabilities:
  election: false
  log:
    appends: [Prepare, Commit, StartView, NewState]
    acknowledges: PrepareOK
    heartbeats: Commit
strip: {question: "{leader}", nobody: nobody}
milestones:
  recovered: {word: recovered, tells: headline}
  begins-view: {tells: headline, marked: false}
  calls: {marked: false}
  gives-up: {marked: false}
reasons:
  higher-view: "higher {era}"
  takes-the-log-of: takes the log
machine:
  when: states
  states:
    - {state: backup, look: plain, enters: [{role: follower}]}
    - {state: changing view, look: trying, enters: [{role: candidate}]}
    - {state: primary, look: ruling, enters: [{role: leader}]}
    - {state: recovering, look: probing, enters: [{role: pre-candidate}]}
  ways:
    - {from: backup, to: changing view, cause: times out}
    - {from: changing view, to: primary, cause: logs of a majority}
    - {from: changing view, to: backup, cause: takes the log}
    - {from: primary, to: changing view, cause: "higher {era}"}
    - {from: recovering, to: backup, cause: has recovered}
# A replica that recovers may come back in an older view than the one it was changing to.
rules:
  - one leader per term
  - commits agree
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  crash: "Nothing is on a disk: it forgets all that it held."
  fall: "Backups are not told: they only miss its messages."
  succession: The number of a view names its primary. Who does not see a view begin in time goes on to the next.
  standstill: A write takes a primary that a majority both hears and answers.
  futility: A view change that times out gives way to the next view.
  disruption: A call for a higher view ends the old one, even if its sender hears nobody.
  commit: It takes a majority, so that one of those who begin the next view has it.
  steps:
    calls: Those who hear the call join it. Each sends its log to the next primary once it has a majority.
    gives-up: Who does not see a view begin in time goes on to the next.
    begins-view: Nobody is elected. The new primary takes the most recent log of a majority.
    recovered: It takes no part until enough others have answered, the primary among them.
