# The texts of the playground.

multipaxos-says-stale-read = { $node } answered a read with an old value. It trusted its own memory, and did not know that a newer write had been chosen.
    .short = Returned an old value
    .concept = linearizability
multipaxos-says-forgot-promise = { $node } forgot a promise. That leaves it free to accept commands in a ballot that it had promised to refuse.
    .short = Forgot its promise
    .concept = crash-recovery
multipaxos-says-shared-ballot = Two different commands were proposed under one ballot number. Both are for the same slot of the log, and since neither number is higher, the servers cannot tell which should give way.
    .concept = ballot
multipaxos-says-two-commands = Two different commands were chosen for one slot. Each slot of the log must hold a single command, but a later leader did not adopt the command of an earlier one.
    .concept = multi-paxos
multipaxos-says-applied-twice = A request took effect twice at { $node }. It was repeated, and was not recognised as one that had already been applied.
    .short = Applied a request twice
    .concept = idempotency
multipaxos-says-old-leader = { $node } still thinks that it is the leader. It has ballot { $ballot }, and has not heard that another server has won enough promises with a higher ballot.
    .short = Still thinks it leads
    .concept = ballot
multipaxos-says-leads = { $node } is the leader, with ballot { $ballot }. It collected promises once for all slots of the log (phase 1), so a new command only has to be accepted by { $enough } of { $all ->
        [one] one server
       *[other] the { $all } servers
    } (phase 2).
    .concept = multi-paxos
multipaxos-says-enough-left = The leader { $node } still reaches enough servers. It has lost contact with { $away }, but reaches { $count } of the { $all }, counting itself, and a command needs only { $enough }.
    .concept = quorum
multipaxos-says-leader-is-outbid = { $node } still thinks that it is the leader. It has ballot { $ballot }, but { $others } { $others ->
        [one] has
       *[other] have
    } promised a higher ballot and will refuse its commands.
    .short = has been outbid
    .concept = ballot
multipaxos-says-leader-cut-off = { $node } cannot get new commands chosen. It still thinks that it is the leader, but it reaches only { $count } of the { $all } servers, counting itself, and a command needs { $enough }.
    .concept = quorum
multipaxos-says-leader-paused = The leader { $node } is paused. It sends no heartbeats, and the others cannot tell this from a crash, so they try to replace it when their timeouts run out.
    .short = Sends no heartbeats
    .concept = failure-detector
multipaxos-says-leader-down = The last leader, { $node }, is down. No request can be served until another server times out and wins a ballot.
    .short = The leader is down
    .concept = leader-election
multipaxos-says-no-leader = There is no leader. No request can be served until a server has collected enough promises to become the leader.
    .concept = leader-election
multipaxos-says-no-quorum = There is no leader, and none can be elected. That takes promises from { $enough } servers, but no server reaches more than { $count } of the { $all }, counting itself.
    .concept = quorum
multipaxos-says-prepares-in-vain = { $node } reaches too few servers to become the leader. It has timed out and needs { $enough } promises, but it reaches only { $count } of the { $all } servers, counting itself.
    .concept = quorum
multipaxos-says-behind = { $behind } { $behind ->
        [one] has fallen behind. It does
       *[other] have fallen behind. They do
    } not know yet that the log is chosen up to slot { $slot }. A server catches up once it is in contact with a leader.
    .concept = replicated-log
multipaxos-says-reads-are-unchecked = Reads can now return old values. A leader answers from memory even without a lease (a promise that nobody else will be elected), so it may still answer after being replaced.
    .concept = linearizability
multipaxos-says-leases = A leader with a lease can answer reads alone. With each heartbeat, the servers promise not to elect anyone else for { $lease }. This lease can also delay the election of a successor.
    .concept = lease
multipaxos-says-reads-take-slots = Even a read must be accepted by enough servers. There are no leases, which would let the leader answer alone, so a read takes a slot in the log like a write.
    .concept = lease
multipaxos-says-property-is-violated = This run has violated the property “{ $property }”. It says: { $lost ->
        [0] { $rule }
       *[other] { $statement }
    }
    .concept = safety-liveness

multipaxos-control-servers = Servers
multipaxos-control-phase2_quorum = Servers that must accept
multipaxos-control-lease_ms = Length of a lease (0 for none)
multipaxos-control-stale_reads = Leaders read without a lease
multipaxos-control-window = Pipeline window
multipaxos-control-collect_after = Slots per snapshot
multipaxos-control-insist = Retry when preempted
multipaxos-control-backoff_ms = Random backoff
multipaxos-control-clock_ratio = Clock drift bound
multipaxos-control-parallel_writes = Parallel disk writes

multipaxos-button-write = Write x = { $value } at { $node }
multipaxos-button-read = Read x at { $node }
multipaxos-button-read-old = Read x at the old leader, { $node }

multipaxos-goal-new-leader = Make another server take over
    .hint = Crash the leader or cut it off, and wait for a timeout.
    .shows = Phase 1 is needed only when the leader changes. It tells the new leader what may already have been chosen.
multipaxos-goal-lease-read = Get a safe read without any messages
    .hint = Set the lease to 400 ms or more, then read at the leader.
    .shows = While its lease is valid, no other leader can be elected, so the leader's own copy is up to date.
multipaxos-goal-stale-read = Make a read return an old value
    .hint = Let leaders read without a lease, and cut off the leader. Write at its successor, then read at the old leader.
    .shows = A leader cannot tell by itself that it has been replaced. It needs replies from the others, or a lease.

## What a new value of a control changes, and how to see it

