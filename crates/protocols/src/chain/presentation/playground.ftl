# The texts of the playground.

chain-says-lost-write = A confirmed write was lost: { $node } became the head without having it, and the head's data are what counts from then on.
    .short = Lacked a confirmed write
    .concept = chain-replication
chain-says-stale-read = { $node } answered a read with an old value. It trusted its own copy, which lacked a write that a client had already been told about.
    .short = Returned an old value
    .concept = linearizability
chain-says-writing = { $node } has sent the write down the chain. Each server stores it and passes it on, and the client has to wait until it reaches the tail.
    .concept = chain-replication
chain-says-written = The tail has confirmed the write { $key } = { $value }. To get there, it had to be stored by every server in the chain.
    .concept = chain-replication
chain-says-written-early = { $node } confirmed { $key } = { $value } without waiting for the rest of the chain. Until such a write reaches the tail, reads there still return the old value.
    .short = Confirmed without waiting
    .concept = trade-offs
chain-says-asks-tail = { $node } had a write of { $key } that might not have reached the tail, so it has asked { $tail } which version to return.
    .short = Asking the tail
    .concept = chain-replication
chain-says-read = { $node } answered the read with { $key } = { $value } from its own copy. A server that regards itself as the tail asks nobody, because writes are meant to count only once they have reached it.
    .concept = chain-replication
chain-says-read-clean = { $node } answered { $key } = { $value } by itself, because it knew that its last write of { $key } had reached the tail.
    .concept = chain-replication
chain-says-read-after-asking = { $node } answered { $key } = { $value } only after asking the tail, because its own copy had a write that was not acknowledged yet.
    .concept = chain-replication
chain-says-read-dirty = { $node } answered { $key } = { $value } without knowing whether that write had reached the tail, so a later read elsewhere could return an older value.
    .short = Answered without asking
    .concept = linearizability
chain-says-refused = { $node } turned the request away because it was not in charge of it. Writes go to the head of the chain, and reads normally go to the tail.
    .short = Turned the client away
    .concept = chain-replication
chain-says-old-tail = { $node } has been dropped, and { $last } is now the tail. But { $node } has not heard this, so it still answers reads from a copy that misses new writes.
    .short = Does not know it is replaced
    .concept = lease
chain-says-tail-stopped = The tail, { $nodes }, is out of action. It answers no reads, and no write can get through the whole chain until it returns or is dropped.
    .short = The chain has lost its tail
    .concept = chain-replication
chain-says-head-stopped = The head, { $nodes }, is out of action, so no new write can enter the chain until it returns or is dropped. Reads at the tail do not depend on it.
    .short = No new writes
    .concept = chain-replication
chain-says-broken-link = { $node } cannot pass updates on to { $next }, so new writes get stuck there until the chain is repaired. Reads at the tail do not depend on that link.
    .short = Writes get stuck here
    .concept = chain-replication
chain-says-resent = When the chain changed, { $node } sent { $next } { $count ->
        [one] the write
       *[other] the { $count } writes
    } that the tail had not acknowledged, so that nothing would be lost in the gap.
    .short = Sent the open writes again
    .concept = chain-replication
chain-says-read-nothing = The read at { $node } found no value, because no write of { $key } had been applied there.
    .concept = replication
chain-says-service-stopped = The view service is out of action. The servers do not need it for requests, but until it is back, no server can be dropped or taken back in.
    .short = No server can be replaced
    .concept = membership
chain-says-service-restarted = The view service has restarted from its disk, and is watching the servers' pings again.
    .short = Back with its view
    .concept = crash-recovery
chain-says-silent = The view service gets no more pings from { $nodes }. It cannot tell a crash from a delay, so it waits for { $timeout } of silence before it drops a server.
    .short = Its pings are missing
    .concept = failure-detector
chain-says-no-successor = The view service gets no more pings from { $nodes }, and knows of no other server that has all the data. It keeps the current view rather than lose confirmed writes.
    .short = Cannot be replaced
    .concept = membership
chain-says-rejoining = { $node } has restarted and may have missed updates, so it is waiting for the view service to give it a place in a new view.
    .short = Waiting for a new view
    .concept = crash-recovery
chain-says-dropped = The view service heard nothing from { $server } for { $waited }, so it assumed a crash and began view { $view } without it.
    .short = Dropped after { $waited } of silence
    .concept = failure-detector
chain-says-no-view = The view service has no view on its disk yet.
    .concept = membership
chain-says-taken-back = { $server } got in touch again, so the view service included it in view { $view }. A server that may have missed writes joins at the end and gets a copy of the data.
    .short = Back in the chain
    .concept = membership
chain-says-view = { $servers ->
        [one] In view { $view }, { $first } is both head and tail, so no server could take over from it.
       *[other] In view { $view }, the chain runs through { $servers }. Writes enter at the head, { $first }, and end at the tail, { $last }.
    }
    .concept = chain-replication
chain-says-reads-anywhere = Every server in the chain may now answer reads, which takes load off the tail.
    .concept = chain-replication

chain-control-read_anywhere = Any server answers reads
chain-control-answer_early = The head confirms writes at once
chain-control-servers = Servers
chain-control-timeout_ms = Silence until a server is dropped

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
