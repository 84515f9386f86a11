# The texts of the playground. An explanation is a headline and one sentence with its reason.

## Leaders and elections

raft-says-no-leader = There is no leader. A server becomes the leader once a majority has voted for it.
    .concept = leader-election
raft-says-no-leader-without-all = There is no leader. With this changed rule, a candidate needs the votes of all servers.
    .concept = leader-election
raft-says-vote-is-split = The vote is split, so term { $term } has no leader. { $candidates } have shared the votes, and none of them has the { $needed } that it takes to win.
    .short = split vote
    .concept = leader-election
raft-says-leader-is-down = { $node }, the leader of term { $term }, is down. The others will only notice when an election timeout runs out.
    .short = no more heartbeats
    .concept = heartbeat
raft-says-candidate-in-minority = { $node } cannot reach enough voters. It needs { $needed } votes, but reaches only { $reached } of the { $servers } servers.
    .concept = quorum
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
raft-says-no-majority = No leader can be elected. That takes { $needed } of { $servers } votes, but no server reaches more than { $reached }, counting itself.
    .concept = quorum
raft-says-leads = { $node } is the leader of term { $term }. Every write goes through it, and it sends heartbeats to prevent elections.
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
raft-says-leader-out-of-contact = { $node } has lost contact with { $missing }. It reaches { $reached } of the { $servers } servers, and a majority is { $needed }.
    .concept = quorum
raft-says-leader-in-minority = { $node } cannot commit anything new. It still thinks it is the leader, but it reaches only { $reached } of the { $servers } { $list ->
        [old] old members
        [new] new members
       *[all] servers
    }.
    .concept = quorum
raft-says-leader-is-paused = The leader { $node } is paused. It sends no heartbeats, so to the others it looks as if it had crashed.
    .short = no more heartbeats
    .concept = partial-failure
raft-says-leader-is-outdated = { $node } still thinks it leads term { $term }. But { $others } { $others ->
        [one] is
       *[other] are
    } already in a later term.
    .short = its term is over
    .concept = term
raft-says-two-leaders = There are two leaders, { $node } and { $new }. { $node } can commit nothing new, because { $others } now { $others ->
        [one] rejects
       *[other] reject
    } its old term.
    .short = has no majority
    .concept = term

## Requests and logs

raft-says-write-waits = { $node } cannot commit { $key } = { $value }. It still thinks it is the leader, but it reaches only { $reached } of the { $servers } servers.
    .concept = commit
raft-says-read-waits = { $node } cannot answer the read yet. First { $needed } of { $servers } servers must confirm that it is still the leader.
    .short = waits for a majority
    .concept = linearizability
raft-says-falls-behind = { $node } is falling behind. It is out of contact with { $leader }, and lacks { $count ->
        [one] one committed entry
       *[other] { $count } committed entries
    }.
    .short = misses new entries
    .concept = replicated-log
raft-says-caught-up = { $node } catches up. The leader { $leader } has sent it the committed entries that it was missing.
    .short = caught up
    .concept = replicated-log
raft-says-snapshot-starts-over = { $node } has had to start its snapshot over { $count } times. Each time, the leader began to send another snapshot before the last one had fully arrived.
    .short = started over { $count } times
    .concept = replicated-log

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
raft-says-write-is-committed = { $node } commits { $yours ->
        [1] your
       *[0] the
    } { $writes ->
        [one] write { $writes }
       *[other] writes { $writes }
    }. A majority has stored the log up to index { $index }.
    .short = stored by a majority
    .concept = commit
raft-says-write-is-counted = { $node } commits { $yours ->
        [1] your
       *[0] the
    } { $writes ->
        [one] write { $writes }
       *[other] writes { $writes }
    }. It counts enough copies up to index { $index }, but it cannot see what is really on the other disks.
    .concept = commit
raft-says-write-is-deleted = { $node } deletes { $yours ->
        [1] your
       *[0] the
    } { $writes ->
        [one] write { $writes }. It was
       *[other] writes { $writes }. They were
    } never committed, and conflicted with the log of the leader { $leader }.
    .short = deleted { $writes }
    .concept = replicated-log
raft-says-votes-again = { $node } votes a second time in term { $term }, for { $candidate }. It had already voted for { $first }.
    .concept = leader-election
raft-says-property-is-violated = This run has violated the property “{ $property }”. It says: { $lost ->
        [0] { $rule }
       *[other] { $statement }
    }
    .concept = safety-liveness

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
                [0] Once the change is complete, neither of them may fail. Crash one, and then write.
                [one] Once the change is complete, one server may fail. Crash one and write, then crash a second and write again.
               *[other] Once the change is complete, { $may_fail } servers may fail. Crash { $may_fail } and write, then crash one more and write again.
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
raft-journal-answer-done = { $node } tells the client that its request is done.

## Decisions

raft-decision-stands = { $node } starts an election for term { $term }. Its election timeout has run out after { $waited }, because no leader has reset it.
    .concept = leader-election
    .early = { $node } starts an election for term { $term }. Its election timeout has run out.
