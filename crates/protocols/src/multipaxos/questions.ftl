multipaxos-question-two-commands = Can two different commands be chosen for the same slot?
    .scope = There are { $servers } servers without leases. Clients send two writes, each to any server, and only election timers run out.
    .task = Get two different commands chosen for the same slot.

multipaxos-bound-servers = Servers

multipaxos-rule-ignore_accepted = A new leader proposes again the commands that the servers report as accepted.
multipaxos-rule-quorums_may_miss = A candidate waits for promises from a majority, not only for its own.
multipaxos-rule-share_ballots = No two servers use the same ballot.
