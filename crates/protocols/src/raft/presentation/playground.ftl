# The texts of the playground. An explanation is a headline and one sentence with its reason.

## Leaders and elections

raft-says-no-leader = There is no leader. The first server whose election timeout runs out will ask the others for their votes.
    .concept = leader-election
raft-says-leader-is-down = { $node }, the leader of term { $term }, is down. The others will only notice when an election timeout runs out.
    .short = no more heartbeats
    .concept = heartbeat
raft-says-election = { $node } is asking for votes in term { $term }. Its election timeout ran out, and it needs { $needed } of { $servers } votes to become the leader.
    .concept = leader-election
raft-says-takes-over = { $node } is asking for votes in term { $term }. The leader told it to take over without waiting for its timeout.
    .concept = leader-election
raft-says-asks-before-election = { $node } is checking whether it could win. It starts an election only if a majority would vote for it (PreVote).
    .concept = leader-election
raft-says-candidate-is-behind = { $voter } refuses to vote for { $node }. Its own log is more up to date, so { $node } might lack a committed entry.
    .short = its log is behind
    .concept = leader-election
raft-says-candidate-in-minority = { $node } cannot reach enough voters. It needs { $needed } votes, but reaches only { $reached } of the { $servers } servers.
    .concept = quorum
raft-says-split-vote = The vote in term { $term } is split between { $nodes }. No candidate can get { $needed } votes, because a server votes only once per term, so it takes another election.
    .short = cannot get { $needed } votes
    .concept = leader-election
raft-says-disrupts = { $node } disrupted the healthy leader { $old }. It got no heartbeats over the cut link and started an election, whose higher term makes a leader step down. { $leader ->
        [none] Term { $term } has no leader yet.
       *[other] Now { $leader } leads term { $term }.
    }
    .concept = leader-election
raft-says-disrupts-on-return = { $node } came back and made the leader { $old } step down. While it was cut off, it had raised its term in elections that it could not win. { $leader ->
        [none] Term { $term } has no leader yet.
       *[other] Now { $leader } leads term { $term }.
    }
    .concept = leader-election
raft-says-keeps-leading = { $node } stays the leader of term { $term }. { $rival } gets no heartbeats and wants an election, but servers that still hear the leader do not support it.
    .concept = leader-election
raft-says-vote-was-split = The vote in term { $term } was split between { $nodes }. A server votes only once per term, and no candidate got a majority.
    .concept = leader-election
raft-says-lost-by-log = { $node } lost the election for term { $term }, because its log was behind. A server with a more up-to-date log refuses its vote, which protects committed entries.
    .concept = leader-election
raft-says-lost-to-rival = { $node } lost the election for term { $term }, because { $winner } got a majority first. A server votes only once per term.
    .concept = leader-election
raft-says-lost-by-delay = { $node } lost the election for term { $term }, because its votes were lost or came too late. A vote counts only if it arrives before the candidate gives up.
    .concept = leader-election
raft-says-lost-by-count = { $node } lost the election for term { $term } with only { $votes } of the { $needed } votes it needed. The other servers did not get its request in time, or did not support it.
    .concept = leader-election
raft-says-no-majority = No leader can be elected. That takes { $needed } of { $servers } votes, but no server reaches more than { $reached }, counting itself.
    .concept = quorum
raft-says-won-election = { $node } won the election for term { $term }. It had the votes of { $votes } of { $servers } servers, which is a majority.
    .concept = leader-election
raft-says-leads = { $node } is the leader of term { $term }. Every write goes through it, and its heartbeats keep the others from starting an election.
    .concept = raft
raft-says-leads-alone = { $node } leads alone. It is a majority by itself, but nobody can take over if it crashes.
    .concept = fault-tolerance
raft-says-leads-despite-loss = { $node } leads although messages are being lost. It sends each entry again until the follower acknowledges it.
    .concept = heartbeat
raft-says-heartbeats-are-rare = { $node } may be replaced although it is healthy. It sends a heartbeat every { $heartbeat }, but a follower may give up after { $timeout }.
    .short = heartbeats are too rare
    .concept = heartbeat
raft-says-leader-with-majority = { $node } can still commit writes. It has lost contact with { $missing }, but { $reached } of { $servers } servers are a majority.
    .concept = quorum
raft-says-took-over = { $node } has taken over as leader. It has no contact with { $missing }, but { $reached } of { $servers } servers are enough to commit writes.
    .concept = leader-election
raft-says-leader-in-minority = { $node } cannot commit new writes. It still thinks it is the leader, but it reaches only { $reached } of the { $servers } servers.
    .concept = quorum
raft-says-leader-is-paused = The leader { $node } is paused. It sends no heartbeats, so to the others it looks as if it had crashed.
    .short = no more heartbeats
    .concept = partial-failure
