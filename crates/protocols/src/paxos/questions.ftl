paxos-question-two-values = Can two different values be chosen?
    .scope = There are { $proposers } proposers, { $acceptors } acceptors and no separate learner. Clients give each proposer in turn a different value, and a proposer that times out tries a higher ballot.
    .task = Get two different values chosen.
paxos-question-restart = Can two different values be chosen if a node crashes and restarts?
    .scope = There are { $proposers } proposers, { $acceptors } acceptors and no separate learner. Clients give each proposer in turn a different value, and a proposer that times out tries a higher ballot.
    .task = Get two different values chosen. A crash at the right moment will help.

paxos-bound-proposers = Proposers
paxos-bound-acceptors = Acceptors

paxos-rule-ignore_accepted = A proposer adopts the value with the highest ballot that the acceptors report.
paxos-rule-quorums_may_miss = A proposer waits for promises from a majority, not from one acceptor alone.
paxos-rule-share_ballots = No two proposers use the same ballot.
paxos-rule-forget_promise = An acceptor remembers its promise after a restart.
