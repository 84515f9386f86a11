# The texts of the playground.

## Leaders and elections

raft-says-no-leader = There is no leader at the moment. Each server waits for a random election timeout, and the first whose timeout runs out will ask the others for their votes.
    .concept = leader-election
raft-says-leader-is-down = { $node }, the leader of term { $term }, is down. The others can only notice that its heartbeats have stopped, so no write is accepted until an election timeout runs out and a new leader is elected.
    .short = No more heartbeats
    .concept = heartbeat
raft-says-election = { $node }'s election timeout ran out, so it has started an election for term { $term }. It needs { $needed } of { $servers } votes, including its own, to become the leader.
    .short = Needs { $needed } of { $servers } votes
    .concept = leader-election
raft-says-takes-over = The leader has asked { $node } to take over, so { $node } has started an election for term { $term } without waiting for its timeout.
    .concept = leader-election
raft-says-asks-before-election = { $node }'s election timeout ran out. Before it starts an election, it asks the others whether they would vote for it (PreVote).
    .concept = leader-election
raft-says-candidate-is-behind = { $node } is asking for votes in term { $term }, but { $voter } has refused, because its own log is more up to date. This rule keeps committed entries from being lost.
    .short = Its log is out of date
    .concept = leader-election
raft-says-candidate-in-minority = { $node } is trying to become the leader, but it needs { $needed } votes and reaches only { $reached } of { $servers } servers, counting itself.
    .short = Reaches { $reached }, needs { $needed }
    .concept = quorum
raft-says-no-majority = No leader can be elected, so no write is accepted. A leader needs { $needed } of { $servers } votes, but no server reaches more than { $reached }, counting itself.
    .concept = quorum
raft-says-leads = { $node } is the leader of term { $term }, so every write goes through it. It sends regular heartbeats to keep the other servers from starting an election.
    .concept = raft
raft-says-leads-alone = { $node } is the only server, so it is a majority by itself. If it crashes, nobody can take over.
    .concept = fault-tolerance
raft-says-leads-despite-loss = { $node } is the leader of term { $term }. The network is losing messages, so it repeats whatever is not acknowledged. A follower that misses too many heartbeats in a row will try to replace it.
    .concept = heartbeat
raft-says-heartbeats-are-rare = { $node } is the leader of term { $term }, but it sends a heartbeat only every { $heartbeat }, and a follower may give up on it after { $timeout }. So it can be replaced although it is healthy.
    .short = Heartbeats are too rare
    .concept = heartbeat
raft-says-leader-with-majority = The leader { $node } has lost contact with { $missing }. It still reaches { $reached } of { $servers } servers, counting itself, and a majority is enough to commit writes.
    .short = { $reached } of { $servers } are enough
    .concept = quorum
raft-says-took-over = { $node } has won the election for term { $term }. It has no contact with { $missing }, but it reaches { $reached } of { $servers } servers, counting itself, and a majority is enough to commit writes.
    .short = New leader, with { $reached } of { $servers }
    .concept = leader-election
raft-says-leader-in-minority = { $node } still thinks it is the leader, but it reaches only { $reached } of { $servers } servers, counting itself. It needs { $needed }, so it cannot commit a new write.
    .short = Reaches { $reached }, needs { $needed }
    .concept = quorum
raft-says-leader-is-paused = { $node }, the leader of term { $term }, is paused and sends no heartbeats. To the other servers, that looks just like a crash.
    .short = No more heartbeats
    .concept = partial-failure
raft-says-leader-is-outdated = { $node } still thinks it leads term { $term }, but { $others } { $others ->
        [one] has
       *[other] have
    } moved on to a later term. It will step down when it learns of that term.
    .short = Its term is over
    .concept = term
raft-says-two-leaders = There are two leaders: { $node } in term { $term } and { $new } in term { $newer }. This is safe, because { $others } now { $others ->
        [one] rejects
       *[other] reject
    } term { $term }, which leaves { $node } without a majority.
    .short = Old leader, without a majority
    .concept = term
raft-says-stepped-down = { $node } stepped down as leader when it learned from { $from } that term { $term } had begun.
    .short = Stepped down
    .concept = term

## Requests and logs

raft-says-not-the-leader = { $node } turned the client away, because it was not the leader when the request arrived. The client has to ask again.
    .short = Refused the request
    .concept = raft
raft-says-write-is-copied = { $node } has added { $key } = { $value } to its log. It answers the client only once it knows that { $needed } of { $servers } servers have stored the entry.
    .short = Waits for { $needed } copies
    .concept = replicated-log
raft-says-write-waits = The write { $key } = { $value } is in { $node }'s log, but the client has had no answer, because the entry must be confirmed by { $needed } servers.
    .short = Reaches { $reached }, needs { $needed }
    .concept = commit
raft-says-write-is-committed = The write { $key } = { $value } is committed: a majority stored it, and then { $node } answered the client.
    .short = { $key } = { $value } is committed
    .concept = commit
raft-says-read-waits = Before { $node } answers the read, { $needed } of { $servers } servers must confirm that it is still the leader. Otherwise its value of { $key } might be out of date.
    .short = The read waits for a majority
    .concept = linearizability
raft-says-read-is-answered = { $found ->
        [none] { $node } answered the read: none of the entries that it had applied sets { $key }.
       *[other] { $node } answered the read with { $key } = { $found }, the result of the entries that it had applied.
    }
    .concept = state-machine
raft-says-entries-are-replaced = { $count ->
        [one] { $node } has deleted an entry that conflicted with the log of the leader { $leader }. It was never committed, so no client was told that it had succeeded.
       *[other] { $node } has deleted { $count } entries that conflicted with the log of the leader { $leader }. They were never committed, so no client was told that they had succeeded.
    }
    .short = Its log was overwritten
    .concept = replicated-log
raft-says-restarted = { $node } restarted as a follower, with the term and the log that it found on its disk. It relies on the leader for any entries that it missed.
    .concept = crash-recovery
raft-says-falls-behind = { $node } is out of contact with { $leader }, and its log ends { $count ->
        [one] one entry
       *[other] { $count } entries
    } short of what has been committed.
    .concept = replicated-log

## Violations

raft-says-two-leaders-in-one-term = { $node } became the second leader of term { $place }. Raft must never allow that, because both could commit different entries at the same index.
    .concept = term
raft-says-leader-lacks-entry = { $node } became the leader although its log lacked a committed entry. A leader overwrites the other logs with its own, so a committed write can be lost.
    .concept = commit
raft-says-stale-read = { $node } answered a read with an old value, although a newer write had been confirmed before the read began.
    .concept = linearizability

## Controls, buttons and goals

raft-control-servers = Servers
raft-control-heartbeat_ms = Time between heartbeats

raft-button-write = Write x = { $value } at { $node }
raft-button-write-at-old-leader = Write x = { $value } at old leader { $node }
raft-button-read = Read x at { $node }

raft-goal-new-leader = Get another server elected
    .hint = Crash the leader, and watch the election timeouts of the others.
    .shows = Any majority can elect a leader, so the cluster does not depend on one particular server.
raft-goal-two-leaders = Have two leaders at the same time
    .hint = Cut the leader off from most of the others, but leave it running.
    .shows = A leader cannot tell that it has been replaced. That is safe, because the majority that elected the new leader rejects the old term.
raft-goal-overwrite = Make a server delete an entry from its log
    .hint = Cut the leader off and send it a write. Heal the network once the others have a new leader.
    .shows = Being in a log is not enough. An entry is safe only once it is committed.
