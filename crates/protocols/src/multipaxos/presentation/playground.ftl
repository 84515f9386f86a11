# The texts of the playground.

multipaxos-says-stale-read = { $node } answered a read with an old value. It trusted its own memory, and did not know that a newer write had been chosen.
    .short = Returned an old value
    .concept = linearizability
multipaxos-says-forgot-promise = { $node } forgot a promise. That left it free to accept commands from an old leader, although a newer one was relying on it to refuse.
    .short = Forgot its promise
    .concept = crash-recovery
multipaxos-says-shared-ballot = Two different commands were proposed for one slot under the same ballot number, so the servers cannot tell which of them should give way.
    .concept = ballot
multipaxos-says-two-commands = Two different commands were chosen for the same slot, because a later leader did not adopt the command of an earlier one.
    .concept = multi-paxos
multipaxos-says-applied-twice = A repeated request took effect twice at { $node }, because it was not recognised as one that had already been applied.
    .short = Applied a request twice
    .concept = idempotency
multipaxos-says-written = { $node } has confirmed the write { $key } = { $value }, because { $enough ->
        [one] one server has
       *[other] { $enough } servers have
    } accepted it in the same slot of the log.
    .short = { $key } = { $value } is chosen
    .concept = multi-paxos
multipaxos-says-read = The read at { $node } returned { $key } = { $value }. It went through the log like a write, which proves that no newer leader had changed the value before it.
    .concept = linearizability
multipaxos-says-read-by-lease = { $node } answered { $key } = { $value } at once, without any messages. It held a lease: a quorum had promised not to elect anyone else for a while.
    .short = Answered from memory
    .concept = lease
multipaxos-says-read-unchecked = { $node } answered { $key } = { $value } from its own memory, without checking that it was still the leader.
    .short = Answered without checking
    .concept = linearizability
multipaxos-says-read-nothing = The read at { $node } found no value, because no write of { $key } had been applied there.
    .concept = state-machine
multipaxos-says-refused = { $node } turned the request away because it was not the leader when the request arrived. Only a leader may assign commands to slots.
    .short = Turned the client away
    .concept = multi-paxos
multipaxos-says-old-leader = { $node } still thinks that it is the leader, with ballot { $ballot }. It has not heard that a quorum has promised a higher ballot to another server.
    .short = Still thinks it leads
    .concept = ballot
multipaxos-says-restarted = { $node } has restarted with the log on its disk. It can find out from a leader's heartbeats whether it has missed any slots.
    .short = Back with its log
    .concept = crash-recovery
multipaxos-says-proposes = { $node } has proposed a command for slot { $slot }, and is waiting to hear that { $enough ->
        [one] one server has
       *[other] { $enough } servers have
    } accepted it. It skips phase 1, because the promises that it holds cover every slot.
    .concept = multi-paxos
multipaxos-says-adopts = In phase 1, { $node } heard of a command that was accepted for slot { $slot }. That command may already be chosen, so { $node } is proposing it again.
    .short = Finishing an earlier proposal
    .concept = multi-paxos
multipaxos-says-fills = { $node } is filling the gap at slot { $slot } with a command that does nothing, because later slots cannot be applied until this one is chosen.
    .short = Filling a gap
    .concept = replicated-log
multipaxos-says-took-over = { $node } has taken over from { $old }: after its timeout ran out, it started ballot { $ballot } and collected { $promises ->
        [one] one promise
       *[other] { $promises } promises
    }.
    .short = Took over from { $old }
    .concept = leader-election
multipaxos-says-leads = { $node } is the leader, with ballot { $ballot }. It has run phase 1 once for all slots, so each new command needs only phase 2, with votes from { $enough } of { $all ->
        [one] one server
       *[other] the { $all } servers
    }.
    .concept = multi-paxos
multipaxos-says-enough-left = The leader { $node } has lost contact with { $away }, but still reaches { $count } of the { $all } servers, counting itself. A command needs only { $enough }.
    .short = { $count } of { $all } are enough
    .concept = quorum
multipaxos-says-leader-cut-off = { $node } still thinks that it is the leader, but it reaches only { $count } of the { $all } servers, counting itself. It would need { $enough } to get a new command chosen.
    .short = Reaches { $count }, needs { $enough }
    .concept = quorum
multipaxos-says-leader-paused = The leader { $node } is paused and sends no heartbeats. The others cannot tell this from a crash, so they try to replace it when their timeouts run out.
    .short = Sends no heartbeats
    .concept = failure-detector
multipaxos-says-leader-down = The last leader, { $node }, is down. No request can be served until another server times out and wins a ballot.
    .short = The leader is down
    .concept = leader-election
multipaxos-says-no-leader = There is no leader, so no request can be served until a server has won a ballot.
    .concept = leader-election
multipaxos-says-no-quorum = There is no leader, and a new ballot cannot win: it needs { $enough } promises, but no server reaches more than { $count } of the { $all }, counting itself.
    .short = Reaches { $count }, needs { $enough }
    .concept = quorum
multipaxos-says-prepares = { $node } is asking for promises that cover all open slots at once. With { $enough }, counting its own, it becomes the leader.
    .short = Collecting promises
    .concept = ballot
multipaxos-says-prepares-in-vain = { $node } has timed out and is trying to become the leader, but it reaches only { $count } of the { $all } servers, counting itself, and a ballot needs { $enough } promises.
    .short = Reaches { $count }, needs { $enough }
    .concept = quorum
multipaxos-says-behind = { $behind } { $behind ->
        [one] does
       *[other] do
    } not know yet that the log is chosen up to slot { $slot }. A server catches up once it is in contact with a leader.
    .concept = replicated-log
multipaxos-says-up-to-date = Every server has the chosen commands up to slot { $slot } on its disk.
    .concept = replicated-log
multipaxos-says-reads-are-unchecked = Leaders now answer reads from memory even without a lease, so one that has been replaced without noticing can return an old value.
    .concept = linearizability
multipaxos-says-leases = With each heartbeat, the servers grant the leader a lease of { $lease }. A valid lease lets it answer reads from memory, but can delay the election of a successor.
    .concept = lease
multipaxos-says-reads-take-slots = There are no leases, so even a read needs a slot in the log and the votes of a quorum.
    .concept = lease

multipaxos-control-servers = Servers
multipaxos-control-phase2_quorum = Votes needed for a command
multipaxos-control-lease_ms = Length of a lease (0 for none)
multipaxos-control-stale_reads = Leaders read without a lease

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
    .shows = A leader cannot tell by itself that it has been replaced. It needs a quorum or a lease.
