# The texts of the playground.

primarybackup-says-lost-write = A confirmed write was lost. { $node } became the primary without having it, and from then on only the new primary's data count.
    .short = Lacked a confirmed write
    .concept = primary-backup
primarybackup-says-split-brain = { $node } and { $other } confirmed conflicting writes. Nothing stopped the old primary, so both acted as the primary and gave different writes the same number. This is called split brain.
    .short = Two versions of the data
    .concept = primary-backup
primarybackup-says-stale-read = { $node } answered a read with an old value. Its copy lacked a write that a client had already been told about.
    .short = Returned an old value
    .concept = linearizability
primarybackup-says-request-stuck = { $node } cannot answer the client yet. It needs a reply from every one of its backups, and has no contact with { $away }.
    .short = The client has to wait
    .concept = primary-backup
primarybackup-says-old-primary = { $node } still thinks that it is the primary. It has not heard that the view service has dropped it and appointed { $first }.
    .short = Does not know it is replaced
    .concept = primary-backup
primarybackup-says-primary-stopped = The primary, { $nodes }, is out of action. No new write can be confirmed until it returns or the view service appoints another server.
    .short = No writes without a primary
    .concept = primary-backup
primarybackup-says-backup-away = The primary { $node } cannot confirm new writes. It waits for every backup, but has lost contact with { $away }. Writes wait until contact returns or the view service changes the group.
    .short = Cannot confirm new writes
    .concept = primary-backup
primarybackup-says-backup-misses-writes = New writes at { $node } could be lost. It has lost contact with { $away } but confirms writes anyway, so a backup that takes over may lack some of them.
    .short = New writes are at risk
    .concept = trade-offs
primarybackup-says-service-stopped = No server can be dropped or taken back in. The view service, which decides who is in the group, is out of action. The servers do not need it to handle requests.
    .short = No server can be replaced
    .concept = membership
primarybackup-says-silent = The view service no longer hears from { $nodes }. When pings stop, it cannot tell a crash from a delay, so it waits for { $timeout } of silence before it drops a server.
    .short = Its pings are missing
    .concept = failure-detector
primarybackup-says-no-successor = The view service cannot replace { $nodes }. The pings have stopped, but it knows of no other server that has all the data. It keeps the group as it is rather than lose confirmed writes.
    .short = Cannot be replaced
    .concept = membership
primarybackup-says-rejoining = { $node } is waiting to rejoin the group. It has restarted and may have missed updates, so the view service first has to include it in a new view, the list of active servers.
    .short = Waiting for a new view
    .concept = crash-recovery
primarybackup-says-no-view = The view service has no view yet. A view lists the primary and its backups, and so far there is none on its disk.
    .concept = membership
primarybackup-says-view = { $servers ->
        [one] The primary { $first } has no backup. It is alone in view { $view }, the current list of active servers, so no server could take over from it.
       *[other] { $first } is the primary. Every write has to go through it. View { $view }, the current list of active servers, consists of { $servers }.
    }
    .concept = primary-backup
primarybackup-says-local-reads = Reads may return old values. Every server now answers reads from its own copy, even if it has missed a write.
    .concept = consistency-models

primarybackup-control-asynchronous = Confirm writes without waiting
primarybackup-control-local_reads = Any server answers reads
primarybackup-control-servers = Servers
primarybackup-control-timeout_ms = Silence until a server is dropped
primarybackup-control-ping_ms = Ping interval

primarybackup-button-write = Write x = { $value } at { $node }
primarybackup-button-read = Read x at { $node }
primarybackup-button-write-old = Write x = { $value } at the old primary
primarybackup-button-read-old = Read x at the old primary

primarybackup-goal-take-over = Make a backup take over
    .hint = Crash the primary, and wait until the view service notices.
    .shows = A failover takes a timeout, and no write can be confirmed during that time.
primarybackup-goal-two-primaries = Have two servers act as the primary
    .hint = Cut off the primary instead of crashing it. Then try to write at the old one.
    .shows = A replaced primary may still be running. It does no harm as long as it has to wait for backups that no longer obey it.
primarybackup-goal-lose-write = Lose a write that was confirmed
    .hint = Confirm writes without waiting. Pause the run, cut off the primary, and write before it is replaced.
    .shows = Asynchronous replication answers sooner, but a failover loses whatever had not been copied yet.

## What a new value of a control changes, and how to see it

primarybackup-changed-servers = { $value ->
        [one] The primary now has no backup. It has nobody to wait for, but nobody can take over. Write, and then crash it.
       *[other] There are now { $value } servers: a primary and its backups. Each backup gets every write, so that it can take over. Write, and then crash the primary.
    }
primarybackup-changed-timeout_ms = A server is now dropped after { $value } of silence. { $vs_before ->
        [below] A backup takes over sooner, but a late ping is more easily taken for a crash
       *[above] A late ping is less easily taken for a crash, but a failover takes longer
    }. Crash the primary to see it.
primarybackup-changed-asynchronous = { $value ->
        [0] The primary waits for its backups again. Any of them can take over without losing a confirmed write.
       *[1] The primary now confirms a write without waiting for its backups. A failover loses what they have not received.
    } Pause, cut the primary off, and write.
primarybackup-changed-local_reads = { $value ->
        [0] Only the primary answers reads again. It first checks with its backups that it has not been replaced.
       *[1] Every server now answers reads from its own copy. One that has missed a write returns an old value.
    } Cut a backup off, write, and then read at that backup.

## Decisions

primarybackup-decision-is-silent = { $node } treats { $server } as crashed.
    .concept = failure-detector
primarybackup-decision-knows-request = { $node } skips { $update } as a duplicate.
    .concept = idempotency
primarybackup-decision-starts-empty = { $node } finds its disk empty. The other nodes may have moved on, so it tells { $service } and waits for a view.
    .concept = crash-recovery
primarybackup-decision-loses-data = { $node } continues with the data that { $first } has. No server is left that is known to have all the data, so confirmed updates may be lost.
    .concept = crash-recovery
primarybackup-decision-lets-join = { $node } lets { $server } rejoin the group. It has heard from { $server }, which is not in the current view.
    .concept = membership
primarybackup-decision-answers-early = { $node } confirms { $update } without waiting for any backup. That is fast, but a write is lost if a backup takes over before receiving it.
    .short = Confirmed without waiting
    .concept = trade-offs
primarybackup-decision-reads-alone = { $node } reads { $key } from its own copy. It does not ask any other server whether a newer value exists.
    .concept = consistency-models
primarybackup-decision-refuses = { $node } refuses an outdated message from { $sender }. The message comes from view { $old }, and { $node } is already in view { $view }.
    .concept = primary-backup
primarybackup-decision-obeys-old-view = { $node } obeys { $sender }, the primary of an old view. The message comes from view { $old }, and { $node } is already in view { $view }. The rule is broken on purpose.
    .concept = primary-backup
primarybackup-decision-drops-updates = { $node } discards data that the primary does not have.
    .concept = primary-backup
primarybackup-decision-sends-again = { $node } repeats its unconfirmed messages to { $backup }. { $backup } has not yet confirmed everything that { $node } had sent before its previous ping.
    .concept = retry

primarybackup-journal-answer-done = { $node } tells the client that its write has been applied.