raft-says-leader-is-outdated = { $node } still thinks it leads term { $term }. It has not heard that { $others } { $others ->
        [one] is
       *[other] are
    } in a later term.
    .short = its term is over
    .concept = term
raft-says-two-leaders = There are two leaders, { $node } and { $new }. This is safe, because { $others } now { $others ->
        [one] rejects
       *[other] reject
    } { $node }'s old term.
    .short = has no majority
    .concept = term
raft-says-stepped-down = { $node } stepped down as leader. It learned from { $from } that term { $term } had begun.
    .short = stepped down
    .concept = term

## Requests and logs

raft-says-not-the-leader = { $leader ->
        [none] { $node } turned the client away, so the request failed. Only the leader takes requests, and the client has to ask again.
       *[other] { $node } redirected the client to { $leader }. That is the last leader it heard from. Only a running leader takes requests, so the client has to ask again.
    }
    .short = refused the request
    .concept = raft
raft-says-write-is-copied = { $node } is copying { $key } = { $value } to the others. It answers the client once { $needed } of { $servers } servers have stored the entry.
    .concept = replicated-log
raft-says-write-waits = { $node } cannot commit { $key } = { $value }. It still thinks it is the leader, but it reaches only { $reached } of the { $servers } servers.
    .concept = commit
raft-says-write-is-committed = { $node } committed { $yours ->
        [1] your write
       *[0] the write
    } { $key } = { $value }. A majority had stored it, so the client got its answer.
    .short = stored by a majority
    .concept = commit
raft-says-read-waits = { $node } cannot answer the read yet. First { $needed } of { $servers } servers must confirm that it is still the leader.
    .short = waits for a majority
    .concept = linearizability
raft-says-read-is-answered = { $found ->
        [none] { $node } answered that { $key } is not set. None of the entries that it had applied sets it.
       *[other] { $node } answered the read with { $key } = { $found }. That is the result of the entries that it had applied.
    }
    .concept = state-machine
raft-says-write-is-deleted = { $nodes } deleted { $yours ->
        [1] your
       *[0] the
    } { $writes ->
        [one] write { $writes }. It was
       *[other] writes { $writes }. They were
    } never committed, and conflicted with the log of the leader { $leader }{ $waiting ->
        [0] .
       *[1] . No answer will come, because a leader that steps down forgets its clients.
    }
    .short = deleted { $writes }
    .concept = replicated-log
raft-says-entries-are-replaced = { $nodes } deleted { $count ->
        [one] a log entry
       *[other] { $count } log entries
    }. A follower makes its log match what the leader sends, and the leader was { $leader }.
    .short = its log was overwritten
    .concept = replicated-log
raft-says-restarted = { $node } restarted as a follower. It found its term and log on disk, and relies on the leader for anything that it missed.
    .short = its disk survived
    .concept = crash-recovery
raft-says-falls-behind = { $node } is falling behind. It is out of contact with { $leader }, and lacks { $count ->
        [one] one committed entry
       *[other] { $count } committed entries
    }.
    .short = misses new entries
    .concept = replicated-log
raft-says-caught-up = { $node } caught up. The leader { $leader } sent it the committed entries that it was missing.
    .short = caught up
    .concept = replicated-log
raft-says-snapshot-starts-over = { $node } has had to start its snapshot over { $count } times. Each time, the leader began to send another snapshot before the last one had fully arrived.
    .short = started over { $count } times
    .concept = replicated-log

## Membership

raft-says-changes-members = { $node } is changing the cluster's membership. The new list of servers is a log entry, which must be committed like a write.
    .short = changes the membership
    .concept = raft
raft-says-server-joined = { $server } joined the cluster. The leader { $node } committed the new list of servers, so { $server } now counts towards a majority.
    .short = the new server
    .concept = raft
raft-says-server-left = { $server } left the cluster. The new list of servers is committed, so only the others count towards a majority.
    .concept = raft
raft-says-members-changed = The cluster now consists of { $server }. The leader committed the new list of servers, so only these count towards a majority.
    .concept = raft

## Violations

raft-says-two-leaders-in-one-term = { $node } became the second leader of term { $place }. Both leaders could now commit different entries at the same index.
    .short = a second leader
    .concept = term
raft-says-leader-lacks-entry = { $node } was elected without a committed entry. A leader overwrites the other logs, so a committed write can be lost.
    .short = lacked a committed entry
    .concept = commit
raft-says-stale-read = { $node } answered a read with an old value. A newer write had been confirmed before the read began.
    .short = returned an old value
    .concept = linearizability

## Requests in the journal