raft-decision-stands-again = { $node } has not won, and tries again in term { $term }. It did not get a majority of the votes within { $waited }.
    .concept = leader-election
    .early = { $node } has not won, and tries again in term { $term }. Its election timeout ran out before it had a majority of the votes.
raft-decision-stands-encouraged = { $node } starts an election for term { $term }. Enough servers have said that they would vote for it.
    .concept = leader-election
raft-decision-stands-told = { $node } starts an election for term { $term }. Its leader has told it to take over (TimeoutNow).
    .concept = leader-election
raft-decision-asks-first = { $node } asks whether it could win an election (PreVote). Its election timeout has run out after { $waited }, but it stays in term { $term } meanwhile.
    .concept = leader-election
    .early = { $node } asks whether it could win an election (PreVote). Its election timeout has run out, but it stays in term { $term } meanwhile.
raft-decision-leads = { $node } wins the election for term { $term }. It has the votes of { $votes } of { $servers } servers.
    .concept = leader-election
raft-decision-yields = { $node } stops trying to become leader. { $leader } has won term { $term }, so { $node } becomes a follower.
    .concept = leader-election
raft-decision-gives-up = { $node } stops trying to become leader. It has learned from { $from } that term { $term } has begun.
    .concept = term
raft-decision-steps-down = { $node } steps down as leader. It has learned from { $from } that term { $term } has begun.
    .short = stepped down
    .concept = term
raft-decision-loses-touch = { $node } steps down as leader. It has not heard from a majority for at least { $longest } (CheckQuorum).
    .concept = quorum
raft-decision-refuses-vote-given = { $node } refuses { $candidate }, because it has already voted. Its vote in term { $term } went to { $other }, and a server votes only once per term.
    .concept = leader-election
raft-decision-refuses-vote-log = { $node } refuses { $candidate }, whose log is behind. { $candidate } might lack a committed entry, so it gets no vote from { $node } in term { $term }.
    .concept = leader-election
raft-decision-refuses-vote-length = { $node } refuses { $candidate }, whose log is too short.
    .concept = leader-election
raft-decision-would-not-leader = { $node } would not vote for { $candidate }. It believes that there still is a leader.
    .concept = leader-election
raft-decision-would-not-log = { $node } would not vote for { $candidate }. Its own log is more up to date.
    .concept = leader-election
raft-decision-pays-no-heed = { $node } ignores the election of { $candidate }. It believes that there still is a leader.
    .concept = leader-election
raft-decision-commits = { $node } commits its log up to index { $index }. It counts enough copies.
    .concept = commit
raft-decision-commits-alone = { $node } commits index { $index } on its own.
    .concept = commit
raft-decision-commits-old-term = { $node } commits index { $index }, from the older term { $old }.
    .concept = commit
raft-decision-holds-back = { $node } does not commit index { $index } yet. It knows of enough copies, but the entry is from term { $old }, and a leader counts copies only for entries of its own term.
    .concept = commit
raft-decision-overwrites = { $node } deletes its log from index { $first } on. A follower makes its log match what the leader { $leader } sends.
    .concept = replicated-log
raft-decision-skips-duplicate = { $node } does not apply a repeated command.
    .concept = state-machine
raft-decision-repeats = { $node } applies a command a second time.
    .concept = state-machine
raft-decision-takes-snapshot = { $node } takes a snapshot up to index { $index }.
    .concept = replicated-log
raft-decision-sends-snapshot = { $node } sends { $follower } its snapshot. The next entry for { $follower } is no longer in the log of { $node }.
    .concept = replicated-log
raft-decision-installs-snapshot = { $node } installs the snapshot from { $leader }. It takes the place of the log up to index { $index }.
    .short = got a snapshot
    .concept = replicated-log
raft-decision-refuses-chunk = { $node } refuses a chunk of a snapshot.
    .concept = replicated-log
raft-decision-goes-back = { $node } sends { $follower } part of its snapshot again.
    .concept = replicated-log
raft-decision-discards-chunks = { $node } discards an unfinished snapshot.
    .concept = replicated-log
raft-decision-changes = For { $node }, the voters are now { $group }. A configuration applies as soon as it is appended, here at index { $index }, even before it is committed.
    .concept = raft
raft-decision-changes-jointly = { $node } now needs majorities of the old and new members.
    .concept = raft
raft-decision-catches-up = { $node } lets the new servers catch up first.
    .concept = raft
raft-decision-has-open-change = { $node } refuses to change the members.
    .concept = raft
raft-decision-is-too-early = { $node } refuses to change the members.
    .concept = raft
raft-decision-refuses-change = { $node } refuses to change the members.
    .concept = raft
raft-decision-is-too-slow = { $node } refuses to change the members.
    .concept = raft
raft-decision-is-silent = { $node } refuses to change the members.
    .concept = raft
raft-decision-leaves = { $node } steps down, because it is no longer a member.
    .concept = raft
raft-decision-leaves-at-once = { $node } steps down before its removal is committed.
    .concept = raft
raft-decision-hands-over = { $node } starts to hand the leadership to { $to }. It takes no requests from clients meanwhile.
    .concept = leader-election
raft-decision-gives-up-transfer = { $node } aborts the transfer to { $to }.
    .concept = leader-election