multipaxos-changed-servers = { $value ->
        [one] A single server now chooses every command alone. Nobody can take over from it. Write, and then crash it.
       *[other] With { $value } servers, a leader needs { $promises } to promise and { $phase2_quorum } to accept. { $overlap ->
                [0] These groups need not overlap, so a new leader can miss a chosen command. Cut the leader off, and write on both sides.
               *[1] It can go on as long as it reaches that many. Crash one server after another, and write each time.
            }
    }
multipaxos-changed-phase2_quorum = A command is now chosen once { $value } of the { $servers } servers { $value ->
        [one] accepts
       *[other] accept
    } it. { $overlap ->
        [0] A new leader hears from only { $promises }, so it can miss a chosen command. Cut the leader off, and write on both sides.
       *[1] A new leader hears from { $promises }, so it finds every chosen command. Crash followers one by one, and write each time.
    }
multipaxos-changed-lease_ms = { $value ->
        [0] The leader no longer has a lease. { $stale_reads ->
                [0] A read has to go through the log like a write
               *[1] It still answers reads from memory, and so may miss a newer write
            }. Read, and count the messages.
       *[other] Each heartbeat now gets the leader a lease of { $value }. While it can rely on that, it answers reads alone, but a successor has to wait for the lease to end. Read, and then crash the leader.
    }
multipaxos-changed-stale_reads = { $value ->
        [0] A leader without a lease reads through the log again. One that has been replaced cannot answer.
       *[1] A leader now answers reads from memory even without a lease. One that has been replaced can return an old value.
    } Cut the leader off, write at its successor, and read at the old leader.

## Decisions

multipaxos-decision-prepares = { $node } tries to become the leader, with ballot { $ballot }. It asks each server for one promise (Prepare), which covers slot { $slot } and all later slots.
    .short = Collecting promises
    .concept = ballot
multipaxos-decision-adopts = { $node } proposes { $command } again for slot { $slot }. That command was accepted in ballot { $accepted }, so it may already be chosen.
    .short = Finishing an earlier proposal
    .concept = multi-paxos
multipaxos-decision-fills = { $node } proposes a no-op for slot { $slot }. No promise reported a command there, and later slots cannot be applied until this one is chosen.
    .short = Filling a gap
    .concept = replicated-log
multipaxos-decision-reads-by-lease = { $node } answers a read without sending any messages.
    .short = Answered from memory
    .concept = lease
multipaxos-decision-reads-without-lease = { $node } answers a read without checking that it still leads.
    .short = Answered without checking
    .concept = linearizability
multipaxos-decision-leads = { $node } becomes the leader, with ballot { $ballot }. It has enough promises, and they cover all open slots, so it need not repeat phase 1 for each command.
    .concept = leader-election
multipaxos-decision-follows = { $node } follows { $leader } as its leader. A message from { $leader } has shown that it leads with ballot { $ballot }.
    .concept = leader-election
multipaxos-decision-is-outbid = { $node } abandons ballot { $ballot }, overtaken by ballot { $promised }. { $by } has promised the higher ballot, so { $node } steps down as leader or candidate.
    .concept = ballot
multipaxos-decision-lacks-promises = { $node } abandons ballot { $ballot } for lack of promises. Too few had arrived after { $waited }.
    .concept = quorum
multipaxos-decision-lacks-slots = { $node } steps down as leader, because it lacks chosen slots. Another server knows that they are chosen, but { $node } has not received them within { $waited }.
    .concept = replicated-log
multipaxos-decision-loses-lease = { $node } steps down as leader. For { $waited }, too few servers have renewed its lease.
    .concept = lease
multipaxos-decision-ignores = { $node } ignores the command that was reported for slot { $slot }. { $command } was accepted in ballot { $accepted }, and may already be chosen. The rule is broken on purpose.
    .concept = multi-paxos
multipaxos-decision-is-chosen = { $node } learns that { $command } is chosen for slot { $slot }.
    .short = Slot { $slot } is chosen
    .concept = multi-paxos
multipaxos-decision-is-told = { $node } learns what is chosen up to slot { $slot }. { $sender } has told it.
    .concept = replicated-log
multipaxos-decision-waits-for-a-hole = { $node } cannot apply slot { $slot } yet. It does not know what is chosen in slot { $hole }, and slots are applied in order.
    .concept = replicated-log
multipaxos-decision-asks = { $node } asks { $whom } for the commands that it has missed. It does not know what is chosen from slot { $slot } on.
    .concept = replicated-log
multipaxos-decision-collects = { $node } takes a snapshot up to slot { $slot }.
    .concept = replicated-log
multipaxos-decision-sends-snapshot = { $node } sends { $whom } a snapshot. { $whom } is missing slot { $slot }, which { $node } has deleted from its log.
    .concept = replicated-log
multipaxos-decision-installs = { $node } installs the snapshot from { $sender }. It covers all slots up to { $slot }.
    .concept = replicated-log
multipaxos-decision-knows-the-request = { $node } does not apply a repeated command.
    .concept = idempotency
multipaxos-decision-applies-twice = { $node } applies a repeated command.
    .concept = idempotency
multipaxos-decision-waits-for-lease = { $node } waits for a lease to end before starting a ballot.
    .concept = lease
multipaxos-decision-keeps-lease = { $node } ignores the Prepare of { $candidate } because of a lease.
    .concept = lease
multipaxos-decision-breaks-lease = { $node } answers the Prepare of { $candidate } despite a lease.
    .concept = lease
multipaxos-decision-forgets = { $node } forgets that it has promised ballot { $promised }.
    .concept = crash-recovery

multipaxos-journal-answer-done = { $node } tells the client that its write has been applied.
