# Raft (Ongaro and Ousterhout 2014), with pre-votes (Ongaro 2014, §9.6). Its words are those of the plain dialect.
dialect: raft
title: Raft
capabilities:
  election:
    asks: RequestVote
    answers: RequestVoteReply
    probes: [PreVote, PreVote reply]
    timeouts: timeout
  log:
    appends: [heartbeat, AppendEntries]
    acknowledges: [heartbeat reply, AppendEntries reply]
    heartbeats: [heartbeat, heartbeat reply]
    filler: no-op
quorums:
  election: if(flaws=halfQuorum, max(n / 2, 1), majority)
  commit: if(flaws=halfQuorum, max(n / 2, 1), majority)
strip: {question: writes, nobody: nobody, asks: writer}
principles:
  fall: "Followers are not told: they only miss its heartbeats."
  restart: Its term, its vote and its log are on its disk.
  isolation: "A leader cannot see a cut: it only misses the answers."
  pre-vote: It raises its term only once a majority would vote for it.
  candidacy: A vote goes to the first to ask, if its log is not behind.
  tie: "No vote is taken back: only the next timeout ends the deadlock."
  victory: Nobody votes twice in a term, so only one wins it.
  overlap: A majority is in a higher term, and takes no more entries from the old leader.
  deposition: "A higher term deposes a leader, whoever brings it."
  resignation: A leader checks now and then that a majority still answers.
  succession: A follower stands when its election timer runs out without a heartbeat.
  tolerance: "A majority is enough: nobody waits for the others."
  standstill: A write takes a leader that a majority both hears and answers.
  futility: Each attempt takes a new term, even if nobody has answered the last.
  disruption: A higher term ends a lead, even if it comes from a node that cannot win.
  commit: It takes a majority, so that every leader of a later term has it.
  overwrite: The leader’s log prevails. Only what is not committed can give way.
