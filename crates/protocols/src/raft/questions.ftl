raft-question-two-leaders = Can two servers become leader in the same term?
    .scope = There are { $servers } servers and no clients, and only election timers run out.
    .task = Make two servers become leader in the same term.
raft-question-figure-8 = Can a new leader lack a committed entry, as in Figure 8 of the Raft paper?
    .scope = There are { $servers } servers and no clients. Each leader appends one no-op entry, a message carries at most one entry, and only election timers run out.
    .task = Get an entry committed that the leader of a later term does not have.
raft-question-stale-read = Can a read miss a write that was committed before it began?
    .scope = There are { $servers } servers, which serve reads with a read index. Clients send one write and then one read, each to any server, and only election timers run out.
    .task = Get a write committed, and then make a read return the old value.

raft-bound-servers = Servers

raft-rule-forget_vote = A server remembers its vote after a restart.
raft-rule-answer_before_saving = A server writes to its disk before it answers.
raft-rule-commit_older_terms = A leader commits by counting replicas only for entries of its own term.
raft-rule-skip_up_to_date = A server votes only for a candidate whose log is at least as up to date as its own.
raft-rule-stale_reads = A leader confirms that it is still up to date before it answers a read.