raft-you-asked-write = You asked { $node } to write { $key } = { $value }.
raft-you-asked-read = You asked { $node } to read { $key }.
raft-you-resized-add = You asked { $node } to add { $server }.
raft-you-resized-remove = You asked { $node } to remove { $server }.
raft-you-resized-voters = You asked { $node } to change the cluster to { $voters }.

## Controls, buttons and goals

raft-control-servers = Servers
raft-control-heartbeat_ms = Heartbeat
raft-control-batch = Batch size
raft-control-window = Pipeline window
raft-control-read_mode = Reads
raft-control-clock_bound_percent = Clock drift bound (%)
raft-control-group = Voters at the start
raft-control-spares = Servers that can be added
raft-control-pre_vote = PreVote
raft-control-check_quorum = CheckQuorum
raft-control-snapshot_every = Entries per snapshot
raft-control-joint = Joint consensus
raft-control-catch_up = Catch up before voting
raft-control-chunk = Snapshot chunk size
raft-control-parallel_writes = Parallel disk writes
raft-control-no-leader = Only a leader can add or remove servers, so this change waits until one is elected.
raft-control-no-majority = The leader cannot reach a majority, so this change waits until it can.
raft-control-change-under-way = The previous change is not committed yet. This one follows as soon as it is.
raft-control-leader-is-new = A new leader must commit an entry first. This change follows as soon as it has.
raft-control-too-many-leave = This change waits until enough of the remaining servers can be reached to commit it.
raft-control-one-at-a-time = Without joint consensus, servers join and leave one at a time.

raft-button-write = Write x = { $value } at { $node }
    .short = Write
raft-button-write-at-old-leader = Write x = { $value } at old leader { $node }
    .short = Write at old leader
raft-button-write-at-new-leader = Write x = { $value } at new leader { $node }
    .short = Write at new leader
raft-button-read = Read x at { $node }
    .short = Read

raft-goal-new-leader = Get another server elected
    .hint = Crash the leader, and watch the election timeouts of the others.
    .shows = Any majority can elect a leader, so the cluster does not depend on one particular server.
raft-goal-two-leaders = Have two leaders at the same time
    .hint = Cut the leader off from most of the others, but leave it running.
    .shows = A leader cannot tell that it has been replaced. That is safe, because the majority that elected the new leader rejects the old term.
raft-goal-overwrite = Make a server delete an entry from its log
    .hint = Cut the leader off and send it a write. Heal the network once the others have a new leader.
    .step-2 = Send a write to the leader that is cut off.
    .step-3 = Heal the network once the others have a new leader.
    .shows = Being in a log is not enough. An entry is safe only once it is committed.

## What a new value of a control changes, and how to see it

raft-changed-servers = { $value ->
        [one] A single server is a majority by itself. It commits without waiting for anyone, but nobody can take over. Crash it, and then write.
       *[other] With { $value } servers, a majority is { $majority }. { $may_fail ->
                [0] So neither of them may fail. Crash one, and then write.
                [one] So one server may fail. Crash one and write, then crash a second and write again.
               *[other] So { $may_fail } servers may fail. Crash { $may_fail } and write, then crash one more and write again.
            }
    }
raft-changed-heartbeat_ms = The leader now sends a heartbeat every { $value }. { $vs_election_min_ms ->
        [below] Followers wait at least { $election_min_ms }, so { $vs_before ->
                [below] they can miss more heartbeats before they start an election, but there are more messages
               *[above] there are fewer messages, but it takes fewer lost heartbeats to start an election
            }. Raise the loss to see it.
       *[other] Followers give up after { $election_min_ms } to { $election_max_ms }, so they may start an election although the leader is healthy. Watch their timeouts and the term.
    }
raft-changed-loss = { $value ->
        [0] The network no longer loses messages at random. The leader sends again whatever a follower has missed. Write, and watch the logs become equal.
       *[other] From now on, { $value } % of the messages are lost. The leader sends lost entries again, but a follower that hears nothing for { $election_min_ms } to { $election_max_ms } starts an election. That is now { $vs_before ->
                [below] less
               *[above] more
            } likely. Write, and watch the timeouts.
    }
raft-changed-latency = From now on, a message takes up to { $value }. { $vs_half_timeout_ms ->
        [below] A write needs a round trip of up to { $round_trip_ms }, so it is committed { $vs_before ->
                [below] sooner
               *[above] later
            } than before. Write, and watch the replies come back.
       *[other] { $vs_election_min_ms ->
                [below] A round trip can take { $round_trip_ms }, and an election timeout as little as { $election_min_ms }, so a candidate may give up before its votes arrive
               *[other] An election timeout can be as short as { $election_min_ms }, so followers may give up before a new leader's first heartbeat arrives
            }. Crash the leader, and count the terms.
    }
