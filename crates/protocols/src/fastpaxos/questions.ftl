fastpaxos-question-two-values = Can two different values be chosen when proposals collide?
    .scope = There are { $proposers } proposers, { $acceptors } acceptors, one coordinator and one learner. Clients give each proposer in turn a different value.
    .task = Get one value chosen in the fast round, and a different one in a later round.

fastpaxos-bound-proposers = Proposers
fastpaxos-bound-acceptors = Acceptors

fastpaxos-rule-bare_fast_quorum = A fast round needs about three quarters of the acceptors, not only a majority.
fastpaxos-rule-ignore_accepted = The coordinator adopts a value that may have been chosen in an earlier round.
