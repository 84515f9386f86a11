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
pbft-says-too-many-traitors = { $nodes } are traitors, but { $replicas } replicas tolerate only { $f }. If both tell the same lie about a read, a client can believe it. It would take { $needed } replicas to outvote them.
    .concept = byzantine-fault
pbft-says-suspects = At least one replica wants a new primary. It has given up on the present one and asks to move to view { $view }. The next primary can take over once { $quorum } replicas ask for that.
    .concept = pbft
pbft-says-client-stopped = No requests come from { $nodes } for now. A client that is out of action does not affect the replicas, because clients do not vote.
    .short = Clients do not vote
    .concept = client-server
pbft-says-no-quorum = Too few replicas can reach each other. It takes { $quorum } to agree on a new request or a new primary, but no replica is in contact with more than { $count } of the { $all }, counting itself.
    .short = Reaches { $count }, needs { $quorum }
    .concept = quorum
pbft-says-enough-left = The primary { $node } still reaches enough replicas. It has lost contact with { $away }, but reaches { $count } of the { $all }, counting itself, and agreeing on a request takes only { $quorum }.
    .short = { $count } of { $all } are still enough
    .concept = quorum
pbft-says-needs-traitor = A traitor can now hold up requests by staying silent. Without { $away }, the primary { $node } reaches the { $quorum } replicas that must agree only if it counts a traitor.
    .short = Depends on a traitor's vote
    .concept = byzantine-fault
pbft-says-primary-away = The primary { $node } cannot reach enough replicas. The others notice this only when a request goes unanswered, and then vote to replace it.
    .short = The primary is out of reach
    .concept = pbft
pbft-says-primary-stays = The primary { $node } cannot reach enough replicas. It needs their votes to get a request agreed, but with these settings the others never replace it.
    .short = The primary is out of reach
    .concept = pbft
pbft-says-client-cut-off = The client { $node } cannot reach enough replicas. It is in contact with { $count ->
        [0] none
        [one] only one
       *[other] only { $count }
    }, but needs { $replies ->
        [one] a reply
       *[other] { $replies } matching replies
    } before it accepts a result.
    .short = Too few replicas in reach
    .concept = partition
pbft-says-traitor = { $node } is a traitor. It may vote for anything, stay silent, or lie to clients about what they read, and the others do not know this.
    .concept = byzantine-fault
pbft-says-traitor-leads = The primary { $node } is a traitor. It may tell the replicas different numbers for the same request, or tell them nothing.
    .concept = byzantine-fault
pbft-says-sizes = { $quorum } of the { $replicas } replicas must agree on each request. Their votes decide its place in the order, and a client believes { $replies ->
        [one] the first reply, even if it comes from a traitor
       *[other] a result once { $replies } replicas have sent it
    }.
    .concept = pbft

pbft-you-asked-write = You asked { $node } to write { $key } = { $value }.
pbft-you-asked-read = You asked { $node } to read { $key }.
pbft-journal-request-write = { $node } is asked to write { $key } = { $value }.
pbft-journal-request-read = { $node } is asked to read { $key }.
pbft-journal-request-append = { $node } is asked to append { $value } to { $key }.
pbft-journal-request-compare-and-set = { $node } is asked to set { $key } = { $value } if it has the expected value.
pbft-journal-answer-done = { $node } regards its request as done.
pbft-journal-answer-read = { $node } accepts the result: { $answer }.

pbft-control-f = Faults to tolerate (f)
pbft-control-traitor = Which replica is a traitor (0 for none)
pbft-control-believe_first = Clients believe the first reply
pbft-control-patience_ms = View change timeout
pbft-control-retry_ms = Retry timeout
pbft-control-checkpoint_every = Checkpoint interval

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

## What a new value of a control changes, and how to see it

pbft-changed-f = The system now tolerates { $value ->
        [one] one faulty replica
       *[other] { $value } faulty replicas
    }. That takes { $replicas } replicas, of which { $quorum } must agree on each request. Crash { $value ->
        [one] one
       *[other] { $value }
    } and write, then crash one more.
pbft-changed-traitor = { $value ->
        [0] No replica is chosen as the traitor. The replicas cannot know that, so { $quorum } of them still have to agree. Write, and follow the votes.
        [1] Replica 1, the first primary, is now a traitor. It may give a request different numbers, or none, until the others replace it. Write, and follow the votes.
       *[other] Replica { $value } is now a traitor. It may vote for anything or lie to the client, which waits for { $replies ->
                [one] only one reply
               *[other] { $replies } matching replies
            }. Read, and compare the replies.
    }
pbft-changed-believe_first = { $value ->
        [0] A client waits for { $replies } matching replies again. At least one of them comes from an honest replica.
       *[1] A client now believes the first reply. If a traitor is the fastest, the client believes a lie.
    } Make replica 3 a traitor, and read a few times.

## Decisions

pbft-decision-asks-all = { $node } sends its request to all replicas. It has had no result in the { $waited } since its last attempt. The replicas that receive the request can notice if the primary is not doing its job.
    .short = No result, so it asks everyone
    .concept = timeout
pbft-decision-commits = { $node } commits { $command } as number { $number }. { $count } replicas, including { $node }, say that they have prepared it, and that is a quorum.
    .short = Committed number { $number }
    .concept = pbft
pbft-decision-begins-view = { $node } becomes the primary of view { $view }. { $count } replicas want to enter that view, and { $node } is next in line.
    .short = The new primary
    .concept = pbft
pbft-decision-lies-to-client = The traitor { $node } sends { $whom } a wrong value. A client can detect such a lie only by comparing the replies of several replicas.
    .short = Sent a wrong value
    .concept = byzantine-fault
pbft-decision-believes = { $node } has enough matching replies for { $command }.
    .concept = pbft
pbft-decision-believes-first = { $node } believes the first reply, which comes from { $replica }. It does not wait for another replica to confirm the result of { $command }. The rule is broken on purpose.
    .concept = byzantine-fault
pbft-decision-finds-contradiction = { $node } catches the primary { $primary } contradicting itself.
    .concept = byzantine-fault
pbft-decision-takes-state = { $node } catches up to request { $number }. It has missed some requests, and adopts a state that a quorum has signed.
    .concept = pbft
pbft-decision-suspects = { $node } suspects the primary { $old }. It has waited { $waited } for a request to be executed, and wants to enter view { $view }.
    .concept = pbft
pbft-decision-waits-for-view = { $node } suspects the next primary, { $old }, as well. It has waited { $waited } for { $old } to start its view, and wants to enter view { $view }.
    .concept = pbft
pbft-decision-joins = { $node } joins the change to view { $view }. { $count } other replicas want a later view, which is more than the number of traitors that the system tolerates.
    .concept = pbft
pbft-decision-carries-over = { $node } keeps { $command } as number { $number }. It was prepared with that number in view { $view }, so it may already be committed.
    .concept = pbft
pbft-decision-fills = { $node } gives number { $number } to a request that does nothing. No request was reported as prepared with that number, but one was with a later number.
    .concept = pbft
pbft-decision-lies-about-number = { $number ->
        [none] The traitor { $node } tells { $whom } nothing about { $command }.
       *[other] The traitor { $node } tells { $whom } that { $command } is number { $number }.
    } It may tell each replica something different.
    .concept = byzantine-fault
pbft-decision-executes-early = { $node } executes { $command } before it is committed. A new primary could still give number { $number } to another request. The rule is broken on purpose.
    .concept = pbft
