# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

multipaxos-line-on-timeout = **when** I have waited too long for a leader, for promises or for missing slots:
multipaxos-line-number = n = a higher ballot that no other server uses; promise it myself
multipaxos-line-prepare = send one Prepare(n) for all slots to the other servers

multipaxos-line-on-prepare = **when** Prepare(n) arrives, and I have not promised a higher ballot:
multipaxos-line-keep-lease = **if** n is new, and a lease that I granted to another server may still be valid: do not reply
multipaxos-line-promise = **else** save n as my promise; report how far my log is chosen, and the commands that I accepted after that, with their ballots

multipaxos-line-on-promises = **when** enough servers have promised my ballot:
multipaxos-line-lead = become the leader, fetch any chosen commands that I lack, and send heartbeats from now on
multipaxos-line-open-slots = **for each** slot not known to be chosen, up to the last reported one:
multipaxos-line-adopt = **if** commands were reported: propose the one with the highest ballot
multipaxos-line-fill = **else** propose a no-op

multipaxos-line-on-request = **when** a client sends a command:
multipaxos-line-redirect = **if** I am not the leader: name the leader, if I know it
multipaxos-line-local-read = **else if** it is a read, and I hold a lease and have caught up: answer it
multipaxos-line-propose = **else** propose it: accept it in the next free slot, and send Accept to the others

multipaxos-line-on-accept = **when** Accept or a heartbeat arrives, and I have not promised a higher ballot:
multipaxos-line-follow = promise its ballot, follow its sender, and reset my timeout; if leases are on, answer a heartbeat with a lease
multipaxos-line-accept = **if** it proposes a command for an open slot: save it, and reply Accepted
multipaxos-line-catch-up = **if** heartbeats show that I lack chosen commands: ask for them

multipaxos-line-on-accepted = **when** I am the leader and a server replies Accepted:
multipaxos-line-choose = **if** enough servers have accepted the slot in my ballot: its command is chosen
multipaxos-line-announce = once all earlier slots are chosen, send Chosen to the others

multipaxos-line-on-chosen = **when** I learn that commands are chosen:
multipaxos-line-gap = **if** I lack an earlier slot: ignore them, and catch up later
multipaxos-line-apply = **else** save and apply them in order; as the leader, answer their clients
multipaxos-line-apply-once = skip a command that was applied before

multipaxos-line-on-ballot = **before** I act on Prepare, Accept or a heartbeat:
multipaxos-line-refuse = **if** I have promised a higher ballot: refuse

multipaxos-line-on-outbid = **when** my ballot is refused, or I promise a higher one:
multipaxos-line-step-down = give up my ballot
multipaxos-line-back-off = **if** servers insist on leading: try again after a random wait

multipaxos-line-on-restart = **when** I restart, as a follower with my saved log:
multipaxos-line-recover = remember the ballot that I promised

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

multipaxos-did-hears-nothing = times out
    .here = the timeout has run out after { $waited }
multipaxos-did-lacks-promises = times out again
    .here = too few promised ballot { $ballot } within { $waited }
multipaxos-did-lacks-slots = times out
    .here = chosen slots are still missing after { $waited }
multipaxos-did-insists = tries again
multipaxos-did-prepares = starts ballot { $ballot }
    .here = n = { $ballot }, from slot { $slot } on
multipaxos-did-keeps-lease = honours the lease
    .here = the lease has { $left } left
multipaxos-did-breaks-lease = breaks the lease
    .here = replies although the lease has { $left } left
multipaxos-did-promises = promises ballot { $ballot }
    .here = n = { $ballot }, with no command to report
multipaxos-did-promises-and-reports = promises and reports
    .here = n = { $ballot }; the report begins at slot { $slot }
multipaxos-did-leads = leads ballot { $ballot }
    .here = ballot { $ballot }; the first free slot is { $slot }
multipaxos-did-adopts = adopts { $command }
    .here = { $command } for slot { $slot }, from ballot { $accepted }
multipaxos-did-ignores = ignores { $command }
    .here = ignores { $command } in slot { $slot }
multipaxos-did-fills = fills slot { $slot }
    .here = nothing was reported for slot { $slot }
multipaxos-did-refers = redirects to { $leader }
    .here = the leader is { $leader }
multipaxos-did-knows-no-leader = knows no leader
multipaxos-did-reads-by-lease = reads under its lease
    .here = the lease has { $left } left
multipaxos-did-reads-without-lease = reads without checking
multipaxos-did-proposes = proposes { $command }
    .here = { $command } for slot { $slot }, in ballot { $ballot }
multipaxos-did-follows = follows { $leader }
    .here = { $leader } leads ballot { $ballot }
multipaxos-did-accepts = accepts { $command }
    .here = { $command } in slot { $slot }, in ballot { $ballot }
multipaxos-did-asks = asks to catch up
    .here = from slot { $slot } on
multipaxos-did-is-chosen = learns { $command }
    .here = { $count } of { $servers } accepted { $command } in slot { $slot }
multipaxos-did-waits-for-a-hole = waits for slot { $hole }
    .here = slot { $slot } waits for slot { $hole }
multipaxos-did-ignores-chosen = lacks slot { $hole }
    .here = slot { $slot } arrived before slot { $hole }
multipaxos-did-is-told = learns up to { $slot }
    .here = up to slot { $slot }, from { $sender }
multipaxos-did-reads = answers the read
    .here = { $command }, in slot { $slot }
multipaxos-did-knows-the-request = skips a duplicate
    .here = { $command }, in slot { $slot }
multipaxos-did-applies-twice = applies a duplicate
    .here = applies { $command } again, in slot { $slot }
multipaxos-did-refuses = refuses ballot { $ballot }
    .here = ballot { $ballot } is lower than ballot { $promised }
multipaxos-did-is-outbid = abandons ballot { $ballot }
    .here = { $by } has promised ballot { $promised }
multipaxos-did-backs-off = waits { $wait }
multipaxos-did-has-promised = recovers its promise
    .here = ballot { $promised }
multipaxos-did-forgets = forgets its promise
    .here = forgets ballot { $promised }
multipaxos-did-collects = takes a snapshot up to { $slot }
multipaxos-did-sends-snapshot = sends its snapshot to { $whom }
multipaxos-did-installs = loads a snapshot up to { $slot }
multipaxos-did-waits-for-lease = waits for a lease to end
multipaxos-did-loses-lease = steps down: its lease is not renewed
