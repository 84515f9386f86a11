# The texts of the playground.

leaderless-says-stale-read = A read at { $node } was stale: it heard only from { $readers }, while { $key } = { $value } had been confirmed by { $writers }. R + W = { $sum } is not above N = { $all }, so the two groups need not overlap.
    .short = Its read missed { $key } = { $value }
    .concept = quorum
leaderless-says-missed-write = A read at { $node } was stale: a later write had already been confirmed, but it was not the newest version among the copies that the read collected.
    .short = Returned an old value
    .concept = quorum
leaderless-says-stale-by-clock = A read at { $node } returned an old value. Versions are clock times here, so a later write can lose against an earlier one from a node whose clock is ahead.
    .short = Returned an old value
    .concept = clocks
leaderless-says-stale-by-stand-in = A read at { $node } returned an old value. The stand-in counts towards a quorum here, so a read and a write need not have any replica in common.
    .short = Returned an old value
    .concept = quorum
leaderless-says-went-back = A read at { $node } missed a version that an earlier read had already returned, because none of the replicas that answered it had that version.
    .short = Older than an earlier read
    .concept = linearizability
leaderless-says-asking-for-versions = Before { $node } writes { $key } = { $value }, it asks the replicas for their versions and waits for { $enough ->
        [one] one answer
       *[other] { $enough } answers
    }, so that it can choose a higher version.
    .concept = leaderless-replication
leaderless-says-writing = { $node } is sending { $key } = { $value } to all replicas. It will confirm the write as soon as { $enough ->
        [one] one of them has
       *[other] { $enough } of them have
    } stored it.
    .concept = quorum
leaderless-says-written = { $node } has confirmed the write { $key } = { $value }, because { $enough ->
        [one] one copy was
       *[other] { $enough } copies were
    } stored, which is all that this write had to wait for.
    .concept = quorum
leaderless-says-reading = { $node } has asked all replicas for { $key }. It will take { $enough ->
        [one] the first copy that arrives
       *[other] the newest of the first { $enough } copies that arrive
    }.
    .concept = quorum
leaderless-says-writing-back = { $node } has found a value of { $key }, but holds back its answer until { $enough } replicas have stored that value. This is meant to keep later reads from returning an older one.
    .concept = linearizability
leaderless-says-read = The read at { $node } returned { $key } = { $value }, which was { $enough ->
        [one] the first copy
       *[other] the newest of the first { $enough } copies
    } that it received.
    .concept = quorum
leaderless-says-read-nothing = The read at { $node } found no value for { $key } in { $enough ->
        [one] the one answer
       *[other] the { $enough } answers
    } that it waited for.
    .short = Found no value
    .concept = quorum
leaderless-says-read-siblings = The read at { $node } returned several values of { $key }. They were written without knowledge of each other, so the client has to merge them.
    .concept = vector-clock
leaderless-says-read-failed = The read at { $node } failed: it needed { $enough ->
        [one] one answer
       *[other] { $enough } answers
    }, but had only { $count } when its time ran out.
    .short = Read failed: { $count } of { $enough } answers
    .concept = cap
leaderless-says-write-failed = The write at { $node } was not confirmed: it needed { $enough ->
        [one] one answer
       *[other] { $enough } answers
    }, but had only { $count } when its time ran out.
    .short = Write failed: { $count } of { $enough } answers
    .concept = cap
leaderless-says-enough-left = { $node } has lost contact with { $away }, but still reaches { $count } of the { $all } replicas, counting itself. That is enough to read (R = { $read }) and to write (W = { $write }).
    .short = { $count } of { $all } are enough
    .concept = quorum
leaderless-says-too-few = Without { $away }, { $node } reaches only { $count } of the { $all } replicas, counting itself. That is too few for a new read (R = { $read }) or write (W = { $write }).
    .short = Reaches only { $count } of { $all }
    .concept = cap
leaderless-says-only-reads = Without { $away }, { $node } reaches { $count } of the { $all } replicas, counting itself. That is enough to read (R = { $read }), but too few to write (W = { $write }).
    .short = Can read, but not write
    .concept = cap
