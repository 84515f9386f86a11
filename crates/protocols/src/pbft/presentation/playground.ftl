# The texts of the playground.

pbft-says-different-orders = { $node } and { $other } executed different requests as number { $place }. Their quorums had no replica in common that was honest and remembered its vote.
    .concept = byzantine-fault
pbft-says-executed-early = { $node } and { $other } executed different requests as number { $place }. Replicas skip the commit phase here, so a new primary can reuse a number that one of them has executed.
    .concept = pbft
pbft-says-fooled = { $node } believed a wrong result. It waits for only { $replies ->
        [one] one reply, so a single faulty replica was
       *[other] { $replies } matching replies, so that many faulty replicas were
    } enough to fool it.
    .short = Believed a wrong result
    .concept = byzantine-fault
pbft-says-asks = { $node } has sent its request to { $primary }, which it takes to be the primary. The primary's job is to give each request a number.
    .concept = pbft
pbft-says-numbered = { $node } has given the request number { $number }. A primary might lie, so the replicas compare what they were told until { $quorum } of them agree.
    .short = Pre-prepare: number { $number }
    .concept = pbft
pbft-says-prepared = { $node } has seen { $count } replicas agree on the request's number. A second round of votes is meant to make that number survive a change of primary.
    .short = Prepared number { $number }
    .concept = pbft
pbft-says-committed = The request is committed as number { $number }, so the replicas can execute it. The client is waiting for { $replies ->
        [one] the first reply
       *[other] { $replies } matching replies
    }.
    .short = Committed number { $number }
    .concept = pbft
pbft-says-asks-all = { $node } got no result within { $waited }, so it now sends its request to all replicas. Those that receive it can then notice if the primary is not doing its job.
    .short = No result, so it asks everyone
    .concept = timeout
pbft-says-written = { $node } regards the write { $key } = { $value } as done, because { $replies ->
        [one] one replica said so
       *[other] { $replies } replicas gave it the same reply
    }.
    .concept = pbft
pbft-says-read = { $node } accepted { $key } = { $value } as the result of its read, because { $replies ->
        [one] that was the first reply to arrive
       *[other] { $replies } replicas gave it that same reply
    }.
    .concept = pbft
pbft-says-read-nothing = { $node } accepted that { $key } has no value, because { $replies ->
        [one] that was the first reply to arrive
       *[other] { $replies } replicas gave it that same reply
    }.
    .concept = pbft
pbft-says-refused = { $node } is a replica, and takes requests only from the client nodes.
    .short = Turned the request away
    .concept = pbft
pbft-says-lied = The traitor { $node } sent { $whom } a wrong value. A lie is believed only if { $replies ->
        [one] it arrives first
       *[other] { $replies } replicas tell it
    }.
    .short = Sent a wrong value
    .concept = byzantine-fault
pbft-says-suspects = At least one replica has given up on the primary and wants to move to view { $view }. The next primary can take over once { $quorum } replicas ask for that.
    .concept = pbft
pbft-says-new-view = { $node } became the primary of view { $view }, because { $count } replicas had given up on the previous one and it was next in line.
    .short = The new primary
    .concept = pbft
pbft-says-restarted = { $node } has restarted with all its earlier votes on disk, so the crash cannot make it contradict itself. It can fetch what it missed from the others.
    .short = Back with its disk
    .concept = crash-recovery
pbft-says-client-stopped = With { $nodes } out of action, no requests come from there. The replicas are not affected, because clients do not vote.
    .short = Clients do not vote
    .concept = client-server
pbft-says-no-quorum = No replica is in contact with more than { $count } of the { $all }, counting itself. It takes { $quorum } to agree on a new request or a new primary.
    .short = Reaches { $count }, needs { $quorum }
    .concept = quorum
pbft-says-enough-left = The primary { $node } has lost contact with { $away }, but still reaches { $count } of the { $all } replicas, counting itself. Agreeing on a request takes only { $quorum }.
    .short = { $count } of { $all } are still enough
    .concept = quorum
pbft-says-needs-traitor = Without { $away }, the primary { $node } reaches a quorum of { $quorum } only by counting a traitor, which can hold up requests by staying silent.
    .short = Depends on a traitor's vote
    .concept = byzantine-fault
pbft-says-primary-away = The primary { $node } is no longer in contact with a quorum. The others notice this only when a request goes unanswered, and then vote to replace it.
    .short = The primary is out of reach
    .concept = pbft
pbft-says-primary-stays = The primary { $node } is no longer in contact with a quorum, and with these settings the others never replace it.
    .short = The primary is out of reach
    .concept = pbft
pbft-says-client-cut-off = { $node } is in contact with { $count ->
        [0] no replica
        [one] only one replica
       *[other] only { $count } replicas
    }, but needs { $replies ->
        [one] a reply
       *[other] { $replies } matching replies
    } before it accepts a result.
    .short = Too few replicas in reach
    .concept = partition
pbft-says-traitor = { $node } is a traitor: it may vote for anything, stay silent, or lie to clients about what they read. The others do not know this.
    .concept = byzantine-fault
pbft-says-traitor-leads = The primary { $node } is a traitor. It may tell the replicas different numbers for the same request, or tell them nothing.
    .concept = byzantine-fault
pbft-says-sizes = Of the { $replicas } replicas, { $quorum } must agree on the order of requests, and a client believes { $replies ->
        [one] the first reply, even if it comes from a traitor
       *[other] a result once { $replies } of them have sent it
    }.
    .concept = pbft

pbft-control-f = Faults to tolerate (f)
pbft-control-traitor = Which replica is a traitor (0 for none)
pbft-control-believe_first = Clients believe the first reply

pbft-button-write = Write x = { $value }
pbft-button-read = Read x

pbft-goal-new-primary = Get the primary replaced
    .hint = Crash the primary, then write and wait.
    .shows = Replicas only watch whether the primary gets requests done, so they treat a crashed one and a lying one alike.
pbft-goal-outvote = Read the right value although a replica lies
    .hint = Make replica 3 a traitor, then read.
    .shows = Among f + 1 matching replies, at least one comes from an honest replica.
pbft-goal-fool = Make the client believe a lie
    .hint = Make replica 3 a traitor and let clients believe the first reply. Read until the traitor is the fastest.
    .shows = Agreement among the replicas is no help to a client that trusts a single one of them.
