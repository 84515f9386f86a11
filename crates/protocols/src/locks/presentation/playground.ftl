# The texts of the playground.

locks-says-lost-update = An addition was lost: the store accepted a write that was based on an outdated number, and so overwrote what had happened in between.
    .short = An addition was lost
    .concept = race-condition
locks-says-two-holders = { $node } found its lease valid by its own clock, although the lock service had already given the lock away again.
    .short = Thought it still had the lock
    .concept = lease
locks-says-old-token-accepted = The store accepted a write with the old token { $place }, although a later holder of the lock had already written.
    .short = Accepted an old token
    .concept = distributed-lock
locks-says-busy = { $node } turned the last request away, because it was still busy with an earlier one.
    .concept = distributed-lock
locks-says-not-worker = { $node } turned the request away, because only workers add to the number.
    .concept = distributed-lock
locks-says-fenced = The store refused token { $token } from { $of }, because it had already seen token { $highest }. This kept a worker with an outdated lease from overwriting newer work.
    .short = Refused the old token { $token }
    .concept = distributed-lock
locks-says-value-changed = The store refused a write from { $of }, because the number had changed from { $old } to { $value } since that worker read it.
    .short = The number had changed
    .concept = race-condition
locks-says-too-slow = When { $node } finished its work, it could no longer rely on its lease of { $length }. It threw the result away and asked for the lock again.
    .short = Its lease ran out
    .concept = lease
locks-says-late-grant = The lock reached { $node } so late that it could no longer rely on its lease of { $length }.
    .short = The grant came too late
    .concept = lease
locks-says-expired = The lock service took the lock back from { $holder }, because no release had arrived within the lease of { $length }. It cannot tell whether a silent worker has crashed or is only slow.
    .short = Took the lock back
    .concept = lease
locks-says-waits-after-restart = After its restart, the lock service found on its disk that { $holder } had the lock. It could not know since when, so it started that lease again from the beginning.
    .concept = crash-recovery
locks-says-worker-restarted = { $node } has restarted. Workers keep nothing on disk, so any work or lease that it had before is forgotten.
    .short = Forgot its work
    .concept = crash-recovery
locks-says-restarted = { $node } has restarted with everything that it had written to its disk, and can answer the workers again.
    .short = Back with its disk
    .concept = crash-recovery
locks-says-service-stopped = With the lock service out of action, the lock cannot be granted to anyone. A worker that already has a lease does not need the service to finish.
    .short = Nobody can get the lock
    .concept = distributed-lock
locks-says-service-unused = The lock service is out of action, but that makes no difference, because the workers are not using a lock.
    .short = Not needed
    .concept = race-condition
locks-says-store-stopped = With the store out of action, nobody can read or change the number. A worker that needs it keeps asking until the store is back.
    .short = No reads or writes
    .concept = crash-recovery
locks-says-holder-stopped = { $nodes } is out of action while the lock is lent to it. Unless it has already sent its release, the others must wait until its lease of { $length } runs out.
    .short = Cannot release the lock
    .concept = lease
locks-says-worker-stopped = { $nodes } { $nodes ->
        [one] is out of action, but does
       *[other] are out of action, but do
    } not hold the lock, so nobody else has to wait.
    .short = Holds nobody up
    .concept = distributed-lock
locks-says-cut-from-service = { $away } { $away ->
        [one] has
       *[other] have
    } lost contact with the lock service, and so cannot get a new lease. A lease that was already granted runs out by itself.
    .short = Cut off from the lock service
    .concept = partition
locks-says-cut-from-store = { $away } { $away ->
        [one] has
       *[other] have
    } lost contact with the store, and so cannot finish a new addition until the network heals.
    .short = Cut off from the store
    .concept = partition
locks-says-asks = { $node } is asking for the lock, so that nobody else changes the number between its read and its write.
    .concept = mutual-exclusion
locks-says-waits = { $node } has to wait, because the lock is lent to { $holder }. It keeps asking until the lock is released or the lease runs out.
    .short = Waiting for the lock
    .concept = mutual-exclusion
locks-says-works = { $node } holds the lock with token { $token }. It has to read the number and finish its work before its lease of { $length } runs out.
    .concept = lease
locks-says-writes = { $node } found its lease still valid, and went ahead with its write, using token { $token }. It will not check the lease again, however long the write takes.
    .concept = distributed-lock
locks-says-lost-lock = { $node } is still working with token { $token }, and has not noticed that the lock service has taken the lock back.
    .short = Has lost the lock
    .concept = lease
locks-says-works-without-lock = { $node } is adding 1 without a lock, so another worker may change the number between its read and its write.
    .concept = race-condition
locks-says-stored = The store accepted the write from { $of }, which made the number { $value }.
    .concept = distributed-lock
locks-says-unprotected = There is no lock and the store accepts every write, so two workers can overwrite each other's additions.
    .concept = race-condition
locks-says-compares = There is no lock. Instead, the store accepts a write only if the number is still the one that the worker read.
    .concept = race-condition
locks-says-ignores-tokens = The store ignores tokens, so it accepts a delayed write even from a worker whose lease ran out long ago.
    .concept = distributed-lock
locks-says-checks-tokens = Each lease lasts { $length } and comes with a new token. The store refuses a write whose token is lower than one that it has recorded.
    .concept = distributed-lock

locks-control-lease_ms = Length of a lease
locks-control-work_ms = Time that the work takes
locks-control-ignore_tokens = The store ignores tokens
locks-control-compare_and_set = Compare-and-set instead of a lock

locks-button-add-first = Let { $node } add 1
locks-button-add-second = Let { $node } add 1

locks-goal-expire = Make the lock service take the lock back
    .hint = Crash a worker while it holds the lock, and wait.
    .shows = A lease ends by itself, so a crashed holder cannot block the others forever.
locks-goal-fence = Make the store refuse an old token
    .hint = Pause the run when a worker has read the number, and cut that worker off. Let the other worker finish an addition, then heal the network.
    .shows = A write can arrive long after its lease has ended. Only the store can stop it, by checking the fencing token.
locks-goal-lose-update = Lose an addition despite the lock
    .hint = Let the store ignore tokens. Cut off a worker after it has read the number, let the other one finish an addition, and heal.
    .shows = A lock with a lease is not enough by itself, because its holder can lose it without noticing.
