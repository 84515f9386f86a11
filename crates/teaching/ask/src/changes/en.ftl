ask-change-title = Is it safe with a changed rule?
ask-change-summary = The line “{ $original }” now reads “{ $changed }”.
ask-change-unknown = there is no change “{ $id }”; there are { $known }
ask-change-none = the rules of “{ $protocol }” cannot be changed; try raft or paxos
ask-change-status-safety = Looking for a run that breaks safety…
ask-change-status-progress = Looking for a run in which progress stops…

ask-change-predict-breaks-safety = It breaks safety
ask-change-predict-stops-progress = It is safe, but can stop progress
ask-change-predict-nothing-found = It does no harm

## The cluster of a verdict, and what else it depends on

ask-change-in-raft = { $membership ->
    [removal] This is Raft with { $servers } servers, of which one is removed in a single step, without joint consensus.
   *[other] This is Raft with { $servers } servers and a fixed membership.
}
    PreVote and CheckQuorum are off, and all other rules are unchanged.
ask-change-in-paxos = This is Paxos with { $acceptors } acceptors and { $proposers } proposers. All other rules are unchanged.
ask-change-with-single-entries = Each message carries at most one entry.
ask-change-with-snapshots = Servers take a snapshot after every entry.
ask-change-with-node-down = One node crashes and stays down.
ask-change-with-read-index = Reads use a read index instead of the log.
ask-change-with-leases = Reads use a lease instead of the log.

ask-change-remark-skip_no_op = Figure 2 of the paper has no no-op entry either, and that does no harm if reads
    go through the log. A read outside the log has to wait until the leader has committed an entry of
    its own term, which is why §8 adds the no-op.
ask-change-remark-leave_at_once = The run needs a cluster in which the remaining servers cannot win an election
    without the one that leaves.
ask-change-remark-share_ballots = This depends on our acceptor, which repeats its promise if it is asked for the
    same ballot again. In “Paxos Made Simple” (§2.2), an acceptor promises only a higher ballot. With
    that wording (promise_only_higher), only one proposer can get a majority for a ballot, and the
    same searches find no violation.
ask-change-remark-restart_ballots = This run depends on our acceptor, which repeats its promise if it is asked for
    the same ballot again. With the wording of “Paxos Made Simple” (promise_only_higher), the same
    searches find no violation. A restarted proposer could still count copies of its old promises.
ask-change-remark-promise_only_higher = This is the wording of “Paxos Made Simple” (§2.2). Our acceptor also
    repeats a promise, which is safe as long as no two proposals share a ballot.
ask-change-remark-accept_keeps_promise = This depends on acceptors that accept a ballot above their promise,
    as in “Paxos Made Simple” (§2.2). If they accept only the ballot that they have promised
    (accept_only_promised), the change makes no difference.

## A violation of safety. The texts `harm` complete the first two sentences.

ask-change-breaks = This change breaks safety: { $harm }.
ask-change-task = Find a run in which { $harm }.
ask-change-harm-election-safety = two servers become leader in the same term
ask-change-harm-log-matching = two logs share an entry but differ before it
ask-change-harm-leader-completeness = a leader lacks a committed entry
ask-change-harm-state-machine-safety = a server loses or replaces a committed entry
ask-change-harm-applied-once = a command is applied twice
ask-change-harm-reads-fresh = a read returns an outdated value
ask-change-harm-one-value-chosen = two different values are chosen

## A standstill

ask-change-stops = This change can stop progress.
ask-change-calm = From now on a client keeps sending requests. A majority is up, and the network works.
ask-change-calm-reads = From now on a client keeps reading, and no client writes. A majority is up, and the network works.
ask-change-stuck = After { $time }, not one of these requests has succeeded.
ask-change-original = This run has the same faults and clients, and the original rule.
ask-change-original-goes-on = With the original rule, the cluster makes progress { $time } after the client begins.

## What was searched

ask-change-nothing = No run was found in which this change does harm.
ask-change-tried-short = With { $size } servers and no clients, safety held in every run of up to { $steps } steps with at most three timeouts and one crash.
ask-change-tried-clients = It held in { $runs } random runs of { $steps } steps with clients, crashes, and late, lost or duplicated messages.
ask-change-tried-four-terms = It held in every run of up to { $steps } steps with at most four elections, and no clients, heartbeats or faults.
ask-change-tried-snapshots = It held in { $runs } random runs of { $steps } steps with snapshots.
ask-change-tried-two-crashes = It held in every run of up to { $steps } steps with at most three elections, two crashes, and no clients or heartbeats.
ask-change-tried-ballots = Safety held with two proposers and { $size } acceptors in { $runs } random runs of { $steps } steps, with timeouts, crashes, and late, lost or duplicated messages.
ask-change-tried-progress = In { $runs } runs with crashes, the cluster made progress whenever the original did.
ask-change-tried-progress-raft = Some of these runs remove one of two servers, and in others a client only reads: through the log, by read index or under a lease.
ask-change-unfinished = One of the searches could not be finished.
ask-change-no-proof = This is not a proof: a longer run or a larger cluster might still go wrong.
