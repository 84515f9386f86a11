# The texts of the playground.

chain-says-lost-write = A confirmed write was lost. { $node } became the head of the chain without having it, and the head's data are what counts from then on.
    .short = Lacked a confirmed write
    .concept = chain-replication
chain-says-stale-read = { $node } answered a read with an old value. It trusted its own copy, which lacked a write that a client had already been told about.
    .short = Returned an old value
    .concept = linearizability
chain-says-old-tail = { $node } still thinks it is the tail. It has not heard that it was dropped and that { $last } is now the tail, so it answers reads from a copy that misses new writes.
    .short = Does not know it is replaced
    .concept = lease
chain-says-tail-stopped = The tail, { $nodes }, is out of action. It answers no reads, and no write can get through the whole chain until it returns or is dropped.
    .short = The chain has lost its tail
    .concept = chain-replication
chain-says-head-stopped = No new write can enter the chain. The head, { $nodes }, is out of action, and first has to return or be dropped. Reads at the tail do not depend on it.
    .short = No new writes
    .concept = chain-replication
chain-says-broken-link = New writes get stuck at { $node }. It cannot pass them on to { $next } until the chain is repaired. Reads at the tail do not depend on that link.
    .short = Writes get stuck here
    .concept = chain-replication
chain-says-service-stopped = No server can be dropped or taken back in. The view service, which decides who is in the chain, is out of action. The servers do not need it to handle requests.
    .short = No server can be replaced
    .concept = membership
chain-says-silent = The view service gets no more pings from { $nodes }. It cannot tell a crash from a delay, so it waits for { $timeout } of silence before it drops a server.
    .short = Its pings are missing
    .concept = failure-detector
chain-says-no-successor = The view service cannot replace { $nodes }. The pings have stopped, but it knows of no other server with all the data, so it keeps the chain as it is rather than lose confirmed writes.
    .short = Cannot be replaced
    .concept = membership
chain-says-rejoining = { $node } is waiting to rejoin the chain. It has restarted and may have missed writes, so the view service first has to give it a place in a new view.
    .short = Waiting for a new view
    .concept = crash-recovery
chain-says-no-view = The view service has not stored a chain yet. Its disk holds no view, which is the list of the servers in the chain.
    .concept = membership
chain-says-view = { $servers ->
        [one] { $first } is the only server in the chain. In view { $view } it is both head and tail, so no server could take over from it.
       *[other] The chain runs through { $servers }. In this arrangement (view { $view }), writes enter at the head, { $first }, and end at the tail, { $last }.
    }
    .concept = chain-replication
chain-says-reads-anywhere = Every server in the chain may answer reads. That takes load off the tail, which would otherwise have to answer them all.
    .concept = chain-replication

chain-control-read_anywhere = Any server answers reads
chain-control-answer_early = The head confirms writes at once
chain-control-servers = Servers
chain-control-timeout_ms = Silence until a server is dropped
chain-control-ping_ms = Ping interval

chain-button-write = Write x = { $value } at { $node }
chain-button-read = Read x at { $node }
chain-button-read-old = Read x at the old tail, { $node }

chain-goal-repair = Get a write past a crashed server
    .hint = Pause the run, crash the middle server, and write. Then let the run continue.
    .shows = Each server keeps a write until the tail has acknowledged it, so it can send it again to a new neighbour.
chain-goal-rejoin = Bring a crashed server back into the chain
    .hint = Crash the head, restart it, and watch which place it gets.
    .shows = A returning server joins as the tail, because no server may have fewer writes than the one after it.
chain-goal-stale-read = Make a read return an old value
    .hint = Cut off the tail and wait until it is dropped. Write, then read at the old tail.
    .shows = Chain replication assumes that a silent server has stopped. A tail that is only cut off needs a lease to know when to stop answering.

## What a new value of a control changes, and how to see it

chain-changed-servers = { $value ->
        [one] The chain is now a single server. It is both head and tail, and no other server has a copy. Write, and then crash it.
       *[other] The chain now has { $value } servers. A write passes through all of them before it is confirmed, and survives as long as one is left. Write, and follow it to the tail.
    }
chain-changed-timeout_ms = A server is now dropped after { $value } of silence. { $vs_before ->
        [below] The chain is repaired sooner, but a late ping is more easily taken for a crash
       *[above] A late ping is less easily taken for a crash, but writes are stuck for longer after a real one
    }. Crash a server, and then write.
chain-changed-read_anywhere = { $value ->
        [0] Only the tail answers reads again. It has only writes that every server has stored. Write, and then read.
       *[1] Every server now answers reads. One that has an unacknowledged write first asks the tail which version to return. A read at the head right after a write shows this.
    }
chain-changed-answer_early = { $value ->
        [0] A write is confirmed only at the tail again. By then every server has stored it. Write, and follow it down the chain.
       *[1] The head now confirms a write at once. Until the write reaches the tail, a read there returns the old value. Write, and read right after the answer.
    }

## Decisions

chain-decision-is-silent = { $node } treats { $server } as crashed.
    .concept = failure-detector
chain-decision-knows-request = { $node } skips { $update } as a duplicate.
    .concept = idempotency
chain-decision-starts-empty = { $node } finds its disk empty. The other nodes may have moved on, so it tells { $service } and waits for a view.
    .concept = crash-recovery
chain-decision-loses-data = { $node } continues with the data that { $first } has. No server is left that is known to have all the data, so confirmed updates may be lost.
    .concept = crash-recovery
chain-decision-lets-join = { $node } lets { $server } rejoin the chain at the end. It has heard from { $server }, which is not in the current view.
    .concept = membership
chain-decision-is-left-out = { $node } learns that it has been dropped. It is not in the chain of view { $view }.
    .concept = membership
chain-decision-joins = { $node } joins the chain after { $before }. It has this place in view { $view }, and waits for a copy of the data.
    .concept = chain-replication
chain-decision-is-confirmed = The tail, { $node }, confirms { $update }. Once the tail has an update on disk, every server of the chain has it.
    .concept = chain-replication
chain-decision-sends-rest = { $node } sends { $count ->
        [one] one unfinished write
       *[other] { $count } unfinished writes
    } to { $next }. When the chain changes, a server passes on all writes that the tail has not acknowledged, so that none is lost in the gap.
    .short = Sent the open writes again
    .concept = chain-replication
chain-decision-keeps-back = { $node } resends nothing to { $next }.
    .concept = chain-replication
chain-decision-sends-again = { $node } repeats its unacknowledged messages to { $next }. It has not yet heard that everything it had sent before its previous ping has reached the tail.
    .concept = retry
chain-decision-is-clean = { $node } answers without asking the tail. It has no update of { $key } that may still be on its way there.
    .concept = chain-replication
chain-decision-asks-tail = { $node } asks the tail, { $tail }, which value to return. It does not know whether its last update of { $key } has reached the tail.
    .short = Asking the tail
    .concept = chain-replication
chain-decision-reads-dirty = { $node } returns a value that the tail may not have. It does not know whether its last update of { $key } has reached the tail. The rule is broken on purpose.
    .short = Answered without asking
    .concept = linearizability

chain-journal-answer-done = { $node } tells the client that its write has been applied.
