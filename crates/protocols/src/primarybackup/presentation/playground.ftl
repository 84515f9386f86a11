# The texts of the playground.

primarybackup-says-lost-write = A confirmed write was lost: { $node } became the primary without having it, and the new primary's data are what counts from then on.
    .short = Lacked a confirmed write
    .concept = primary-backup
primarybackup-says-split-brain = { $node } and { $other } both acted as the primary and confirmed different writes under the same number, because nothing stopped the old primary. This is called split brain.
    .short = Two versions of the data
    .concept = primary-backup
primarybackup-says-stale-read = { $node } answered a read with an old value, because its copy lacked a write that a client had already been told about.
    .short = Returned an old value
    .concept = linearizability
primarybackup-says-writing = { $node } has sent the write to its backups. It answers the client only when all of them have stored it, so that any of them could take over.
    .short = Waiting for its backups
    .concept = primary-backup
primarybackup-says-reading = Before { $node } answers the read, it asks its backups whether they still obey it. It might have been replaced without noticing.
    .short = Checking that it still leads
    .concept = linearizability
primarybackup-says-request-stuck = The client is still waiting: { $node } needs an answer from every backup in its view, and has no contact with { $away }.
    .short = The client has to wait
    .concept = primary-backup
primarybackup-says-written = The write { $key } = { $value } was confirmed, because every server in the primary's view had stored it.
    .concept = primary-backup
primarybackup-says-written-early = { $node } confirmed { $key } = { $value } at once, without waiting for any backup. That is fast, but a write is lost if a backup takes over before receiving it.
    .short = Confirmed without waiting
    .concept = trade-offs
primarybackup-says-read = The read at { $node } returned { $key } = { $value }, after it had made sure that no backup was following a newer primary.
    .concept = linearizability
primarybackup-says-read-locally = { $node } answered { $key } = { $value } from its own copy, without checking whether a newer value exists.
    .concept = consistency-models
primarybackup-says-refused = { $node } turned the request away because it was not the primary.
    .short = Turned the client away
    .concept = primary-backup
primarybackup-says-old-primary = { $node } still thinks that it is the primary. It has not heard that the view service has dropped it and appointed { $first }.
    .short = Does not know it is replaced
    .concept = primary-backup
primarybackup-says-primary-stopped = The primary, { $nodes }, is out of action. No new write can be confirmed until it returns or the view service appoints another server.
    .short = No writes without a primary
    .concept = primary-backup
primarybackup-says-backup-away = The primary { $node } has lost contact with { $away }. It waits for every backup, so it cannot confirm a new write until contact returns or the view changes.
    .short = Cannot confirm new writes
    .concept = primary-backup
primarybackup-says-backup-misses-writes = The primary { $node } has lost contact with { $away }. It confirms writes anyway, so a backup that takes over may lack some of them.
    .short = New writes are at risk
    .concept = trade-offs
primarybackup-says-read-nothing = The read at { $node } found no value, because no write of { $key } had been applied there.
    .concept = replication
primarybackup-says-service-stopped = The view service is out of action. The servers do not need it for requests, but until it is back, no server can be dropped or taken back in.
    .short = No server can be replaced
    .concept = membership
primarybackup-says-service-restarted = The view service has restarted from its disk, and is watching the servers' pings again.
    .short = Back with its view
    .concept = crash-recovery
primarybackup-says-silent = The view service gets no more pings from { $nodes }. It cannot tell a crash from a delay, so it waits for { $timeout } of silence before it drops a server.
    .short = Its pings are missing
    .concept = failure-detector
primarybackup-says-no-successor = The view service gets no more pings from { $nodes }, and knows of no other server that has all the data. It keeps the current view rather than lose confirmed writes.
    .short = Cannot be replaced
    .concept = membership
primarybackup-says-rejoining = { $node } has restarted and may have missed updates, so it is waiting for the view service to give it a place in a new view.
    .short = Waiting for a new view
    .concept = crash-recovery
primarybackup-says-dropped = The view service heard nothing from { $server } for { $waited }, so it assumed a crash and began view { $view } without it.
    .short = Dropped after { $waited } of silence
    .concept = failure-detector
primarybackup-says-no-view = The view service has no view on its disk yet.
    .concept = membership
primarybackup-says-taken-back = { $server } got in touch again, so the view service included it in view { $view }. Each view begins with the primary copying its data to the backups.
    .short = Back in the view
    .concept = membership
primarybackup-says-view = { $servers ->
        [one] In view { $view }, { $first } is the primary and has no backup, so no server could take over from it.
       *[other] View { $view } consists of { $servers }, with { $first } as the primary, through which every write has to go.
    }
    .concept = primary-backup
primarybackup-says-local-reads = Every server now answers reads from its own copy, so one that has missed a write returns an old value.
    .concept = consistency-models

primarybackup-control-asynchronous = Confirm writes without waiting
primarybackup-control-local_reads = Any server answers reads
primarybackup-control-servers = Servers
primarybackup-control-timeout_ms = Silence until a server is dropped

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