leaderless-says-only-writes = Without { $away }, { $node } reaches { $count } of the { $all } replicas, counting itself. That is enough to write (W = { $write }), but too few to read (R = { $read }).
    .short = Can write, but not read
    .concept = cap
leaderless-says-cannot-write-back = { $node } reaches only { $count } of the { $all } replicas, too few to write (W = { $write }). That blocks reads too, because they must first write the value that they find back to W replicas.
    .short = Reaches only { $count } of { $all }
    .concept = quorum
leaderless-says-cannot-find-version = { $node } reaches only { $count } of the { $all } replicas, too few to read (R = { $read }). That blocks new writes too, because they begin by reading the current version.
    .short = Reaches only { $count } of { $all }
    .concept = quorum
leaderless-says-needs-stand-in = { $node } reaches only { $count } of the { $all } replicas. When a request lacks its quorum, { $node } asks the stand-in to take the place of one missing replica.
    .short = Reaches only { $count } of { $all }
    .concept = leaderless-replication
leaderless-says-stand-in-stopped = With { $nodes } out of action, no node can take the place of a replica that does not answer.
    .concept = leaderless-replication
leaderless-says-restarted = { $node } has restarted with the copies that were on its disk. It takes part again at once, without checking whether it has missed a write.
    .short = Back with its disk
    .concept = crash-recovery
leaderless-says-behind = x = { $value } has not been stored at { $behind } yet. { $node } keeps a reminder, called a hint, and sends the value again until every replica has confirmed it.
    .short = Does not have x = { $value } yet
    .concept = eventual-consistency
leaderless-says-copies-differ = The replicas hold different copies of x, so the result of a read can depend on which of them answer first.
    .concept = eventual-consistency
leaderless-says-caught-up = { $node } has sent its copy again to repair what was missed, and every replica now holds x = { $value }.
    .concept = eventual-consistency
leaderless-says-all-agree = Every replica has x = { $value } on its disk, so at the moment it makes no difference which of them answer a read.
    .concept = replication
leaderless-says-no-leader = No replica has a value for x. There is no leader, so a client can send its request to any of them.
    .concept = leaderless-replication
leaderless-says-quorums-overlap = With N = { $all }, any write quorum (W = { $write }) and any read quorum (R = { $read }) have at least one replica in common, because R + W is above N.
    .concept = quorum
leaderless-says-quorums-may-miss = With N = { $all }, a write quorum (W = { $write }) and a read quorum (R = { $read }) need not share a replica, so a read can miss a confirmed write.
    .concept = quorum
leaderless-says-sloppy = The stand-in may count towards a quorum. That keeps more requests working, but a read and a write need not share a replica.
    .concept = quorum

leaderless-control-replicas = Replicas (N)
leaderless-control-write_quorum = A write waits for (W)
leaderless-control-read_quorum = A read waits for (R)
leaderless-control-early_reads = Reads skip the write-back

leaderless-caution-may-miss = R + W = { $sum } is not above N = { $all }, so reads can be stale.
leaderless-caution-no-write-back = Reads may disagree while a write is unfinished.

leaderless-button-write = Write x = { $value } at { $node }
leaderless-button-read = Read x at { $node }

leaderless-goal-stale-read = Make a read return an old value
    .hint = With N = 5 and W = 3, set R to 2 and cut off two replicas together. Write on the larger side, wait for the confirmation, then read on the smaller side.
    .shows = Unless R + W is above N, a read can be answered entirely by replicas that missed the write.
leaderless-goal-no-quorum = Make a request fail for lack of a quorum
    .hint = With R = 3, cut off two replicas and read at one of them.
    .shows = Overlapping quorums prevent stale reads at a price: a side with too few replicas cannot answer at all.
leaderless-goal-write-without-two = Crash two replicas, and still write
    .hint = At least W replicas must be left, and at least R, because a write first reads the current version.
    .shows = No replica is special, so there is no failover to wait for. Any quorum will do.
